import assert from 'node:assert/strict';
import { appendFileSync, chmodSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { runOnDisk } from '../fakeIo';
import { ExpiringGroup, hsms } from '../audit/expiringGroup';

const [first, second] = hsms;

describe('files that lack the oldest days of a checkpoint @slow', () => {
  let group: ExpiringGroup;
  let checkpoint: string;
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    checkpoint = group.pathOf('checkpoint.json');
    await group.writeCheckpoints(9, 18);
  });
  afterEach(() => group.stop());

  function cutAll(day: number): void {
    for (const hsm of hsms) group.remove(hsm, 0, day);
  }

  /** Both commands fail, whatever they say. */
  async function compare(today: number) {
    const files = group.saveFiles(20);
    group.goTo(today);
    const verified = await runOnDisk(['verify', files, '--against', checkpoint]);
    const audited = await runOnDisk(['audit', files, '--checkpoint', checkpoint]);
    assert.deepEqual([verified.code, audited.code], [1, 1]);
    assert.match(verified.stdout, /^Changed: /);
    assert.match(audited.stdout, /^critical: .*\[log-changed\]/m);
    return { files, texts: [verified.stdout, audited.stdout] };
  }

  it('get the retention, the earliest date of an honest export, and a --since that passes', async () => {
    cutAll(10.5);
    const { files, texts } = await compare(20.5);
    const report = await runOnDisk(['audit', files, '--checkpoint', checkpoint, '--format', 'md']);
    for (const text of [...texts, report.stdout.split('Reviewed by')[0] ?? ''])
      assert.match(text, /retention of 10 days, .* exported on 2026-03-21 or later/);
    for (const text of texts) assert.match(text, /--since 2026-03-12\. .* goes unnoticed/);
    assert.match(texts[1] ?? '', /--cache, .* says nothing about these files/);
    const since = (day: string) =>
      runOnDisk(['verify', files, '--against', checkpoint, '--since', day]);
    assert.equal((await since('2026-03-12')).code, 0);
    assert.match((await since('2026-03-08')).stdout, /add --since 2026-03-12/);
  });

  it('are explained if expired events had lingered in one stream', async () => {
    cutAll(8);
    group.remove(first, 0, 10);
    for (const text of (await compare(30)).texts) assert.match(text, /exported on 2026-03-20/);
  });

  it('are told to use a newer checkpoint if no day is left', async () => {
    cutAll(19);
    for (const text of (await compare(30)).texts) {
      assert.match(text, /No later day is left to compare/);
      assert.doesNotMatch(text, /--since/);
    }
  });

  const robberies: Readonly<Record<string, () => void>> = {
    'an event is edited': () => group.edit(first, 12),
    'a later day is gone': () => group.remove(first, 14, 15),
    'one stream is cut much further': () => group.remove(second, 0, 15),
    'an older day of a stream survives': () => group.remove(first, 11, 12),
    'an older event of the same day survives': () => group.remove(first, 10.5, 11),
  };
  for (const [what, rob] of Object.entries(robberies))
    it(`get no excuse if ${what}`, async () => {
      rob();
      cutAll(10);
      for (const text of (await compare(39)).texts)
        assert.doesNotMatch(text, /a retention of|--since/);
    });

  it('get no excuse if they are the evidence of which the checkpoint was made', async () => {
    const evidence = group.pathOf('evidence');
    await runOnDisk(['audit', logGroup, '--no-cloudtrail', '--evidence', evidence]);
    const own = path.join(evidence, 'checkpoint.json');
    writeFileSync(checkpoint, readFileSync(own));
    const sources = globSync(path.join(evidence, '*.hsmaudit')).sort();
    for (const file of sources) {
      const events = readFileSync(file, 'utf8').split(/(?=^Time: )/m);
      chmodSync(file, 0o600);
      writeFileSync(file, events.slice(4).join(''));
    }
    group.goTo(39);
    const assertAccused = async (reference: string): Promise<void> => {
      for (const words of [
        ['verify', evidence, '--against', reference],
        ['audit', evidence, '--checkpoint', reference],
      ]) {
        const { code, stdout } = await runOnDisk(words);
        assert.equal(code, 1);
        assert.doesNotMatch(stdout, /a retention of|--since/);
      }
    };
    await assertAccused(checkpoint);
    // A later event does not make a later export of the folder that holds the checkpoint.
    appendFileSync(sources[0]!, `\n${group.streams.get(first)![36]!.message}`);
    await assertAccused(own);
  });

  it('get no excuse on the day before the last of them can have expired', async () => {
    cutAll(10.5);
    for (const text of (await compare(19.9)).texts)
      assert.doesNotMatch(text, /a retention of|--since/);
  });
});
