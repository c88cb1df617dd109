import assert from 'node:assert/strict';
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { cacheFolder } from '../../../../src/sources/files/pathNames';
import { ExpiringGroup, hsms } from '../audit/expiringGroup';
import { runOnDisk } from '../fakeIo';

describe('a folder with a cache and log files @slow', () => {
  let group: ExpiringGroup;
  beforeEach(async () => (group = await ExpiringGroup.start()));
  afterEach(() => group.stop());

  /** Fills the cache on day 8, and saves the files beside it on a later day. */
  async function saveBoth(day: number): Promise<string> {
    await group.fillCache([8]);
    group.goTo(day);
    cpSync(group.saveFiles(day), group.pathOf('cache'), { recursive: true });
    return group.pathOf('cache');
  }

  it('counts an event that both have once', async () => {
    const { stdout } = await runOnDisk(['count', await saveBoth(12), '--by', 'hsm']);
    assert.deepEqual(stdout.match(/(?<=hsm-\w+ +)\d+/g), ['24', '24', '24']);
  });

  it('reports an HSM whose file ends early, although the cache ends there too', async () => {
    group.remove(hsms[1], 8, 40);
    const { stdout } = await runOnDisk(['audit', await saveBoth(30)]);
    assert.match(stdout, /\[hsm-silent\]/);
  });

  it('lets the cache make up for no deleted file, in verify and in an audit', async () => {
    const folder = await saveBoth(8);
    const checkpoint = group.pathOf('checkpoint.json');
    writeFileSync(checkpoint, (await runOnDisk(['checkpoint', folder])).stdout);
    const verify = () => runOnDisk(['verify', folder, '--against', checkpoint]);
    const audit = (...more: readonly string[]) =>
      runOnDisk(['audit', folder, ...more, '--checkpoint', checkpoint]);
    assert.deepEqual([(await verify()).code, (await audit()).code], [0, 0]);
    rmSync(group.pathOf('cache', `${hsms[1]}.log`));
    const { code, stdout } = await audit();
    assert.deepEqual([(await verify()).code, code], [1, 1]);
    assert.match(stdout, /only the log files beside it are compared/);
    assert.equal((await audit(group.pathOf('cache', cacheFolder))).code, 0);
  });
});
