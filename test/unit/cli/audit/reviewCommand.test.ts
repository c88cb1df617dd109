import assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { generateSampleStreams } from '../../../../generators/sample/story';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runOnDisk } from '../fakeIo';

const theftId = '20260416-234109-00d8';

describe('review @slow', () => {
  let folder: TemporaryFolder;
  let rules: string;
  beforeEach(async () => {
    folder = await temporaryFolder('review');
    rules = path.join(folder.path, 'rules.json');
  });
  afterEach(() => folder.remove());

  const review = (...args: string[]) =>
    runOnDisk(['review', '--sample', '--rules', rules, '--reason', 'Ticket 4711', ...args], () =>
      Date.UTC(2026, 3, 20),
    );
  const text = () => fs.readFileSync(rules, 'utf8');

  it('creates the rules file, with a review that closes the incident', async () => {
    const { code, stdout } = await review('--incident', '00d8', '--by', 'Security');
    assert.equal(code, 0);
    assert.match(stdout, new RegExp(`^Reviewed ${theftId}: signing_app exported key`));
    assert.deepEqual(JSON.parse(text()), {
      reviews: [
        {
          incident: theftId,
          cluster: ['cluster-sampledemo2', 'hsm-a4tzqk7wnme', 'hsm-c2pmvg5lsoa', 'hsm-b6jx3rfdhyu'],
          findings: 4,
          through: '2026-04-16T23:44:45Z',
          covers: { keys: 1, users: 2 },
          reason: 'Ticket 4711',
          by: 'Security',
          date: '2026-04-20',
        },
      ],
    });
    const audit = await runOnDisk(['audit', '--sample', '--rules', rules]);
    assert.match(audit.stdout, new RegExp(`^Reviewed \\(1\\)\n  ${theftId} .*Ticket 4711`, 'm'));
  });

  it('accepts several ids, keeps comments, and reviews no incident twice', async () => {
    fs.writeFileSync(rules, '// Ours\n{\n\t"reviews": [] // none yet\n}\n');
    await review('--incident', `00d8,${theftId}`, '--incident', 'B5C0');
    const { code, stdout } = await review('--incident', '00d8,dfe1');
    assert.equal(code, 0);
    assert.match(stdout, /^Already reviewed \S+00d8: .*\nReviewed \S+dfe1: /);
    assert.deepEqual(text().match(/\w{4}(?=",\n\t+"cluster")/g), ['00d8', 'b5c0', 'dfe1']);
    assert.match(text(), /^\/\/ Ours\n[^]*\/\/ none yet/);
  });

  it('reviews the whole incident, which audit also shows in full under --since or --where', async () => {
    const audit = (...args: string[]) => runOnDisk(['audit', '--sample', ...args]);
    const incidentPattern =
      /^high: signing_app exported[^]*?\n(?= +This is the whole| +What to do)/m;
    const [whole = '?'] = incidentPattern.exec((await audit()).stdout) ?? [];
    const since = '--since=2026-04-16T23:44:45Z';
    for (const args of [[since], ['--where=key:262155'], [since, '--where=key:262155']]) {
      const { stdout } = await audit(...args);
      assert.equal(incidentPattern.exec(stdout)?.[0], whole);
      assert.match(stdout, /whole incident.* counts as high: signing_app exported/);
    }
    assert.match((await review('--incident=00d8', since)).stdout, /reset the password/);
    const { stdout } = await audit(since, '--format=json');
    const { findings } = JSON.parse(stdout) as { findings: { incident: string; rule: string }[] };
    const countedRules = findings
      .filter(({ incident }) => incident === theftId)
      .map(({ rule }) => rule);
    assert.deepEqual(countedRules, ['key-exported']);
  });

  it('asks for confirmation on a terminal if an id has fewer than four characters', async () => {
    const reviewWithAnswer = (id: string, answer?: string) =>
      runOnDisk(
        ['review', '--sample', '--rules', rules, '--reason=x', '--incident', id],
        undefined,
        { ask: () => Promise.resolve(answer) },
      );
    for (const answer of ['', 'no', undefined]) {
      const { code, stderr } = await reviewWithAnswer('b5c0,0d8', answer);
      assert.deepEqual([code, fs.existsSync(rules)], [2, false]);
      assert.match(stderr, /00d8: signing_app exported[^]*no review was written/);
    }
    assert.equal((await reviewWithAnswer('0d8', 'Y')).code, 0);
    assert.equal((await reviewWithAnswer('b5c0', 'no')).code, 0);
  });

  it('suggests the correct command if an id is given in place of a file', () => {
    const errorFor = (...args: string[]) => {
      const parsed = parseCommandLine(['review', ...args], cliCommands);
      return parsed.kind === 'mistake' ? parsed.message : '';
    };
    assert.match(
      errorFor(theftId, '--sample', '--reason', 'a b'),
      /\n {2}cloudhsm-logs review --sample --reason ['"]a b['"] --incident \S+00d8 --rules cloudhsm-rules.json$/,
    );
    assert.match(errorFor('00d8'), /Fill in LOGS and REASON:\n.* review LOGS --incident 00d8 /);
    assert.match(errorFor('cluster-2kzrxm4nwde'), /specify --incident/);
  });

  it('writes to an empty rules file, and its saved output is not mistaken for a log', async () => {
    fs.writeFileSync(rules, '');
    const { stdout } = await review('--incident', '00d8');
    assert.ok(text().includes(theftId));
    // A headline may quote what looks like part of an event.
    fs.writeFileSync(path.join(folder.path, 'review.txt'), `${stdout}Opcode : CN_LOGIN (0xd)\n`);
    const audit = await runOnDisk(['audit', '--sample', folder.path]);
    assert.doesNotMatch(audit.stdout, /not-audited/);
  });

  it('writes nothing if one id is unknown, or a log cannot be read', async () => {
    for (const args of [['00d8,ffff'], ['00d8', path.join(folder.path, 'missing.log')]]) {
      const { code, stdout, stderr } = await review('--incident', ...args);
      assert.deepEqual([code, stdout, fs.readdirSync(folder.path)], [2, '', []]);
      assert.match(stderr, /no review was written/);
    }
  });

  it('leaves a broken rules file as it is', async () => {
    fs.writeFileSync(rules, '{ "reviews": [');
    const { code, stderr } = await review('--incident', '00d8');
    assert.deepEqual([code, text()], [2, '{ "reviews": [']);
    assert.match(stderr, /rules\.json:1:\d+/);
  });

  it('closes a not-audited incident about unreadable events', async () => {
    const log = path.join(folder.path, 'hsm-a4tzqk7wnme.log');
    fs.writeFileSync(log, rawLog().replace(/^Response.*\n/gm, ''));
    const audit = () => runOnDisk(['audit', log, '--rules', rules]);
    fs.writeFileSync(rules, '{}');
    const [id = ''] = /not-audited-\w{8}/.exec((await audit()).stdout) ?? [];
    const args = ['--incident', id.slice(-4), '--reason', 'Known', '--rules', rules];
    assert.equal((await runOnDisk(['review', log, ...args])).code, 0);
    assert.match((await audit()).stdout, new RegExp(`^Reviewed \\(1\\)\n  ${id} `, 'm'));
  });

  it('names the options that are missing or blank', () => {
    const line = parseCommandLine(['review', '--sample', '--reason', ' '], cliCommands);
    assert.ok(line.kind === 'mistake');
    assert.equal(line.message, 'review: specify --incident, --reason and --rules');
  });
});

function rawLog(): string {
  const events = generateSampleStreams(1)[0]!.events.slice(0, 100);
  return events.map(({ message }) => `${message}\n\n`).join('');
}
