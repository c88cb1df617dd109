import assert from 'node:assert/strict';
import { type CacheFiles, nodeCacheFiles } from '../../../../src/sources/cache/cacheFiles';
import { readLabel, writeLabel } from '../../../../src/sources/cache/streamLabel';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';

describe('a label that another run replaces while it is read', () => {
  const label = { group: '["us-east-1","","group"]', name: 'hsm-a', arn: '', lapses: [] };
  let folder: TemporaryFolder;
  beforeEach(async () => (folder = await temporaryFolder('label')));
  afterEach(() => folder.remove());

  for (const [change, aliases] of Object.entries({ longer: ['one', 'two'], shorter: [] }))
    it(`is not taken for damaged if it becomes ${change}`, async () => {
      await writeLabel(nodeCacheFiles, folder.path, { ...label, aliases: ['one'] });
      const files: CacheFiles = {
        ...nodeCacheFiles,
        async read(...args) {
          await writeLabel(nodeCacheFiles, folder.path, { ...label, aliases });
          return nodeCacheFiles.read(...args);
        },
      };
      assert.deepEqual(await readLabel(files, folder.path), { ...label, aliases });
    });
});
