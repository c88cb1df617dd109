import assert from 'node:assert/strict';
import { existsSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { Readable } from 'node:stream';
import { cliCommands } from '../../../../src/cli/commands';
import { queryLibrary } from '../../../../src/sources/insights/queryLibrary';
import type { Endpoint } from '../../../endpoint/server';
import { zipOf } from '../../../fixtures/archives';
import { sampleEvents } from '../../../fixtures/containers/storedEvents';
import { keyList, plainKey } from '../../../fixtures/listings';
import { loginText } from '../../../fixtures/loginText';
import { listRawLogForms, textEncodings } from '../../../fixtures/rawLogForms';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { runOnDisk } from '../fakeIo';

const logGroup = '/aws/cloudhsm/cluster-a';
const clientLog =
  '2026-03-12T00:00:01.000Z ERROR [4211] ThreadId(1) [cloudhsm_pkcs11::sign] C_Sign failed: CKR_DEVICE_ERROR\n';
const logins = Array.from({ length: 8 }, (_, sequence) => ({
  timestamp: Date.UTC(2026, 2, 12) + sequence * 1000,
  message: loginText({ sequence, isFailed: true }),
}));
const textOf = (events: readonly { message: string }[]): string =>
  events.map(({ message }) => `${message}\n`).join('');

const files = {
  'a.log': textOf(logins),
  'changed.log': textOf(logins.toSpliced(3, 1)).replaceAll(/163:.*/g, '0:HSM Return: SUCCESS'),
  'client.log': clientLog,
};

/**
 * The arguments of each command that has `--output`. `GROUP` and `AWS` stand for the log group and its connection,
 * and `+` for a space. In `first|second`, one run gets the first word and the next run the second.
 */
const argumentsByCommand: Readonly<Record<string, readonly string[]>> = {
  audit: ['a.log|changed.log client.log', '--sample|a.log'],
  life: ['a.log|changed.log --user signer', 'a.log|changed.log --user signer --all'],
  state: ['a.log|client.log', 'a.log|changed.log client.log --compare 2026-03-12T00:00:02'],
  explain: ['CKR_DEVICE_ERROR|163', 'RET_USER_LOGIN_FAILURE|CN_LOGIN'],
  decode: ['a.log|client.log', 'a.log client.log --who --where signer|nobody'],
  summary: ['a.log|client.log', 'a.log|changed.log client.log'],
  count: ['a.log|changed.log --by response,opcode --per hour'],
  check: ['a.log|changed.log client.log', 'a.log|changed.log --shapes'],
  checkpoint: ['a.log|changed.log'],
  verify: ['a.log --against changed.log|copy.log'],
  clusters: ['AWS'],
  streams: ['GROUP AWS'],
  fetch: ['GROUP AWS --since 2026-03-01|2026-03-12'],
  search: ['GROUP AWS --since 2026-03-01 --user signer|nobody'],
  query: [
    ...queryLibrary().map(({ id }) => id),
    'fields+@message',
    'fields+@timestamp,@message',
    'fields+@timestamp+as+seen,@message+as+event',
    'stats+latest(@message)+by+@logStream',
  ].map((query) => `GROUP AWS --since 2026-03-01 --until 2026-04|2026-03-02 --query ${query}`),
  completion: ['bash|zsh', 'fish'],
};

/** Each command with each of its arguments and formats. */
const lines = cliCommands.flatMap(({ name, options }) => {
  const formats = Object.keys(options.format?.choices?.() ?? {});
  return (argumentsByCommand[name] ?? []).flatMap((args) =>
    formats.length === 0 || args.endsWith('--shapes')
      ? `${name} ${args}`
      : formats.map((format) => `${name} ${args} --format ${format}`),
  );
});

describe('--output over an existing file', () => {
  let folder: TemporaryFolder;
  let endpoint: Endpoint;
  useGroupEndpoint(logGroup, (one) => (endpoint = one), {
    insights: { scheduledMs: 0, runningMs: 0 },
  });
  const pathOf = (name: string): string => path.join(folder.path, name);

  beforeEach(async () => {
    folder = await temporaryFolder('output');
    for (const [name, text] of Object.entries({ ...files, 'copy.log': files['a.log'] }))
      writeFileSync(pathOf(name), text);
    endpoint.store.seed(logGroup, 'hsm-a', logins);
    endpoint.store.seed(logGroup, 'hsm-b', sampleEvents(1, 60));
  });
  afterEach(() => folder.remove());

  /** Runs a line of the table, with `out` as its output. */
  function write(line: string, run = 0, input = '') {
    const args = line.split(' ').flatMap((choices) => {
      const word = choices.split('|').at(-(run % 2)) ?? '';
      if (word === 'AWS') return ['--region', 'us-east-1', '--endpoint', endpoint.url];
      if (word === 'GROUP') return logGroup;
      return word.endsWith('.log') ? pathOf(word) : word.replaceAll('+', ' ');
    });
    const io = input === '' ? {} : { read: () => Readable.from([Buffer.from(input)]) };
    return runOnDisk([...args, '-o', pathOf('out')], undefined, io);
  }

  async function assertReplaces(line: string, run = 0, input = ''): Promise<void> {
    if (existsSync(pathOf('out'))) utimesSync(pathOf('out'), 0, 0);
    const { stderr } = await write(line, run, input);
    const mtimeMs = statSync(pathOf('out'), { throwIfNoEntry: false })?.mtimeMs ?? 0;
    assert.ok(mtimeMs > 0, `${line}, run ${run + 1}: ${stderr}`);
  }

  async function assertKeeps(line: string, content: Uint8Array, form = ''): Promise<void> {
    writeFileSync(pathOf('out'), content);
    const { code, stderr } = await write(line);
    assert.match(stderr, /out: it holds a log, and may be the only copy\./, `${form}: ${line}`);
    assert.deepEqual([code, readFileSync(pathOf('out'))], [2, Buffer.from(content)]);
  }

  it('is tested for every command that has it', () => {
    const names = cliCommands.filter((one) => !one.hasNoDocument).map(({ name }) => name);
    assert.deepEqual(Object.keys(argumentsByCommand), names);
  });

  for (const line of [
    // A saved cluster of another period is another log.
    ...lines.map((one) => one.replace(/\|2026-03-12(?= --format cloudwatch$)/, '')),
    'decode a.log|changed.log client.log --columns sequence,reboot,opcode',
    'decode a.log client.log --columns response|time,opcode --color always',
    'query GROUP AWS --since 2026-03-01 --local --query fields+@timestamp,@message',
  ]) {
    it(`lets “${line}” replace its own output, whatever that was @slow`, async () => {
      for (const run of [0, 1, 2]) await assertReplaces(line, run);
    });
  }

  it('lets a query from standard input replace its own result @slow', async () => {
    const line = 'query GROUP AWS --since 2026-03-01 --query - --format csv';
    for (const run of [0, 1]) await assertReplaces(line, run, 'fields @message as event\n');
    assert.match(readFileSync(pathOf('out'), 'utf8'), /^event\r\n/);
  });

  it('lets an edited query replace events under other column names @slow', async () => {
    for (const format of ['table', 'csv'])
      for (const query of ['fields+@timestamp+as+t,@message+as+event', 'stats+count(*)'])
        await assertReplaces(
          `query GROUP AWS --since 2026-03-01 --query ${query} --format ${format}`,
        );
  });

  for (const args of [
    'failed-logins --format ndjson',
    'last-event --format csv',
    'fields+@timestamp,@message --format csv',
    'fields+@timestamp,@message --format table',
  ]) {
    it(`lets another command replace the result of “${args}” @slow`, async () => {
      await assertReplaces(`query GROUP AWS --since 2026-03-01 --query ${args}`);
      await assertReplaces('summary a.log');
    });
  }

  it('keeps JSON lines of whole events from all but a query that writes JSON lines @slow', async () => {
    const line = 'query GROUP AWS --since 2026-03-01 --query fields+@timestamp,@message';
    await assertReplaces(`${line} --format ndjson`);
    const result = readFileSync(pathOf('out'));
    for (const other of [line, 'decode a.log --format ndjson']) await assertKeeps(other, result);
    await assertKeeps(`${line} --format ndjson`, textEncodings.CRLF!(result.toString()));
  });

  it('replaces what is no log, and its own output as PowerShell saves it @slow', async () => {
    const { stdout } = await runOnDisk(['summary', pathOf('client.log')]);
    const texts = ['', 'Ask Bob.\n', '{"events": []}\n', keyList([plainKey(7, 'root')]), stdout];
    for (const content of [
      ...texts,
      ...['Ask Bob.\n', stdout].map(textEncodings['UTF-16']!),
      zipOf({ 'notes.txt': 'Ask Bob.\n' }),
    ]) {
      writeFileSync(pathOf('out'), content);
      await assertReplaces('summary a.log');
    }
  });

  it('keeps a log from every command and format but raw events, before any request @slow', async () => {
    const log = textEncodings.CRLF!(JSON.stringify({ events: logins }, null, 4));
    for (const line of lines.filter((one) => !one.endsWith('raw'))) await assertKeeps(line, log);
    await assertKeeps('fetch GROUP AWS --columns time', log);
    await assertKeeps(`audit a.log --evidence ${pathOf('evidence')}`, log);
    assert.deepEqual([endpoint.requests, existsSync(pathOf('evidence'))], [[], false]);
  });

  /** All other commands are treated as the first, and so is a query if the file is in UTF-16. */
  const writers = [
    'summary a.log',
    ...['table', 'csv', 'ndjson'].map(
      (format) => `query GROUP AWS --query fields+@timestamp,@message --format ${format}`,
    ),
  ];
  for (const [form, content] of listRawLogForms()) {
    it(`keeps ${form}, however it is encoded @slow`, async () => {
      const saved =
        typeof content === 'string'
          ? Object.entries(textEncodings).map(([name, encode]) => [name, encode(content)] as const)
          : [['bytes', content] as const];
      for (const [encoding, bytes] of saved)
        for (const line of encoding.startsWith('UTF-16') ? writers.slice(0, 1) : writers)
          await assertKeeps(line, bytes, encoding);
    });
  }
});
