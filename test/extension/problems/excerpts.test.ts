import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { HiddenProblems } from '../../../src/vscode/problems/hiddenProblems';
import { problemCode } from '../../../src/vscode/problems/problemSource';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { auditLog, auditText, someTimeUsecs } from '../auditTexts';
import {
  closeEditors,
  createUntitled,
  isOpen,
  waitForLanguageFeatures,
  writeAndOpen,
  resetSettings,
  setSetting,
  until,
} from '../openDocuments';

const { executeCommand } = vscode.commands;

/** Refused logins, which make an incident. Each HSM skips one sequence number. */
function refusedLogins(count: number, hsmCount = 1): string {
  const events = Array.from({ length: count }, (_, index) => {
    const turn = Math.floor(index / hsmCount);
    return auditText({
      sequence: turn < 3 ? turn : turn + 1,
      usecs: someTimeUsecs + BigInt(index) * 1_000_000n,
      sessionHandle: 0x7014006 + (index % hsmCount) * 0x1000000,
      response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' },
    });
  });
  return auditLog('Hi, can you look at this?', ...events);
}

async function openUntitled(content: string): Promise<vscode.TextDocument> {
  const document = await createUntitled({ content });
  await vscode.window.showTextDocument(document);
  return document;
}

function codesIn({ uri }: vscode.TextDocument): readonly string[] {
  const coded = vscode.languages.getDiagnostics(uri).filter(({ code }) => code !== undefined);
  return [...new Set(coded.map(problemCode))].sort();
}

async function expectCodes(document: vscode.TextDocument, ...codes: readonly string[]) {
  const isExpected = (): boolean => codesIn(document).join() === codes.join();
  await until('the problems are as expected', isExpected).catch(() => {
    const { uri, languageId, lineCount } = document;
    const text = `${uri.path} (${languageId}, ${lineCount} lines)`;
    assert.fail(`${text} has the problems [${codesIn(document).join()}], not [${codes.join()}].`);
  });
}

describe('the problems of an excerpt', () => {
  before(waitForLanguageFeatures);
  afterEach(async () => {
    await executeCommand('workbench.action.revertAndCloseActiveEditor');
    await resetSettings();
  });

  it('are a single note for pasted text, with a quick fix that runs all checks', async () => {
    const document = await openUntitled(refusedLogins(8));
    await expectCodes(document, 'excerpt');
    const { range, severity } = vscode.languages.getDiagnostics(document.uri)[0]!;
    assert.equal(severity, vscode.DiagnosticSeverity.Information);
    const fixes = await executeCommand<vscode.CodeAction[]>(
      'vscode.executeCodeActionProvider',
      document.uri,
      range,
    );
    const fix = fixes.find(({ title }) => title === 'Check as a whole log')?.command;
    await executeCommand(fix?.command ?? '', fix?.arguments?.[0]);
    await expectCodes(document, 'events-missing', 'other-text', 'refused-logins', 'sequence-gap');
  });

  for (const [where, open] of [
    ['a new tab', () => openUntitled(refusedLogins(51))],
    ['a file with guessed HSMs', () => writeAndOpen('excerpts/two.hsmaudit', refusedLogins(51, 2))],
  ] as const) {
    it(`include incidents only above 50 events, in ${where}`, async () => {
      const document = await open();
      await expectCodes(document, 'excerpt', 'refused-logins');
      const last = document.positionAt(document.getText().lastIndexOf('Time:'));
      const editor = await vscode.window.showTextDocument(document);
      await editor.edit((edit) =>
        edit.delete(new vscode.Range(last, last.with(document.lineCount))),
      );
      await expectCodes(document, 'excerpt');
    });
  }

  it('are hidden in one untitled tab, and not in the next of the same name', async () => {
    const text = refusedLogins(8).replace('(0xd)', '(0xe)');
    const first = await openUntitled(text);
    await expectCodes(first, 'excerpt', 'opcode-mismatch');
    await executeCommand('cloudhsm.hideProblems', first.uri, 'opcode-mismatch');
    await expectCodes(first, 'excerpt');
    await executeCommand('workbench.action.revertAndCloseActiveEditor');
    await until('it is closed', () => first.isClosed);
    const next = await openUntitled(text);
    assert.equal(next.uri.toString(), first.uri.toString());
    await expectCodes(next, 'excerpt', 'opcode-mismatch');
  });

  it('are neither stored as hidden for an untitled tab, nor hidden by what was stored for its name', async () => {
    const { uri } = await openUntitled(refusedLogins(8));
    const hidden = new HiddenProblems({
      keys: () => [],
      get: () => ({ [uri.toString()]: ['sequence-gap'] }),
      update: () => assert.fail('It was stored.'),
    });
    await hidden.hide(uri, 'excerpt');
    assert.ok(hidden.isHidden(uri, 'excerpt'));
    assert.ok(!hidden.isHidden(uri, 'sequence-gap'));
    assert.equal(await hidden.showAll(uri), 1);
    hidden.dispose();
  });

  it('include a damaged value', async () => {
    const document = await openUntitled(refusedLogins(8).replace('(0xd)', '(0xe)'));
    await expectCodes(document, 'excerpt', 'opcode-mismatch');
  });

  it('include a handle that a spreadsheet has rounded', async () => {
    const text = refusedLogins(8).replace(
      'Log type',
      'Key Handle : 5.71203948812346E+017\nLog type',
    );
    await expectCodes(await openUntitled(text), 'excerpt', 'rounded-handle');
  });

  it('include the checks and rules whose severity the user has set', async () => {
    await setSetting('cloudhsm.check.rules', {
      'sequence-gap': 'error',
      'refused-logins': 'error',
    });
    const document = await openUntitled(refusedLogins(8));
    await expectCodes(document, 'excerpt', 'refused-logins', 'sequence-gap');
    const milder = vscode.languages
      .getDiagnostics(document.uri)
      .filter(({ code, severity }) => code && severity !== vscode.DiagnosticSeverity.Error);
    assert.deepEqual(milder.map(problemCode), ['excerpt']);
  });
});

describe('the problems of a raw stream', () => {
  const logGroup = '/aws/cloudhsm/cluster-quiet';
  let endpoint: Endpoint;
  before(waitForLanguageFeatures);
  before(async () => {
    endpoint = await startEndpoint();
    await setSetting('cloudhsm.connections', [
      { name: 'quiet', region: 'us-east-1', endpoint: endpoint.url },
    ]);
  });
  afterEach(closeEditors);
  after(async () => {
    await resetSettings();
    await endpoint.stop();
  });

  /** @param expired how many of its first events the stream lacks */
  async function showStream(
    stream: string,
    hsmCount: number,
    expired = 0,
  ): Promise<vscode.TextDocument> {
    const messages = refusedLogins(12, hsmCount)
      .trim()
      .split('\n\n')
      .slice(1 + expired);
    const start = Number(someTimeUsecs / 1000n);
    const stored = messages.map((message, at) => ({ message, timestamp: start + at * 1000 }));
    endpoint.store.seed(logGroup, stream, stored);
    const uri = streamUri({ connection: 'quiet', logGroup, stream });
    return (await vscode.window.showTextDocument(uri)).document;
  }

  it('are a single excerpt note if it mixes HSMs, before and after its start is loaded', async () => {
    const document = await showStream('hsm-mixed', 2);
    await expectCodes(document, 'excerpt');
    await executeCommand('cloudhsm.openOlderEvents');
    // A new problem shows that the checks have run again.
    await setSetting('cloudhsm.check.rules', { 'sequence-gap': 'warning' });
    await expectCodes(document, 'excerpt', 'sequence-gap');
  });

  it('are its checks, without the findings that a file of the same text has', async () => {
    const document = await showStream('hsm-quiet', 1);
    await until('the gap is found', () => codesIn(document).includes('sequence-gap'));
    // Its audit starts later than the stream's would.
    const file = await writeAndOpen('excerpts/copy.hsmaudit', document.getText());
    await until('the file has findings', () => codesIn(file).includes('refused-logins'));
    const sources = vscode.languages.getDiagnostics(document.uri).map(({ source }) => source);
    assert.deepEqual([...new Set(sources)], ['CloudHSM']);
  });

  it('are cleared when its tab closes and return when it reopens, except for hidden ones', async () => {
    const document = await showStream('hsm-single', 1, 2);
    const has = (code: string): boolean => codesIn(document).includes(code);
    await until('the gap and the note appear', () => has('sequence-gap') && has('late-start'));
    await executeCommand('cloudhsm.hideProblems', document.uri, 'sequence-gap');
    await closeEditors();
    await expectCodes(document);
    assert.ok(isOpen(document.uri), 'VS Code still has the document');
    await vscode.window.showTextDocument(document);
    await until('the note is back', () => has('late-start'));
    assert.ok(!has('sequence-gap'));
    await executeCommand('cloudhsm.showHiddenProblems');
    await until('the gap is back', () => has('sequence-gap'));
  });
});
