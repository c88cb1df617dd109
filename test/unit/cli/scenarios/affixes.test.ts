import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import {
  type AffixedForm,
  isoOf,
  misreadFiles,
  scriptPrefixes,
  taggedForm,
  writeAffixed,
} from '../../../fixtures/affixedForms';
import type { SavedEvent } from '../../../fixtures/savedForms';
import { runCommand } from '../fakeIo';

/** The events of two HSMs with one reboot counter, each with a gap and a fault, and what version 0.15.2 stored about them. */
const { events, stored } = JSON.parse(
  gunzipSync(readFileSync('test/fixtures/released/falseNames-0.15.2.json.gz')).toString(),
) as {
  events: readonly SavedEvent[];
  stored: Record<string, Record<'checkpoint' | 'rules' | 'baseline', string>>;
};
const first = events[0]?.hsm ?? '';
const firstEvents = events.filter(({ hsm }) => hsm === first);

describe('a log that a script has saved @slow', () => {
  const audit = async (file: string, form: AffixedForm): Promise<string> => {
    const { stdout } = await runCommand(['audit', file], {
      [file]: writeAffixed(firstEvents, form),
    });
    assert.match(stdout, /Findings: /);
    return stdout;
  };
  const clean: AffixedForm = ({ text }) => `${text}\n`;

  for (const [name, form] of Object.entries<AffixedForm>(scriptPrefixes)) {
    it(`has the verdict of the clean log in the form ${name}`, async () => {
      for (const file of ['export.txt', `${first}.log`])
        assert.equal(await audit(file, form), await audit(file, clean));
    });
  }

  it('is read from a folder if each event is on one line, behind a text of its own', async () => {
    const content = writeAffixed(
      firstEvents,
      ({ text }, at) => `${'word '.repeat(1 + (at % 4))}${text.replace(/\s+/g, ' ')}\n`,
    );
    const { code, stdout, stderr } = await runCommand(['decode', 'logs', '--format=ndjson'], {
      'logs/export.txt': content,
    });
    assert.equal(stdout.trim().split('\n').length, firstEvents.length);
    assert.match(stderr, /is not an audit event/);
    assert.equal(code, 0, stderr);
  });

  it('keeps the HSM in its name, although every event has another word', async () =>
    assert.equal(await audit(`${first}.log`, taggedForm), await audit(`${first}.log`, clean)));

  it('gives an HSM of its own to a word that only some events have', async () => {
    const partly = writeAffixed(firstEvents, (event, at) =>
      (at === 1 ? taggedForm : scriptPrefixes.bar)(event, at),
    );
    const { stdout } = await runCommand(['count', `${first}.log`, '--by=hsm'], {
      [`${first}.log`]: partly,
    });
    assert.match(stdout, /prod/);
  });
});

describe('what version 0.15.2 stored about a log whose affixes it misread @slow', () => {
  const verify = ['verify', '--against', 'checkpoint'];
  const altered = events.map((one, at) =>
    at === 2 ? { ...one, text: one.text.replace('CN_MGMT_CMD', 'CN_OTHER_CMD') } : one,
  );
  for (const [name, form] of Object.entries(misreadFiles)) {
    const saved = stored[name] ?? assert.fail(name);
    const run = (args: readonly string[], some = events, more = {}) =>
      runCommand([...args, 'logs'], { ...form(some), ...saved, ...more });

    it(`verifies the checkpoint of the form ${name}, and still shows a change`, async () => {
      const { code, stdout } = await run(verify);
      assert.equal(code, 0, stdout);
      assert.doesNotMatch(stdout, /lacks|added/i);
      assert.equal((await run(verify, altered)).code, 1);
      assert.equal((await run(verify, events.toSpliced(3, 1))).code, 1);
    });

    it(`continues the checkpoint of the form ${name}`, async () => {
      const { code, stdout, stderr } = await run(['checkpoint', '--previous', 'checkpoint']);
      assert.equal(code, 0, stderr);
      assert.equal((await run(verify, events, { checkpoint: stdout })).code, 0);
      assert.equal((await run(verify, altered, { checkpoint: stdout })).code, 1);
    });
  }

  for (const name of ['bar', 'tag', 'levels', 'dash', 'column']) {
    const files = { ...misreadFiles[name]?.(events), ...stored[name] };
    const audit = async (...args: string[]) =>
      (await runCommand(['audit', 'logs', ...args], files)).stdout;

    it(`applies the reviews and the baseline of the faults in the form ${name}`, async () => {
      const openFault = /^high: .*\[not-audited\]/m;
      assert.match(await audit(), openFault);
      assert.doesNotMatch(await audit('--rules', 'rules'), openFault);
      const { runs } = JSON.parse(await audit('--baseline', 'baseline', '--format=sarif')) as {
        runs: { results: { ruleId: string; baselineState: string }[] }[];
      };
      const faults = runs[0]?.results.filter(({ ruleId }) => ruleId === 'not-audited') ?? [];
      assert.ok(faults.length > 0);
      for (const { baselineState } of faults) assert.notEqual(baselineState, 'new');
    });
  }

  for (const [name, head] of Object.entries<AffixedForm>({
    raw: ({ text }) => `${text}\n`,
    prefixed: ({ text }) => `${isoOf(text)} ${text}\n`,
  })) {
    it(`applies the reviews of an export that was appended to a ${name} log`, async () => {
      const appended = misreadFiles.bar?.(events) ?? {};
      for (const [file, text] of Object.entries(appended)) {
        const own = events.filter(({ hsm }) => file.includes(hsm)).slice(0, 3);
        appended[file] = text.replace(
          writeAffixed(own, scriptPrefixes.bar),
          writeAffixed(own, head),
        );
      }
      const files = { ...appended, ...stored.bar };
      const openFault = /^high: .*\[not-audited\]/m;
      const audit = (...args: string[]) => runCommand(['audit', 'logs', ...args], files);
      assert.match((await audit()).stdout, openFault);
      assert.doesNotMatch((await audit('--rules', 'rules')).stdout, openFault);
    });
  }

  it('finds an HSM by its false name in an exception', async () => {
    const exceptions = [
      { rule: 'not-audited', where: { hsm: 'prod' }, reason: 'Known', until: '2030-01-01' },
    ];
    const files = { ...misreadFiles.tag?.(events), rules: JSON.stringify({ exceptions }) };
    const { stdout } = await runCommand(['audit', 'logs', '--rules', 'rules'], files);
    assert.match(stdout, /Findings: /);
    assert.doesNotMatch(stdout, /^high: .*\[not-audited\]/m);
  });
});
