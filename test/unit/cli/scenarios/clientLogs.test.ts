import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { parse } from 'csv-parse/sync';
import { clientRecord, connectingLine } from '../../../fixtures/clientLines';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { runCommand } from '../fakeIo';

const event = `Time: 03/12/26 03:12:08.000000, usecs:1773285128000000
Sequence No : 0x1
Reboot counter : 0x1
Command Type(hex) : CN_MGMT_CMD (0x0)
Opcode : CN_LOGIN (0xd)
Session Handle : 0x1004001
Response : 0:HSM Return: SUCCESS
Log type : MGMT_USER_DETAILS_LOG (2)
User Name : payments_app
User Type : CN_CRYPTO_USER (1)
`;
const lines = [
  connectingLine('10.0.1.10'),
  connectingLine('10.0.1.10', { time: '2026-03-12T03:12:09.000Z' }),
  'a line of the application',
  clientRecord({ time: '2026-03-12T03:12:10.000Z' }),
];
const files = { 'hsm-aaaaaaaaaaa.log': event, 'client.log': `${lines.join('\n')}\n` };
const names = Object.keys(files);

describe('client logs', () => {
  it('are decoded beside audit logs, by time @slow', async () => {
    const { stdout, code } = await runCommand(['decode', '--format', 'ndjson', ...names], files);
    const printed = stdout.trimEnd().split('\n');
    const kinds = printed.map((line) => (JSON.parse(line) as { kind: string }).kind);
    assert.deepEqual([kinds, code], [['client', 'audit', 'client', 'client', 'client'], 0]);
    const clients = printed.filter((_, at) => kinds[at] === 'client');
    assert.deepEqual(
      clients.flatMap((line) => schemaFaults('client', line)),
      [],
    );
    const alone = await runCommand(['decode', '--format', 'ndjson', names[0] ?? ''], files);
    assert.equal(`${printed[1]}\n`, alone.stdout);
  });

  it('get the remedy for the cause logged earlier in the same thread, instead of a guess @slow', async () => {
    const module = 'cloudhsm_pkcs11::key::C_GenerateKeyPair';
    const message = 'C_GenerateKeyPair failed, returning 0x00000013';
    const call = [
      clientRecord({ module, thread: 2, message: 'Ed25519 key generation not available' }),
      clientRecord({ module, thread: 3, message }),
      clientRecord({ module, thread: 2, message }),
    ];
    // Enough lines for templates to be learned, and for several pieces.
    const log = { 'client.log': `${call.join('\n')}\n`.repeat(5000) };
    for (const format of ['ndjson', 'csv']) {
      const { stdout } = await runCommand(['decode', '--format', format, 'client.log'], log);
      const remedies = stdout
        .trimEnd()
        .split('\n')
        .slice(-15_000)
        .map((line) => /CKA_PRIVATE|earlier error: The cluster does not generate/.exec(line)?.[0]);
      const expected = [undefined, 'CKA_PRIVATE', 'earlier error: The cluster does not generate'];
      assert.deepEqual(remedies, Array.from({ length: 5000 }, () => expected).flat());
    }
  });

  it('count a JSON line once, however many messages it contains', async () => {
    const stack = 'Pkcs11Error: CKR_PIN_INCORRECT\n    at login (index.js:12:9)';
    const log = JSON.stringify({ message: 'login failed', error: { stack } });
    assert.match((await runCommand(['summary', '-'], { '-': log })).stdout, /in 1 line /);
  });

  it('keep their order around a burst of events and around a very long line', async () => {
    const messages = ['first', 'second', 'third', 'long '.repeat(4000), 'last'];
    const client = messages.map((message, at) =>
      clientRecord({ time: `2026-03-12T03:12:0${[5, 7][at] ?? 9}.000Z`, message }),
    );
    // The first rows are flushed at once, so the burst comes later.
    const early = event.replace(':08.', ':06.').replace('128000000', '126000000');
    const { stdout } = await runCommand(['decode', '--format', 'ndjson', 'a.log', 'b.log'], {
      'a.log': `${early}\n${`${event}\n`.repeat(100)}`,
      'b.log': `${client.join('\n')}\n`,
    });
    const printed = stdout
      .trimEnd()
      .split('\n')
      .map((line) => (JSON.parse(line) as { message?: string }).message ?? 'event');
    const burst = Array<string>(100).fill('event');
    assert.deepEqual(printed, ['first', 'event', 'second', ...burst, ...messages.slice(2)]);
  });

  it('have their failures listed by the summary command, even without an audit log', async () => {
    const { stdout } = await runCommand(['summary', 'client.log'], files);
    assert.match(stdout, /10\.0\.1\.10: connecting since 03:12, 2 attempts\n +client\.log:1,/);
  });

  it('use the same time zone in a headline as in the times below it', async () => {
    const log = {
      a: `${connectingLine('10.0.1.10', { time: '2026-03-12T08:35:00.000+02:00' })}\n`.repeat(2),
    };
    const { TZ } = process.env;
    process.env.TZ = 'Asia/Tokyo';
    try {
      assert.match((await runCommand(['summary', 'a'], log)).stdout, /since 06:35,.*\n.*T06:35/);
      const { stdout } = await runCommand(['summary', '--local', 'a'], log);
      assert.match(stdout, /since 15:35,.*\n.*T15:35/);
      const piped = { '-': log.a };
      assert.match((await runCommand(['explain', '-'], piped)).stdout, /since 08:35,/);
      assert.match((await runCommand(['explain', '--local', '-'], piped)).stdout, /since 15:35,/);
    } finally {
      if (TZ === undefined) delete process.env.TZ;
      else process.env.TZ = TZ;
    }
  });

  it('have their counts formatted consistently', async () => {
    const summary = async (a: string) => (await runCommand(['summary', 'a'], { a })).stdout;
    assert.match(await summary(clientRecord()), /in 1 line /);
    const many = await summary(`${connectingLine('10.0.1.10')}\n`.repeat(1000));
    assert.match(many, /1,000 lines.*1,000 attempts.*1,000 times/s);
  });

  it('have a time in the heading of the state command only with --at', async () => {
    assert.match((await runCommand(['state', 'client.log'], files)).stdout, /^Failures of/);
    const { stdout } = await runCommand(['state', '--at=2026-03-13', 'client.log'], files);
    assert.match(stdout, /^At 2026-03-13/);
  });

  for (const [search, expected] of Object.entries({
    'is:failed': ['client 4'],
    'hsm:10.0.1.10,aaaa': ['client 1', 'audit 1', 'client 2'],
    'what:client -connecting': ['client 3', 'client 4'],
    'user:payments_app': ['audit 1'],
    '-connecting': ['audit 1', 'client 3', 'client 4'],
    'since:03:12:09 until:03:12:10': ['client 2', 'client 3'],
  })) {
    it(`are selected by --where ${search}`, async () => {
      const { stdout } = await runCommand(
        ['decode', '--format=ndjson', `--where=${search}`, ...names],
        files,
      );
      const found = Array.from(
        stdout.matchAll(/"kind":"(\w+)".*"line":(\d+)/g),
        ([, kind, line]) => `${kind} ${line}`,
      );
      assert.deepEqual(found, expected);
    });
  }

  it('count as matches for --exit-code', async () => {
    for (const command of ['summary', 'decode']) {
      const run = (search: string) =>
        runCommand([command, '--exit-code', '--where', search, 'client.log'], files);
      assert.equal((await run('is:failed')).code, 0);
      const { code, stderr } = await run('key:1');
      assert.deepEqual([code, stderr], [1, 'cloudhsm-logs: No client line matches “key:1”.\n']);
    }
  });

  for (const args of [
    'summary --where hsm:10.0.1.10 client.log',
    'summary --where until:03:12:10 client.log',
    'state --where hsm:10.0.1.10 client.log',
    'state --at 03:12:09 client.log',
    'state --at 03:12:09 -',
    'state --at 03:12:09 client.log hsm-aaaaaaaaaaa.log',
  ]) {
    it(`have only the selected failures listed by ${args}`, async () => {
      const { stdout } = await runCommand(args.split(' '), { ...files, '-': files['client.log'] });
      assert.match(stdout, /2 attempts/);
      assert.doesNotMatch(stdout, /C_OpenSession/);
    });
  }

  it('give the byte range of each line, however the input is chunked', async () => {
    const text = files['client.log'];
    for (const chunkBytes of [7, 1 << 16]) {
      const { stdout } = await runCommand(
        ['decode', '--format', 'ndjson', '-'],
        { '-': text },
        { chunkBytes },
      );
      const lineTexts = stdout
        .trimEnd()
        .split('\n')
        .map((line) => (JSON.parse(line) as { source: { offset: number; length: number } }).source)
        .map(({ offset, length }) => text.slice(offset, offset + length));
      assert.deepEqual(lineTexts, lines);
    }
  });

  it('put fields without a column into the CSV column “other”', async () => {
    const { stdout } = await runCommand(['decode', '--format', 'csv', 'client.log'], files);
    assert.match(
      stdout,
      /^client,2026-03-12T03:12:10\.000000Z,.*""message"":""C_OpenSession failed/m,
    );
  });

  it('fill the columns of CSV, also with --who @slow', async () => {
    const log = { 'a,b': clientRecord({ module: 'm', message: 'Key 7 is "odd"' }) };
    for (const who of [[], ['--who']]) {
      const { stdout } = await runCommand(['decode', '--format', 'csv', ...who, 'a,b'], log);
      const [row = {}] = parse<Record<string, string>>(stdout, { columns: true });
      assert.deepEqual(Object.fromEntries(Object.entries(row).filter(([, cell]) => cell !== '')), {
        kind: 'client',
        time: '2026-03-12T03:12:07.140000Z',
        key: '7',
        other: JSON.stringify({
          level: 'ERROR',
          process: 4711,
          thread: 3,
          module: 'm',
          message: 'Key 7 is "odd"',
        }),
        file: 'a,b',
        line: '1',
        offset: '0',
        length: String(log['a,b'].length),
      });
    }
  });

  it('show their messages on a narrow terminal', async () => {
    const { stdout } = await runCommand(['decode', ...names], files, {
      isTerminal: true,
      width: 80,
    });
    assert.match(
      stdout,
      /client: a line of the application\n.*error +client: CKR_FUNCTION_FAILED: C_Open/,
    );
  });

  for (const width of [80, 120, undefined]) {
    const table = async (...args: readonly string[]) =>
      (await runCommand(['decode', ...args], files, { ...(width && { width }) })).stdout.split(
        '\n',
      );

    it(`have their own columns at a width of ${width}`, async () => {
      for (const args of [
        ['client.log'],
        ['--local', 'client.log'],
        ['--where=what:client', ...names],
      ]) {
        const [head = '', ...rows] = await table(...args);
        assert.match(head, /^Time \(\w+\) +Level +Message$/);
        assert.equal(rows[2]?.indexOf('a line of'), head.indexOf('Message'));
        assert.equal(rows[3]?.indexOf('error'), head.indexOf('Level'));
        const start = width === undefined ? 'The call failed' : 'CKR_FUNCTION_FAILED';
        assert.equal(rows[3].indexOf(start), head.indexOf('Message'));
      }
    });

    it(`line up with audit events that follow at a width of ${width}`, async () => {
      const [head = '', first = '', second = ''] = await table('--local', ...names);
      assert.equal(first.indexOf('info'), head.indexOf('Outcome'));
      assert.equal(first.indexOf('client:'), head.search(/Opcode|Meaning/));
      assert.equal(second.search(/CN_LOGIN|User login/), head.search(/Opcode|Meaning/));
    });
  }

  it('show the failures of tools, which have no level, as failed and in red', async () => {
    const { stdout } = await runCommand(['decode', '--color=always', 'a'], {
      a: 'Cfm3LoginHSM returned: 0x00 : HSM Return: SUCCESS\nCfm3FindKey returned: 0xa8 : HSM Error: Invalid object handle is passed to this operation\n',
    });
    const [, okRow = '', failedRow = ''] = stdout.replaceAll('\u001b[31m', '<red>').split('\n');
    assert.match(okRow, /^- +ok /);
    assert.match(failedRow, /^<red>- +FAILED +The HSM has no key with this handle · Cfm3FindKey: /);
  });

  it('are summarised by failure, also when gzipped', async () => {
    const compressed = { 'client.log.gz': gzipSync(files['client.log']) };
    const { stdout, code } = await runCommand(
      ['summary', '--format', 'json', 'client.log.gz'],
      compressed,
    );
    assert.deepEqual([schemaFaults('summary', stdout), code], [[], 0]);
    const { client } = JSON.parse(stdout) as { client: { what: string; count: number }[] };
    assert.deepEqual(
      client.map(({ what, count }) => [what, count]),
      [
        ['10.0.1.10: connecting since 03:12, 2 attempts', 2],
        ['C_OpenSession failed, returning 0x00000006', 1],
      ],
    );
  });

  it('have the failures up to a time listed by state --at', async () => {
    const at = ['--at', '2026-03-12T03:12:09Z'];
    const { stdout } = await runCommand(['state', '--format', 'json', ...at, ...names], files);
    assert.deepEqual(schemaFaults('state', stdout), []);
    const { client } = JSON.parse(stdout) as { client: { hsm: string }[] };
    assert.deepEqual(
      client.map(({ hsm }) => hsm),
      ['10.0.1.10'],
    );
  });

  it('are rejected by check, which suggests summary', async () => {
    const { stderr, code } = await runCommand(['check', 'client.log'], files);
    assert.match(stderr, /there are no audit events in it\. It is a client log: .*summary/);
    assert.equal(code, 1);
    const folder = await runCommand(['check', 'run'], {
      'run/a': '',
      'run/b': files['client.log'],
    });
    assert.match(folder.stderr, /run\/b: skipped: it is a client log\. .*summary/);
    assert.equal(folder.code, 1);
  });

  it('are skipped in a folder by check, life and audit, which exit with 1 if one is named', async () => {
    const all = {
      'run/hsm-aaaaaaaaaaa.log': event.replace('No : 0x1', 'No : 0x0'),
      'run/client.log': files['client.log'],
    };
    for (const command of [['check'], ['life', '--user', 'payments_app'], ['audit']]) {
      const folder = await runCommand([...command, 'run'], all);
      assert.match(folder.stderr, /skipped: it is a client log/);
      const named = await runCommand([...command, ...Object.keys(all)], all);
      assert.deepEqual([folder.code, named.code], [0, 1]);
    }
  });

  it('may have an empty file beside them, unlike audit logs @slow', async () => {
    const all = {
      'run/app.log': '',
      'run/app-2026-03-11.log.gz': '',
      'run/app.log.2026-03-12': files['client.log'],
      'run/cloudhsm-jce.log': '',
    };
    const { stderr, code } = await runCommand(['summary', ...Object.keys(all)], all);
    assert.deepEqual([stderr, code], ['', 0]);
    const more = { ...all, 'run/app.audit.log': '' };
    const withAudit = await runCommand(['summary', ...Object.keys(more)], more);
    assert.match(withAudit.stderr, /app\.audit\.log: there are no audit events/);
    assert.equal(withAudit.code, 1);
  });

  it('get advice to save them to a file if they begin late in a pipe @slow', async () => {
    const late = 'a line of the application\n'.repeat(10_000) + files['client.log'];
    const { stderr } = await runCommand(['summary', '-'], { '-': late });
    assert.match(stderr, /If it is a client log, save it to a file/);
  });

  it('show no password of a transcript that was pasted above audit events', async () => {
    for (const format of ['table', 'ndjson']) {
      const { stdout, stderr } = await runCommand(['decode', '--format', format, 'a'], {
        a: `aws-cloudhsm>loginHSM CO admin hunter2\n\n${event}`,
      });
      assert.match(stdout + stderr, /admin \*{4}/);
    }
  });

  it('show no password in any format', async () => {
    const secret =
      'loginHSM CO admin hunter2\naws-cloudhsm > login --username admin --password hunter2\n';
    for (const format of ['table', 'ndjson', 'csv']) {
      const { stdout } = await runCommand(['decode', '--format', format, 'a.txt'], {
        'a.txt': secret,
      });
      assert.match(stdout, /\*\*\*\*/);
      assert.doesNotMatch(stdout, /hunter2/);
    }
  });
});
