import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { hourMs, msToUsecs } from '../../../src/log/time/units';
import { clusterUri } from '../../../src/vscode/addresses/explorerAddress';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { labHsm } from '../../fixtures/labStreams';
import { restorePrompts, stubPrompt } from '../answers';
import { loginOf } from '../auditTexts';
import {
  activateExtension,
  activeEditor,
  closeEditors,
  decodedUri,
  resetSettings,
  setSetting,
  showLine,
  until,
  waitForWindow,
} from '../openDocuments';

const connection = 'again';
/** More than a page, and over more time than the first steps of a fetch cover. */
const cachedEvents = 3600;
const intervalMs = 10_000;
const { executeCommand } = vscode.commands;

function countEvents(text: string): number {
  return text.match(/^\d{4}-/gm)?.length ?? 0;
}

describe('trying again in the decoded text of a cached cluster', () => {
  let endpoint: Endpoint;
  /** VS Code keeps documents for minutes, so each test has a cluster of its own. */
  let clusters = 0;
  let uri: vscode.Uri;
  /** Called before each request for events is answered. */
  let onRead: ((endMs: number) => void) | undefined;
  const readText = async (): Promise<string> =>
    Buffer.from(await vscode.workspace.fs.readFile(uri)).toString();

  beforeEach('show the cached events, of which CloudWatch has two more', async () => {
    await activateExtension();
    endpoint = await startEndpoint({
      onRequest: ({ operation, input }) => {
        if (operation === 'GetLogEvents')
          onRead?.((input as { endTime?: number }).endTime ?? Infinity);
      },
    });
    await setSetting('cloudhsm.connections', [
      { name: connection, region: 'us-east-1', endpoint: endpoint.url },
    ]);
    const logGroup = `/aws/cloudhsm/cluster-again${++clusters}`;
    const startMs = Date.now() - (cachedEvents + 2) * intervalMs;
    const entries = Array.from({ length: cachedEvents + 2 }, (_, sequence) => {
      const timestamp = startMs + sequence * intervalMs;
      const usecs = BigInt(msToUsecs(timestamp));
      return { timestamp, message: loginOf(`user${sequence}`, { sequence, usecs }) };
    });
    endpoint.store.seed(logGroup, labHsm(1), entries.slice(0, cachedEvents));
    uri = decodedUri(clusterUri(connection, logGroup));
    await executeCommand('cloudhsm.openAsText', uri);
    await closeEditors();
    endpoint.store.seed(logGroup, labHsm(1), entries.slice(cachedEvents));
    const allow = endpoint.faults.add({ kind: 'accessDenied' });
    await executeCommand('cloudhsm.openAsText', uri);
    await until('the text has a note', () =>
      activeEditor().document.getText().includes('Not read'),
    );
    allow();
  });
  afterEach(async () => {
    onRead = undefined;
    restorePrompts();
    await closeEditors();
    await resetSettings();
    await endpoint.stop();
  });

  it('keeps every event until all have arrived', async () => {
    const texts: Promise<string>[] = [];
    onRead = () => {
      const text = readText();
      texts.push(text);
      endpoint.faults.add({ kind: 'latency', milliseconds: 0, until: text }, { next: 1 });
    };
    await executeCommand('cloudhsm.openNewerEvents');
    const counts = (await Promise.all(texts)).map(countEvents);
    assert.deepEqual([...new Set(counts)], [cachedEvents]);
    assert.equal(countEvents(await readText()), cachedEvents + 2);
  });

  it('keeps the cursor on its event, and the same events on screen', async () => {
    const { document } = activeEditor();
    const editor = await showLine(document, 100);
    editor.revealRange(editor.selection, vscode.TextEditorRevealType.InCenter);
    await waitForWindow();
    const readPlace = (): string =>
      [editor.selection.active.line, editor.visibleRanges[0]?.start.line ?? 0]
        .map((line) => /user\d+/.exec(document.lineAt(line).text))
        .join();
    const before = readPlace();
    await executeCommand('cloudhsm.openNewerEvents');
    await until('the note is gone', () => !document.getText().includes('Not read'));
    await until(`the cursor and the top line are at ${before}`, () => readPlace() === before);
  });

  it('changes only the note if it fails halfway, and succeeds later', async () => {
    stubPrompt('showErrorMessage', () => undefined);
    onRead = (endMs) => {
      if (endMs < Date.now() - hourMs) endpoint.faults.add({ kind: 'expiredToken' }, { next: 1 });
    };
    await executeCommand('cloudhsm.openNewerEvents');
    const text = await readText();
    assert.equal(countEvents(text), cachedEvents);
    assert.match(text, /^! Not up to date\..*expired/m);
    onRead = undefined;
    await executeCommand('cloudhsm.openNewerEvents');
    assert.equal(countEvents(await readText()), cachedEvents + 2);
    assert.doesNotMatch(await readText(), /^!/m);
  });
});
