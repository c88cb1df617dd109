import assert from 'node:assert/strict';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { runOnDisk } from '../fakeIo';
import { ExpiringGroup, hsms } from './expiringGroup';

describe('audit --checkpoint of a file that has only one period @slow', () => {
  const period = ['--since', '2026-03-11', '--until', '2026-03-21'];
  let group: ExpiringGroup;
  let file: string;
  let checkpoint: string;
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    group.retentionDays = 400;
    file = group.pathOf('part.jsonl');
    checkpoint = group.pathOf('checkpoint.json');
  });
  afterEach(() => group.stop());

  /** Saves a part of the log, and returns the text of its audit. */
  async function auditSaved(saved = period, audited = period): Promise<string> {
    group.goTo(32);
    await runOnDisk(['fetch', logGroup, '--format', 'cloudwatch', ...saved, '-o', file]);
    const { code, stdout } = await runOnDisk([
      'audit',
      file,
      ...audited,
      '--checkpoint',
      checkpoint,
    ]);
    assert.equal(code, 1);
    assert.match(stdout, /^critical: .*\[log-changed\]$/m);
    return stdout.replaceAll(/\s+/g, ' ');
  }

  it('says that only other days are lacking, and gives a command that passes', async () => {
    await group.writeCheckpoints(30);
    const text = await auditSaved();
    assert.match(text, /The files lack days outside this period/);
    assert.doesNotMatch(text, /have been removed|are gone/);
    const [, command = ''] = /run “cloudhsm-logs (verify [^”]*)”/.exec(text) ?? [];
    const words = command.replaceAll("'", '').split(' ');
    assert.deepEqual(words, ['verify', file, '--against', checkpoint, ...period]);
    assert.equal((await runOnDisk(words)).code, 0);
    const report = await runOnDisk([
      'audit',
      file,
      ...period,
      '--checkpoint',
      checkpoint,
      '--format',
      'md',
    ]);
    assert.match(
      report.stdout.split('Reviewed by')[0]!,
      /lack whole days outside this period:\*\* 120 events .* a cut looks the same\..*--until 2026-03-21/,
    );
  });

  it('gives only the start of a period without an end', async () => {
    await group.writeCheckpoints(30);
    const since = period.slice(0, 2);
    assert.match(await auditSaved(since, since), /checkpoint\.json'? --since 2026-03-11”/);
  });

  it('gives no command if the checkpoint ends before the period', async () => {
    await group.writeCheckpoints(8);
    const text = await auditSaved();
    assert.match(text, /The checkpoint has no event of this period/);
    assert.doesNotMatch(text, /--against/);
  });

  const cuts: Readonly<Record<string, () => Promise<string>>> = {
    'a day of the period is lacking': () => auditSaved(period.with(3, '2026-03-20')),
    'a part of another day is lacking': () => auditSaved(period.with(3, '2026-03-22 12:00')),
    'no period is audited': () => auditSaved(period, []),
    'another day is lacking between those of the file': () => {
      for (const hsm of hsms) group.remove(hsm, 4, 5);
      return auditSaved([]);
    },
    'one HSM lacks a day that the others have': () => {
      group.remove(hsms[0], 0, 10);
      return auditSaved(period.with(1, '2026-03-10'));
    },
  };
  for (const [name, audit] of Object.entries(cuts)) {
    it(`reports a removal if ${name}`, async () => {
      await group.writeCheckpoints(30);
      assert.match(await audit(), /Events have been removed/);
    });
  }
});
