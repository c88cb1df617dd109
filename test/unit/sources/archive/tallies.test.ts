import assert from 'node:assert/strict';
import { findLoss } from '../../../../src/sources/archive/losses';
import { readTallies, renewTally } from '../../../../src/sources/archive/tallies';
import { CacheDirectory, diskDirectory } from '../../../../src/sources/cache/cacheDirectory';
import { nodeCacheFiles as files } from '../../../../src/sources/cache/cacheFiles';
import { endOfTimeMs } from '../../../../src/sources/model/timeRange';
import { numberedEvent } from '../../../fixtures/clusterTab';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';

describe('the tally of a cached stream', () => {
  let folder: TemporaryFolder;
  beforeEach(async () => (folder = await temporaryFolder('tallies')));
  afterEach(() => folder.remove());

  it('leaves out the events that a concurrent run adds while it is counted', async () => {
    const open = () => new CacheDirectory(diskDirectory(folder.path)).peek('stream');
    const early = { from: 0, to: 2000 };
    const slow = await open();
    await slow.add([numberedEvent(1000, 0)], early, 3000);
    await slow.add([numberedEvent(2000, 1)], { from: 2000, to: endOfTimeMs }, 3000);

    // It replaces only the first segment, so the slow run notices nothing until it counts.
    const other = await open();
    await other.add([numberedEvent(1000, 0)], early, 5000);
    await other.add([numberedEvent(4000, 2)], { from: 3000, to: endOfTimeMs }, 5000);
    await other.sweep();
    await renewTally(files, slow, []);

    const { tallies } = await readTallies(files, slow.folder);
    assert.deepEqual(tallies, ['held-2-before-2001']);
    const later = await open();
    await renewTally(files, later, tallies);
    assert.equal(await findLoss(files, later), undefined);
  });
});
