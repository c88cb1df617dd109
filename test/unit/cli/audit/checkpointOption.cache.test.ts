import assert from 'node:assert/strict';
import { statSync, truncateSync, writeFileSync } from 'node:fs';
import { hourMs } from '../../../../src/log/time/units';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { until } from '../../../host/until';
import { type Outcome, runOnDisk } from '../fakeIo';
import { ExpiringGroup, hsms } from './expiringGroup';

const [first, second, third] = hsms;
const nights = [9, 18, 27];

function assertOutcome({ code, stdout, stderr }: Outcome, wanted: number, pattern: RegExp): void {
  assert.match(stdout, pattern, stdout + stderr);
  assert.equal(code, wanted, stdout + stderr);
}

describe('a log group of which two thirds have expired @slow', () => {
  let group: ExpiringGroup;
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    await group.writeCheckpoints(...nights);
  });
  afterEach(() => group.stop());

  /** On day 30, so that the days before 20 have expired. The checkpoint has all of the period. */
  const audit = (...args: readonly string[]) => {
    group.goTo(30);
    return group.auditWithCache('--since', '2026-03-01', '--until', '2026-03-28', ...args);
  };

  describe('audited with its cache and a checkpoint', () => {
    it('is verified as a whole, and its cache is brought up to date', async () => {
      await group.fillCache(nights);
      const outcome = await audit();
      assertOutcome(outcome, 0, /^Verified: all 162 events are unchanged/m);
      assert.match(outcome.stdout, /^Expired events that were read from the cache: 120\.$/m);
      assertOutcome(await runOnDisk(['summary', group.pathOf('cache')]), 0, /^Events +180$/m);
    });

    it('counts only the cached and the expired events of the period', async () => {
      await group.fillCache([27]);
      group.goTo(30);
      const countsSince = async (day: string) => {
        const { stdout } = await group.auditWithCache('--since', day, '--until', '2026-03-28');
        return stdout.match(/^Expired events .*/gm);
      };
      assert.deepEqual(await countsSince('2026-03-16'), [
        'Expired events that were read from the cache: 18.',
        'Expired events are not verified: 12.',
      ]);
      assert.deepEqual(await countsSince('2026-03-20'), [
        'Expired events that were read from the cache: 6.',
      ]);
      assert.equal(await countsSince('2026-03-21'), null);
    });

    it('shows no unverified events in the chart of a verified period', async () => {
      await group.fillCache(nights);
      const { stdout } = await audit('--format', 'html');
      assert.match(stdout, /Unchanged since the checkpoint/);
      assert.doesNotMatch(stdout, /class="events" style="left:(?!0\.0%)/);
    });

    it('is verified only in part without the cache', async () => {
      group.goTo(30);
      const outcome = await group.audit('--since', '2026-03-01', '--until', '2026-03-28');
      assertOutcome(outcome, 0, /^Verified in part: 42 of 162 events \(25%\) are unchanged/m);
    });

    it('reports what CloudWatch has lost, once, although the cache has it', async () => {
      await group.fillCache(nights);
      for (const hsm of hsms) group.remove(hsm, 0, 22);
      const outcome = await audit();
      assertOutcome(
        outcome,
        1,
        /CloudWatch has lost 4 events of hsm-a+ \(2026-03-21 to 2026-03-22,/,
      );
      assert.doesNotMatch(outcome.stdout, /that the local copy has/);
    });

    it('reports an end that was cut after the checkpoint', async () => {
      await group.fillCache([...nights, 30]);
      group.remove(first, 28, 40);
      const lost = /CloudWatch has lost 4 events of hsm-a+ that the local copy has \(2026-03-29 to/;
      assertOutcome(await audit(), 1, lost);
      const claim =
        /changed outside this period:\*\* events in CloudWatch differ from the local copy/;
      assertOutcome(await audit('--format', 'md'), 1, claim);
    });

    it('reports an edit after the checkpoint every time, and keeps both texts', async () => {
      await group.fillCache([...nights, 29]);
      group.edit(second, 28);
      const edit = /CloudWatch and the local copy differ in 1 event of hsm-b+ \(2026-03-29\)/;
      assertOutcome(await audit(), 1, edit);
      assertOutcome(await audit(), 1, edit);
      const { stdout } = await runOnDisk(['decode', group.pathOf('cache'), '--format', 'ndjson']);
      assert.deepEqual([stdout.split('\n').length - 1, stdout.includes('singer')], [181, true]);
    });

    it('reports an edit that a run without the checkpoint has fetched since', async () => {
      await group.fillCache([...nights, 29]);
      group.edit(second, 28);
      await group.fillCache([30, 30]);
      assertOutcome(await audit(), 1, /CloudWatch and the local copy differ in 1 event of hsm-b+ /);
    });

    it('does not take a text that UTF-8 cannot store for an edit', async () => {
      const events = group.streams.get(second)!;
      events[56] = { ...events[56]!, message: events[56]!.message.replace('signer', 'sig\ud800') };
      await group.fillCache([...nights, 29, 30]);
      const { stdout } = await runOnDisk(['decode', group.pathOf('cache'), '--format', 'ndjson']);
      assert.equal(stdout.split('\n').length - 1, 180);
    });

    it('is unchanged if another run fills the cache meanwhile', async () => {
      await group.fillCache(nights);
      const { faults, requests } = group.endpoint;
      const before = requests.length;
      const release = faults.hold({ operation: 'DescribeLogGroups', next: 1 });
      const running = audit();
      await until('the audit waits', () =>
        requests.slice(before).some(({ operation }) => operation === 'DescribeLogGroups'),
      );
      await group.fillCache([31]);
      release();
      assertOutcome(await running, 0, /^Verified: all 162/m);
    });

    it('takes an expired event from CloudWatch for as long as that has it', async () => {
      await group.fillCache(nights);
      group.edit(first, 19);
      group.goTo(30, 18);
      assertOutcome(await group.auditWithCache(), 1, /hsm-a+ has changed \(2026-03-20,/);
    });

    it('does not take the events of a stream that cannot be read for lost', async () => {
      await group.fillCache([...nights, 30]);
      group.endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents' });
      group.endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'FilterLogEvents' });
      const { code, stdout } = await audit();
      assert.equal(code, 2);
      assert.doesNotMatch(stdout, /Verified|has lost|are gone/);
    });

    const forgeries: Readonly<Record<string, readonly [() => void, RegExp]>> = {
      'an edited event': [() => group.edit(first, 5), /hsm-a+ has changed \(2026-03-06,/],
      'a removed day': [() => group.remove(second, 5, 6), /2 events of hsm-b+ are gone/],
      'a removed HSM': [() => group.remove(third, 0, 20), /32 events of hsm-c+ are gone/],
    };
    for (const [name, [forge, pattern]] of Object.entries(forgeries)) {
      it(`reports ${name} in the expired part of the cache`, async () => {
        forge();
        await group.fillCache(nights);
        group.restore();
        assertOutcome(await audit(), 1, pattern);
      });
    }

    it('reports the oldest days of an HSM that were cut, if one other HSM has them', async () => {
      group.remove(first, 0, 8);
      group.remove(third, 0, 40);
      await group.fillCache(nights);
      group.restore();
      assertOutcome(await audit(), 1, /8 events of hsm-a+ are gone \(2026-03-05 to 2026-03-08,/);
    });

    const partialCaches: Readonly<Record<string, readonly [() => Promise<void>, number]>> = {
      'was started late': [() => group.fillCache([27]), 60],
      'was not filled for a while': [() => group.fillCache([9, 27]), 114],
      'has only one stream': [() => group.fillCache(nights, '--stream', first), 82],
      'does not exist yet': [() => Promise.resolve(), 42],
    };
    for (const [name, [fill, verified]] of Object.entries(partialCaches)) {
      it(`is verified in part, twice, if the cache ${name}`, async () => {
        await fill();
        const share = new RegExp(`^Verified in part: ${verified} of 162 events`, 'm');
        assertOutcome(await audit(), 0, share);
        assertOutcome(await audit(), 0, share);
      });
    }

    it('has the same finding for a lapse of the cache as without the checkpoint', async () => {
      await group.fillCache([9]);
      group.goTo(30);
      const lapse = /^.*expired.*\[not-audited\]$/m;
      const verified = await group.auditWithCache();
      assertOutcome(verified, 0, lapse);
      const plain = ['audit', logGroup, '--no-cloudtrail', '--cache', group.pathOf('cache')];
      assert.equal(
        lapse.exec((await runOnDisk(plain)).stdout)?.[0],
        lapse.exec(verified.stdout)?.[0],
      );
    });

    it('is unchanged after its retention was raised', async () => {
      await group.fillCache(nights);
      group.retentionDays = 365;
      group.goTo(30, 20);
      assertOutcome(await group.auditWithCache('--until', '2026-03-28'), 0, /^Verified: all 162/m);
    });
  });

  describe('whose retention was raised before its first checkpoint', () => {
    /** CloudWatch has the events from day 20 on. */
    async function raiseAndWriteCheckpoint(): Promise<void> {
      await group.fillCache(nights);
      group.retentionDays = 365;
      group.goTo(30, 20);
      const { stdout } = await runOnDisk(['checkpoint', logGroup]);
      writeFileSync(group.pathOf('checkpoint.json'), stdout);
    }

    /** Moves CloudWatch's timestamps away from the times that the HSMs printed. */
    function shiftTimestamps(hours: number): void {
      for (const [name, events] of group.streams) {
        const shifted = events.map((one) => ({
          ...one,
          timestamp: one.timestamp + hours * hourMs,
        }));
        group.streams.set(name, shifted);
      }
    }

    for (const hours of [0, 13]) {
      it(`gets its expired events from the cache, if they were stamped ${hours} hours late`, async () => {
        shiftTimestamps(hours);
        await raiseAndWriteCheckpoint();
        group.goTo(31, 20);
        assertOutcome(await group.auditWithCache(), 0, /read from the cache: 1\d\d\.$/m);
      });
    }

    for (const hours of [0, -1]) {
      it(`reports the loss of the checkpoint’s first day, if it was stamped ${-hours} hours early`, async () => {
        shiftTimestamps(hours);
        await raiseAndWriteCheckpoint();
        group.remove(first, 20, 20.5);
        group.goTo(31, 20);
        assertOutcome(
          await group.auditWithCache(),
          1,
          /CloudWatch has lost 1 event of hsm-a+ \(2026-03-21,/,
        );
      });
    }

    it('does not believe the cache about events after one that CloudWatch still has', async () => {
      await group.fillCache(nights);
      group.retentionDays = 365;
      group.goTo(30, 0);
      const { stdout } = await runOnDisk(['checkpoint', logGroup, '--since', '2026-03-25']);
      writeFileSync(group.pathOf('checkpoint.json'), stdout);
      group.remove(first, 1, 2);
      group.goTo(31, 0);
      assertOutcome(await group.auditWithCache(), 1, /CloudWatch has lost 2 events of hsm-a+ /);
    });

    it('reports old events that were removed while the retention was long', async () => {
      group.retentionDays = 365;
      await raiseAndWriteCheckpoint();
      group.goTo(31, 20);
      assertOutcome(await group.auditWithCache(), 1, /CloudWatch has lost 40 events of hsm-a+ /);
    });
  });

  describe('with a copy beside it', () => {
    it('is verified as a whole, since the copy has the expired events', async () => {
      const files = group.saveFiles(30);
      group.goTo(30);
      assertOutcome(await group.audit(files, '--until', '2026-03-28'), 0, /^Verified: all 162/m);
    });

    it('fails audit, verify and checkpoint if CloudWatch has lost a day that the copy has', async () => {
      await group.fillCache(nights);
      const copies = [group.saveFiles(30), group.pathOf('cache')];
      const checkpoint = group.pathOf('checkpoint.json');
      group.remove(first, 22, 23);
      group.goTo(30);
      for (const copy of copies) {
        assertOutcome(await group.audit(copy), 1, /2 events of hsm-a+ are gone \(2026-03-23,/);
        const verified = await runOnDisk(['verify', logGroup, copy, '--against', checkpoint]);
        assertOutcome(verified, 1, /160 same, 2 missing/);
        const renewed = await runOnDisk(['checkpoint', logGroup, copy, '--previous', checkpoint]);
        assert.equal(renewed.code, 1);
      }
    });

    it('fails if CloudWatch has lost events after the checkpoint that the copy has', async () => {
      await group.fillCache([...nights, 30]);
      const copies = [group.saveFiles(30), group.pathOf('cache')];
      group.remove(first, 28, 40);
      group.goTo(30);
      for (const copy of copies)
        assertOutcome(await group.audit(copy), 1, /CloudWatch has lost 4 events of hsm-a+ that/);
    });

    it('is unchanged if the copy has events that arrived after the log group was read', async () => {
      const files = group.saveFiles(31);
      group.goTo(30);
      assertOutcome(await group.audit(files, '--until', '2026-03-28'), 0, /^Verified: all 162/m);
    });

    it('tells a file that ends within an event from an edit after the checkpoint', async () => {
      const files = group.saveFiles(30);
      const file = group.pathOf('files', `${first}.log`);
      truncateSync(file, statSync(file).size - 20);
      group.goTo(30);
      assertOutcome(await group.audit(files, '--until', '2026-03-28'), 0, /^Verified: all 162/m);
      group.edit(second, 29);
      group.goTo(30);
      assertOutcome(await group.audit(files), 1, /CloudWatch has lost 1 event of hsm-b+ /);
    });

    it('is unchanged if a cache saw events expire before a raise and the first checkpoint', async () => {
      await group.fillCache(nights);
      const files = group.saveFiles(30);
      group.retentionDays = 365;
      group.goTo(30, 20);
      const { stdout } = await runOnDisk(['checkpoint', logGroup, files, group.pathOf('cache')]);
      writeFileSync(group.pathOf('checkpoint.json'), stdout);
      group.goTo(31, 20);
      assertOutcome(await group.audit(files, '--until', '2026-03-31'), 0, /^Verified: all 180/m);
      group.goTo(31, 22);
      assertOutcome(await group.audit(files), 1, /4 events of hsm-a+ are gone/);
    });

    it('fails if CloudWatch has lost everything', async () => {
      const files = group.saveFiles(30);
      for (const hsm of hsms) group.remove(hsm, 0, 40);
      group.goTo(30);
      assertOutcome(await group.audit(files), 1, /14 events of hsm-a+ are gone/);
    });
  });
});
