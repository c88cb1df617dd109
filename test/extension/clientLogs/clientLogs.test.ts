import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { clientRecord, connectingLine } from '../../fixtures/clientLines';
import { hostileTexts, toOneLine } from '../../fixtures/hostileTexts';
import {
  activateExtension,
  closeEditors,
  writeAndOpen,
  resetSettings,
  setSetting,
  until,
} from '../openDocuments';
import { hoverAt, hoverOn, liveMarkup } from '../hovers/hovers';

const cause = 'Key 77 does not meet the availability requirements - x';
const log = [
  'INFO the application starts',
  clientRecord({ message: cause }),
  clientRecord({ message: 'C_SignInit failed, returning 0x00000006' }),
  ...Array.from({ length: 7 }, () => connectingLine('10.0.1.10')),
].join('\n');

function isClient({ languageId }: vscode.TextDocument): boolean {
  return languageId === 'cloudhsm-client';
}

async function openClientLog(name: string, content = log): Promise<vscode.TextDocument> {
  const document = await writeAndOpen(`client/${name}`, content);
  await until('it is a log of the client', () => isClient(document));
  return document;
}

function problemsOf({ uri }: vscode.TextDocument): readonly string[] {
  return vscode.languages.getDiagnostics(uri).map(({ message }) => message);
}

describe('a client log', () => {
  before(activateExtension);
  afterEach(async () => {
    await resetSettings();
    await closeEditors();
  });

  it('is detected by its content under any file name, even among an application’s own lines', async () => {
    await openClientLog('cloudhsm-pkcs11.log');
    await openClientLog('cloudhsm-pkcs11.log.2026-03-12');
    await openClientLog('app.txt', `${'INFO a line of the application\n'.repeat(300)}${log}`);
    await openClientLog('daemon.log', '2019-02-03T04:05:06Z liquidSecurity INF: x: Ready !');
  });

  it('is detected by an application’s PKCS #11 error, but not by an unrelated error', async () => {
    const other = await writeAndOpen(
      'client/api.log',
      '{\n  "error_code": 1,\n  "data": "No stock"\n}',
    );
    const document = await openClientLog('go.log', 'sign: pkcs11: 0x82: CKR_OBJECT_HANDLE_INVALID');
    await until('the failure is listed', () => problemsOf(document).length === 1);
    assert.equal(other.languageId, 'log');
  });

  it('keeps its file’s language when detection is turned off', async () => {
    await setSetting('cloudhsm.detectLogFiles', false);
    const document = await writeAndOpen('client/off.log', log);
    const other = await writeAndOpen('client/on.hsmclient', log);
    await until('the other one is known', () => isClient(other));
    assert.equal(document.languageId, 'log');
  });

  it('gives Problems and hovers the cause below a failed call if it is newest first', async () => {
    const lines = [
      clientRecord({ time: '2026-03-12T03:12:07.141Z' }),
      clientRecord({ message: cause }),
    ];
    const saved = lines.map((message) => ({ message, original: message }));
    const document = await openClientLog('newest.log', JSON.stringify(saved, undefined, 2));
    await until('the failure is listed', () => problemsOf(document).length > 0);
    assert.deepEqual(problemsOf(document), [`C_OpenSession: ${cause}`]);
    assert.equal(vscode.languages.getDiagnostics(document.uri)[0]?.range.start.line, 6);
    const { visibleText } = await hoverOn(document, 'returning 0x00000006');
    assert.match(visibleText, /The cause is on line 7/);
    const copy = await hoverAt(document, new vscode.Position(7, 60));
    assert.match(copy?.visibleText ?? '', /fewer than two HSMs/);
  });

  it('has a warning in Problems if Systems Manager has cut it', async () => {
    const document = await openClientLog('output.txt', `${log}--output truncated--\n$ `);
    await until('the failures are listed', () => problemsOf(document).length > 0);
    assert.match(problemsOf(document).join('\n'), /Systems Manager has cut this output short/);
  });

  it('explains a failed call on hover, using the error on the line above', async () => {
    const document = await openClientLog('hover.log');
    await until('there is a hover', async () => {
      return (await hoverAt(document, new vscode.Position(1, 3))) !== undefined;
    });
    const { visibleText, range } = await hoverOn(document, 'returning 0x00000006');
    assert.match(visibleText, /fewer than two HSMs/);
    assert.match(visibleText, /CKR_FUNCTION_FAILED/);
    assert.match(visibleText, /What to do: Add an HSM/);
    assert.equal(range.start.line, 2);
    assert.equal(await hoverAt(document, new vscode.Position(0, 3)), undefined);
  });

  it('explains the root cause when hovering over a follow-up error', async () => {
    const lines = [
      'The private key was not found at: pkcs11:object=web',
      '00AB:error:418000A0:PKCS#11 module:ERR_CKR_error:PIN incorrect:p11_slot.c:1:',
    ];
    const document = await openClientLog('consequence.log', [log, ...lines].join('\n'));
    const { visibleText } = await hoverOn(document, 'was not found');
    assert.match(visibleText, /The cause is on line \d.*PIN incorrect.*user:password/s);
    assert.doesNotMatch(visibleText, /key list/);
  });

  it('shows the same hover inside single-line CloudWatch JSON', async () => {
    const events = log.split('\n').map((message) => ({ timestamp: 1, message }));
    const document = await openClientLog('lambda.log', JSON.stringify({ events }));
    const { visibleText } = await hoverOn(document, 'returning 0x00000006');
    assert.match(visibleText, /fewer than two HSMs.*CKR_FUNCTION_FAILED/s);
  });

  it('lists each failure once, in the outline and in Problems', async () => {
    const expected = [`C_SignInit: ${cause}`, '10.0.1.10: connecting since 03:12, 7 attempts'];
    const document = await openClientLog('failures.log');
    await until('the failures are listed', () => problemsOf(document).length > 0);
    assert.deepEqual(problemsOf(document), expected);
    const symbols = await vscode.commands.executeCommand<vscode.DocumentSymbol[]>(
      'vscode.executeDocumentSymbolProvider',
      document.uri,
    );
    assert.deepEqual(
      symbols.map(({ name }) => name),
      expected,
    );

    const edit = new vscode.WorkspaceEdit();
    edit.delete(document.uri, new vscode.Range(0, 0, 3, 0));
    await vscode.workspace.applyEdit(edit);
    await until('they follow the text', () => problemsOf(document).length === 1);
  });

  it('warns of passwords, and masks them in Problems and hovers', async () => {
    const secret = 'HSM_PASSWORD=hunter2hunter2';
    const document = await openClientLog(
      'secret.log',
      `export ${secret}\n${clientRecord({ message: `Odd: ${secret}` })}`,
    );
    await until('the warning is there', () => problemsOf(document).length === 2);
    const [warning = '', failure] = problemsOf(document);
    assert.match(warning, /^2 lines seem to hold a password/);
    assert.equal(failure, 'Odd: HSM_PASSWORD=****');
    const { markdown } = await hoverOn(document, 'ThreadId');
    assert.doesNotMatch(markdown, /hunter2/);
  });

  it('shows hostile text as plain text in Problems and hovers', async () => {
    const lines = hostileTexts.flatMap(({ text }) => [
      clientRecord({ message: `BP000: ${toOneLine(text)}` }),
      clientRecord({ message: `${toOneLine(text)} CKR_${toOneLine(text)}` }),
    ]);
    const document = await openClientLog('hostile.log', lines.join('\n'));
    await until('the failures are listed', () => problemsOf(document).length > 0);
    for (const { message } of vscode.languages.getDiagnostics(document.uri)) {
      assert.doesNotMatch(message, /\]\(|[^\n\P{Cc}]|\p{Cf}/u);
    }
    for (let line = 0; line < document.lineCount; line++) {
      const hover = await hoverAt(document, new vscode.Position(line, 3));
      assert.equal(liveMarkup(hover?.markdown ?? ''), '', hover?.markdown);
    }
  });
});
