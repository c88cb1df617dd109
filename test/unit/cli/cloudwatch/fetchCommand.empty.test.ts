import assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runCommand } from '../fakeIo';
import { useGroupEndpoint } from './groupEndpoint';

const group = '/aws/cloudhsm/cluster-a';

describe('fetch --output without events', () => {
  let url: string;
  let folder: TemporaryFolder;
  useGroupEndpoint(group, (endpoint) => {
    ({ url } = endpoint);
    endpoint.store.createGroup(group);
  });
  before(async () => (folder = await temporaryFolder('output')));
  after(() => folder.remove());

  async function fetchOverFile(...options: readonly string[]) {
    const file = path.join(folder.path, 'saved.log');
    fs.writeFileSync(file, 'earlier');
    const args = ['fetch', group, '--region', 'us-east-1', '--endpoint', url, '-o', file];
    const identify = (name: string) =>
      name === file ? { id: file, size: fs.statSync(file).size, isPipe: false } : undefined;
    const { code } = await runCommand([...args, ...options], {}, { identify });
    return [code, fs.readFileSync(file, 'utf8')];
  }

  it('keeps the file if the whole log group is empty', async () => {
    assert.deepEqual(await fetchOverFile(), [2, 'earlier']);
  });

  it('empties the file if only the requested period has no events', async () => {
    assert.deepEqual(await fetchOverFile('--since', '1h'), [0, '']);
  });
});
