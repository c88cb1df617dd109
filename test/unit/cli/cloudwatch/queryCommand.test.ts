import assert from 'node:assert/strict';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import type { Io } from '../../../../src/cli/io';
import { queryLibrary } from '../../../../src/sources/insights/queryLibrary';
import { type Endpoint, type EndpointOptions, startEndpoint } from '../../../endpoint/server';
import { makeAwsFiles, type AwsFiles } from '../../sources/cloudwatch/awsFiles';
import { type Content, runCommand } from '../fakeIo';

const startMs = Date.UTC(2026, 2, 12, 3);
const groups = ['/aws/cloudhsm/cluster-a', '/aws/cloudhsm/cluster-b'] as const;
const range = ['--since', '2026-03-12', '--until', '2026-03-13'];

const keys = `[auditor]
aws_access_key_id = AKIAEXAMPLE
aws_secret_access_key = secret
`;

function login(user: string, response: string): string {
  return `Time: 03/12/26 03:00:00.000000, usecs:${startMs}000\nSequence No : 0x1\nOpcode : CN_LOGIN (0xd)\nSession Handle : 0x1014006\nResponse : ${response}\nLog type : MGMT_USER_DETAILS_LOG (2)\nUser Name : ${user}\nUser Type : CN_CRYPTO_USER (1)`;
}

describe('the query command', () => {
  let files: AwsFiles;
  let endpoint: Endpoint;

  const serve = async (options: EndpointOptions = {}): Promise<void> => {
    endpoint = await startEndpoint({ region: 'eu-central-1', ...options });
    const wrong = '163:HSM Error: RET_USER_LOGIN_FAILURE';
    const messages = [login('ann', wrong), login('bob\u001b[31m', wrong), login('ann', wrong)];
    for (const [index, message] of [...messages, login('ann', '0:HSM Return: SUCCESS')].entries()) {
      const logGroup = groups[index % 2] ?? '';
      endpoint.store.seed(logGroup, 'hsm-a', [{ timestamp: startMs + index * 60_000, message }]);
    }
  };
  beforeEach(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials(keys);
  });
  afterEach(async () => {
    await endpoint.stop();
    await files.remove();
  });

  const query = (
    args: readonly string[],
    input: Record<string, Content> = {},
    ioOverrides: Partial<Io> = {},
  ) =>
    runCommand(
      [
        ...['query', ...args],
        ...['--profile', 'auditor', '--region', 'eu-central-1', '--endpoint', endpoint.url],
      ],
      input,
      ioOverrides,
    );

  it('gives the time range if nothing was found', async () => {
    await serve();
    const { code, stdout, stderr } = await query([
      ...['cluster-a', '--query', 'last-event', '--since', '2026-01-01', '--until', '2026-01-02'],
    ]);
    assert.deepEqual([code, stdout], [0, '']);
    assert.match(
      stderr,
      /^cloudhsm-logs: Time: 2026-01-01T00:00:00\.000Z to 2026-01-02T00:00:00\.000Z\.\ncloudhsm-logs: Nothing was found\. --since/,
    );
  });

  it('prints a library query over several clusters as a table, with its cost', async () => {
    await serve();
    const { code, stdout, stderr } = await query([
      ...['cluster-a', groups[1], '--query', 'failed-logins', ...range],
    ]);

    assert.equal(code, 0);
    const [header, first, second, end] = stdout.split('\n');
    assert.match(header ?? '', /^userName +failures +first +last +lastResponse$/);
    assert.match(
      first ?? '',
      /^ann +2 +2026-03-12 03:00:00\.000 +2026-03-12 03:02:00\.000 +RET_USER_LOGIN_FAILURE$/,
    );
    assert.match(second ?? '', /^bob\\u001b\[31m +1 /);
    assert.equal(end, '');
    assert.match(
      stderr,
      /^cloudhsm-logs: Time: .*\ncloudhsm-logs: 2 rows from 4 events\. Scanned 1\.\d KB: less than \$0\.01 \(at the price of us-east-1 in [\d-]+; your region may differ\)\.\n$/,
    );
  });

  it('fits its table to a narrow terminal, and names the columns that it leaves out', async () => {
    await serve();
    const args = ['cluster-a', groups[1], '--query', 'failed-logins', ...range];
    const { stdout } = await query(args, {}, { isTerminal: true, width: 80 });
    assert.ok(Math.max(...stdout.split('\n').map(({ length }) => length)) <= 80, stdout);
    assert.match(stdout, /^ +ann +2 [^]*bob\\u001b[^]*Not shown: lastResponse\./m);
  });

  it('says that the cost is unknown if the service returns no statistics', async () => {
    await serve({ insights: { hasStatistics: false } });
    const { code, stderr } = await query([...groups, '--query', 'failed-logins', ...range]);
    assert.equal(code, 0);
    assert.match(stderr, /^cloudhsm-logs: 2 rows\. Scan size and cost are unknown/m);
  });

  it('prints JSON lines and CSV with control characters escaped @slow', async () => {
    await serve();
    const text =
      'parse @message /User Name : (?<user>.*)/ | display user, @logStream | sort @timestamp';
    const json = await query([...groups, '--query', text, '--format', 'ndjson', ...range]);
    const rows = json.stdout
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, string>);
    assert.deepEqual(
      rows.map(({ user, '@logStream': stream }) => [user, stream]),
      ['ann', 'bob\u001b[31m', 'ann', 'ann'].map((user) => [user, 'hsm-a']),
    );
    assert.ok(!json.stdout.includes('\u001b'));

    const csv = await query([...groups, '--query', text, '--format', 'csv', ...range]);
    assert.match(csv.stdout, /^user,logStream\r\nann,hsm-a\r\nbob\\u001b\[31m,hsm-a\r\n/);
  });

  it('reads a query from standard input', async () => {
    await serve();
    const input = { '-': '# how many?\nstats count(*) as events\n' };
    const { stdout } = await query([...groups, '--query', '-', ...range], input);
    assert.equal(stdout, 'events\n4\n');
  });

  it('applies the header of a saved query, and prints its time range @slow', async () => {
    await serve();
    const saved = `# connection: prod\n# log groups: ${groups[0]},\n#   ${groups[1]}\n# range: 2026-03-12 03:00-03:02\n# limit: 2\nfields @timestamp`;
    const { stdout, stderr } = await query(['--query', '-', '--format', 'ndjson'], {
      '-': saved,
    });
    assert.equal(stdout.trimEnd().split('\n').length, 2);
    assert.match(stderr, /^cloudhsm-logs: Time: 2026-03-12T03:00:00\.000Z to 2026-03-12T03:02/);

    const args = [groups[0], '--query', '-', '--since', '2026-03-12 03:02', '--until', '03:10'];
    const other = await query(args, { '-': saved.replace('03:00-03:02', 'soon') });
    assert.equal(other.stdout, '@timestamp\n2026-03-12 03:02:00.000\n');
  });

  it('rejects an ambiguous date in the header, and lists both readings', async () => {
    await serve();
    const saved = '# range: 12/03/2026\nfields @timestamp';
    const { code, stderr } = await query([groups[0], '--query', '-'], { '-': saved });
    assert.equal(code, 1);
    assert.match(stderr, /"12\/03\/2026" can be 2026-12-03 or 2026-03-12\./);
    assert.equal(endpoint.queries.all.length, 0);
  });

  it('estimates the scan size without running the query', async () => {
    await serve();
    const { code, stdout } = await query([...groups, '--query', 'quorum', '--estimate', ...range]);
    assert.equal(code, 0);
    assert.match(stdout, /^The query scans at most about [\d.]+ [KM]B, less than \$0\.01 \(at the/);
    const other = await query(['cluster-gone', '--query', 'quorum', '--estimate', ...range]);
    assert.match(other.stdout, /^The scan cannot be estimated /);
    assert.equal(endpoint.queries.all.length, 0);
  });

  it('queries the last day by default', async () => {
    await serve();
    endpoint.store.seed(groups[0], 'hsm-new', [{ timestamp: Date.now() - 60_000, message: 'x' }]);
    const { stdout } = await query([...groups, '--query', 'stats count(*) as events']);
    assert.equal(stdout, 'events\n1\n');
  });

  it('runs key-history over the whole log, unless a time is given @slow', async () => {
    await serve();
    const text = login('ann', '0:HSM Return: SUCCESS');
    const message = `${text}\nPriv/Secret Key Handle : 262177`;
    endpoint.store.seed(groups[0], 'hsm-a', [{ timestamp: Date.UTC(2019, 0, 1), message }]);
    const first = await query([groups[0], '--query', 'key-history']);
    assert.match(first.stdout, /262177/);
    const none = await query([groups[1], '--query', 'key-history']);
    assert.match(none.stderr, /^cloudhsm-logs: Nothing was found in the whole log\.$/m);
    const later = await query([groups[0], '--query', 'key-history', '--since', '2026-01-01']);
    assert.equal(later.stdout, '');
  });

  it('reports the line and column of a syntax error', async () => {
    await serve();
    const input = { '-': 'fields @message\n| filter @message = = 1' };
    const { code, stdout, stderr } = await query([groups[0], '--query', '-', ...range], input);
    assert.deepEqual([code, stdout], [1, '']);
    assert.match(stderr, /unexpected symbol found = \(line 2, column 21\)\n$/);
  });

  it('exits with 1 and names the unread time range if the query times out', async () => {
    await serve();
    endpoint.faults.add({ kind: 'queryTimesOut' });
    const { code, stderr } = await query([
      ...[groups[0], '--query', 'stats count(*) as c', ...range],
    ]);
    assert.equal(code, 1);
    assert.match(
      stderr,
      /Not read completely: 2026-03-12T00:00:00\.000Z to 2026-03-13T00:00:00\.000Z\. The query timed out/,
    );
  });

  it('cancels the query at the service when interrupted, and names the unread time range', async () => {
    let markRunning = (): void => undefined;
    const isRunning = new Promise<void>((resolve) => (markRunning = resolve));
    await serve({
      insights: { runningMs: Infinity },
      onRequest: ({ operation }) => {
        if (operation === 'GetQueryResults') markRunning();
      },
    });
    let interrupt = (): void => undefined;
    const args = [groups[0], '--query', 'quorum', '--since', '2026-03-12'];
    const pendingResult = query(
      args,
      {},
      {
        onInterrupt(interrupted) {
          interrupt = interrupted;
          return () => undefined;
        },
      },
    );
    await isRunning;
    interrupt();
    const { code, stderr } = await pendingResult;

    assert.equal(code, 1);
    assert.match(
      stderr,
      /^cloudhsm-logs: Not read completely: 2026-03-12T00:00:00\.000Z to the end\. The query was stopped\.$/m,
    );
    const [started = assert.fail()] = endpoint.queries.all;
    assert.equal(endpoint.queries.status(started, Date.now()), 'Cancelled');
  });

  it('names the missing permission', async () => {
    await serve();
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'StartQuery' });
    const { code, stderr } = await query([groups[0], '--query', 'quorum', ...range]);
    assert.equal(code, 1);
    assert.match(stderr, /^cloudhsm-logs: .*do not allow logs:StartQuery on .*cluster-a/m);
  });
});

describe('the arguments of the query command', () => {
  const errorFor = (...args: string[]): string => {
    const parsed = parseCommandLine(['query', ...args], cliCommands);
    return parsed.kind === 'mistake' ? parsed.message : parsed.kind;
  };

  it('need log groups and a query', () => {
    assert.match(errorFor('--query', 'quorum'), /specify a log group/);
    assert.match(errorFor('cluster-a'), /specify --query: one of failed-logins, /);
    assert.match(
      errorFor('cluster-a', '--query', 'quorums'),
      /no query "quorums"\. .*failed-logins/,
    );
    assert.match(errorFor('cluster a', '--query', 'quorum'), /"cluster a" is not a log group/);
    const many = Array.from({ length: 51 }, (_, index) => `cluster-${index}`);
    assert.match(errorFor(...many, '--query', 'quorum'), /50 log groups at most, not 51/);
    assert.match(errorFor('a', '--query', 'quorum', '--since', 'soon'), /"soon" is not a time/);
    assert.match(errorFor('a', '--query', 'quorum', '--since', '1M'), /--since: "1M" can be/);
    assert.equal(errorFor('--query', '-'), 'run');
    assert.equal(errorFor('a', '--query', 'fields @message'), 'run');
  });

  it('are explained in the help, with every library query', () => {
    const help = parseCommandLine(['query', '--help'], cliCommands);
    assert.ok(help.kind === 'help');
    for (const { id } of queryLibrary()) assert.ok(help.text.includes(` ${id},`), id);
    assert.ok(help.text.split('\n').every((line) => line.length <= 100));
  });
});
