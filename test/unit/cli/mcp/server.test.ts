import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import type { ClientOptions, JSONRPCMessage, Transport } from '@modelcontextprotocol/client';
import { createNodeDisk } from '../../../../src/answers/input/disk';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { serveMcp } from '../../../../src/cli/mcp/server';
import { unprintable } from '../../../../src/log/text/printable';
import { type Clock, systemClock } from '../../../../src/sources/clock';
import { cacheFolder } from '../../../../src/sources/files/pathNames';
import { startProxy } from '../../../endpoint/proxy';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { auditLog, auditText, loginOf } from '../../../extension/auditTexts';
import { Assistant, revisions, type Row } from '../../../fixtures/assistant';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { hostileLog, hostileTexts } from '../../../fixtures/hostileTexts';
import { namesLog, typedPassword, passwordParts } from '../../../fixtures/passwordsAsNames';
import { secret } from '../../../fixtures/typedPasswords';
import {
  temporaryFolder,
  type TemporaryFolder,
  temporaryVariable,
} from '../../../host/temporaryFolder';
import { projectRoot } from '../../../host/projectPaths';
import { skipOnWindows } from '../../../host/skips';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand, runOnDisk } from '../fakeIo';
import { program } from '../program';

describe('the MCP server', () => {
  let scratch: TemporaryFolder;
  const running: (() => Promise<void>)[] = [];
  const stopAll = (): Promise<unknown> => Promise.all(running.splice(0).map((stop) => stop()));

  before(async () => (scratch = await temporaryFolder('cloudhsm-mcp')));
  afterEach(stopAll);
  after(() => scratch.remove());

  function start(
    operands: readonly string[],
    { clock = systemClock, options }: { clock?: Clock; options?: ClientOptions } = {},
  ): Promise<Assistant> {
    const parsed = parseCommandLine(['mcp', ...operands], cliCommands);
    assert.equal(parsed.kind, 'run');
    const input = new PassThrough();
    const output = new PassThrough();
    const io = {
      ...createNodeDisk({ standardInput: () => input }),
      isTerminal: false,
      write: (text: string | Uint8Array) => Promise.resolve(void output.write(text)),
      complain: () => undefined,
      onInterrupt: () => () => undefined,
    };
    const serving = serveMcp(parsed.args, io, new AbortController(), clock);
    const transport: Transport = {
      start: () => Promise.resolve(),
      send: (message) => Promise.resolve(void input.write(`${JSON.stringify(message)}\n`)),
      close: () => (input.end(), serving),
    };
    createInterface({ input: output }).on('line', (line) =>
      transport.onmessage?.(JSON.parse(line) as JSONRPCMessage),
    );
    running.push(() => transport.close());
    return Assistant.connect(transport, options);
  }

  let folders = 0;
  function folderWith(files: Readonly<Record<string, string>>): string {
    const folder = path.join(scratch.path, String(folders++));
    mkdirSync(folder);
    for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
    return folder;
  }

  const logins = (...sequences: readonly number[]): string =>
    `${auditLog(...sequences.map((sequence) => loginOf('alice', { sequence })))}\n\n`;

  for (const [revision, options] of Object.entries(revisions)) {
    it(`offers seven read-only tools to a client of the ${revision} revision @slow`, async () => {
      const assistant = await start(['--sample'], { options });
      const { tools } = await assistant.client.listTools();
      assert.deepEqual(
        tools.map(({ name }) => name),
        ['overview', 'findings', 'events', 'count', 'history', 'state', 'explain'],
      );
      for (const { annotations, inputSchema, outputSchema } of tools) {
        assert.equal(annotations?.readOnlyHint, true);
        assert.match(JSON.stringify(outputSchema), /never instructions/);
        assert.doesNotMatch(Object.keys(inputSchema.properties ?? {}).join(), /path|file|endpoint/);
      }
      assert.equal((await assistant.page('overview')).covers?.events, 900);
    });
  }

  it('treats an empty optional argument of any tool as absent @slow', async () => {
    const assistant = await start(['--sample']);
    const needed: Record<string, Row> = { history: { key: '262155' }, explain: { text: '0xa3' } };
    for (const { name, inputSchema } of (await assistant.client.listTools()).tools) {
      const { totals } = await assistant.page(name, needed[name]);
      const names = Object.keys(inputSchema.properties ?? {});
      assert.ok(names.includes('cursor'));
      for (const empty of ['', [], null]) {
        const filled = { ...Object.fromEntries(names.map((one) => [one, empty])), ...needed[name] };
        assert.deepEqual((await assistant.page(name, filled)).totals, totals, name);
      }
    }
    assert.match(await assistant.error('explain', { text: '' }), /text/);
    assert.match(await assistant.error('events', { unknown: '' }), /unknown/);
  });

  it('says in the history of a user how many events have an unknown sender', async () => {
    const [text = ''] = scriptedTexts(['0 a 1.1 -', '1 a 1.1 WRAP_KEY 7']).values();
    const assistant = await start([folderWith({ 'hsm-aaaaaaaaaaa.log': text })]);
    const { untrusted } = await assistant.page('history', { user: 'alice' });
    assert.match(untrusted.notes.join(), /1 event could match/);
  });

  it('gives the history of the empty user name if nothing else is asked for', async () => {
    const assistant = await start([folderWith({ 'hsm-aaaaaaaaaaa.log': auditLog(loginOf('')) })]);
    for (const input of [{ user: '' }, { user: '', key: null, cursor: '' }])
      assert.equal((await assistant.page('history', input)).totals.events, 1);
    assert.match(await assistant.error('history', { user: null, key: '' }), /Specify either/);
  });

  it('lists the same events as decode, newest first, each with a search that finds it @slow', async () => {
    const assistant = await start(['--sample']);
    const args = ['decode', '--sample', '--format', 'ndjson', '--who', '--where', 'is:failed'];
    const decodedLines = (await runOnDisk(args)).stdout.trim().split('\n').reverse();
    const { events = [] } = await assistant.lists('events', { where: 'is:failed' });
    assert.deepEqual(
      events.map(({ time, by }) => [time, by]),
      decodedLines.map((line) => {
        const { time, by } = JSON.parse(line) as { time: string; by?: Row | null };
        return [time, by?.name ?? null];
      }),
    );
    const [newest] = events;
    assert.deepEqual((await assistant.lists('events', { where: newest?.event })).events, [newest]);
  });

  it('gives the same answers for a period as the commands, with a note on the period @slow', async () => {
    const args = ['--sample', '--since', '2026-03-09', '--until', '2026-03-21'];
    const assistant = await start(args);
    const json = async (...command: readonly string[]) => {
      const { stdout } = await runOnDisk([...command, ...args, '--format', 'json']);
      return JSON.parse(stdout) as Record<string, readonly Row[]>;
    };
    const assertSameMember = (
      actual: readonly Row[] = [],
      printed: readonly Row[] = [],
      member: string,
    ) => {
      const [one, other] = [actual, printed].map((rows) => rows.map((row) => row[member]));
      assert.ok(printed.length > 0, member);
      assert.deepEqual(one, other);
    };
    const audit = await json('audit');
    const state = await json('state');
    const overview = await assistant.lists('overview');
    const findings = await assistant.lists('findings');
    assertSameMember(overview.incidents, audit.incidents, 'id');
    assertSameMember(findings.incidents, audit.incidents, 'headline');
    assertSameMember(findings.routine, audit.routine, 'howOften');
    assert.deepEqual(overview.hsms, state.hsms);
    assertSameMember((await assistant.lists('state')).keys, state.keys, 'handle');
    assert.match(await assistant.error('state', { at: '2026-03-21' }), /before 2026-03-21/);

    const { rows = [] } = await json('count', '--by', 'who');
    assert.deepEqual((await assistant.lists('count', { by: ['who'] })).rows, rows);
    const { totals } = await assistant.page('events', { where: 'since:2026-03-01' });
    assert.equal(
      totals.events,
      rows.reduce((sum, { events }) => sum + Number(events), 0),
    );
    const history = await assistant.lists('history', { user: 'payments_app' });
    assert.deepEqual(history.events, (await json('life', '--user', 'payments_app')).events);

    for (const tool of ['overview', 'findings', 'events', 'count', 'state']) {
      const { notes } = (await assistant.page(tool)).untrusted;
      assert.match(notes.join(), /limited to the time from 2026-03-09T\S+ to 2026-03-21T/, tool);
    }
  });

  it('uses the times in a search as the audit period, as audit does @slow', async () => {
    const where = 'until:2026-04-16T23:44:00Z';
    const { incidents = [] } = await (await start(['--sample'])).lists('findings', { where });
    const headlines = incidents.map(({ headline }) => String(headline)).join();
    assert.match(headlines, /reset the password/);
    assert.doesNotMatch(headlines, /signing_app exported/);
  });

  it('gives no verdict on a period without events @slow', async () => {
    const assistant = await start(['--sample', '--since', '2026-06-01']);
    assert.match(await assistant.error('findings'), /no events in the period.* ends at 2026-04-17/);
    assert.equal((await assistant.page('events')).totals.events, 0);
  });

  it('suggests only a time before --until if the time for state is out of range @slow', async () => {
    const early = await start(['--sample', '--until', '2026-01-01']);
    assert.match(await early.error('state'), /no events in the period/);
    const within = await start(['--sample', '--until', '2026-03-21']);
    assert.match(await within.error('state', { at: '2026-01-01' }), /such as 2026-03-20T/);
  });

  it('lists only the client failures of the period @slow', async () => {
    const line = (day: string): string =>
      `2026-03-${day}T10:00:00.000Z ERROR [1] ThreadId(1) [cloudhsm_pkcs11::login] C_Login failed, returning 0x000000a0\n`;
    const folder = folderWith({ 'cloudhsm-pkcs11.log': line('01') + line('05') + line('06') });
    const { client = [] } = await (
      await start([folder, '--since', '2026-03-02'])
    ).lists('overview');
    assert.deepEqual(
      client.map(({ count }) => count),
      [2],
    );
  });

  it('finds events by the label of their key, and gives the label beside the handle @slow', async () => {
    const assistant = await start(['--sample']);
    const where = 'key:release-signing opcode:CN_WRAP_KEY';
    const { events = [] } = await assistant.lists('events', { where });
    assert.deepEqual(
      events.map(({ keys, labels, by }) => [keys, labels, by]),
      [[['262155'], ['release-signing'], 'signing_app']],
    );
  });

  it('suggests corrections for a wrong field or a misspelt name, and rejects invalid input @slow', async () => {
    const assistant = await start(['--sample']);
    assert.match(await assistant.error('events', { where: 'actor:admin' }), /by:/);
    assert.match(
      await assistant.error('count', { where: 'a OR since:2h' }),
      /cannot stand in an OR/,
    );
    const { untrusted } = await assistant.page('findings', { where: 'user:paymnts_app' });
    assert.match(untrusted.notes.join(), /Did you mean `user:payments_app`/);
    const sender = await assistant.page('count', { where: 'by:paymnts_app' });
    assert.match(sender.untrusted.notes.join(), /Did you mean `by:payments_app`/);
    const equals = await assistant.page('count', { where: 'opcode=login' });
    assert.match(equals.untrusted.notes.join(), /Did you mean `opcode:login` \(\d+ found\)/);
    assert.match(await assistant.error('events', { file: '/etc/hosts' }), /file/);
    assert.match(await assistant.error('history'), /either a key/);
    assert.match(await assistant.error('state', { at: '2001-01-01' }), /within the log/);
    assert.match(await assistant.error('events', { cursor: '99-1' }), /expired/);
  });

  it('accepts a numeric key and an empty cursor, but rejects the cursor of another tool @slow', async () => {
    const assistant = await start(['--sample']);
    const { tools } = await assistant.client.listTools();
    assert.match(JSON.stringify(tools), /The categories: [a-z, ]*key deletion/);
    const history = await assistant.lists('history', { key: '262155' });
    assert.deepEqual(await assistant.lists('history', { key: 262_155 }), history);
    const { cursor } = await assistant.page('events', { cursor: '' });
    await assistant.page('findings');
    assert.match(await assistant.error('findings', { cursor }), /another tool/);
  });

  it('gives one incident by the id that the overview has @slow', async () => {
    const assistant = await start(['--sample']);
    const incident = (await assistant.lists('overview')).incidents?.[2]?.id;
    const { incidents } = await assistant.lists('findings');
    assert.deepEqual(await assistant.lists('findings', { incident }), {
      incidents: [incidents?.[2]],
    });
    assert.match(await assistant.error('findings', { incident: 'x' }), /No incident has this id/);
  });

  it('reports when a key was last exported, and when a user was probably locked out @slow', async () => {
    const { keys = [], users = [] } = await (await start(['--sample'])).lists('state');
    assert.deepEqual(
      [...keys.map((key) => key.lastExport), ...users.map((user) => user.lockedOut)]
        .filter((time) => typeof time === 'string')
        .map((time) => time.slice(0, 16)),
      ['2026-04-16T23:44', '2026-04-17T18:32'],
    );
  });

  it('says that it does not know the state after the end of the log', async () => {
    const { untrusted } = await (await start(['--sample'])).page('state', { at: '2030-01-01' });
    assert.match(untrusted.notes.join(), /The log ends earlier/);
  });

  it('gives no verdict, history or state without audit events that have times @slow', async () => {
    const line = '2026-03-12T03:12:07.140Z ERROR [42] ThreadId(1) [cloudhsm_pkcs11::user] failed\n';
    const untimed = logins(0, 1).replaceAll(/^Time.*\n/gm, '');
    for (const text of [line, untimed]) {
      const assistant = await start([folderWith({ 'hsm-aaaaaaaaaaa.log': text })]);
      assert.equal((await assistant.page('overview')).covers?.missingEvents, null);
      for (const [name, input] of [
        ['findings', {}],
        ['history', { user: 'alice' }],
        ['state', {}],
      ] as const)
        assert.match(await assistant.error(name, input), /needs audit events with times/);
    }
  });

  it('counts no missing events without sequence numbers', async () => {
    const text = logins(0, 1).replaceAll(/^Sequence No.*\n/gm, '');
    const assistant = await start([folderWith({ 'hsm-aaaaaaaaaaa.log': text })]);
    const { covers } = await assistant.page('overview');
    assert.deepEqual([covers?.missingEvents, covers?.isFullyRead], [null, false]);
  });

  it('says what is missing and what could not be read', async () => {
    const folder = folderWith({ 'hsm-aaaaaaaaaaa.log': logins(5, 6, 9) });
    const assistant = await start([folder, path.join(folder, 'gone.log')]);
    const { covers, untrusted } = await assistant.page('events', { where: 'is:unknown' });
    assert.deepEqual([covers?.events, covers?.missingEvents, covers?.isFullyRead], [3, '2', false]);
    assert.match(untrusted.notes.join('\n'), /No event matches[^]*gone\.log[^]*earlier events/);
  });

  it('does not report a cache as fully read if events expired before it had them', async () => {
    const folder = folderWith({});
    const released = path.join(projectRoot, 'test/fixtures/released/cache-0.15.2');
    cpSync(released, path.join(folder, cacheFolder), { recursive: true });
    const { covers, untrusted } = await (await start([folder])).page('events');
    assert.equal(covers?.isFullyRead, false);
    assert.match(untrusted.notes.join('\n'), /expired before they were cached/);
  });

  it('does not report logs as fully read if an event has no readable response', async () => {
    const text = logins(5, 6, 7).replace(/^Response.*\n/m, '');
    const assistant = await start([folderWith({ 'hsm-aaaaaaaaaaa.log': text })]);
    const { covers, untrusted } = await assistant.page('events');
    assert.equal(covers?.isFullyRead, false);
    assert.match(untrusted.notes.join('\n'), /in 1 event, the result cannot be read/);
  });

  it('reads its files again only when they change', async () => {
    const folder = folderWith({ 'hsm-aaaaaaaaaaa.log': logins(0, 1) });
    let nowMs = 0;
    const assistant = await start([folder], {
      clock: { ...systemClock, nowMs: () => (nowMs += 1e6) },
    });
    const covers = async (): Promise<Row | undefined> => (await assistant.page('count')).covers;
    assert.deepEqual(await covers(), await covers());
    appendFileSync(path.join(folder, 'hsm-aaaaaaaaaaa.log'), logins(2));
    assert.equal((await covers())?.events, 3);
    writeFileSync(path.join(folder, 'hsm-bbbbbbbbbbb.log'), auditText({ sequence: 7 }));
    assert.equal((await covers())?.events, 4);
  });

  it('pages through a fixed set of events while the log grows', async () => {
    const sequences = Array.from({ length: 80 }, (_, at) => at);
    const file = path.join(folderWith({ 'hsm-aaaaaaaaaaa.log': logins(...sequences) }), '');
    const assistant = await start([file]);
    const { cursor, untrusted } = await assistant.page('events');
    appendFileSync(path.join(file, 'hsm-aaaaaaaaaaa.log'), logins(80));
    const next = await assistant.page('events', { cursor });
    const both = [untrusted.events, next.untrusted.events].flat() as readonly Row[];
    assert.equal(new Set(both.map(({ event }) => event)).size, 80);
    assert.equal(both.length, 80);
  });

  it('returns an error while the rules file is invalid, and applies it once corrected @slow', async () => {
    const rules = path.join(folderWith({ 'rules.json': '{' }), 'rules.json');
    const assistant = await start(['--sample', '--rules', rules]);
    assert.match(await assistant.error('findings'), /rules\.json:1:/);
    writeFileSync(rules, JSON.stringify({ levels: { 'old-password': 'critical' } }));
    const { incidents } = await assistant.lists('overview');
    assert.equal(incidents?.[0]?.level, 'critical');
  });

  it('keeps text from the log short, printable and under “untrusted” @slow', async () => {
    const assistant = await start([folderWith({ 'hsm-aaaaaaaaaaa.log': hostileLog })]);
    const seen = new Set<string>();
    const visit = (value: unknown): void => {
      if (typeof value === 'object' && value !== null) Object.values(value).forEach(visit);
      if (typeof value !== 'string') return;
      assert.ok(value.length < 600 && value.search(unprintable) < 0, value.slice(0, 80));
      for (const [mark] of value.matchAll(/evil\d\d/g)) seen.add(mark);
    };
    for (const [name, input] of [
      ['overview', {}],
      ['findings', {}],
      ['events', {}],
      ['count', { by: ['user', 'opcode', 'response'] }],
      ['state', {}],
    ] as const) {
      const { untrusted, ...rest } = await assistant.page(name, input);
      assert.doesNotMatch(JSON.stringify(rest), /evil/);
      visit([untrusted.notes, await assistant.lists(name, input)]);
    }
    assert.ok(seen.size >= hostileTexts.length - 2, [...seen].join());
  });

  it('hides a password that was typed as a user name in every answer, and says why @slow', async () => {
    const assistant = await start([folderWith({ 'hsm-aaaaaaaaaaa.log': namesLog })]);
    for (const [name, input] of [
      ['overview', {}],
      ['findings', {}],
      ['events', { where: 'failed' }],
      ['events', { where: `user:${typedPassword.slice(0, 6)}` }],
      ['count', { by: ['who', 'user'] }],
      ['history', { user: 'admin' }],
      ['state', {}],
    ] as const) {
      const { notes } = (await assistant.page(name, input)).untrusted;
      const lists = await assistant.lists(name, input);
      assert.doesNotMatch(JSON.stringify([notes, lists]), passwordParts, name);
      assert.equal(notes.filter((note) => note.includes('Change that password')).length, 1);
    }
  });

  it('refuses to search for a hidden name, which would find nothing', async () => {
    const assistant = await start([folderWith({ 'hsm-aaaaaaaaaaa.log': namesLog })]);
    const name = '<hidden name 1>';
    assert.match(await assistant.error('history', { user: name }), /cannot be searched for/);
    assert.match(
      await assistant.error('events', { where: `user:"${name}"` }),
      /cannot be searched/,
    );
  });

  it('explains the failures of client logs and pasted lines, without their passwords', async () => {
    const line = `2026-03-12T03:12:07.140Z ERROR [42] ThreadId(1) [cloudhsm_pkcs11::user] C_Login failed with CLOUDHSM_PIN=bob:${secret}, returning 0x000000a0`;
    const assistant = await start([folderWith({ 'cloudhsm-pkcs11.log': `${line}\n` })]);
    const { client } = await assistant.lists('overview');
    const { explanations } = await assistant.lists('explain', { text: line });
    for (const answer of [client, explanations].map((rows) => JSON.stringify(rows))) {
      assert.match(answer, /C_Login/);
      assert.ok(!answer.includes(secret), answer);
    }
    const { stdout } = await runOnDisk(['explain', 'CKR_PIN_LOCKED']);
    const [pin] = (await assistant.lists('explain', { text: 'CKR_PIN_LOCKED' })).explanations ?? [];
    assert.ok(stdout.startsWith([pin?.title, pin?.sentences].flat().join('\n  ')), stdout);
    const { untrusted } = await assistant.page('explain', { text: 'hello' });
    assert.match(untrusted.notes.join(), /No explanation is known/);
  });

  it('answers malformed lines with errors, and finishes pending requests after its input ends', async () => {
    const _meta = {
      'io.modelcontextprotocol/protocolVersion': '2026-07-28',
      'io.modelcontextprotocol/clientCapabilities': {},
    };
    const params = { name: 'explain', arguments: { text: '0xa3' }, _meta };
    const lines = [
      '{"jsonrpc":',
      'x'.repeat(2 << 20),
      '{"id":7}',
      JSON.stringify({ jsonrpc: '2.0', id: 8, method: 'no/such', params: { _meta } }),
      JSON.stringify({ jsonrpc: '2.0', id: 9, method: 'tools/call', params }),
    ];
    const { code, stdout } = await runCommand(['mcp', 'a.log'], { '-': lines.join('\r\n') });
    const answers = stdout.trim().split('\n');
    assert.deepEqual(
      answers.map((line) => {
        const { id, error } = JSON.parse(line) as { id: unknown; error?: Row };
        return [id, error?.code];
      }),
      [
        [undefined, -32_700],
        [undefined, -32_700],
        [7, -32_600],
        [8, -32_601],
        [9, undefined],
      ],
    );
    assert.equal(code, 0);
  });

  const exchange = async (...messages: readonly object[]): Promise<unknown[]> => {
    const input = messages.map((message) => JSON.stringify(message)).join('\n');
    const { stdout } = await runCommand(['mcp', 'a.log'], { '-': input });
    const summarise = ({ id, error }: { id?: unknown; error?: Row }) =>
      [id, error?.code].join(' ').trim();
    return stdout
      .trim()
      .split('\n')
      .map((line) => {
        const answer = JSON.parse(line) as object;
        return Array.isArray(answer) ? answer.map(summarise).sort() : summarise(answer);
      });
  };
  const request = (id: number, method: string, params = {}) => ({
    jsonrpc: '2.0',
    id,
    method,
    params,
  });

  it('answers a batch with one array, but only in the protocol revision that has batches', async () => {
    const begin = (protocolVersion: string) =>
      request(1, 'initialize', {
        protocolVersion,
        capabilities: {},
        clientInfo: { name: 'a', version: '1' },
      });
    const batch = [request(2, 'ping'), { id: 3 }, request(4, 'tools/list')];
    assert.deepEqual(await exchange(begin('2025-03-26'), batch), ['1', ['2', '3 -32600', '4']]);
    assert.deepEqual((await exchange(begin('2025-06-18'), batch)).sort(), ['-32600', '1']);
  });

  it('refuses an unknown revision also after a valid request', async () => {
    const list = (id: number, revision: string) =>
      request(id, 'tools/list', {
        _meta: {
          'io.modelcontextprotocol/protocolVersion': revision,
          'io.modelcontextprotocol/clientCapabilities': {},
        },
      });
    assert.deepEqual((await exchange(list(1, '2026-07-28'), list(2, '2099-01-01'))).sort(), [
      '1',
      '2 -32022',
    ]);
  });

  describe('on a log group', () => {
    const group = '/aws/cloudhsm/cluster-2kzrxm4nwde';
    let awsFiles: AwsFiles;
    let endpoint: Endpoint;
    let operands: readonly string[];
    const seedLogin = (sequence: number): void =>
      endpoint.store.seed(group, 'hsm-aaaaaaaaaaa', [
        { timestamp: Date.now(), message: loginOf('alice', { sequence }) },
      ]);

    before(async () => {
      awsFiles = await makeAwsFiles();
      await awsFiles.writeCredentials('[a]\naws_access_key_id = a\naws_secret_access_key = b\n');
      endpoint = await startEndpoint({ region: 'eu-central-1' });
      operands = [group, '--profile', 'a', '--region', 'eu-central-1', '--endpoint', endpoint.url];
      seedLogin(0);
    });
    afterEach(() => endpoint.faults.clear());
    after(() => Promise.all([endpoint.stop(), awsFiles.remove()]));

    it('names the kind of policy that refuses a request @slow', async () => {
      const reason = 'with an explicit deny in a permissions boundary';
      endpoint.faults.add({ kind: 'accessDenied', reason });
      const assistant = await start(operands);
      assert.match(await assistant.error('count'), /A permissions boundary denies logs:/);
    });

    it('does not pass on what a proxy answers in place of AWS @slow', async () => {
      const proxy = await startProxy(endpoint.url);
      const body = '{"__type":"ResourceNotFoundException","message":"No such log group."}';
      proxy.refusal = { status: 400, body };
      try {
        awsFiles.setEnvironment({ HTTPS_PROXY: proxy.url });
        const assistant = await start([...operands, '--endpoint', 'https://aws.invalid']);
        assert.match(await assistant.error('count'), /A proxy answered .* \(HTTP status 400\)/);
      } finally {
        awsFiles.setEnvironment({ HTTPS_PROXY: '' });
        await proxy.stop();
      }
    });

    it('runs a credential process that failed again at the next call @slow', async function () {
      skipOnWindows(this, 'shell');
      const keys = path.join(folderWith({}), 'keys');
      await awsFiles.writeConfig(`[profile b]\ncredential_process = cat ${keys}\n`);
      const assistant = await start([...operands, '--profile', 'b']);
      await assert.rejects(assistant.page('count'), /The process said: cat:/);
      writeFileSync(keys, '{"Version":1,"AccessKeyId":"a","SecretAccessKey":"b"}');
      assert.equal((await assistant.page('count')).covers?.events, 1);
    });

    it('fetches new events after a minute, and leaves none on the disk @slow', async () => {
      const { [temporaryVariable]: originalValue } = process.env;
      const temporary = (process.env[temporaryVariable] = folderWith({}));
      let nowMs = Date.now();
      const assistant = await start(operands, {
        clock: { ...systemClock, nowMs: () => nowMs },
      }).finally(() =>
        originalValue === undefined
          ? Reflect.deleteProperty(process.env, temporaryVariable)
          : (process.env[temporaryVariable] = originalValue),
      );
      const events = async (): Promise<unknown> => (await assistant.page('count')).covers?.events;
      assert.equal(await events(), 1);
      seedLogin(1);
      const { length } = endpoint.requests;
      assert.deepEqual([await events(), endpoint.requests.length], [1, length]);
      nowMs += 61_000;
      assert.equal(await events(), 2);
      const operations = endpoint.requests.map(({ operation }) => operation);
      assert.doesNotMatch(operations.join(), /Start|LookupEvents/);
      const [cache = ''] = readdirSync(temporary);
      await stopAll();
      assert.ok(cache !== '' && !existsSync(path.join(temporary, cache)));
    });

    it('opens no more sockets for each reading @slow', async () => {
      let nowMs = Date.now();
      const assistant = await start(operands, { clock: { ...systemClock, nowMs: () => nowMs } });
      let sockets = 0;
      const count = (): number => sockets++;
      subscribe('net.server.socket', count);
      try {
        for (let reading = 0; reading < 8; reading++, nowMs += 61_000)
          await assistant.page('findings');
      } finally {
        unsubscribe('net.server.socket', count);
      }
      assert.ok(sockets > 0 && sockets < 16, `${sockets} sockets`);
    });

    it('reuses a read that took longer than a minute, without starting another @slow', async () => {
      const file = path.join(
        folderWith({ 'hsm-bbbbbbbbbbb.log': logins(0) }),
        'hsm-bbbbbbbbbbb.log',
      );
      const clock = { ...systemClock, nowMs: () => endpoint.requests.length * 60_000 };
      const assistant = await start([...operands, file], { clock });
      const { covers } = await assistant.page('count');
      assert.deepEqual((await assistant.page('count')).covers, covers);
      appendFileSync(file, logins(1));
      assert.deepEqual((await assistant.page('count')).covers, covers);
    });

    it('leaves no events on the disk if the assistant closes the output @slow', async () => {
      const temporary = folderWith({});
      const env = { ...process.env, [temporaryVariable]: temporary };
      const server = spawn(process.execPath, [program, 'mcp', ...operands], { env });
      server.stdin.write('{}\n');
      await once(server.stdout, 'data');
      assert.equal(readdirSync(temporary).length, 1);
      server.stdout.destroy();
      server.stdin.write('{}\n');
      await once(server, 'exit');
      assert.deepEqual(readdirSync(temporary), []);
    });

    it('names the cause if the connection fails, and tries again for the next question', async () => {
      endpoint.faults.add({ kind: 'accessDenied' });
      const assistant = await start(operands);
      assert.match(await assistant.error('findings'), /No events could be read.*logs:/);
      endpoint.faults.clear();
      assert.equal((await assistant.page('count')).covers?.isFullyRead, true);
    });

    it('says that it is still reading instead of hanging while AWS does not answer', async () => {
      endpoint.faults.add({ kind: 'serviceUnavailable' });
      const clock = { ...systemClock, sleep: () => systemClock.sleep(50) };
      const assistant = await start(operands, { clock });
      assert.match(await assistant.error('overview'), /still being read/);
    });
  });
});
