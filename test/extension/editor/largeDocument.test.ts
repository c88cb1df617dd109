import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { AuditLog } from '../../../src/log/table/auditLog';
import { indexBytes } from '../../../src/log/table/indexLog';
import { AuditDocuments } from '../../../src/vscode/editor/reading/auditDocuments';
import { ChunkedText } from '../../../src/vscode/editor/reading/documentText';
import { matchesSavedFile, openSavedBytes } from '../../../src/vscode/editor/reading/savedBytes';
import { openSavedText } from '../../../src/sources/files/savedText';
import { tableRows } from '../../fixtures/tableRows';
import { auditLog, auditText, someTimeUsecs } from '../auditTexts';
import { writeWorkspaceFile, writeAndOpen, forgetLargeLogs } from '../openDocuments';

/**
 * Long enough to be read in chunks. It stays open for a while, so it uses the same user as other
 * tests' logs.
 */
const text = auditLog(
  ...Array.from({ length: 2500 }, (_, at) =>
    auditText({ sequence: at, usecs: someTimeUsecs + BigInt(at) * 1_000_000n }),
  ),
);

/** Replaces the first or last line ending. */
function lineEndAt(at: number, other: string): string {
  return text.slice(0, at) + other + text.slice(at + 1);
}

const windowsText = text.replaceAll('\n', '\r\n');
const lastLineEnd = text.lastIndexOf('\n', text.length - 2);

/** Variants of a large file, and whether the bytes match the document's text. */
const files: readonly (readonly [what: string, content: string, isText: boolean])[] = [
  ['lines that end with \\n', text, true],
  ['lines that end with \\r\\n', windowsText, true],
  ['one line that ends with \\r\\n', lineEndAt(lastLineEnd, '\r\n'), false],
  ['one line that ends with \\r', lineEndAt(lastLineEnd, '\r'), false],
  ['one line that ends with \\n among those with \\r\\n', `${windowsText}\n`, false],
  ['an umlaut', text.replace('SUCCESS', 'SÜCCESS'), false],
  ['a byte order mark', `\ufeff${text}`, false],
];

/** Whether a document is indexed from a file, by default its own. */
function isReadFrom(document: vscode.TextDocument, file = document.uri): boolean {
  const saved = openSavedBytes(document, (_, mayReturn) => openSavedText(file.fsPath, mayReturn));
  if (saved === undefined) return false;
  const isText = matchesSavedFile(document, saved, indexBytes(saved, saved.size));
  saved.close();
  return isText;
}

describe('a large audit document', () => {
  afterEach(forgetLargeLogs);

  for (const [index, [what, content, isText]] of files.entries()) {
    it(`indexes the same events as its text holds, from a file with ${what}`, async () => {
      const document = await writeAndOpen(`large/${index}.hsmaudit`, content);
      assert.equal(isReadFrom(document), isText);
      const log = await new AuditDocuments(openSavedText).read(document);
      assert.ok(log?.content instanceof ChunkedText);
      const expected = AuditLog.of(document.getText());
      assert.deepEqual(tableRows(log.table), tableRows(expected.table));
      for (let row = 0; row < log.length; row += 7) {
        assert.deepEqual(log.event(row), expected.event(row));
      }
      assert.equal(log.content.slice(0), expected.text);
      assert.equal(log.text, expected.text);
    });
  }

  it('is not read from disk if the file or the document has changed', async () => {
    const document = await writeAndOpen('large/written.hsmaudit', text);
    const longer = await writeWorkspaceFile('large/more.hsmaudit', `${text}\n`);
    const changed = await writeWorkspaceFile('large/changed.hsmaudit', text.replace('\n', ''));
    assert.deepEqual(
      [document.uri, longer, changed].map((uri) => isReadFrom(document, uri)),
      [true, false, false],
    );
    for (const text of ['x', '']) {
      const edit = new vscode.WorkspaceEdit();
      edit.replace(document.uri, new vscode.Range(0, 0, 0, text === '' ? 1 : 0), text);
      assert.ok(await vscode.workspace.applyEdit(edit));
    }
    assert.equal(document.getText(), text);
    assert.equal(isReadFrom(document), false);
  });

  it('keeps the text of a log that was read synchronously, even after an edit', async () => {
    const document = await writeAndOpen('large/edited.hsmaudit', text);
    const documents = new AuditDocuments(openSavedText);
    const log = documents.readSync(document);
    const edit = new vscode.WorkspaceEdit();
    edit.delete(document.uri, new vscode.Range(0, 0, 100, 0));
    assert.ok(await vscode.workspace.applyEdit(edit));
    assert.equal(log.text, text);
    const edited = await documents.read(document);
    assert.ok(edited !== undefined && edited.length < log.length);
    assert.deepEqual(tableRows(edited.table), tableRows(AuditLog.of(document.getText()).table));
  });

  it('throws instead of reading old text from an edited document', async () => {
    const document = await writeAndOpen('large/stale.hsmaudit', text);
    const chunked = new ChunkedText(document, text.length);
    const first = chunked.slice(0, 10);
    const edit = new vscode.WorkspaceEdit();
    edit.insert(document.uri, new vscode.Position(0, 0), 'x');
    assert.ok(await vscode.workspace.applyEdit(edit));
    assert.equal(chunked.slice(0, 10), first);
    assert.throws(() => chunked.slice(text.length - 10), /edited/);
    assert.throws(() => chunked.toString(), /edited/);
  });
});
