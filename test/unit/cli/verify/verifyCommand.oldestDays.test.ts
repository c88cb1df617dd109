import assert from 'node:assert/strict';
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

  it('get no excuse on the day before the last of them can have expired', async () => {
    cutAll(10.5);
    for (const text of (await compare(19.9)).texts)
      assert.doesNotMatch(text, /a retention of|--since/);
  });
});
