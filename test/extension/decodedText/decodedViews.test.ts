import * as assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import * as vscode from 'vscode';
import { parseDecodedUri, decodedViewUri } from '../../../src/vscode/addresses/decodedAddress';
import { auditLog, auditText, hostileNames, loginOf, someTimeUsecs } from '../auditTexts';
import {
  activateExtension,
  activeEditor,
  closeEditors,
  writeWorkspaceFile,
  writeAndOpen,
  resetSettings,
  setSetting,
  waitForWindow,
  showLine,
  until,
  waitForLanguageFeatures,
  decodedUri,
} from '../openDocuments';
import { searchOfFilter } from '../../fixtures/filters';

const failure = { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' } as const;

/** A login followed by a key event from another session on its connection. */
function events(count: number): readonly string[] {
  return Array.from({ length: count }, (_, sequence) =>
    loginOf(`user${sequence % 3}`, {
      sequence,
      usecs: someTimeUsecs + BigInt(sequence) * 1_000_000n,
      sessionHandle: 0x7014000 + sequence * 0x4000,
      ...(sequence % 2 === 0 ? {} : { response: failure }),
    }),
  );
}

function lines(): readonly string[] {
  return activeEditor().document.getText().trimEnd().split('\n');
}

async function run(command: string, ...args: readonly unknown[]): Promise<void> {
  await vscode.commands.executeCommand(`cloudhsm.${command}`, ...args);
}

describe('a decoded text view', () => {
  before(async () => {
    await activateExtension();
    await setSetting('workbench.editorAssociations', { 'cloudhsm:/**': 'default' });
  });
  afterEach(closeEditors);
  after(resetSettings);

  it('shows the columns of the setting, and updates when the setting changes', async () => {
    await setSetting('cloudhsm.decoded.columns', ['sequence', 'subject']);
    await run(
      'openDecoded',
      await writeWorkspaceFile('views/columns.hsmaudit', auditLog(...events(3))),
    );
    assert.deepEqual(
      lines().map((line) => line.split(/ {2,}/).length),
      [2, 2, 2, 2],
    );
    const { document } = activeEditor();
    await setSetting('cloudhsm.decoded.columns', ['outcome', 'session', 'category']);
    await until('the new columns are here', () => document.lineAt(0).text.startsWith('Outcome'));
    assert.match(document.lineAt(2).text, /^FAILED 163 {2,}0x7018000 {2,}login$/);
    await setSetting('cloudhsm.decoded.columns', undefined);
  });

  it('grows with its log, and still maps between decoded and raw events', async () => {
    const all = events(40);
    const uri = await writeWorkspaceFile('views/grown.hsmaudit', auditLog(...all.slice(0, 30)));
    const raw = await vscode.workspace.openTextDocument(uri);
    await showLine(raw, 0);
    await run('openDecoded');
    const decoded = activeEditor().document;
    await showLine(decoded, 20);

    const edit = new vscode.WorkspaceEdit();
    edit.insert(uri, raw.positionAt(raw.getText().length), auditLog(...all.slice(30)));
    await vscode.workspace.applyEdit(edit);
    await until('the view has grown', () => decoded.lineCount === 42);
    assert.equal(activeEditor().selection.active.line, 20, 'the cursor moved');
    await run('goToRawEvent');
    const at = activeEditor();
    assert.equal(at.document.uri.toString(), uri.toString());
    const text = raw.getText().slice(raw.offsetAt(at.selection.active));
    assert.ok(text.startsWith(all[19]!));

    // Right after an edit, before the view is notified.
    const front = new vscode.WorkspaceEdit();
    front.insert(uri, new vscode.Position(0, 0), auditLog(auditText({ sequence: 99 })));
    await vscode.workspace.applyEdit(front);
    await run('openDecoded');
    const line = decoded.lineAt(activeEditor().selection.active.line).text;
    assert.match(line, / 0x13$/, line);
    await vscode.commands.executeCommand('workbench.action.files.revert');
    await showLine(raw, 0);
    await vscode.commands.executeCommand('workbench.action.files.revert');
  });

  it('is filtered by the user, the key and the session at the cursor, one after the other', async () => {
    const key = auditText({
      sequence: 9,
      opcode: { name: 'CN_WRAP_KEY', code: 0x1a },
      sessionHandle: 0x7014003,
      details: { kind: 'keys', secret: 262152, public: 0 },
    });
    const uri = await writeWorkspaceFile('views/cursor.hsmaudit', auditLog(...events(6), key));
    const raw = await vscode.workspace.openTextDocument(uri);
    await showLine(raw, 9);
    await run('filterByUser');
    assert.deepEqual(parseDecodedUri(activeEditor().document.uri)?.search, 'user:user0');
    assert.equal(lines().length, 4);
    assert.equal(activeEditor().selection.active.line, 2, 'the cursor is not on its event');
    await run('filterBySession');
    assert.equal(
      lines()[1],
      '! Only these events are shown: user:user0 connection:0x7014000 start:0x107 since:2026-03-12T03:12:07.140812Z',
    );
    assert.equal(lines().length, 3);

    await showLine(raw, raw.lineCount - 2);
    await run('filterBySession');
    assert.equal(lines().length, 4, 'the login of the connection is not there');
    await showLine(raw, raw.lineCount - 2);
    await run('filterByKey');
    assert.equal(lines().length, 3);
    await run('goToRawEvent');
    assert.ok(raw.getText().slice(raw.offsetAt(activeEditor().selection.active)).startsWith(key));
  });

  it('has definitions and references for a key, and an outline', async () => {
    await waitForLanguageFeatures();
    const onKey = (sequence: number, name: string, code: number): string =>
      auditText({
        sequence,
        opcode: { name, code },
        details: { kind: 'keys', secret: 262152, public: 0 },
      });
    const log = auditLog(
      onKey(0, 'CN_GENERATE_KEY', 0x17),
      loginOf('bob', { sequence: 1 }),
      onKey(2, 'CN_WRAP_KEY', 0x1a),
    );
    await run('openDecoded', await writeWorkspaceFile('views/keys.hsmaudit', log));
    const { uri } = activeEditor().document;
    const locationLines = async (provider: string): Promise<readonly number[]> => {
      const found = await vscode.commands.executeCommand<vscode.Location[]>(
        `vscode.execute${provider}Provider`,
        uri,
        new vscode.Position(3, 0),
      );
      return found.map(({ range }) => range.start.line);
    };
    assert.deepEqual(await locationLines('Definition'), [1]);
    assert.deepEqual(await locationLines('Reference'), [1, 3]);
    const [day] = await vscode.commands.executeCommand<vscode.DocumentSymbol[]>(
      'vscode.executeDocumentSymbolProvider',
      uri,
    );
    assert.equal(day?.name, '2026-03-12');
    assert.deepEqual(
      day.children.map(({ name }) => name.split(' ')[1]),
      ['CN_GENERATE_KEY', 'CN_LOGIN', 'CN_WRAP_KEY'],
    );
  });

  it('grows with its file, even if no editor shows that file', async () => {
    const all = events(6);
    const write = (count: number): Promise<vscode.Uri> =>
      writeWorkspaceFile('views/packed.gz', gzipSync(auditLog(...all.slice(0, count))));
    await run('openDecoded', await write(4));
    assert.equal(lines().length, 5);
    const { document } = activeEditor();
    await write(6);
    await until('the view has grown', () => document.lineCount === 8);
  });

  it('stays filtered when its log grows', async () => {
    const uri = await writeWorkspaceFile('views/filtered.hsmaudit', auditLog(...events(5)));
    const raw = await vscode.workspace.openTextDocument(uri);
    await vscode.window.showTextDocument(decodedUri(uri, 'is:failed'));
    const { document } = activeEditor();
    assert.equal(document.lineCount, 5);
    const edit = new vscode.WorkspaceEdit();
    edit.insert(uri, raw.positionAt(raw.getText().length), auditLog(...events(4)));
    await vscode.workspace.applyEdit(edit);
    await until('the view has grown', () => document.lineCount === 7);
    await showLine(raw, 0);
    await vscode.commands.executeCommand('workbench.action.files.revert');
  });

  it('merges several logs by time, and links each line to its raw event', async () => {
    const at = (name: string, usecs: number) =>
      loginOf(name, { sequence: name === 'eve' ? 1 : 0, usecs: someTimeUsecs + BigInt(usecs) });
    const a = await writeWorkspaceFile(
      'views/hsm-aaaaaaaaaaa.hsmaudit',
      auditLog(at('bob', 0), at('eve', 5_000_000)),
    );
    const b = await writeWorkspaceFile(
      'views/hsm-bbbbbbbbbbb.hsmaudit',
      auditLog(at('bob', 27_400)),
    );
    await run('mergeLogs', a, [a, b]);
    const cells = lines()
      .slice(1)
      .map((line) => line.split(/ {2,}/));
    assert.deepEqual(
      cells.map(([, hsm, , , , , copies]) => [hsm, copies]),
      [
        ['hsm-aaaaaaaaaaa', 'also on hsm-bbbbbbbbbbb'],
        ['hsm-bbbbbbbbbbb', 'login of hsm-aaaaaaaaaaa, +27.4 ms'],
        ['hsm-aaaaaaaaaaa', '-'],
      ],
    );
    const { document } = activeEditor();
    await showLine(document, 2);
    await run('goToRawEvent');
    assert.equal(activeEditor().document.uri.toString(), b.toString());
    await showLine(document, 3);
    await run('filterByUser');
    assert.equal(lines().length, 3);
    await run('goToRawEvent');
    assert.equal(activeEditor().document.uri.toString(), a.toString());
    assert.ok(activeEditor().selection.active.line > 5);
  });

  it('keeps the cursor and selection on their event when one of several merged logs grows', async () => {
    const at = (name: string, seconds: number) =>
      loginOf(name, { sequence: seconds, usecs: someTimeUsecs + BigInt(seconds) * 1_000_000n });
    const one = await writeAndOpen('views/hsm-eeeeeeeeeee.hsmaudit', auditLog(at('ann', 0)));
    const other = await writeWorkspaceFile(
      'views/hsm-fffffffffff.hsmaudit',
      auditLog(at('bob', 5), at('eve', 60), at('dan', 70)),
    );
    await run('mergeLogs', one.uri, [one.uri, other]);
    const { document } = activeEditor();
    const editor = await showLine(document, 3);
    const name = document.lineAt(3).text.indexOf('"eve"');
    editor.selection = new vscode.Selection(3, name + 5, 3, name);
    await waitForWindow();
    const edit = new vscode.WorkspaceEdit();
    edit.insert(
      one.uri,
      one.positionAt(one.getText().length),
      auditLog(at('ann', 30), at('ann', 65)),
    );
    await vscode.workspace.applyEdit(edit);
    await until('the view has grown', () => document.lineCount === 8);
    await waitForWindow();
    assert.equal(document.getText(editor.selection), '"eve"');
    assert.ok(editor.selection.isReversed);
    await run('goToRawEvent');
    assert.equal(activeEditor().document.uri.toString(), other.toString());
    await showLine(one, 0);
    await vscode.commands.executeCommand('workbench.action.files.revert');
  });

  it('names logs with the same file name by their folders, and pairs their events', async () => {
    const login = (usecs: number): string =>
      auditLog(loginOf('bob', { usecs: someTimeUsecs + BigInt(usecs) }));
    const one = await writeWorkspaceFile('views/a/stream.log', login(0));
    const other = await writeWorkspaceFile('views/b/stream.log', login(27_400));
    await run('mergeLogs', one, [one, other]);
    const cells = lines()
      .slice(1)
      .map((line) => line.split(/ {2,}/));
    assert.deepEqual(
      cells.map(([, hsm, , , , , copies]) => [hsm, copies]),
      [
        ['a/stream.log', 'also on b/stream.log'],
        ['b/stream.log', 'login of a/stream.log, +27.4 ms'],
      ],
    );
    assert.equal(activeEditor().document.uri.path, '/a_stream + b_stream.hsmdecoded');
  });

  it('navigates only among the events that it shows, across HSMs', async () => {
    const at = (name: string, seconds: number, failed: boolean) =>
      loginOf(name, {
        sequence: seconds,
        usecs: someTimeUsecs + BigInt(seconds) * 1_000_000n,
        ...(failed ? { response: failure } : {}),
      });
    const one = await writeWorkspaceFile(
      'views/hsm-ccccccccccc.hsmaudit',
      auditLog(at('bob', 0, false), at('alice', 1, true), at('bob', 4, true)),
    );
    const other = await writeWorkspaceFile(
      'views/hsm-ddddddddddd.hsmaudit',
      auditLog(at('bob', 2, true), at('bob', 6, true)),
    );
    const cursorLinesAfter = async (
      command: string,
      runs: number,
      from = 0,
    ): Promise<readonly number[]> => {
      const editor = await showLine(activeEditor().document, from);
      const places: number[] = [];
      for (let left = runs; left > 0; left--) {
        await run(command);
        places.push(editor.selection.active.line);
      }
      return places;
    };
    await vscode.window.showTextDocument(decodedViewUri({ sources: [one], search: 'user:bob' }));
    assert.equal(lines().length, 4, 'a header, what it shows, two events');
    assert.deepEqual(await cursorLinesAfter('goToNextFailure', 2), [3, 3]);
    assert.deepEqual(await cursorLinesAfter('goToNextOfUser', 1, 2), [3]);
    await vscode.window.showTextDocument(decodedViewUri({ sources: [one, other], search: '' }));
    assert.deepEqual(await cursorLinesAfter('goToNextFailure', 4), [2, 3, 4, 5]);
    assert.deepEqual(await cursorLinesAfter('goToPreviousFailure', 2, 5), [4, 3]);
    assert.deepEqual(await cursorLinesAfter('goToNextOfUser', 3, 1), [3, 4, 5]);
  });

  it('has an address that preserves its logs and its filter, whatever their names', () => {
    for (const name of [...hostileNames, 'a b?c#d%20&=/\\', '\u202e', '../..']) {
      const sources = [vscode.Uri.file(`/tmp/${name} 1.log`), vscode.Uri.file('/tmp/2.log')];
      const search = searchOfFilter({ users: [name], keys: [1n << 63n] });
      const uri = vscode.Uri.parse(decodedViewUri({ sources, search }).toString(), true);
      const back = parseDecodedUri(uri);
      assert.deepEqual(back?.sources.map(String), sources.map(String));
      assert.deepEqual(back.search, search);
      assert.match(uri.path, /^\/[^/\\\p{Cc}\p{Cf}]*\.hsmdecoded$/u);
    }
  });

  it('explains an empty log, or one without audit events', async () => {
    for (const [text, expected] of [
      ['', ['! This log is empty.']],
      [
        'hello\n',
        [
          '! There are no audit events in it. Check that it is a CloudHSM audit log.',
          '! line 1 is not an audit event: hello',
        ],
      ],
    ] as const) {
      const uri = await writeWorkspaceFile(`views/nothing${text.length}.log`, text);
      await vscode.window.showTextDocument(decodedUri(uri));
      assert.deepEqual(lines().slice(1), expected);
    }
  });

  it('shows only the filter if no event matches it', async () => {
    const uri = await writeWorkspaceFile('views/none.hsmaudit', auditLog(...events(3)));
    await vscode.window.showTextDocument(decodedUri(uri, 'key:4'));
    assert.deepEqual(lines().slice(1), ['! Only these events are shown: key:4']);
  });
});
