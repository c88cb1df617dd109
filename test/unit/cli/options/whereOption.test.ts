import assert from 'node:assert/strict';
import { whereOption } from '../../../../src/cli/options/whereOption';
import { formatHsmTime } from '../../../../src/log/containers/fields/eventLines';
import { clientRecord } from '../../../fixtures/clientLines';
import { loginText } from '../../../fixtures/loginText';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { clusterStory } from '../../../fixtures/cluster/clusterStory';
import { recordForms } from '../../../fixtures/containers/recordForms';
import { sampleEvents } from '../../../fixtures/containers/storedEvents';
import { runCommand, type Content } from '../fakeIo';

type Files = Readonly<Record<string, Content>>;

interface Row {
  readonly time: string;
  readonly stream: string;
  readonly opcode?: { readonly name: string };
  readonly user?: { readonly name: string };
  readonly targetUser?: { readonly name: string };
  readonly by?: { readonly name: string | null; readonly sure: string };
}

const story = clusterStory();
const texts = story.hsms.map(({ events }) => events.map(({ text }) => `${text}\n\n`).join(''));
const merged: Files = Object.fromEntries(
  story.hsms.map(({ name }, index) => [`${name}.log`, texts[index] ?? '']),
);
const [first = ''] = texts;

async function decodeLines(
  files: Files,
  ...options: readonly string[]
): Promise<readonly string[]> {
  const args = ['decode', '--format', 'ndjson', ...options, ...Object.keys(files)];
  const { stdout, code } = await runCommand(args, files);
  assert.equal(code, 0);
  return stdout.split('\n').filter((line) => line !== '');
}

const decodeWhere = (
  search: string,
  files: Files = { 'a.log': first },
  ...more: readonly string[]
) => runCommand(['decode', '--where', search, ...more, ...Object.keys(files)], files);

describe('--where', () => {
  it('attributes each selected event to the same user as without it @slow', async () => {
    for (const files of [{ 'a.log': first }, merged] satisfies readonly Files[]) {
      const all = new Set(await decodeLines(files, '--who'));
      for (const search of ['opcode:CN_LOGIN', '-opcode:CN_LOGIN', '-is:failed']) {
        const selected = await decodeLines(files, '--who', `--where=${search}`);
        assert.ok(selected.length > 0);
        assert.equal(selected.filter((line) => !all.has(line)).length, 0, search);
      }
    }
  });

  it('finds the commands of a user who first logs in late in a long file @slow', async () => {
    const late = first.replace(/(User Name\s*: )\S+/g, '$1latecomer');
    const alone = await decodeLines({ 'a.log': late }, '--where', 'by:latecomer');
    const files = { 'a.log': `${auditLogText(4000, 5)}\n${late}` };
    assert.ok(alone.length > 0);
    assert.equal((await decodeLines(files, '--where', 'by:latecomer')).length, alone.length);
  });

  it('finds the inferred commands of the users that a wildcard matches @slow', async () => {
    const whole = await decodeLines(merged, '--where', 'by:payments_app is:ok');
    assert.ok(whole.some((line) => (JSON.parse(line) as Row).user === undefined));
    assert.deepEqual(
      await decodeLines(merged, '--where', 'who:PAY*s_app outcome:succeeded'),
      whole,
    );
  });

  it('prints matching events exactly as it does without a search, in files of any form @slow', async () => {
    const [json] = recordForms;
    assert.ok(json);
    const records: Files = { 'a.json': json.write(sampleEvents(1, 40)) };
    for (const files of [{ 'a.log': first }, merged, records] satisfies readonly Files[]) {
      const all = await decodeLines(files);
      const failed = all.filter((line) => /"success":false|"response":"(?!OK)/.test(line));
      assert.ok(failed.length > 0 && failed.length < all.length / 2);
      assert.deepEqual(await decodeLines(files, '--where', 'is:failed'), failed);
      const logins = all.filter((line) => (JSON.parse(line) as Row).opcode?.name === 'CN_LOGIN');
      assert.deepEqual(await decodeLines(files, '--where', 'opcode:login'), logins);
    }
  });

  it('matches the inferred sender of a command, in JSON lines and in the table @slow', async () => {
    const parseRows = (all: readonly string[]) => all.map((line) => JSON.parse(line) as Row);
    const all = parseRows(await decodeLines(merged, '--who'));
    const name = all.find(({ by, user }) => by?.sure === 'inferred' && user === undefined)?.by
      ?.name;
    assert.ok(name);
    const countMatches = async (search: string): Promise<number> =>
      (await decodeLines(merged, '--where', search)).length;
    assert.equal(
      await countMatches(`by:${name}`),
      all.filter(({ by }) => by?.name === name).length,
    );
    const matching = all.filter((row) =>
      [row.by, row.user, row.targetUser].some((one) => one?.name === name),
    );
    assert.equal(await countMatches(`user:${name}`), matching.length);
    const table = ['decode', '--where', `user:${name}`, ...Object.keys(merged)];
    const { stdout } = await runCommand(table, merged);
    assert.equal(stdout.trimEnd().split('\n').length - 1, matching.length);
  });

  it('counts only the matching events in a summary', async () => {
    const args = ['summary', '--format', 'json', '--where', 'failed', 'a.log'];
    const { stdout } = await runCommand(args, { 'a.log': first });
    const { events, failures } = JSON.parse(stdout) as { events: number; failures: number };
    assert.equal(events, failures);
    assert.equal(events, (await decodeLines({ 'a.log': first }, '--where', 'failed')).length);
  });

  for (const command of ['audit', 'state', 'check']) {
    it(`says in ${command} that nothing matches, and only then`, async () => {
      const stderrFor = async (search: string): Promise<string> =>
        (await runCommand([command, 'a.log', '--where', search], { 'a.log': first })).stderr;
      assert.match(await stderrFor('user:nobody'), /No event matches/);
      assert.doesNotMatch(await stderrFor('opcode:login'), /No event matches/);
    });
  }

  it('suggests a correction if nothing matches, and mentions matches at other times', async () => {
    const { user } = JSON.parse(
      (await decodeLines({ 'a.log': first }, '--where', 'opcode:login'))[0] ?? '{}',
    ) as Row;
    const name = user?.name ?? '';
    const { stderr, code, stdout } = await decodeWhere(`user:${name}x`);
    assert.deepEqual([stdout, code], ['', 0]);
    assert.ok(
      stderr.includes(`No event matches “user:${name}x”. Did you mean --where user:${name} (`),
      stderr,
    );
    const late = await decodeWhere('login since:2040-01-01');
    assert.match(
      late.stderr,
      /No event in that time range matches\. At other times [\d,]+ do, the last/,
    );
  });

  it('resolves relative times from the end of the log, and prints the range @slow', async () => {
    const all = await decodeLines({ 'a.log': first });
    const last = Date.parse((JSON.parse(all.at(-1) ?? '{}') as Row).time);
    const found = await decodeLines({ 'a.log': first }, '--where', 'since:1h');
    const recent = all.filter(
      (line) => Date.parse((JSON.parse(line) as Row).time) >= last - 3_600_000,
    );
    assert.deepEqual(found, recent);
    const { stderr } = await decodeWhere('since:1h');
    assert.match(stderr, /^cloudhsm-logs: Time: \d{4}-.* to the end\.\n$/);
  });

  it('narrows what state, check and audit report @slow', async () => {
    const run = async (command: string, search?: string): Promise<string> => {
      const args = [command, ...(search === undefined ? [] : ['--where', search])];
      return (await runCommand([...args, ...Object.keys(merged)], merged)).stdout;
    };
    const [user] = [
      ...(await run('state', 'what:"key deletion"')).matchAll(/^ +(\w+) +crypto user/gm),
    ];
    assert.ok(user?.[1] !== undefined);
    const state = await run('state', `user:${user[1]} what:user`);
    assert.ok(state.includes(user[1]));
    assert.ok(state.length < (await run('state')).length / 2);
    const countFindings = (text: string): number =>
      (/^Findings: .*/m.exec(text)?.[0].match(/\d+/g) ?? []).reduce(
        (sum, one) => sum + Number(one),
        0,
      );
    const all = countFindings(await run('audit'));
    const some = countFindings(await run('audit', 'is:failed'));
    assert.ok(some > 0 && some < all, `${some} of ${all}`);
    const cut = { 'a.log': first.replaceAll(/Sequence No : 0x1[0-3]\n/g, '') };
    const runCheck = async (search: string): Promise<string> =>
      (await runCommand(['check', '--where', search, 'a.log'], cut)).stdout;
    assert.match(await runCheck('-nobody'), /\[/);
    assert.doesNotMatch(await runCheck('nobody'), /\[/);
  });

  it('exits with 0 for a match, 1 for none and 2 for an error, given --exit-code', async () => {
    const codes = ['login', 'nobody-at-all'].map(
      async (word) => (await decodeWhere(word, undefined, '--exit-code')).code,
    );
    assert.deepEqual(await Promise.all(codes), [0, 1]);
    const missing: Files = { 'a.log': first, 'b.log': new Error('gone') };
    assert.equal((await decodeWhere('nobody-at-all', missing, '--exit-code')).code, 2);
  });

  it('rejects an invalid value and an incident: term', async () => {
    await assert.rejects(decodeWhere('seq:x'), /mistake/);
    await assert.rejects(decodeWhere('incident:20260417-183124-9f2c'), /mistake/);
  });

  it('points from incident: to --incident', async () => {
    const { stderr } = await decodeWhere('incident:00d8');
    assert.match(stderr, /Only the explorer has the term incident:.*audit --incident ID/);
    assert.match(whereOption.validate?.('incident:20260417-183124-9f2c') ?? '', /--incident ID/);
  });

  describe('with a line that is dated in the future', () => {
    const writers = {
      'an audit log': (time: string, at: number) =>
        `${loginText({ sequence: at }).replace(/^Time.*/m, `Time: ${formatHsmTime(BigInt(Date.parse(time)) * 1000n)}`)}\n\n`,
      'a client log': (time: string) =>
        `${clientRecord({ time: `${time.slice(0, -1)}:00.000Z` })}\n`,
    };
    for (const [kind, write] of Object.entries(writers)) {
      const findYears = async (search: string, ...times: readonly string[]) => {
        const lines = await decodeLines({ 'a.log': times.map(write).join('') }, '--where', search);
        return lines.map((line) => (JSON.parse(line) as Row).time.slice(0, 4)).sort();
      };
      const times = ['2023-12-26T10:00Z', '2099-12-28T10:00Z', '2024-01-01T00:40Z'];

      it(`counts back from the last credible time of ${kind}, but keeps its end`, async () => {
        assert.deepEqual(await findYears('since:2h', ...times), ['2024', '2099']);
        assert.deepEqual(await findYears('since:end', ...times), ['2099']);
      });

      it(`counts back from the end of ${kind} if all times are ahead`, async () => {
        const years = await findYears('since:2h', '2098-01-01T00:00Z', '2099-01-01T00:00Z');
        assert.deepEqual(years, ['2099']);
      });
    }
  });
});
