import assert from 'node:assert/strict';
import { cpSync, globSync, rmSync, statSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { diskDirectory } from '../../../../src/sources/cache/cacheDirectory';
import { EventArchive } from '../../../../src/sources/archive/eventArchive';
import { groupTwins, mergeTwins } from '../../../../src/sources/archive/twinFolders';
import { cacheFolder } from '../../../../src/sources/files/pathNames';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { zipOf } from '../../../fixtures/archives';
import { ExpiringGroup, hsms } from '../../cli/audit/expiringGroup';
import { type Outcome, runOnDisk } from '../../cli/fakeIo';
import { faultyDisk } from './faultyDisk';

const [first, second] = hsms;
const leftOut = /another endpoint of CloudWatch Logs\. Its events are left out/;

describe('a cache that is filled through two endpoints @slow', () => {
  let group: ExpiringGroup;
  /** Leads to the same server under another address. */
  let vpc: readonly string[];
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    vpc = ['--endpoint', `${group.endpoint.url}/vpc`];
  });
  afterEach(() => group.stop());

  const run = (command: string, ...args: readonly string[]): Promise<Outcome> =>
    runOnDisk([command, logGroup, '--cache', group.pathOf('cache'), ...args]);
  const audit = (...args: readonly string[]) =>
    run('audit', '--no-cloudtrail', '--fail-on', 'high', ...args);
  const decode = (...args: readonly string[]) => run('decode', '--format', 'ndjson', ...args);
  const decodeFolder = () => runOnDisk(['decode', group.pathOf('cache'), '--format', 'ndjson']);
  const countLines = ({ stdout }: Outcome): number => stdout.split('\n').length - 1;
  const listLapses = ({ stderr }: Outcome): readonly string[] =>
    Array.from(
      stderr.matchAll(/hsm-a+ between 2026-(\S+)T\S+ and 2026-(\S+)T\S+ expired before/g),
      ([, from, to]) => `${from} ${to}`,
    );
  const listFolders = (): readonly string[] =>
    globSync('*/stream.json', { cwd: group.pathOf('cache', cacheFolder) });

  /** Gives the cache a part for each endpoint, as releases up to 0.17.0 did. */
  async function fillApart(days: readonly number[], fillOther: () => Promise<void>): Promise<void> {
    await group.fillCache(days);
    cpSync(group.pathOf('cache'), group.pathOf('kept'), { recursive: true });
    rmSync(group.pathOf('cache'), { recursive: true });
    await fillOther();
    cpSync(group.pathOf('kept'), group.pathOf('cache'), { recursive: true });
    assert.ok(listFolders().length > hsms.length);
  }

  function addReleasedParts(): void {
    for (const name of ['cache-0.17.0', 'secondEndpoint-0.17.0'])
      cpSync(path.resolve('test/fixtures/released', name), group.pathOf('cache', cacheFolder), {
        recursive: true,
      });
  }

  /** Deletes every stream, and lets the HSMs write them again from a day on. */
  function recreateStreams(day: number): void {
    const { store } = group.endpoint;
    const nowMs = Date.now();
    for (const name of hsms) {
      store.deleteStream(logGroup, name);
      const events = group.streams.get(name)!.slice(2 * day);
      const stream = store.createStream(store.group(logGroup), name, events[0]!.timestamp);
      const sent = events.filter(({ timestamp }) => timestamp < nowMs);
      store.append(store.group(logGroup), stream, sent);
    }
  }

  it('has the expired events through either, in one folder for each stream', async () => {
    await group.fillCache([9, 18]);
    group.goTo(25);
    for (const args of [vpc, vpc, []]) {
      const outcome = await decode(...args);
      assert.deepEqual([countLines(outcome), outcome.stderr], [25 * 6, '']);
    }
    assert.equal(listFolders().length, hsms.length);
  });

  it('writes a damaged label again through the new endpoint', async () => {
    await group.fillCache([9]);
    await group.fillCache([18], ...vpc);
    writeFileSync(group.pathOf('cache', cacheFolder, listFolders()[0]!), '{');
    const outcome = await decode(...vpc);
    assert.deepEqual([outcome.code, countLines(outcome)], [0, 18 * 6]);
    assert.equal(listFolders().length, hsms.length);
  });

  it('reports the days that expired between the two', async () => {
    await group.fillCache([5]);
    group.goTo(20);
    const outcome = await audit(...vpc);
    assert.deepEqual([outcome.code, listLapses(outcome)], [1, ['03-05 03-11']]);
  });

  it('reports a stream that is deleted at the change, also without AWS afterwards', async () => {
    await group.fillCache([5]);
    group.endpoint.store.deleteStream(logGroup, second);
    for (const outcome of [await decode(...vpc), await decodeFolder()]) {
      assert.equal(countLines(outcome), 5 * 6);
      assert.match(outcome.stderr, /hsm-b+ was deleted after it was cached, and before/);
    }
  });

  it('remembers that both serve one log after all its streams are deleted', async () => {
    await group.fillCache([5]);
    await group.fillCache([6], ...vpc);
    group.goTo(8);
    recreateStreams(7);
    for (const args of [[], vpc]) {
      const { code, stderr } = await audit(...args);
      assert.deepEqual([code, stderr.match(/was deleted after/g)?.length], [1, hsms.length]);
    }
  });

  for (const hasParts of [false, true]) {
    it(`knows what expired before a raise of the retention, ${hasParts ? 'with a part for each' : 'at the change'}`, async () => {
      const raise = async (): Promise<void> => {
        group.retentionDays = 365;
        group.goTo(18, 7);
        assert.equal((await decode(...vpc)).code, 0);
      };
      await (hasParts ? fillApart([9], raise) : group.fillCache([9]).then(raise));
      const checkpoint = group.pathOf('checkpoint.json');
      await runOnDisk(['checkpoint', logGroup, '-o', checkpoint]);
      const { code, stdout } = await audit('--checkpoint', checkpoint, ...vpc);
      assert.equal(code, 0, stdout);
      assert.match(stdout, /Expired events that were read from the cache: 42\./);
    });
  }

  describe('that have no stream in common', () => {
    beforeEach(async () => {
      await group.fillCache([5]);
      group.goTo(8);
      recreateStreams(7);
    });

    it('mixes nothing, and says so in every run and report', async () => {
      const outcome = await decode(...vpc);
      assert.equal(countLines(outcome), 6);
      assert.match(outcome.stderr, leftOut);
      for (const format of ['text', 'sarif', 'md', 'html'])
        assert.match((await audit('--format', format, ...vpc)).stdout, leftOut);
    });

    it('lets no reading of the one excuse a deletion in an audit of the other', async () => {
      group.endpoint.surroundings.trail.push({
        eventID: 'deletion',
        eventTime: '2026-03-07T00:00:00Z',
        eventSource: 'logs.amazonaws.com',
        eventName: 'DeleteLogStream',
        userIdentity: { type: 'IAMUser', userName: 'mallory' },
        requestParameters: { logGroupName: logGroup, logStreamName: second },
      });
      // The first HSM's old events are back, so that the period is not empty.
      const { store } = group.endpoint;
      store.seed(logGroup, first, group.streams.get(first)!.slice(0, 14));
      const { stdout } = await run('audit', '--until', '2026-03-04', ...vpc);
      assert.match(stdout, /\[log-deleted\]/);
    });
  });

  describe('and has a part for each', () => {
    it('opens as 0.17.0 wrote it, with the days that neither part has, and unchanged without AWS', async () => {
      addReleasedParts();
      const listFiles = () =>
        globSync(group.pathOf('cache/**'))
          .sort()
          .map((file) => [file, statSync(file).ctimeMs]);
      const before = listFiles();
      const outcomes = [await decodeFolder()];
      assert.deepEqual(listFiles(), before);
      group.goTo(20);
      outcomes.push(await decode(), await decode(...vpc), await decodeFolder());
      for (const outcome of outcomes)
        assert.deepEqual([countLines(outcome), listLapses(outcome)], [14 * 6, ['03-04 03-11']]);
      assert.equal(listFolders().length, hsms.length);
      const checkpoint = path.resolve('test/fixtures/released/nightly-0.17.0/checkpoint.json');
      const verified = await runOnDisk(['verify', group.pathOf('cache'), '--against', checkpoint]);
      assert.equal(verified.code, 0);
    });

    for (const [otherDay, lapses] of [
      [14, []],
      [9, ['03-09 03-13']],
    ] as const) {
      it(`counts as expired unseen only what the other part lacks, if that ends on day ${otherDay}`, async () => {
        await fillApart([5, 22], () => group.fillCache([otherDay], ...vpc));
        group.goTo(23);
        for (const outcome of [await decodeFolder(), await decode()])
          assert.deepEqual(listLapses(outcome), lapses);
      });
    }

    for (const isKnown of [false, true]) {
      it(`lets older events hide no ${isKnown ? 'known' : 'new'} loss of the other part`, async () => {
        let loss: string | undefined;
        const findLoss = ({ stdout }: Outcome) => /not-audited-\w+/.exec(stdout)?.[0];
        // The later part loses its oldest files, whose last days the earlier one lacks.
        await fillApart([9, 18, 27], async () => {
          await group.fillCache([29, 39], ...vpc);
          const oldest = globSync(group.pathOf('cache', cacheFolder, '*', '0_*.index'));
          for (const index of oldest) {
            const [id] = /[\da-f-]{36}(?=\.index$)/.exec(index)!;
            for (const file of [index, path.join(index, '..', `${id}.text`)])
              rmSync(file, { force: true });
          }
          if (isKnown) loss = findLoss(await audit(...vpc));
        });
        for (const outcome of [await decodeFolder(), await decode(...vpc), await decode()])
          assert.equal(outcome.code, 2, outcome.stderr);
        if (isKnown) assert.ok(loss && (await audit(...vpc)).stdout.includes(loss));
      });
    }

    it('knows a backup from before the merge', async () => {
      addReleasedParts();
      const members = listFolders().map(
        (label) => [`${cacheFolder}/${label.replace(path.sep, '/')}`, '{}'] as const,
      );
      writeFileSync(group.pathOf('cache', 'backup.zip'), zipOf(Object.fromEntries(members)));
      await group.fillCache([20]);
      const { code, stderr } = await decodeFolder();
      assert.deepEqual([code, listFolders().length], [0, hsms.length], stderr);
      assert.match(stderr, /backup\.zip\S* was not read/);
    });

    it('keeps both texts of an event that was edited between the two', async () => {
      await fillApart([5], () => {
        group.edit(first, 2);
        return group.fillCache([8], ...vpc);
      });
      await group.fillCache([9, 10]);
      assert.equal(countLines(await decodeFolder()), 10 * 6 + 1);
    });

    it('judges a deleted stream by the events of both', async () => {
      group.remove(second, 3, 40);
      await fillApart([9], () => group.fillCache([18], ...vpc));
      group.endpoint.store.deleteStream(logGroup, second);
      assert.match((await decode(...vpc)).stderr, /hsm-b+ was deleted between .* no end marker/);
    });

    it('loses no event and no lapse if a merge is killed at any step', async () => {
      for (let steps = 0, isDone = false; !isDone; steps++) {
        rmSync(group.pathOf('cache'), { recursive: true, force: true });
        addReleasedParts();
        const directory = diskDirectory(group.pathOf('cache', cacheFolder));
        const labels = await new EventArchive(directory).readLabels();
        const [twins] = groupTwins(
          [...labels].flatMap(([name, label]) =>
            label?.name === first ? [[name, label] as const] : [],
          ),
        );
        const killed = { ...directory, files: faultyDisk('killed', steps) };
        isDone = await mergeTwins(killed, twins!).then(
          () => true,
          () => false,
        );
        const outcome = await decodeFolder();
        assert.deepEqual(
          [steps, outcome.code, countLines(outcome), listLapses(outcome)],
          [steps, 0, 14 * 6, ['03-04 03-11']],
        );
      }
    });
  });
});
