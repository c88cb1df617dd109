import assert from 'node:assert/strict';
import { cpSync, globSync, renameSync, rmSync } from 'node:fs';
import { ArchivedStreams } from '../../../../src/sources/archive/archivedStreams';
import { type CacheFiles, nodeCacheFiles } from '../../../../src/sources/cache/cacheFiles';
import { systemClock } from '../../../../src/sources/clock';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import { clusterFromLogGroup } from '../../../../src/sources/model/logGroup';
import { listAllStreams } from '../../../../src/sources/model/logSource';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { eagerRates } from '../../../fixtures/eagerRates';
import { ExpiringGroup, hsms } from '../../cli/audit/expiringGroup';

/** The real disk, which waits for `before` at each operation. */
function hesitantDisk(before: () => Promise<unknown> | undefined): CacheFiles {
  const operations = Object.entries(nodeCacheFiles) as [string, (...args: unknown[]) => unknown][];
  const hesitant = operations.map(([name, operation]) => {
    const attempt = async (...args: unknown[]): Promise<unknown> => {
      await before();
      return operation(...args);
    };
    return [name, attempt];
  });
  return Object.fromEntries(hesitant) as CacheFiles;
}

describe('two runs that merge the folders of two endpoints at once @slow', () => {
  const cluster = clusterFromLogGroup(logGroup);
  const region = 'us-east-1';
  let group: ExpiringGroup;

  /** @param route makes another address of the same server */
  async function run(route: '' | '/vpc', files = nodeCacheFiles) {
    const endpoint = `${group.endpoint.url}${route}`;
    const source = new CloudWatchSource(
      { name: 'test', region, endpoint },
      { rates: eagerRates() },
    );
    const streams = new ArchivedStreams({
      ...{ source, cluster, files, clock: systemClock, random: () => 0.5 },
      listed: await listAllStreams(source, cluster),
      folder: group.pathOf('cache'),
      key: [region, endpoint],
      tell: (sentence) => assert.fail(sentence),
    });
    const events = (await Array.fromAsync(streams.events())).flat().length;
    const { lapses, losses, unidentified } = streams.report;
    const lost = losses.map((loss) => loss.events);
    return { events, lapses: lapses.length, lost, unidentified };
  }

  /** Holds one run at every so many operations in turn, until another has ended. Then a third follows. */
  async function assertAllGive(expected: Awaited<ReturnType<typeof run>>, stride: number) {
    for (let step = 0; ; step += stride) {
      rmSync(group.pathOf('cache'), { recursive: true });
      cpSync(group.pathOf('parts'), group.pathOf('cache'), { recursive: true });
      let left = step;
      const overtaking: ReturnType<typeof run>[] = [];
      const disk = hesitantDisk(() => {
        if (left-- === 0) overtaking.push(run('/vpc'));
        return overtaking[0];
      });
      const held = await run('', disk);
      if (overtaking.length === 0) return;
      const outcomes = [held, await overtaking[0], await run('')];
      assert.deepEqual({ step, outcomes }, { step, outcomes: [expected, expected, expected] });
    }
  }

  /** The first part has the days 0 to 3, and the second 10 to 20. */
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    for (const hsm of hsms.slice(1)) group.streams.delete(hsm);
    group.goTo(3);
    await run('');
    renameSync(group.pathOf('cache'), group.pathOf('parts'));
    group.goTo(20);
    await run('/vpc');
    cpSync(group.pathOf('cache'), group.pathOf('parts'), { recursive: true });
    group.goTo(26);
  });
  afterEach(() => group.stop());

  it('both have every event and the lapse, and report no damage', () =>
    assertAllGive({ events: 38, lapses: 1, lost: [], unidentified: [] }, 9));

  it('both report the events whose files were really lost', async () => {
    const [tally] = globSync('*/*/held-20-*', { cwd: group.pathOf('parts') });
    const cwd = group.pathOf('parts', tally!, '..');
    for (const file of globSync('*.{index,text}', { cwd })) rmSync(`${cwd}/${file}`);
    await assertAllGive({ events: 26, lapses: 0, lost: [12], unidentified: [] }, 40);
  });
});
