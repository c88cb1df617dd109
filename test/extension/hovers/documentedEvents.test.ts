import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { fieldOf } from '../../../src/log/syntax/auditEvent';
import { AuditLog } from '../../../src/log/table/auditLog';
import { opcodeByName } from '../../../src/log/reference/opcodes';
import { guideLog } from '../../fixtures/guideEvents';
import { hoverAt, liveMarkup } from './hovers';
import {
  activateExtension,
  activeEditor,
  closeEditors,
  writeWorkspaceFile,
  showLine,
  until,
} from '../openDocuments';

const count = 29;

describe('the events that AWS documents', () => {
  let document: vscode.TextDocument;

  before(async () => {
    await activateExtension();
    document = await vscode.workspace.openTextDocument(
      await writeWorkspaceFile('documented.log', guideLog()),
    );
  });
  after(closeEditors);

  it('are detected as an audit log by their content', async () => {
    await until('the language is known', () => document.languageId === 'cloudhsm-audit');
  });

  it('all decode, with no unknown field, opcode or line', () => {
    const events = [...AuditLog.of(document.getText()).events()];
    assert.equal(events.length, count);
    for (const event of events) {
      assert.ok(event.kind === 'audit');
      assert.deepEqual(event.unparsed, []);
      assert.ok(event.fields.length >= 8);
      assert.deepEqual(
        event.fields.filter(({ id }) => id === 'unknown'),
        [],
      );
      assert.ok(opcodeByName(fieldOf(event, 'opcode')?.name ?? ''));
    }
  });

  it('have a hover on every field', async () => {
    for (let line = 0; line < document.lineCount; line++) {
      const { text, range } = document.lineAt(line);
      if (text.trim() === '') continue;
      const hover = await hoverAt(document, range.end);
      assert.deepEqual(hover?.range, range, text);
      assert.ok(hover.visibleText.split('\n').length >= 3, hover.visibleText);
      assert.equal(liveMarkup(hover.markdown), '');
      assert.doesNotMatch(hover.visibleText, /Unknown|The meaning of/);
    }
  });

  it('are one line each in the decoded view', async () => {
    await showLine(document, 0);
    await vscode.commands.executeCommand('cloudhsm.openAsText');
    const lines = activeEditor().document.getText().trimEnd().split('\n').slice(1);
    assert.equal(lines.length, count);
    for (const line of lines) {
      assert.match(line, /^20\d\d-.*Z +(ok|FAILED \d+) +[A-Z].* +CN_\w+ +.* +- +0x[\da-f]+$/);
      assert.doesNotMatch(line, /Unknown/);
    }
  });
});
