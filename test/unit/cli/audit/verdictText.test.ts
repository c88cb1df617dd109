import assert from 'node:assert/strict';
import { generateSampleStreams } from '../../../../generators/sample/story';
import { createNodeDisk } from '../../../../src/answers/input/disk';
import { runCommand, runOnDisk } from '../fakeIo';

describe('the text of an audit @slow', () => {
  /** Without a width, the output is a pipe. */
  async function auditSample(width: number | undefined, ...args: string[]): Promise<string> {
    const io = { ...createNodeDisk(), ...(width !== undefined && { width, isTerminal: true }) };
    return (await runCommand(['audit', '--sample', ...args], {}, io)).stdout;
  }

  it('lists the sample in 70 lines of a terminal, each incident with an id', async () => {
    const text = await auditSample(100);
    assert.ok(text.split('\n').length <= 70);
    assert.equal(text.match(/^(?:high|medium) +[\da-f]{4} {2}\d\d-\d\d /gm)?.length, 11);
    assert.deepEqual(text.match(/(?<=Incident: +)\S+/g), ['20260417-183102-dfe1,']);
    assert.match(text, /^Use --all to see 19 minor changes, 9 routines and 7 untested rules\.$/m);
  });

  it('fits the width of a terminal', async () => {
    for (const args of [[], ['--all', '--local'], ['--incident', '00d8']])
      for (const line of (await auditSample(80, ...args)).split('\n'))
        assert.ok(line.length <= 80, line);
  });

  it('prints everything to a pipe, as with --all', async () => {
    const text = await auditSample(undefined);
    assert.equal(text.match(/^(?:high|medium): .* \[.*\]$/gm)?.length, 11);
    assert.equal(text.match(/^ {2}Incident: /gm)?.length, 11);
    assert.match(text, /^Minor changes \(19\)\n(?: {2}.*\n){19}\nRoutine \(9\)/m);
    const wordsOf = (all: string) => all.replace(/.*/, '').split(/\s+/);
    assert.deepEqual(wordsOf(await auditSample(80, '--all')), wordsOf(text));
  });

  it('shows one incident with --incident, with the reasons for its level and its events', async () => {
    const text = await auditSample(undefined, '--incident', '00d8');
    assert.deepEqual(text.match(/(?<=Incident: +)\S+/g), ['20260416-234109-00d8,']);
    assert.match(text, /^ {2}What to do: +Find out whether/m);
    assert.match(text, /^Why it is high\n {2}high +key-exported /m);
    assert.match(text, /^ {2}low +unusual-login .* usual level is medium\. There is too little/m);
    assert.match(text, /^Events\n[^]*23:44:45 +signing_app\* +Exported key .*262155.*524400$/m);
    assert.match(text, /^Times are UTC\. \* marks a user who is inferred from the login\.$/m);
  });

  it('folds the events of an incident, and says if it has none', async () => {
    const text = await auditSample(undefined, '--incident', 'dfe1,9eca');
    assert.match(text, /Login failed.* 67× until 18:39:56[^]*^Events\nNo event in the audit/m);
  });

  it('shows the same events if a file without times comes first', async () => {
    const [log = ''] = generateSampleStreams(1).map(({ events }) =>
      events.map((one) => one.message).join('\n\n'),
    );
    const files = { 'a.log': log.slice(0, 5000).replace(/^Time.*\n/gm, ''), 'b.log': log };
    const events = async (...names: string[]) =>
      (await runCommand(['audit', '--incident', '00d8', ...names], files)).stdout.split(
        '\nEvents\n',
      )[1];
    assert.match((await events('b.log')) ?? '', /Exported key/);
    assert.equal(await events('a.log', 'b.log'), await events('b.log'));
  });
});

describe('the three groups of an audit @slow', () => {
  async function audit(args: readonly string[], others = {}): Promise<string> {
    const logs = Object.fromEntries(
      generateSampleStreams(1).map(({ name, events }) => [
        `${name}.log`,
        events.map(({ message }) => `${message}\n\n`).join(''),
      ]),
    );
    const all = ['audit', ...args, ...Object.keys(logs)];
    return (await runCommand(all, { ...logs, ...others })).stdout;
  }

  it('lists each incident under the group that JSON gives it', async () => {
    const { incidents } = JSON.parse(await audit(['--format', 'json'])) as {
      incidents: { group: string; headline: string }[];
    };
    const titles = {
      now: 'Unresolved when the log ends',
      attention: 'Needs attention',
      confirm: 'Changes to confirm',
    };
    const [text, report] = [await audit([]), await audit(['--format', 'md'])];
    const sections = text.split(/^(?=[A-Z][a-z ]+ \(\d+\)$)/m).slice(1);
    for (const [at, [group, title]] of Object.entries(titles).entries()) {
      const headlines = incidents
        .filter((one) => one.group === group)
        .map(({ headline }) => headline);
      assert.equal(sections[at]?.split('\n')[0], `${title} (${headlines.length})`);
      assert.deepEqual(sections[at].match(/(?<=^\w[\w, ]+: ).*(?= \[)/gm), headlines);
      assert.ok(report.includes(`### ${title} (${headlines.length})`), title);
      assert.equal(report.split(` · ${title} · `).length - 1, headlines.length);
    }
  });

  it('never says “ongoing” in text, Markdown or HTML, but keeps that member in JSON', async () => {
    const { incidents } = JSON.parse(await audit(['--format', 'json'])) as {
      incidents: { group: string; ongoing: boolean }[];
    };
    assert.deepEqual([incidents[0]?.group, incidents[0]?.ongoing], ['now', true]);
    for (const format of ['text', 'md', 'html'])
      assert.doesNotMatch(await audit(['--format', format]), /ongoing|happening now/i);
    assert.match(await audit(['--format', 'md']), / · Until the log ends · /);
  });

  it('never uses a file name as the name of an HSM', async () => {
    const [first = [], second = []] = generateSampleStreams(1).map(({ events }) =>
      events.map(({ message }) => `${message}\n\n`),
    );
    const alone = await runCommand(['audit', 'a.log'], { 'a.log': first.join('') });
    assert.match(alone.stdout, / admin logged in\.$/m);
    assert.doesNotMatch(alone.stdout, /a\.log/);
    const files = { 'a.log': first.join(''), 'b.log': second.join('') };
    const { stdout } = await runCommand(['audit', 'a.log', 'b.log'], files);
    assert.match(stdout, / admin logged in to the HSM of [ab]\.log\.$/m);
    assert.doesNotMatch(stdout, /(?<![Tt]he HSM of )[ab]\.log/);
  });

  it('says that nothing is failing, and as of when', async () => {
    const march = ['--period', '2026-03'];
    assert.match(
      await audit(march),
      /^Unresolved when the period ends\n {2}Nothing is failing at the end of the period, 2026-03-31 23:59:59\.$/m,
    );
    assert.match(await audit([...march, '--format', 'md']), /Nothing is failing .*, 31 Mar 23/);
  });

  it('says that it is unknown whether anything is failing if responses cannot be read', async () => {
    const text = generateSampleStreams(1)[0]!
      .events.slice(0, 100)
      .map(({ message }) => `${message}\n\n`)
      .join('');
    const { stdout } = await runCommand(['audit', 'a.log'], {
      'a.log': text.replace(/^Response.*\n/gm, ''),
    });
    assert.match(stdout, /^Unresolved when the log ends\n {2}Unknown, because some/m);
  });

  it('names a failure that a baseline or a search hides', async () => {
    const baseline = { 'old.sarif': await audit(['--format', 'sarif']) };
    for (const args of [
      ['--baseline', 'old.sarif'],
      ['--where', 'key:262155'],
    ])
      assert.match(
        await audit(args, baseline),
        /^Unresolved when the log ends\n {2}Not listed, but unresolved at the end of the audit log, .*: payments_app /m,
      );
  });

  it('says that --fail-on counts all incidents, even with --incident', async () => {
    const args = ['audit', '--sample', '--incident', '7a3b', '--fail-on', 'high'];
    const { code, stderr } = await runOnDisk(args);
    assert.equal(code, 1);
    assert.match(stderr, /--fail-on counts all incidents/);
  });
});
