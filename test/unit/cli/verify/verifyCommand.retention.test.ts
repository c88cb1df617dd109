import assert from 'node:assert/strict';
import { chmodSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { ExpiringGroup, hsms } from '../audit/expiringGroup';
import { runOnDisk } from '../fakeIo';

const [first] = hsms;

describe('what counts as expired in a log group @slow', () => {
  let group: ExpiringGroup;
  let evidence: string;
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    evidence = group.pathOf('evidence');
  });
  afterEach(() => group.stop());

  const verify = (reference: string, ...words: readonly string[]) =>
    runOnDisk(['verify', logGroup, '--against', reference, ...words]);

  async function exportEvidence(...words: readonly string[]): Promise<void> {
    const all = ['audit', logGroup, ...words, '--no-cloudtrail', '--evidence', evidence];
    const { code, stderr } = await runOnDisk(all);
    assert.equal(code, 0, stderr);
  }

  async function writeCheckpoint(...words: readonly string[]): Promise<string> {
    const file = group.pathOf('new.json');
    writeFileSync(file, (await runOnDisk(['checkpoint', logGroup, ...words])).stdout);
    return file;
  }

  /** Only the first HSM logs before day 12, and it stops then. */
  function replaceFirstHsm(): void {
    for (const hsm of hsms) group.remove(hsm, hsm === first ? 12 : 0, hsm === first ? 40 : 12);
  }

  function deleteFirstStream(): void {
    group.streams.delete(first);
    group.endpoint.store.deleteStream(logGroup, first);
  }

  describe('for a new checkpoint', () => {
    it('is not a deleted stream that an archive still has', async () => {
      group.retentionDays = 365;
      replaceFirstHsm();
      const files = group.saveFiles(12);
      for (const hsm of hsms.slice(1)) rmSync(group.pathOf('files', `${hsm}.log`));
      group.goTo(20);
      deleteFirstStream();
      await exportEvidence(files);
      for (const reference of [
        await writeCheckpoint(files),
        evidence,
        `${evidence}/checkpoint.json`,
      ]) {
        const { code, stdout } = await verify(reference);
        assert.equal(code, 1);
        assert.match(stdout, /^Events: 32 same, 24 missing\.$/m);
      }
    });

    it('is what the folder of a cache saw expire, but nothing that CloudWatch still had', async () => {
      await group.fillCache([9, 18]);
      group.retentionDays = 365;
      group.goTo(25, 10);
      const checkpoint = await writeCheckpoint(group.pathOf('cache'));
      assert.match((await verify(checkpoint)).stdout, /^Events: 90 same, 60 expired\.$/m);
      group.goTo(26, 11);
      assert.equal((await verify(checkpoint)).code, 1);
    });

    it('is not a stream that was deleted long after a cache was filled', async () => {
      replaceFirstHsm();
      await group.fillCache([9, 13]);
      group.retentionDays = 365;
      group.goTo(30, 3);
      deleteFirstStream();
      const { stdout } = await verify(await writeCheckpoint(group.pathOf('cache')));
      assert.match(stdout, /^Events: 72 same, 18 missing, 6 expired\.$/m);
    });

    it('is not a deleted stream that the first run of a cache after a raise misses', async () => {
      replaceFirstHsm();
      await group.fillCache([9, 13]);
      group.retentionDays = 365;
      group.goTo(30, 3);
      deleteFirstStream();
      await exportEvidence('--cache', group.pathOf('cache'));
      for (const reference of [
        `${evidence}/checkpoint.json`,
        await writeCheckpoint(group.pathOf('cache')),
      ])
        assert.match((await verify(reference)).stdout, /^Events: 72 same, 18 missing, 6 expired/m);
    });

    it('is not a stream that is deleted after the first run of a cache since a raise', async () => {
      replaceFirstHsm();
      await group.fillCache([9, 13]);
      group.retentionDays = 365;
      group.goTo(30, 3);
      await exportEvidence('--cache', group.pathOf('cache'));
      deleteFirstStream();
      const reference = await writeCheckpoint(group.pathOf('cache'));
      assert.match((await verify(reference)).stdout, /^Events: 72 same, 18 missing, 6 expired/m);
      rmSync(evidence, { recursive: true });
      await exportEvidence('--cache', group.pathOf('cache'));
      const { stdout } = await verify(`${evidence}/checkpoint.json`);
      assert.match(stdout, /^Events: 72 same, 18 missing, 6 expired/m);
    });

    it('is not a deleted stream of a cache, if another has taken its name', async () => {
      replaceFirstHsm();
      await group.fillCache([9, 13]);
      group.retentionDays = 365;
      group.goTo(30, 3);
      deleteFirstStream();
      const { store } = group.endpoint;
      store.createStream(store.group(logGroup), first, Date.now());
      const { stdout } = await verify(await writeCheckpoint(group.pathOf('cache')));
      assert.match(stdout, /^Events: 72 same, 18 missing, 6 expired\.$/m);
    });

    it('is no event of the previous checkpoint, whatever a cache says', async () => {
      await group.fillCache([9, 18]);
      group.retentionDays = 365;
      group.goTo(18, 8);
      const previous = await writeCheckpoint();
      group.goTo(30, 12);
      const next = await writeCheckpoint(group.pathOf('cache'), '--previous', previous);
      assert.match((await verify(next)).stdout, /^Events: 108 same, 24 missing, 48 expired\.$/m);
    });

    it('is nothing that CloudWatch still had when a checkpoint was renewed after a raise', async () => {
      await group.writeCheckpoints(15);
      group.retentionDays = 365;
      group.goTo(22, 7);
      const next = await writeCheckpoint('--previous', group.pathOf('checkpoint.json'));
      assert.equal((await verify(next)).code, 0);
      group.goTo(23, 9);
      assert.match((await verify(next)).stdout, / 12 missing, /);
    });

    it('is what each stream had lost by then, if they have expired unevenly', async () => {
      await group.writeCheckpoints(15);
      group.retentionDays = 365;
      group.remove(first, 0, 9);
      group.goTo(22, 7);
      const next = await writeCheckpoint('--previous', group.pathOf('checkpoint.json'));
      assert.equal((await verify(next)).code, 0);
    });

    it('is not the end of a deleted stream, whatever the previous checkpoint allows', async () => {
      for (const hsm of hsms) group.remove(hsm, hsm === first ? 12 : 0, hsm === first ? 40 : 10);
      await group.fillCache([9, 13]);
      await group.writeCheckpoints(13);
      group.retentionDays = 365;
      group.goTo(30, 3);
      deleteFirstStream();
      await group.auditWithCache('--evidence', evidence);
      const next = await writeCheckpoint('--previous', group.pathOf('checkpoint.json'));
      for (const reference of [`${evidence}/checkpoint.json`, next])
        assert.match((await verify(reference)).stdout, / 4 missing, /);
    });

    it('is what the previous checkpoint knew, for evidence with an archive', async () => {
      await group.writeCheckpoints(9, 18);
      group.retentionDays = 365;
      group.goTo(19, 8);
      await exportEvidence(group.saveFiles(12), '--checkpoint', group.pathOf('checkpoint.json'));
      group.goTo(25, 8);
      for (const reference of [evidence, `${evidence}/checkpoint.json`])
        assert.equal((await verify(reference)).code, 0);
    });
  });

  describe('against an evidence folder', () => {
    it('follows from the retention that it recorded, if that was raised since', async () => {
      group.goTo(15);
      await exportEvidence();
      group.retentionDays = 365;
      group.goTo(20, 8);
      const { code, stdout } = await verify(evidence);
      assert.equal(code, 0, stdout);
      assert.match(stdout, /expired under an earlier retention period/);
    });

    it('names a retention that was shortened, in text and in JSON', async () => {
      group.goTo(15);
      await exportEvidence();
      group.retentionDays = 3;
      group.goTo(16);
      for (const format of ['text', 'json']) {
        const { stdout } = await verify(evidence, '--format', format);
        assert.match(stdout, /shortened from 10 days to 3 days/);
      }
    });

    it('is not a deleted stream, even if another has taken its name', async () => {
      replaceFirstHsm();
      group.goTo(14);
      await exportEvidence();
      group.retentionDays = 365;
      group.goTo(30, 4);
      deleteFirstStream();
      assert.match((await verify(evidence)).stdout, /^Events: 8 same, 16 missing, /m);
      const { store } = group.endpoint;
      store.createStream(store.group(logGroup), first, Date.now());
      assert.match((await verify(evidence)).stdout, /^Events: 8 same, 16 missing, /m);
    });

    it('does not follow from a checkpoint in it that was edited', async () => {
      group.retentionDays = 365;
      group.goTo(15);
      await exportEvidence();
      const file = group.pathOf('evidence', 'checkpoint.json');
      chmodSync(file, 0o600);
      writeFileSync(file, readFileSync(file, 'utf8').replace('"days": 365', '"days": 1'));
      const { code, stderr } = await verify(evidence);
      assert.equal(code, 0);
      assert.match(stderr, /checkpoint\.json: it is gone or has changed/);
      group.goTo(16, 5);
      assert.equal((await verify(evidence)).code, 1);
    });
  });

  // Both were exported on day 5, and have lost their reports here. The retention was 3 days until then.
  describe('against the evidence of version 0.17.0', () => {
    const released = 'test/fixtures/released/retention-0.17.0';
    beforeEach(() => (group.retentionDays = 365));

    it('follows from its retention period', async () => {
      group.goTo(7, 3);
      for (const name of ['beforeRaise', 'beforeRaise/checkpoint.json'])
        assert.equal((await verify(`${released}/${name}`)).code, 0);
    });

    it('follows from the time that it took from an archive only for the checkpoint', async () => {
      group.goTo(7, 2);
      assert.equal((await verify(`${released}/withArchive/checkpoint.json`)).code, 0);
      assert.equal((await verify(`${released}/withArchive`)).code, 1);
    });
  });
});
