import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { decodedViewUri } from '../../../src/vscode/addresses/decodedAddress';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { loginOf, someTimeUsecs } from '../auditTexts';
import {
  activateExtension,
  activeEditor,
  closeEditors,
  resetSettings,
  setSetting,
  waitForWindow,
  showLine,
  until,
  decodedUri,
} from '../openDocuments';

const connection = 'cursors';
const logGroup = '/aws/cloudhsm/cluster-cursors';
/** More than the first page. */
const count = 700;

describe('the cursor stays on its event when older events are loaded above it', () => {
  let endpoint: Endpoint;

  before(async () => {
    await activateExtension();
    endpoint = await startEndpoint();
    // The newest page of one reaches much further back than that of the other.
    for (const [name, seconds] of [
      ['hsm-quiet', 7],
      ['hsm-busy', 2],
    ] as const) {
      endpoint.store.seed(
        logGroup,
        name,
        Array.from({ length: count }, (_, sequence) => {
          const offsetMs = (sequence - count) * seconds * 1000;
          return {
            timestamp: Number(someTimeUsecs / 1000n) + offsetMs,
            message: loginOf(`${name}-${sequence}`, {
              sequence,
              usecs: someTimeUsecs + BigInt(offsetMs) * 1000n,
              ...(sequence % 3 === 0 ? { opcode: { name: 'CN_LOGOUT', code: 0xe } } : {}),
            }),
          };
        }),
      );
    }
    await setSetting('cloudhsm.connections', [
      { name: connection, region: 'us-east-1', endpoint: endpoint.url },
    ]);
  });
  afterEach(closeEditors);
  after(async () => {
    await resetSettings();
    await endpoint.stop();
  });

  /** The user name at the cursor, which identifies the event. */
  function userAt({ document, selection }: vscode.TextEditor): string | undefined {
    const from = selection.active.line;
    const text = document.getText(new vscode.Range(from, 0, from + 12, 0));
    return /hsm-(?:quiet|busy)-\d+/.exec(text)?.[0];
  }

  async function assertCursorStays(view: vscode.Uri, at: number): Promise<void> {
    // The command also updates a document that VS Code has kept from an earlier test.
    await vscode.commands.executeCommand('cloudhsm.openAsText', view);
    const { document } = activeEditor();
    const editor = await showLine(document, at);
    const user = userAt(editor);
    assert.ok(user, 'there is no event');
    const before = document.lineCount;
    await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
    await until('older events are here', () => document.lineCount > before);
    await waitForWindow();
    assert.equal(userAt(editor), user, 'the cursor moved');
    await vscode.commands.executeCommand('cloudhsm.goToRawEvent');
    assert.notEqual(activeEditor().document, document);
    assert.equal(userAt(activeEditor()), user, 'the raw event is another one');
    await vscode.window.showTextDocument(document);
    await waitForWindow();
    assert.equal(userAt(activeEditor()), user);
  }

  const address = (stream: string): vscode.Uri => streamUri({ connection, logGroup, stream });
  /** Reloads the streams, so that each holds only its newest page. */
  async function reloadStreams(...streams: readonly string[]): Promise<readonly vscode.Uri[]> {
    const uris = streams.map(address);
    for (const uri of uris) await vscode.commands.executeCommand('cloudhsm.reloadStream', uri);
    return uris;
  }

  for (const at of [1, 50]) {
    it(`in the decoded view of one stream: line ${at}`, async () => {
      const [uri] = await reloadStreams('hsm-busy');
      await assertCursorStays(decodedUri(uri!), at);
    });
  }

  it('in a filtered view', async () => {
    const [uri] = await reloadStreams('hsm-busy');
    await assertCursorStays(decodedUri(uri!, 'opcode:CN_LOGOUT'), 20);
  });

  for (const at of [60, 199]) {
    it(`in a merged view, where older events are also inserted in between: line ${at}`, async () => {
      const sources = await reloadStreams('hsm-quiet', 'hsm-busy');
      await assertCursorStays(decodedViewUri({ sources, search: '' }), at);
    });
  }
});
