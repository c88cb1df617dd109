import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { findUnparsedParts } from '../../../../src/answers/decoded/unparsedParts';
import { unwrapDocument } from '../../../../src/answers/input/unwrappedText';
import { FileReading } from '../../../../src/answers/loaders/fileReading';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { clientRecord, connectedLine } from '../../../fixtures/clientLines';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { casesAmong } from '../../../host/caseCount';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runCommand, type Content } from '../fakeIo';

const message = /Systems Manager has cut this output short/;
const mark = '--output truncated--';

function auditLog(events: number): string {
  const lines = Array.from({ length: events }, (_, at) => `${at} a ${at + 1}.1 LOGIN signer`);
  return [...scriptedTexts(lines).values()].join('');
}
const clientLog = (lines: number): string => `${connectedLine('10.0.1.10')}\n`.repeat(lines);
const logs = { 'an audit log': auditLog(20), 'a client log': clientLog(30) };

const cutLong = (log: string, length = 3000): string => log.slice(0, length) + mark;
const cutShort = (log: string, length = 2477): string =>
  `${log.slice(0, length)}\n---Output truncated---`;
const invocation = (output: string, indent = 4): string =>
  JSON.stringify(
    { Status: 'Success', StandardOutputContent: output, StandardErrorContent: '' },
    null,
    indent,
  );

const cutForms: Record<string, (log: string) => Content> = {
  'as it is': cutLong,
  'with the mark on its own line': cutShort,
  'in its errors': (log) =>
    `\n----------ERROR-------\n${log.slice(0, 2453)}\n---Error truncated----`,
  'before its errors': (log) => `${cutShort(log)}\n----------ERROR-------\nexit status 1\n`,
  'before another output': (log) => `${cutShort(log)}\n${log}`,
  'with CRLF': (log) => `${cutLong(log)}\n`.replaceAll('\n', '\r\n'),
  'before a prompt': (log) => `${cutLong(log)}\nsh-5.2$ date\nMon Mar  2 09:00:00 UTC 2026\n`,
  'before a prompt on the same line': (log) => `${cutLong(log)}[root@pay-1 ~]# `,
  'before the prompt of fish': (log) => `${cutLong(log)}⏎\nops@mac ~> \n`,
  'before the prompt of Oh My Zsh': (log) => `${cutLong(log)}➜  logs git:(main) ✗ \n`,
  'before further commands': (log) =>
    `${cutLong(log)}\n${'[09:14:02] ops@pay-1:~$ ls\r\n  a.log\r\n\r\n'.repeat(9)}`,
  'before a prompt of two lines': (log) => `${cutLong(log)}\n\n~/logs on main\n→ \n`,
  'with --output text': (log) => `${cutLong(log)}\t\tSuccess\nCLOUDWATCHOUTPUTCONFIG\t\tFalse\n`,
  'in JSON': (log) => invocation(cutLong(log)),
  'in JSON on one line': (log) => invocation(cutShort(log), 0),
  'in JSON as its first member': (log) => JSON.stringify({ StandardOutputContent: cutLong(log) }),
  'in a JSON string': (log) => `${JSON.stringify(cutLong(log))}\n`,
  gzipped: (log) => gzipSync(cutLong(log)),
  'in UTF-16': (log) => Buffer.from(`\ufeff${cutLong(log)}\r\n`, 'utf16le'),
};

async function assertCut(isCut: boolean, content: Content, words = ['summary']): Promise<void> {
  for (const file of ['output.txt', '-']) {
    const { code, stderr } = await runCommand(
      [...words, file],
      { [file]: content },
      { chunkBytes: 1500 },
    );
    assert.equal(
      stderr.includes(message.source),
      isCut,
      `${file}: ${String(content).slice(-200)}\n${stderr}`,
    );
    assert.equal(code, isCut ? 2 : 0, stderr);
  }
}

describe('output that Systems Manager has cut', () => {
  for (const [kind, log] of Object.entries(logs)) {
    for (const [form, cut] of Object.entries(cutForms))
      it(`ends with 2 for ${kind} ${form}`, () => assertCut(true, cut(log)));

    it(`ends with 2 wherever ${kind} is cut @slow`, async () => {
      for (const length of casesAmong(Array.from({ length: 64 }, (_, at) => 2000 + 5 * at)))
        for (const cut of [cutLong, cutShort]) await assertCut(true, cut(log, length));
    });
  }

  it('ends with 2 in decode, check and audit', async () => {
    for (const words of [['decode'], ['check'], ['audit', '--fail-on', 'high']])
      await assertCut(true, cutLong(auditLog(20)), words);
  });

  it('is noticed at the end of a large log @slow', async () => {
    for (const log of [auditLog(5000), clientLog(8000)]) {
      const { stderr } = await runCommand(['summary', 'a.log'], { 'a.log': cutLong(log, -30) });
      assert.match(stderr, message);
    }
  });

  it('is noticed in a column after the event', () => {
    const rows = auditLog(3)
      .trimEnd()
      .split('\n\n')
      .map((event) => `"${event}",hsm-aaaaaaaaaaa`);
    return assertCut(true, cutLong(`message,logStreamName\n${rows.join('\n')}`, -4));
  });

  it('is noticed if a mask takes the mark', () =>
    assertCut(true, `${clientLog(3)}${clientRecord({ message: `password=hunt${mark}` })}\n`));

  it('still explains the failures before the cut', async () => {
    const failure = clientRecord({ message: 'C_Login failed, returning 0x000000a0' });
    const files = { '-': cutLong(`${failure}\n${clientLog(30)}`) };
    const { code, stdout, stderr } = await runCommand(['explain', '-'], files);
    assert.match(stdout, /CKR_PIN_INCORRECT/);
    assert.match(stderr, message);
    assert.equal(code, 2);
  });
});

describe('text that only quotes the mark of Systems Manager', () => {
  for (const name of [mark, `\n${mark}\n`, `${mark}\n$ `, `${mark}"`])
    it(`does not count in the user name ${JSON.stringify(name)}`, async () => {
      const log = auditLog(20).replace(/signer(?![^]*signer)/, () => name);
      for (const text of [log, invocation(log)]) await assertCut(false, text);
    });

  it('does not count in the last column of an export', async () => {
    const rows = ['signer', 'signer', mark].map(
      (name, at) => `2026-03-02T08:00:0${at}Z,0x${at},CN_LOGIN,0:HSM Return: SUCCESS,${name}\n`,
    );
    await assertCut(false, `Time,Sequence No,Opcode,Response,User Name\n${rows.join('')}`);
  });

  for (const text of [
    `login refused for user ${mark}$ from 10.0.0.1`,
    `login refused for user ${mark}#`,
    `ssm result {"StandardOutputContent":"abc${mark}"}`,
    `ssm result {"Status":"Success","Output":"abc${mark}"}`,
    `got "${mark}" OutputFormat: text`,
    `got done${mark}\nINFO app[1]: queue> 3`,
  ])
    it(`does not count if records follow ${JSON.stringify(text)}`, async () => {
      const before = `${clientLog(3)}${clientRecord({ level: 'INFO', message: text })}\n`;
      for (const lines of [1, 30]) await assertCut(false, before + clientLog(lines));
    });

  it('does not count as the message of a record in an export', async () => {
    const events = auditLog(6).trimEnd().split('\n\n');
    for (const at of [3, events.length]) {
      const rows = events
        .toSpliced(at, 0, mark)
        .map((text) => `${JSON.stringify({ logStreamName: 'hsm-aaaaaaaaaaa', message: text })}\n`);
      await assertCut(false, rows.join(''));
    }
  });

  it('does not count within a client log, or in a whole record at its end', async () => {
    const record = (text: string) => `${clientRecord({ level: 'INFO', message: text })}\n`;
    await assertCut(false, clientLog(3) + record(`got done${mark}`) + clientLog(1));
    await assertCut(false, clientLog(3) + record(`will look for "${mark}"`));
    await assertCut(false, `${clientLog(3)}${JSON.stringify({ msg: `got done${mark}` })}\n`);
  });
});

describe('output that Systems Manager has cut, in the window', () => {
  let folder: TemporaryFolder;
  beforeEach(async () => (folder = await temporaryFolder('truncated')));
  afterEach(() => folder.remove());

  for (const [kind, log] of Object.entries(logs))
    it(`has one warning for ${kind}, as a file and as a document`, async () => {
      const text = cutLong(log);
      const file = path.join(folder.path, 'output.txt');
      writeFileSync(file, text);
      const document = { log: AuditLog.of(text), name: undefined, origin: 'untitled:1' };
      for (const input of [file, () => Promise.resolve(document)]) {
        const reading = new FileReading(new AbortController().signal);
        const release = reading.hold();
        await reading.read([input]).finally(release);
        const notes = reading.pageNotes.filter((note) =>
          JSON.stringify(note).includes(message.source),
        );
        assert.equal(notes.length, 1);
      }
    });

  it('is a part that could not be read, in raw text and in JSON', () => {
    const text = cutLong(auditLog(20));
    for (const log of [{ log: AuditLog.of(text) }, unwrapDocument(invocation(text))])
      assert.match(findUnparsedParts(log!).at(-1)?.sentence ?? '', message);
  });
});
