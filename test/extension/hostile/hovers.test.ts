import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { classicForm } from '../../../generators/sample/eventText';
import { auditLog, auditText, hostileNames, loginOf } from '../auditTexts';
import { hoverOn, liveMarkup, type ShownHover } from '../hovers/hovers';
import {
  activeEditor,
  closeEditors,
  createUntitled,
  writeWorkspaceFile,
  waitForLanguageFeatures,
  writeAndOpen,
} from '../openDocuments';

function assertPlain(hover: ShownHover | undefined): void {
  assert.ok(hover, 'there is no hover');
  for (const part of hover.parts) {
    assert.ok(!part.isTrusted, 'commands in it could run');
    assert.ok(!part.supportHtml, 'HTML in it is HTML');
    assert.ok(!part.supportThemeIcons, 'icons in it are icons');
  }
  assert.equal(liveMarkup(hover.markdown), '', hover.markdown);
}

describe('hostile text in a log', () => {
  before(waitForLanguageFeatures);
  after(closeEditors);

  it('is escaped in the hover of another event that names the user', async () => {
    const [name = ''] = hostileNames;
    const wrap = auditText({
      sequence: 1,
      opcode: { name: 'CN_WRAP_KEY', code: 0x1a },
      sessionHandle: 0x7014007,
      details: { kind: 'keys', secret: 1, public: 0 },
    });
    const document = await writeAndOpen('hostile/session.hsmaudit', auditLog(loginOf(name), wrap));
    const hover = await hoverOn(document, 'Session Handle : 0x7014007');
    assertPlain(hover);
    assert.ok(hover.visibleText.includes(`by ${name} (inferred)`), hover.visibleText);
  });

  it('cannot run a command from a hover in pasted text, which trusts only goToLocations', async () => {
    const [name = ''] = hostileNames;
    const content = auditLog(
      loginOf(name),
      auditText({ sequence: 1, opcode: { name: 'CN_WRAP_KEY', code: 0x1a } }),
    );
    const document = await createUntitled({
      content,
      language: 'cloudhsm-audit',
    });
    await vscode.window.showTextDocument(document);
    const { parts, markdown } = await hoverOn(document, 'CN_WRAP_KEY');
    assert.deepEqual(parts[0]?.isTrusted, { enabledCommands: ['editor.action.goToLocations'] });
    assert.equal(liveMarkup(markdown), '', markdown);
    assertPlain(await hoverOn(document, 'User Name'));
    await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
  });

  it('has its bidirectional control characters made visible', async () => {
    const document = await writeAndOpen(
      'hostile/rlo.hsmaudit',
      auditLog(loginOf('a\u202egnp.exe')),
    );
    const hover = await hoverOn(document, 'gnp.exe');
    assertPlain(hover);
    assert.doesNotMatch(hover.markdown, /\u202e/);
    assert.match(hover.visibleText, /^User name · a\\u202egnp\.exe\n/);
  });

  it('is truncated in a hover if it is very long, but not in the log', async () => {
    const name = `x${'<b>'.repeat(3400)}`;
    const document = await writeAndOpen('hostile/long.hsmaudit', auditLog(loginOf(name)));
    const hover = await hoverOn(document, 'User Name');
    assertPlain(hover);
    assert.ok(hover.markdown.length < 4000, `${hover.markdown.length} characters`);
    assert.equal(document.getText(hover.range), `User Name : ${name}`);
  });

  it('stays on one line despite Unicode line separators', async () => {
    const name = 'a\u2028b\u0085c\u000bd\u001b[31m';
    const document = await writeAndOpen('hostile/ends.hsmaudit', auditLog(loginOf(name)));
    const hover = await hoverOn(document, 'User Name');
    assertPlain(hover);
    assert.match(hover.visibleText, /^User name · a\\u2028b\\u0085c\\u000bd\\u001b\[31m\n/);
  });

  it('in a file name does not break the address of the decoded view', async () => {
    const plain = await writeWorkspaceFile(
      'hostile/a.hsmaudit',
      auditLog(auditText({}, classicForm)),
    );
    // Windows does not allow a question mark.
    const name = process.platform === 'win32' ? 'ab#c%2F d' : 'a?b#c%2F d';
    const uri = vscode.Uri.joinPath(plain, `../${name}.hsmaudit`);
    await vscode.workspace.fs.rename(plain, uri, { overwrite: true });
    await vscode.commands.executeCommand('cloudhsm.openAsText', uri);
    assert.match(activeEditor().document.getText(), /CN_LOGIN/);
  });
});
