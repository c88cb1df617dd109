import assert from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { readTrailListing } from '../../../../src/log/listings/trailListing';
import { dayMs, minuteMs } from '../../../../src/log/time/units';
import { CallArchive } from '../../../../src/sources/archive/callArchive';
import { type CacheFiles, nodeCacheFiles } from '../../../../src/sources/cache/cacheFiles';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import {
  AuditedGroup,
  backupDeleted,
  dayToMs,
  groupArn,
} from '../../answers/questions/auditedGroup';
import { faultyDisk } from './faultyDisk';

describe('the calls that a cache keeps', () => {
  let folder: TemporaryFolder;

  beforeEach(async () => {
    folder = await temporaryFolder('calls');
  });
  afterEach(() => folder.remove());

  const open = (files: CacheFiles = nodeCacheFiles, arn = groupArn) =>
    new CallArchive(files, folder.path, arn);

  /** Looks up on a day, when CloudTrail has a deleted backup on each of some days. */
  function lookUp(day: number, callDays: readonly number[], archive = open()) {
    const group = new AuditedGroup(...callDays.map((one) => backupDeleted(one)));
    group.cache = archive;
    return group.lookUp(day);
  }

  async function readKept(archive = open()) {
    const { calls, problems } = await archive.read();
    const { value, covered } = calls.clusterCalls;
    const isCovered = (day: number): boolean =>
      covered.some(({ from, to }) => from <= dayToMs(day) && dayToMs(day) < to);
    const days = value.map(({ timeMs }) => (timeMs - dayToMs(0)) / dayMs);
    return { days, isCovered, covered, problems };
  }

  function listFiles(month = ''): readonly string[] {
    return readdirSync(folder.path, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.json') && path.basename(file).startsWith(month))
      .map((file) => path.join(folder.path, file));
  }

  it('stay after they have left the history, each once, with the times that were covered', async () => {
    for (const day of [9, 50, 120]) await lookUp(day, [1, 40, 119]);
    const { days, covered } = await readKept();
    assert.deepEqual(days, [1, 40, 119]);
    assert.deepEqual(covered, [{ from: dayToMs(-81), to: dayToMs(120) - 15 * minuteMs }]);
  });

  it('take one file a month, however often the job runs', async () => {
    for (let run = 0; run < 24; run++) {
      const day = 40 + run / 288;
      await open().addReading({ atMs: dayToMs(day), retentionMs: dayMs });
      await lookUp(day, [1]);
    }
    assert.equal(listFiles().length, 4);
    const { readings } = await open().read();
    assert.deepEqual(
      readings.map(({ atMs }) => atMs),
      [dayToMs(40), dayToMs(40 + 1 / 24)],
    );
  });

  it('gain a reading at once if the retention has changed', async () => {
    const readings = [400, 30].map((days, at) => ({
      atMs: dayToMs(40) + at,
      retentionMs: days * dayMs,
    }));
    for (const reading of readings) await open().addReading(reading);
    assert.deepEqual((await open().read()).readings, readings);
  });

  it('are not given to another account or region', async () => {
    await lookUp(9, [1]);
    for (const arn of [groupArn.replace('1111', '9999'), groupArn.replace('west', 'north')]) {
      const { days, covered } = await readKept(open(nodeCacheFiles, arn));
      assert.deepEqual([days, covered], [[], []]);
    }
  });

  it('are not read as a trail’s file, which would cover the time between them', async () => {
    await lookUp(9, [1, 8]);
    const text = readFileSync(listFiles('2026-01')[0]!, 'utf8');
    assert.match(text, /DeleteBackup/);
    assert.equal(readTrailListing(text), undefined);
  });

  it('are all kept by runs at the same time, whose files the next run merges', async () => {
    await lookUp(9, [1]);
    await Promise.all([2, 3, 4, 5].map((day) => lookUp(10, [day])));
    assert.deepEqual((await readKept()).days, [1, 2, 3, 4, 5]);
    await lookUp(11, []);
    assert.deepEqual([(await readKept()).days, listFiles('2026-01').length], [[1, 2, 3, 4, 5], 1]);
  });

  it('are read whole while another run replaces a file', async () => {
    await lookUp(9, [1]);
    let other: Promise<unknown> | undefined;
    const overtaken: CacheFiles = {
      ...nodeCacheFiles,
      async size(file) {
        await (other ??= lookUp(10, [2]));
        return nodeCacheFiles.size(file);
      },
    };
    const { days, problems } = await readKept(open(overtaken));
    assert.deepEqual([days, problems], [[1, 2], []]);
  });

  for (const fault of ['killed', 'full'] as const)
    it(`lose nothing, and cover no call that they lack, if a run is ${fault === 'full' ? 'out of space' : fault}`, async () => {
      for (let after = 0; after < 4; after++) {
        rmSync(folder.path, { recursive: true });
        await lookUp(9, [1]);
        const { cache, clusterCalls } = await lookUp(70, [20, 65], open(faultyDisk(fault, after)));
        const { days, isCovered, problems } = await readKept();
        assert.deepEqual([days[0], isCovered(1), problems], [1, true, []]);
        for (const day of [20, 65]) assert.equal(isCovered(day), days.includes(day));
        assert.equal(clusterCalls.value.length, 3);
        if (!isCovered(65)) assert.match(cache!.problems[0]!.sentence, /could not be kept/);
      }
    });

  it('report a damaged file in every run, keep it, and no longer cover its month', async () => {
    for (const damage of [(text: string) => text.replace('Backup', 'Backuq'), () => '']) {
      rmSync(folder.path, { recursive: true, force: true });
      await lookUp(50, [1, 40]);
      const file = listFiles('2026-01')[0]!;
      writeFileSync(file, damage(readFileSync(file, 'utf8')));
      await lookUp(100, []);
      const { days, isCovered, problems } = await readKept();
      assert.deepEqual([days, isCovered(1), isCovered(40)], [[40], false, true]);
      assert.match(problems[0]!.sentence, /^The cache is damaged/);
      assert.ok(problems[0]!.sentence.includes(file) && problems[0]!.sha256);
    }
  });

  it('report a file that cannot be opened, which is no damage', async () => {
    await lookUp(9, [1]);
    const { covered, problems } = await readKept(open(faultyDisk('denied')));
    assert.deepEqual([covered, problems[0]!.sha256], [[], undefined]);
    assert.match(problems[0]!.sentence, /could not be read.*Give this user permission/);
  });

  it('gain those of a backup that is copied over them, and keep the later ones', async () => {
    const backup = await temporaryFolder('backup');
    await lookUp(9, [1]);
    cpSync(folder.path, backup.path, { recursive: true });
    rmSync(listFiles('2026-01')[0]!);
    await lookUp(95, [20]);
    cpSync(backup.path, folder.path, { recursive: true });
    await backup.remove();
    const { days, covered } = await readKept();
    assert.deepEqual([days, covered.length], [[1, 20], 1]);
  });
});
