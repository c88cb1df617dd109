import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { decodedViewUri } from '../../../src/vscode/addresses/decodedAddress';
import { auditLog, auditText, loginOf } from '../auditTexts';
import {
  closeEditors,
  writeWorkspaceFile,
  isOpen,
  waitForLanguageFeatures,
  writeAndOpen,
  openDecodedOnly,
} from '../openDocuments';

/** The folder for one cluster's files. */
const cluster = 'cluster-subjectsaaa';
const key = { kind: 'keys', secret: 990_077, public: 0 } as const;
const log = auditLog(
  loginOf('mallory', { opcode: { name: 'CN_CREATE_USER', code: 3 }, sessionHandle: 0x9014000 }),
  loginOf('mallory', { sequence: 1 }),
  auditText({
    sequence: 2,
    opcode: { name: 'CN_GENERATE_KEY', code: 0x17 },
    sessionHandle: 0x7014007,
    details: key,
  }),
  auditText({
    sequence: 3,
    opcode: { name: 'CN_WRAP_KEY', code: 0x1a },
    sessionHandle: 0x7014008,
    details: key,
  }),
);

describe('a key, user or session in an audit log', () => {
  let document: vscode.TextDocument;

  before(async () => {
    await waitForLanguageFeatures();
    await closeEditors();
    document = await writeAndOpen(`${cluster}/one.hsmaudit`, log);
  });
  after(closeEditors);

  function place(text: string, from = 0): vscode.Position {
    const at = log.indexOf(text, from);
    assert.ok(at >= 0, text);
    return document.positionAt(at + 1);
  }

  /** The opcode of the event that a definition leads to, and what is selected there. */
  async function definition(at: vscode.Position): Promise<readonly [string, string] | undefined> {
    const [link] = await vscode.commands.executeCommand<vscode.LocationLink[]>(
      'vscode.executeDefinitionProvider',
      document.uri,
      at,
    );
    if (link === undefined) return undefined;
    const opcode = /Opcode : (\w+)/.exec(document.getText(link.targetRange))?.[1];
    return [opcode ?? '', document.getText(link.targetSelectionRange)];
  }

  async function references(at: vscode.Position): Promise<readonly string[]> {
    const locations = await vscode.commands.executeCommand<vscode.Location[]>(
      'vscode.executeReferenceProvider',
      document.uri,
      at,
    );
    const texts = locations.map(async ({ uri, range }) =>
      (await vscode.workspace.openTextDocument(uri)).getText(range),
    );
    return Promise.all(texts);
  }

  it('has a key’s creation as its definition', async () => {
    const at = place('990077', log.indexOf('CN_WRAP_KEY'));
    assert.deepEqual(await definition(at), ['CN_GENERATE_KEY', '990077']);
  });

  it('has a user’s creation as its definition', async () => {
    const at = place('mallory', log.indexOf('CN_LOGIN'));
    assert.deepEqual(await definition(at), ['CN_CREATE_USER', 'mallory']);
  });

  it('has a session’s login as its definition', async () => {
    assert.equal((await definition(place('0x7014008')))?.[0], 'CN_LOGIN');
  });

  it('has no definition or references when the cursor is on another field', async () => {
    assert.equal(await definition(place('Opcode')), undefined);
    assert.deepEqual(await references(place('Opcode')), []);
  });

  it('lists its events as references, each at its opcode', async () => {
    assert.deepEqual(await references(place('990077')), [
      'CN_GENERATE_KEY (0x17)',
      'CN_WRAP_KEY (0x1a)',
    ]);
    assert.deepEqual(await references(place('mallory')), [
      'CN_CREATE_USER (0x3)',
      'CN_LOGIN (0xd)',
    ]);
    assert.deepEqual(await references(place('0x7014008')), [
      'CN_LOGIN (0xd)',
      'CN_GENERATE_KEY (0x17)',
      'CN_WRAP_KEY (0x1a)',
    ]);
  });

  it('has references in the cluster’s other open logs, unless it is a session', async () => {
    const other = auditText({
      opcode: { name: 'CN_DESTROY_OBJECT', code: 0x11 },
      sessionHandle: 0x7014008,
      details: key,
    });
    await vscode.window.showTextDocument(
      await writeAndOpen(`${cluster}/two.hsmaudit`, auditLog(other)),
    );
    assert.deepEqual(await references(place('990077')), [
      'CN_GENERATE_KEY (0x17)',
      'CN_WRAP_KEY (0x1a)',
      'CN_DESTROY_OBJECT (0x11)',
    ]);
    assert.equal((await references(place('0x7014008'))).length, 3);
    // This log's cluster is unknown.
    const unnamed = await writeAndOpen('subjects/three.hsmaudit', auditLog(other));
    await vscode.window.showTextDocument(unnamed, { preview: false });
    assert.equal((await references(place('990077'))).length, 3);
  });

  it('finds references and definitions only in logs of the same cluster', async () => {
    const [one, other] = ['cluster-aaaaaaaaaaa', 'cluster-bbbbbbbbbbb'];
    const subject = { kind: 'keys', secret: 880_011, public: 0 } as const;
    const keyUse = auditText({ opcode: { name: 'CN_WRAP_KEY', code: 0x1a }, details: subject });
    const keyCreation = auditText({
      opcode: { name: 'CN_GENERATE_KEY', code: 0x17 },
      details: subject,
    });
    const userCreation = loginOf('trudy', { opcode: { name: 'CN_CREATE_USER', code: 3 } });
    const [use, same, foreign] = await Promise.all([
      writeAndOpen(`${one}/use.hsmaudit`, auditLog(keyUse, loginOf('trudy', { sequence: 1 }))),
      writeAndOpen(`${one}/make.hsmaudit`, auditLog(keyCreation, userCreation)),
      writeAndOpen(`${other}/make.hsmaudit`, auditLog(keyCreation, userCreation)),
    ]);
    for (const shown of [foreign, same, use]) {
      await vscode.window.showTextDocument(shown, { preview: false });
    }
    const at = (text: string): vscode.Position => use.positionAt(use.getText().indexOf(text) + 1);
    const places = async (provider: string, text: string): Promise<readonly string[]> => {
      const found = await vscode.commands.executeCommand<
        readonly (vscode.Location | vscode.LocationLink)[]
      >(provider, use.uri, at(text));
      return found.map((place) => ('uri' in place ? place.uri : place.targetUri).toString());
    };
    const [useUri, creationUri] = [use.uri.toString(), same.uri.toString()];
    // VS Code sorts references by their documents' names.
    assert.deepEqual(await places('vscode.executeReferenceProvider', '880011'), [
      creationUri,
      useUri,
    ]);
    assert.deepEqual(await places('vscode.executeDefinitionProvider', '880011'), [creationUri]);
    assert.deepEqual(await places('vscode.executeDefinitionProvider', 'trudy'), [creationUri]);
  });

  it('is found in a log that is only open as a decoded view, at its place in the raw text', async () => {
    const subject = { kind: 'keys', secret: 660_044, public: 0 } as const;
    const event = (name: string, code: number): string =>
      auditLog(auditText({ opcode: { name, code }, details: subject }));
    const uri = await openDecodedOnly(`${cluster}/viewed.hsmaudit`, event('CN_GENERATE_KEY', 0x17));
    const symbols = await vscode.commands.executeCommand<vscode.SymbolInformation[]>(
      'vscode.executeWorkspaceSymbolProvider',
      '660044',
    );
    assert.deepEqual(
      symbols.map(({ name, location }) => [name, location.uri.toString()]),
      [['660044', uri.toString()]],
    );
    const current = await writeAndOpen(`${cluster}/using.hsmaudit`, event('CN_WRAP_KEY', 0x1a));
    const at = current.positionAt(current.getText().indexOf('660044') + 1);
    const [creation] = await vscode.commands.executeCommand<vscode.LocationLink[]>(
      'vscode.executeDefinitionProvider',
      current.uri,
      at,
    );
    assert.equal(creation?.targetUri.toString(), uri.toString());
    const found = await vscode.commands.executeCommand<vscode.Location[]>(
      'vscode.executeReferenceProvider',
      current.uri,
      at,
    );
    assert.equal(found.length, 2);
    assert.ok(!isOpen(uri), 'the text was opened for the answer');
    const text = await vscode.workspace.openTextDocument(uri);
    const other = found.find((one) => one.uri.toString() === uri.toString());
    assert.equal(text.getText(other?.range), 'CN_GENERATE_KEY (0x17)');
  });

  it('has its definition in a script’s export if the search of a decoded view hides it', async () => {
    const exported = log.replace(/^(?=Time)/gm, '2026-03-12T03:12:08Z INFO ');
    const raw = await writeAndOpen('cluster-subjectsexp/export.hsmaudit', exported);
    const view = await vscode.workspace.openTextDocument(
      decodedViewUri({ sources: [raw.uri], search: 'CN_WRAP_KEY' }),
    );
    const [target] = await vscode.commands.executeCommand<vscode.Location[]>(
      'vscode.executeDefinitionProvider',
      view.uri,
      view.positionAt(view.getText().lastIndexOf('990077') + 1),
    );
    const creation = exported.lastIndexOf('Time', exported.indexOf('CN_GENERATE_KEY'));
    assert.deepEqual(
      [target?.uri.toString(), target?.range.start.line],
      [raw.uri.toString(), raw.positionAt(creation).line],
    );
  });

  it('is highlighted wherever it recurs, but unrelated equal words are not', async () => {
    const highlightedTexts = async (at: vscode.Position): Promise<readonly string[]> => {
      const highlights = await vscode.commands.executeCommand<
        vscode.DocumentHighlight[] | undefined
      >('vscode.executeDocumentHighlights', document.uri, at);
      return (highlights ?? []).map(({ range }) => document.getText(range));
    };
    assert.deepEqual(await highlightedTexts(place('990077')), ['990077', '990077']);
    assert.deepEqual(await highlightedTexts(place('Opcode')), ['Opcode']);
  });

  it('cannot be renamed', async () => {
    const edit = await vscode.commands.executeCommand<vscode.WorkspaceEdit | undefined>(
      'vscode.executeDocumentRenameProvider',
      document.uri,
      place('mallory'),
      'bob',
    );
    assert.equal(edit?.size ?? 0, 0);
  });

  it('is found among the symbols of the workspace', async () => {
    const findSymbols = async (query: string): Promise<readonly string[]> => {
      const symbols = await vscode.commands.executeCommand<vscode.SymbolInformation[]>(
        'vscode.executeWorkspaceSymbolProvider',
        query,
      );
      return symbols.map(({ name, containerName }) => `${name}: ${containerName}`);
    };
    assert.ok((await findSymbols('mallory')).includes('mallory: user, 2 events'));
    assert.ok((await findSymbols('99007')).includes('990077: key, 2 events'));
  });

  describe('in tabs that have not been shown yet', () => {
    const subject = { kind: 'keys', secret: 770_033, public: 0 } as const;
    const text = auditLog(
      auditText({ opcode: { name: 'CN_WRAP_KEY', code: 0x1a }, details: subject }),
    );
    let statusMessages: readonly string[];
    const { setStatusBarMessage } = vscode.window;
    beforeEach(() => {
      statusMessages = [];
      Object.assign(vscode.window, {
        setStatusBarMessage: (message: string) => {
          statusMessages = [...statusMessages, message];
          return new vscode.Disposable(() => undefined);
        },
      });
    });
    afterEach(() => {
      Object.assign(vscode.window, { setStatusBarMessage });
    });

    async function openInBackground(uri: vscode.Uri): Promise<void> {
      await vscode.commands.executeCommand('vscode.open', uri, {
        preview: false,
        background: true,
      });
      const isLoaded = vscode.workspace.textDocuments.some(
        (one) => one.uri.toString() === uri.toString(),
      );
      assert.ok(!isLoaded, 'the tab is loaded');
    }

    it('is found in files, including one that is recognised only by its content', async () => {
      const current = await writeAndOpen(`${cluster}/own.hsmaudit`, text);
      await vscode.window.showTextDocument(current, { preview: false });
      await openInBackground(await writeWorkspaceFile(`${cluster}/unseen.log`, text));
      await openInBackground(
        await writeWorkspaceFile(`${cluster}/other.txt`, 'No log at all: 770033'),
      );
      const found = await vscode.commands.executeCommand<readonly vscode.Location[]>(
        'vscode.executeReferenceProvider',
        current.uri,
        current.positionAt(current.getText().indexOf('770033') + 1),
      );
      assert.deepEqual(
        found.map(({ uri }) => uri.path.split('/').pop()),
        ['own.hsmaudit', 'unseen.log'],
      );
    });

    it('is not fetched from CloudWatch, and a message says that the log was skipped', async () => {
      const current = await writeAndOpen(`${cluster}/own.hsmaudit`, text);
      await vscode.window.showTextDocument(current, { preview: false });
      await openInBackground(
        vscode.Uri.parse(`cloudhsm-log:/nowhere/aws/cloudhsm/${cluster}/hsm-b.hsmaudit`),
      );
      const at = current.positionAt(current.getText().indexOf('770033') + 1);
      for (const provider of ['Reference', 'Definition']) {
        statusMessages = [];
        await vscode.commands.executeCommand(`vscode.execute${provider}Provider`, current.uri, at);
        assert.match(statusMessages.join(), /1 open log was skipped/, provider);
      }
      statusMessages = [];
      await vscode.commands.executeCommand('vscode.executeWorkspaceSymbolProvider', '770033');
      assert.match(statusMessages.join(), /1 open log was skipped/);
      await closeEditors();
    });

    it('is listed ahead of weaker matches when the list is cut, and a message gives the total', async () => {
      const keys = [
        ...Array.from({ length: 600 }, (_, at) => 1_000_999_999 + at * 1_000_000),
        1999,
      ];
      const many = keys.map((secret, sequence) =>
        auditText({ sequence, details: { kind: 'keys', secret, public: 0 } }),
      );
      await writeAndOpen('cluster-ccccccccccc/many.hsmaudit', auditLog(...many));
      const symbols = await vscode.commands.executeCommand<readonly vscode.SymbolInformation[]>(
        'vscode.executeWorkspaceSymbolProvider',
        '1999',
      );
      const found = symbols.find(({ name }) => name === '1999');
      assert.equal(found?.containerName, 'key, 1 event');
      assert.equal(symbols.length, 500);
      assert.match(statusMessages.join(), /500 of 601 keys and users are listed/);
    });
  });
});
