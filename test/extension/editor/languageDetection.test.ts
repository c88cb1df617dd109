import * as assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import * as vscode from 'vscode';
import { LanguageDetection } from '../../../src/vscode/editor/languageDetection';
import { clientRecord } from '../../fixtures/clientLines';
import { auditLog, auditText } from '../auditTexts';
import {
  activateExtension,
  closeEditors,
  createUntitled,
  decodedUri,
  waitForLanguageFeatures,
  writeWorkspaceFile,
  writeAndOpen,
  resetSettings,
  setSetting,
  until,
} from '../openDocuments';

const auditLanguage = 'cloudhsm-audit';
const audit = auditLog(auditText(), auditText({ sequence: 1 }));
const other = '2026-03-12T03:12:07Z INFO server started\nTime: is money\nOpcode: none\n';

/** Long enough for a detection that should not happen. */
const settleMs = 300;

async function waitForAuditLanguage(document: vscode.TextDocument): Promise<void> {
  await until(`${document.uri.path} is an audit log`, () => document.languageId === auditLanguage);
}

async function assertLanguageStays(document: vscode.TextDocument, language: string): Promise<void> {
  await sleep(settleMs);
  assert.equal(document.languageId, language);
}

async function openUntitled(): Promise<vscode.TextDocument> {
  const document = await createUntitled({ content: '' });
  await vscode.window.showTextDocument(document);
  return document;
}

async function paste({ uri }: vscode.TextDocument, text: string): Promise<void> {
  // Only the change may cause the detection, not the opening.
  await sleep(settleMs);
  const edit = new vscode.WorkspaceEdit();
  edit.insert(uri, new vscode.Position(0, 0), text);
  assert.ok(await vscode.workspace.applyEdit(edit));
}

function discard(): Thenable<unknown> {
  return vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
}

describe('the language of a file', () => {
  before(activateExtension);
  afterEach(async () => {
    await closeEditors();
    await resetSettings();
  });

  for (const name of ['detect/a.log', 'detect/a.txt', 'detect/UPPER.LOG']) {
    it(`is detected by content for ${name}`, async () => {
      await waitForAuditLanguage(await writeAndOpen(name, audit));
    });
  }

  it('is detected when the text begins in the middle of an event', async () => {
    await waitForAuditLanguage(await writeAndOpen('detect/cut.log', audit.slice(40)));
  });

  it('reports an error if the language cannot be set', async () => {
    await setSetting('cloudhsm.detectLogFiles', false);
    const reported: string[] = [];
    const { setTextDocumentLanguage } = vscode.languages;
    const rejectAsGone = () => Promise.reject(new Error('the document is gone'));
    Object.assign(vscode.languages, { setTextDocumentLanguage: rejectAsGone });
    const detection = new LanguageDetection({
      enabled: { valueFor: () => true },
      state: { keys: () => [], get: () => [], update: () => Promise.resolve() },
      onEvents: () => undefined,
      logError: (error) => reported.push(String(error)),
    });
    try {
      await writeAndOpen('detect/gone.log', audit);
      await until('it is reported', () => reported.length > 0);
    } finally {
      detection.dispose();
      Object.assign(vscode.languages, { setTextDocumentLanguage });
    }
    assert.deepEqual([...new Set(reported)], ['Error: the document is gone']);
  });

  it('is detected for certificate events', async () => {
    const json =
      '{"object_handle":72339069014639683,"op_code":"CreateObject","response":"OK","attributes":null,"timestamp":1727301010325}\n';
    await waitForAuditLanguage(await writeAndOpen('detect/certificates.log', json));
  });

  const application = [
    '2026-03-12 03:12:07.101 ERROR 1 --- [main] c.example.Signer : Cannot sign',
    'com.amazonaws.cloudhsm.jce.jni.exception.AuthenticationException: The login failed',
    '\tat com.example.Signer.sign(Signer.java:31)\n',
  ].join('\n');

  for (const [what, text, language] of [
    ['an application’s log', application, 'cloudhsm-client'],
    ['audit events below a remark', `See these events:\n${audit}`, auditLanguage],
  ] as const) {
    it(`is detected after pasting ${what} into an untitled tab or an empty file`, async () => {
      for (const open of [openUntitled, () => writeAndOpen(`detect/pasted-${language}.log`, '')]) {
        const document = await open();
        await paste(document, text);
        await until(`the language is ${language}`, () => document.languageId === language);
        await discard();
      }
    });
  }

  describe('that is virtual, opens empty and grows by edits', () => {
    const tailed = audit.replaceAll('Time:', '03:12:07\tTime:');
    const schemes = ['aws-cwl-lt', 'other-extension'];
    let providers: readonly vscode.Disposable[];
    before(() => {
      providers = schemes.map((scheme) =>
        vscode.workspace.registerTextDocumentContentProvider(scheme, {
          provideTextDocumentContent: () => '',
        }),
      );
    });
    after(() => void vscode.Disposable.from(...providers).dispose());

    /** Does what the AWS Toolkit does for each Live Tail session. */
    async function startTail(scheme: string, text = tailed): Promise<vscode.TextDocument> {
      const uri = vscode.Uri.parse(`${scheme}:us-east-1:/aws/cloudhsm/cluster-abcdefghij2:all`);
      const document = await vscode.workspace.openTextDocument(uri);
      const clear = new vscode.WorkspaceEdit();
      clear.delete(uri, new vscode.Range(0, 0, document.lineCount, 0));
      await vscode.workspace.applyEdit(clear);
      await vscode.window.showTextDocument(document);
      await vscode.languages.setTextDocumentLanguage(document, 'log');
      await paste(document, text);
      return document;
    }

    async function hasHoverAt(document: vscode.TextDocument, text: string): Promise<boolean> {
      const position = document.positionAt(document.getText().indexOf(text) + 1);
      const hovers = await vscode.commands.executeCommand<vscode.Hover[]>(
        'vscode.executeHoverProvider',
        document.uri,
        position,
      );
      return hovers.length === 1;
    }

    it('stays that of the AWS Toolkit in a Live Tail of client lines, which have hovers', async () => {
      const document = await startTail('aws-cwl-lt', `03:12:07\t${clientRecord()}\n`.repeat(3));
      await until('the line has a hover', () => hasHoverAt(document, 'returning'));
      // An HSM's response also occurs in events.
      await paste(document, 'Cfm3DeleteKey returned: 0xc6 : HSM Error: Key Access is denied\n');
      assert.ok(await hasHoverAt(document, 'returning'));
      assert.equal(document.languageId, 'log');
    });

    it('stays that of the AWS Toolkit in a Live Tail of events, which have hovers and can be decoded', async () => {
      await waitForLanguageFeatures();
      const document = await startTail('aws-cwl-lt');
      for (const text of ['CN_LOGIN', 'Reboot counter', 'usecs:'])
        assert.ok(await hasHoverAt(document, text), text);
      await assertLanguageStays(document, 'log');
      assert.deepEqual(
        await vscode.commands.executeCommand('vscode.executeCodeLensProvider', document.uri),
        [],
      );
      assert.deepEqual(vscode.languages.getDiagnostics(document.uri), []);
      const decoded = await vscode.workspace.openTextDocument(decodedUri(document.uri));
      assert.equal(decoded.getText().match(/^.*payments_app/gm)?.length, 2);
    });

    it('is not looked for in the documents of other extensions', async () => {
      await assertLanguageStays(await startTail('other-extension'), 'log');
    });
  });

  it('stays plain text after pasting a sentence about CloudHSM', async () => {
    const document = await openUntitled();
    await paste(document, 'Ask Ops about CloudHSM');
    await assertLanguageStays(document, 'plaintext');
    await discard();
  });

  it('stays plain text in a document that mentions an error or quotes an event', async () => {
    const notes = 'This is what we know so far.\n'.repeat(30);
    await assertLanguageStays(
      await writeAndOpen('detect/Changes.txt', '- handle CKR_ARGUMENTS_BAD\n'),
      'plaintext',
    );
    await assertLanguageStays(
      await writeAndOpen('detect/notes.txt', `Notes\n\n${audit}${notes}`),
      'plaintext',
    );
  });

  it('is unchanged when the content is not a CloudHSM log', async () => {
    await assertLanguageStays(await writeAndOpen('detect/other.log', other), 'log');
    await assertLanguageStays(await writeAndOpen('detect/other.txt', other), 'plaintext');
  });

  it('is unchanged when the setting turns detection off', async () => {
    await setSetting('cloudhsm.detectLogFiles', false);
    await assertLanguageStays(await writeAndOpen('detect/off.log', audit), 'log');
  });

  it('is unchanged for a Markdown file that contains audit events', async () => {
    await assertLanguageStays(
      await writeAndOpen('detect/quoted.md', `# Log\n\n${audit}`),
      'markdown',
    );
  });

  it('is not detected again once the user has chosen another one', async () => {
    const uri = await writeWorkspaceFile('detect/chosen.log', audit);
    const open = async (): Promise<vscode.TextDocument> => {
      // Avoid openTextDocument, which holds a document for minutes.
      await vscode.commands.executeCommand('vscode.open', uri);
      const document = vscode.window.activeTextEditor?.document;
      assert.equal(document?.uri.toString(), uri.toString());
      return document;
    };
    const document = await open();
    await waitForAuditLanguage(document);
    await vscode.languages.setTextDocumentLanguage(document, 'log');
    await assertLanguageStays(document, 'log');

    await closeEditors();
    await until('the document is closed', () => document.isClosed);
    await assertLanguageStays(await open(), 'log');
  });

  it('is detected again when a file is closed and reopened', async () => {
    const uri = await writeWorkspaceFile('detect/again.log', audit);
    for (let times = 0; times < 2; times++) {
      await vscode.commands.executeCommand('vscode.open', uri);
      const document = vscode.window.activeTextEditor?.document;
      assert.equal(document?.uri.toString(), uri.toString());
      await waitForAuditLanguage(document);
      await closeEditors();
      await until('the document is closed', () => document.isClosed);
    }
  });

  it('is unchanged when files.associations matches the file', async () => {
    await setSetting('files.associations', { '*.device.log': 'log', '**/kept/*.txt': 'plaintext' });
    await assertLanguageStays(await writeAndOpen('detect/hsm.device.log', audit), 'log');
    await assertLanguageStays(await writeAndOpen('detect/kept/hsm.txt', audit), 'plaintext');
    await waitForAuditLanguage(await writeAndOpen('detect/hsm.log', audit));
  });

  it('is detected again after each change of files.associations', async () => {
    const document = await writeAndOpen('detect/reset.log', audit);
    await waitForAuditLanguage(document);
    for (const associations of [{ '*.tcc': 'cpp' }, { '*.log': 'ini' }, undefined]) {
      await setSetting('files.associations', associations);
      if (associations?.['*.log'] !== undefined) await assertLanguageStays(document, 'ini');
      else {
        await sleep(settleMs);
        await waitForAuditLanguage(document);
      }
    }
  });

  it('stays the one chosen after a change of files.associations', async () => {
    const document = await writeAndOpen('detect/later.log', audit);
    await waitForAuditLanguage(document);
    await setSetting('files.associations', { '*.tcc': 'cpp' });
    await sleep(settleMs);
    await waitForAuditLanguage(document);
    await vscode.languages.setTextDocumentLanguage(document, 'log');
    await assertLanguageStays(document, 'log');
    await setSetting('files.associations', undefined);
    await assertLanguageStays(document, 'log');
  });

  it('is the audit log language for *.hsmaudit, even if the file is empty', async () => {
    assert.equal((await writeAndOpen('detect/empty.hsmaudit', '')).languageId, auditLanguage);
  });

  it('is detected by the first line when VS Code does not know the file extension', async () => {
    assert.equal((await writeAndOpen('detect/export.hsm1', audit)).languageId, auditLanguage);
    assert.equal((await writeAndOpen('detect/no-extension', audit)).languageId, auditLanguage);
    assert.notEqual((await writeAndOpen('detect/export.hsm2', other)).languageId, auditLanguage);
  });
});
