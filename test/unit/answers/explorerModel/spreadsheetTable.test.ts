import assert from 'node:assert/strict';
import { mkdtemp, readdir, readFile, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { parse } from 'csv-parse/sync';
import {
  formatSpreadsheetClient,
  SpreadsheetTable,
} from '../../../../src/answers/explorerModel/spreadsheetTable';
import { mayHoldEvents } from '../../../../src/answers/input/fileContent';
import type { NamedLog } from '../../../../src/answers/input/namedLog';
import { FileReading } from '../../../../src/answers/loaders/fileReading';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { atOnce } from '../../../../src/log/collections/slices';
import { csvByteOrderMark } from '../../../../src/log/export/csv';
import { spreadsheetHeader } from '../../../../src/log/export/spreadsheetHeader';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { piecesIn } from '../../../fixtures/clientFailures';
import { clientRecord, connectedLine } from '../../../fixtures/clientLines';
import { logFiles, smallCluster } from '../../../fixtures/cluster/clusterStory';
import { scriptedLogs, scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { hostileLog, hostileTexts } from '../../../fixtures/hostileTexts';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runOnDisk } from '../../cli/fakeIo';

function eventRows(logs: readonly NamedLog[]): string[] {
  const table = atOnce(SpreadsheetTable.build(new LogSet(logs)));
  return logs.flatMap(({ log: { length } }, log) =>
    Array.from({ length }, (_, row) => table.formatEvent({ log, row })),
  );
}

function clientRows(lines: readonly string[]): string[] {
  const hsms = [{ id: 'hsm-aaaaaaaaaaa', address: '10.0.0.5', zone: undefined, state: 'ACTIVE' }];
  return piecesIn(lines).flatMap((piece) =>
    Array.from({ length: piece.length }, (_, row) =>
      formatSpreadsheetClient(piece, row, 'app.log', hsms),
    ),
  );
}

const hostileRows = () => eventRows([{ name: '=hsm', log: AuditLog.of(hostileLog) }]);

describe('the table for a spreadsheet', () => {
  const script = [
    '1.000007 a 1.1 LOGIN bob',
    '2 a 1.1 WRAP_KEY 7',
    '3 b 1.1 LOGIN eve !163',
    '4 b 2.1 DESTROY_OBJECT 8',
  ];

  it('says of each event when and where it happened, who did it, and how it ended', () => {
    assert.deepEqual(eventRows(scriptedLogs(...script)), [
      '2026-03-02 08:00:01,hsm-aaaaaaaaaaa,bob,no,Logged in,success,CN_LOGIN,2026-03-02T08:00:01.000007Z\r\n',
      '2026-03-02 08:00:02,hsm-aaaaaaaaaaa,bob,yes,Exported key 7,success,CN_WRAP_KEY,2026-03-02T08:00:02.000000Z\r\n',
      '2026-03-02 08:00:03,hsm-bbbbbbbbbbb,eve,no,Login failed · wrong password,failure,CN_LOGIN,2026-03-02T08:00:03.000000Z\r\n',
      '2026-03-02 08:00:04,hsm-bbbbbbbbbbb,,,Deleted key 8,success,CN_DESTROY_OBJECT,2026-03-02T08:00:04.000000Z\r\n',
    ]);
  });

  it('describes a duplicate like its original', () => {
    const logs = scriptedLogs(...script);
    assert.deepEqual(eventRows([...logs, ...logs]).slice(script.length), eventRows(logs));
  });

  it('takes logs of several clusters', () => {
    const logs = scriptedLogs(...script);
    assert.deepEqual(
      eventRows(logs.map((log, at) => ({ ...log, cluster: `cluster-${at}` }))),
      eventRows(logs),
    );
  });

  it('leaves the time empty if an event has none', () => {
    const log = AuditLog.of('Sequence No : 0x1\nOpcode : CN_LOGOUT (0xe)\n');
    assert.match(eventRows([{ name: 'a', log }]).join(), /^,a,.*,unknown,CN_LOGOUT,\r\n$/);
  });

  it('has a row for each client line, without its password', () => {
    const [failed, connected, typed] = clientRows([
      clientRecord(),
      connectedLine('10.0.0.5'),
      'Command:  loginHSM -u CU -s bob -p hunter22',
    ]);
    assert.match(
      failed!,
      /^2026-03-12 03:12:07,,app\.log,,"C_OpenSession failed.*",failure,,2026-03-12T03:12:07\.140000Z\r\n$/,
    );
    assert.match(connected!, /:07,hsm-aaaaaaaaaaa,.*,success,,\S+Z\r\n$/);
    assert.match(typed!, /loginHSM(?!.*hunter22)/);
  });

  it('makes no formula of a name, whether commas or semicolons separate the cells', () => {
    const text = [...hostileRows(), ...eventRows(scriptedLogs('1 a 1.1 LOGIN a;=1+1;'))].join('');
    const rows: string[][] = parse(spreadsheetHeader + text);
    assert.equal(rows.length, hostileTexts.length + 2);
    for (const cell of [...rows.flat(), ...text.split(';')]) assert.doesNotMatch(cell, /^[=+@-]/);
  });
});

describe('a table for a spreadsheet beside its logs @slow', () => {
  let scratch: TemporaryFolder;
  before(async () => (scratch = await temporaryFolder('table')));
  after(() => scratch.remove());

  const logs = logFiles(smallCluster(1, false).hsms);
  const lines = [
    clientRecord(),
    'Cfm3LoginHSM returned: 0xa3 : HSM Error: RET_USER_LOGIN_FAILURE, session handle: 7',
  ];
  const tables = {
    events: () =>
      eventRows(
        Object.entries(logs).map(([file, text]) => ({
          name: path.basename(file, '.log'),
          log: AuditLog.of(text),
        })),
      ),
    'client lines': () => clientRows(lines),
    'hostile names': () => [
      ...hostileRows(),
      ...eventRows(scriptedLogs('1 a 1.1 LOGIN opcode=1,seq=2')),
    ],
  };

  async function runCommands(folder: string) {
    const files = (await readdir(folder)).map((name) => path.join(folder, name));
    const results = [];
    for (const command of ['audit', 'check', 'summary'])
      for (const operands of [[folder], files]) {
        const { code, stdout } = await runOnDisk([command, ...operands]);
        results.push({ command, code, stdout });
      }
    const explored = new FileReading(new AbortController().signal);
    await explored.read([folder]);
    const warnings = explored.pageNotes.filter(({ isWarning }) => isWarning);
    return { results, warnings, logs: explored.logs.length, clients: explored.clients.length };
  }

  async function assertSkipped(table: string | Buffer): Promise<void> {
    const folder = await mkdtemp(path.join(scratch.path, 'logs-'));
    await writeFile(path.join(folder, 'a.csv'), table);
    assert.match((await runOnDisk(['audit', folder])).stderr, /skipped: it is a table/);
  }

  for (const version of ['0.9.0', '0.10.0']) {
    it(`is skipped as ${version} wrote it`, async () => {
      await assertSkipped(await readFile(`test/fixtures/released/table-${version}.csv`));
    });
  }

  it('is skipped without its last column', async () => {
    const table = spreadsheetHeader + tables.events().join('');
    await assertSkipped(table.replace(/,[^,]*\r/g, '\r'));
  });

  it('does not excuse another tool’s table that has exact times too', () => {
    const row = '2026-12-30 10:11:11,CN_DESTROY_OBJECT,success,bob,2026-12-30T10:11:11.123456Z\n';
    assert.ok(mayHoldEvents(row.repeat(4)));
  });

  it('is not taken for a log below a title', () => {
    assert.ok(!mayHoldEvents(`December\r\n${spreadsheetHeader}${tables.events().join('')}`));
  });

  for (const [time, separator] of [
    ['3/2/2026 8:00', ','],
    ['03/02/26 08:00 AM', ','],
    ['"Mar 2, 2026"', ','],
    ['"Monday, March 2, 2026"', ','],
    ['02.03.2026 08:00', ';'],
    ['46083,33334', ';'],
    ['2026年3月2日 8時00分', '\t'],
    ['###', '\t'],
  ] as const) {
    it(`is skipped after a spreadsheet has saved its times as ${time}`, async () => {
      const rows = [...eventRows(scriptedLogs('1 a 1.1 LOGIN bob')), ...clientRows(lines)];
      const table = (spreadsheetHeader + rows.join('')).replaceAll(',', separator);
      await assertSkipped(table.replace(/^[\d-]{10} [\d:]{8}/gm, time));
    });
  }

  it('does not hide a log below its header', async () => {
    const folder = await mkdtemp(path.join(scratch.path, 'logs-'));
    await writeFile(path.join(folder, 'a.csv'), spreadsheetHeader + Object.values(logs)[0]!);
    assert.match((await runOnDisk(['decode', folder])).stdout, /CN_LOGIN/);
  });

  it('fails an audit of nothing else, and says what it is', async () => {
    const file = path.join(scratch.path, 'alone.csv');
    await writeFile(file, spreadsheetHeader + clientRows(lines).join(''));
    const { code, stderr } = await runOnDisk(['audit', file]);
    assert.notEqual(code, 0);
    assert.match(stderr, /it is a table for a spreadsheet(?![^]*checkpoint)/);
  });

  describe('with something after its first 64 KB', () => {
    const log = [...scriptedTexts(['1 c 1.1 LOGIN mallory', '2 c 1.1 WRAP_KEY 7']).values()].join(
      '',
    );
    const lengthen = (rows: readonly string[]) => spreadsheetHeader + rows.join('').repeat(1500);
    const table = lengthen(eventRows(scriptedLogs('1 a 1.1 LOGIN bob')));
    const inRow = (text: string) => `2026-03-02T08:00:01.000007Z,a,bob,no,"${text}",success,\r\n`;

    async function decode(content: string | Buffer) {
      const folder = await mkdtemp(path.join(scratch.path, 'logs-'));
      await writeFile(path.join(folder, 'a.csv'), content);
      const { stdout, stderr } = await runOnDisk(['decode', folder]);
      return stdout + stderr;
    }

    it('is skipped if that is another table, as pandas saves it', async () => {
      const saved = table.replace(/T(\S{15})Z/g, ' $1+00:00');
      assert.match(await decode(table + csvByteOrderMark + saved), /skipped: it is a table/);
    });

    it('gives the events of an appended log', async () => {
      for (const start of [table, table.trimEnd(), lengthen(clientRows(lines))])
        assert.match(await decode(start + log), /CN_WRAP_KEY/);
    });

    const hidden = {
      'JSON without a line break': table + JSON.stringify({ events: [{ message: log }] }),
      'a table of another tool': table + '2026-03-02 08:00:01,CN_WRAP_KEY,success\n'.repeat(4),
      'events in a cell': table + inRow(log.replaceAll('\n', ' ')),
      'a line of an event in each row': table + log.split('\n').map(inRow).join(''),
      'packed events in a cell': table + inRow(gzipSync(log).toString('base64')),
      'a log in UTF-16': Buffer.concat([Buffer.from(table), Buffer.from(log, 'utf16le')]),
      'a log after its gzip': Buffer.concat([gzipSync(table), Buffer.from(log)]),
    };
    for (const [name, content] of Object.entries(hidden)) {
      it(`is not skipped if that is ${name}`, async () => {
        assert.doesNotMatch(await decode(content), /skipped: /);
      });
    }
  });

  for (const [content, listRows] of Object.entries(tables)) {
    it(`changes no finding or exit code if it holds ${content}`, async () => {
      const folder = await mkdtemp(path.join(scratch.path, 'logs-'));
      for (const [name, text] of Object.entries({ ...logs, 'app.log': `${lines.join('\n')}\n` }))
        await writeFile(path.join(folder, name), text);
      const before = await runCommands(folder);
      const table = csvByteOrderMark + spreadsheetHeader + listRows().join('');
      // The first of these is read just after a client log.
      for (const stem of ['both', path.basename(Object.keys(logs)[0]!, '.log')])
        await writeFile(path.join(folder, `${stem}-table.csv`), table);
      assert.deepEqual(await runCommands(folder), before);
    });
  }
});
