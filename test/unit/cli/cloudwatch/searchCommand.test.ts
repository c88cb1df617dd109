import assert from 'node:assert/strict';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { filteredRows, type StoredFilter } from '../../../fixtures/filters';
import { insightsStreams } from '../../../fixtures/insightsLogs';
import { useShortBackoff } from '../../../fixtures/shortBackoff';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand } from '../fakeIo';

const group = '/aws/cloudhsm/cluster-a';
const range = ['--since', '2026-01-01', '--until', '2026-12-01'];
const rangeNote = 'cloudhsm-logs: Time: 2026-01-01T00:00:00.000Z to 2026-12-01T00:00:00.000Z.\n';

describe('the search command', () => {
  useShortBackoff();
  let files: AwsFiles;
  let endpoint: Endpoint;
  const streams = insightsStreams();

  beforeEach(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials(
      '[auditor]\naws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = secret\n',
    );
    endpoint = await startEndpoint({ region: 'eu-central-1' });
    for (const { name, events } of streams) endpoint.store.seed(group, name, events);
  });
  afterEach(async () => {
    await endpoint.stop();
    await files.remove();
  });

  const run = (command: string, ...args: readonly string[]) =>
    runCommand(
      [
        ...[command, group, ...args],
        ...['--profile', 'auditor', '--region', 'eu-central-1', '--endpoint', endpoint.url],
      ],
      {},
    );
  const search = (...args: readonly string[]) => run('search', ...args);
  /** The number of events that a local filter finds in the same logs. */
  const countLocally = (filter: StoredFilter): number =>
    streams.reduce((count, { log }) => count + filteredRows(log.table, filter).length, 0);

  const filters: readonly (readonly [args: readonly string[], filter: StoredFilter])[] = [
    [['--failed'], { outcomes: ['failure'] }],
    [['--opcode', 'CN_LOGIN', '--opcode', 'CN_LOGOUT'], { opcodes: ['CN_LOGIN', 'CN_LOGOUT'] }],
    ...[
      'LOGIN',
      'cn_login',
      '13',
      '0xD',
      'CN_LOGIN (0xd)',
      '"CN_LOGIN (0xd)"',
      'Opcode : CN_LOGIN (0xd)',
    ].map((opcode) => [['--opcode', opcode], { opcodes: ['CN_LOGIN'] }] as const),
    [['--category', 'key export'], { categories: ['key export'] }],
    [['--failed', '--category', 'login'], { outcomes: ['failure'], categories: ['login'] }],
  ];
  for (const [args, filter] of filters) {
    it(`finds as many events as a local filter for ${args.join(' ')} @slow`, async () => {
      const { code, stdout, stderr } = await search(...args, ...range, '--format', 'ndjson');
      assert.deepEqual([code, stderr], [0, rangeNote]);
      const count = countLocally(filter);
      assert.ok(count > 0);
      assert.equal(stdout.trimEnd().split('\n').length, count);
    });
  }

  const searches: readonly (readonly [where: string, filter: StoredFilter, sent: RegExp])[] = [
    ['failed', { outcomes: ['failure'] }, /cannot filter this search/],
    [
      'is:failed opcode:login',
      { outcomes: ['failure'], opcodes: ['CN_LOGIN'] },
      /with "HSM Error" "CN_LOGIN"/,
    ],
    [
      '-is:ok,unknown what:login',
      { outcomes: ['failure'], categories: ['login'] },
      /cannot filter this search/,
    ],
  ];
  for (const [where, filter, filterNote] of searches) {
    it(`sends CloudWatch the part of ${where} that it supports, and filters the rest locally @slow`, async () => {
      for (const command of ['search', 'fetch']) {
        const args = ['--where', `${where} since:2026-01-01`, '--format', 'ndjson'];
        const { code, stdout, stderr } = await run(command, ...args);
        assert.equal(code, 0);
        assert.match(stderr, filterNote);
        assert.match(stderr, /Time: 2026-01-01T00:00:00.000Z to the end/);
        assert.equal(stdout.trimEnd().split('\n').length, countLocally(filter), command);
      }
    });
  }

  it('finds events by user, key, text and pattern, even with a hostile user name @slow', async () => {
    const hostile = 'a"b\u001b[31m$(x)';
    const message = (user: string, key: string): string =>
      `Time: 03/12/26 03:00:00.000000, usecs:1773284400000000\nSequence No : 0x1\nOpcode : CN_LOGIN (0xd)\nResponse : 0:HSM Return: SUCCESS\nLog type : MGMT_USER_DETAILS_LOG (2)\nUser Name : ${user}\nUser Type : CN_CRYPTO_USER (1)\nPriv/Secret Key Handle : ${key}`;
    const timestamp = 1_773_284_400_000;
    endpoint.store.seed(group, 'hsm-odd', [{ timestamp, message: message(hostile, '987654321') }]);
    for (const args of [
      ['--user', hostile],
      ['--key', '987654321'],
      ['--key', '0x000000003ADE68B1'],
      ['--text', 'Handle : 987654321'],
      ['--pattern', '"987654321"'],
    ]) {
      const { stdout } = await search(...args, '--stream', 'hsm-odd', ...range, '--format', 'csv');
      assert.equal(stdout.trimEnd().split('\r\n').length, 2, args.join(' '));
      assert.ok(!stdout.includes('\u001b'));
    }
  });

  it('exits with 1 and says what it did not search', async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'FilterLogEvents' });
    const { code, stderr } = await search('--failed', ...range);
    assert.equal(code, 1);
    assert.match(stderr, /^cloudhsm-logs: .*do not allow logs:FilterLogEvents/m);
    assert.match(stderr, /^cloudhsm-logs: Not searched to the end: 2026-\d\d-\d\dT.* to 2026-/m);
  });

  it('reports an outage while it retries, and then succeeds @slow', async () => {
    const tries = 3 * 4; // the SDK itself makes four attempts
    endpoint.faults.add({ kind: 'serviceUnavailable' }, { next: tries });
    const { code, stderr } = await search('--failed', ...range);
    assert.equal(code, 0);
    assert.match(stderr, /^cloudhsm-logs: Still trying: .* reported an internal error\./m);
  });

  it('gives the time range if nothing was found', async () => {
    const { code, stderr } = await search('--key', '987654321', ...range);
    assert.equal(code, 0);
    assert.ok(stderr.startsWith(`${rangeNote}cloudhsm-logs: Nothing was found.`));
    // The range begins before the log's first event.
    assert.doesNotMatch(stderr, /--since searches/);
  });

  it('names the spacing if text with a blank before a colon is not found', async () => {
    const { stderr } = await search('--text', 'Opcode  : CN_LOGIN', ...range);
    assert.match(stderr, /Nothing was found.*tabs before a colon\. --where finds/s);
    assert.doesNotMatch((await search('--text', 'cn_login:', ...range)).stderr, /spacing/);
    assert.doesNotMatch((await search('--text', ' : CN_LOGIN', ...range)).stderr, /spacing/);
  });

  it('finds the events of every given stream, merged in time order @slow', async () => {
    const searchStreams = async (...names: string[]): Promise<string[]> => {
      const streamArgs = names.flatMap((name) => ['--stream', name]);
      const { stdout } = await search('--failed', ...streamArgs, ...range, '--format', 'ndjson');
      return stdout.trimEnd().split('\n');
    };
    const [one = '', other = ''] = streams.map(({ name }) => name);
    const ofOne = await searchStreams(one);
    const ofOther = await searchStreams(other);
    const ofBoth = await searchStreams(one, other);
    assert.ok(ofOne.length > 0 && ofOther.length > 0);
    assert.deepEqual([...ofBoth].sort(), [...ofOne, ...ofOther].sort());
    const times = ofBoth.map((line) => (JSON.parse(line) as { time: string }).time);
    assert.deepEqual(times, [...times].sort());
  });

  it('names only the missing stream if one of several does not exist', async () => {
    const [known = ''] = streams.map(({ name }) => name);
    const streamArgs = ['--stream', known, '--stream', 'hsm-missing'];
    const { code, stderr } = await search('--failed', ...streamArgs, ...range);
    assert.equal(code, 1);
    assert.match(stderr, /Log stream hsm-missing does not exist in /);
    assert.doesNotMatch(stderr, new RegExp(`stream ${known}`));
  });

  it('suggests the nearest name for an unknown opcode @slow', async () => {
    for (const [name, nearest] of [
      ['CN_LOGN', 'CN_LOGIN'],
      ['delete_usr', 'CN_DELETE_USER'],
      ['CHANGE_PASSWORD', 'CN_CHANGE_PSWD'],
      ['CN_LOGIN', undefined],
      ['createobject', undefined],
      ['create object', undefined],
    ]) {
      const { code, stderr } = await search('--opcode', name ?? '', ...range);
      assert.equal(code, 0);
      assert.equal(/No opcode .* The nearest name is (\S+)\./.exec(stderr)?.[1], nearest, name);
    }
  });

  it('explains invalid arguments', () => {
    const errorFor = (...args: string[]): string => {
      const parsed = parseCommandLine(['search', ...args], cliCommands);
      return parsed.kind === 'mistake' ? parsed.message : parsed.kind;
    };
    assert.match(errorFor('--failed'), /specify a log group/);
    assert.match(errorFor('cluster-a'), /something to search for, such as --failed/);
    assert.match(errorFor('cluster-a', '--key', '0x1g'), /--key "0x1g" is not a key handle/);
    assert.match(
      errorFor('cluster-a', '--opcode', '0x9D'),
      /--opcode "0x9D" is not a known opcode .* --text "\(0x9d\)"$/,
    );
    assert.match(errorFor('cluster-a', '--opcode', '157'), /--text "\(0x9d\)"$/);
    assert.match(errorFor('cluster-a', '--opcode', 'CN_LOGIN (0xe)'), /number of another opcode/);
    assert.match(errorFor('cluster-a', '--category', 'keys'), /category is one of .*key export/);
    assert.match(errorFor('cluster-a', '--pattern', 'x'.repeat(1025)), /1024 characters at most/);
    assert.equal(errorFor('cluster-a', '--failed'), 'run');
    const help = parseCommandLine(['search', '--help'], cliCommands);
    assert.ok(help.kind === 'help');
    assert.ok(help.text.split('\n').every((line) => line.length <= 100));
  });

  it('offers by: in its help, and tail does not', () => {
    const offers = ['search', 'tail'].map((command) => {
      const help = parseCommandLine([command, '--help'], cliCommands);
      assert.ok(help.kind === 'help');
      return /user:,\s+by:/.test(help.text);
    });
    assert.deepEqual(offers, [true, false]);
  });

  it('lets CloudWatch select the logins, which name their sender', async () => {
    const { stderr } = await search('--where', 'by:app opcode:CN_LOGIN');
    assert.match(stderr, /CloudWatch sends the events with "CN_LOGIN";/);
  });

  it('says how to look further back if a user has no events in the last day', async () => {
    const { stderr } = await search('--user', 'nobody');
    assert.match(stderr, /No event matches\.\n.*--since searches further back/);
  });

  it('gives the command that covers a pasted date outside the time range @slow', async () => {
    const { stderr } = await run('search', '--where', '2020-03-12 03:12 since:2h');
    assert.match(
      stderr,
      /\n {2}cloudhsm-logs search \S+ --where '2020-03-12 03:12' .* --since 2020-03-12 --until 2020-03-13\n$/,
    );
    for (const args of [['--where=-2020-03-12'], ['--where=2020-03-12', '--since=2020-03-01']])
      assert.doesNotMatch((await run('search', ...args)).stderr, /does not cover/);
  });
});
