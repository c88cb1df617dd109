import * as assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import * as vscode from 'vscode';
import { clusterUri } from '../../../src/vscode/addresses/explorerAddress';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { restorePrompts, stubPrompt } from '../answers';
import {
  activateExtension,
  activeEditor,
  closeEditors,
  decodedUri,
  resetSettings,
  setSetting,
  until,
  writeWorkspaceFile,
} from '../openDocuments';
import { isStartCheck } from './startChecks';
import { shownEvents } from '../storedStreams';

const connection = 'owned';
const pageSize = 20;
const run = (command: string, ...args: readonly unknown[]) =>
  vscode.commands.executeCommand(command, ...args);

describe('the fetched events of a text tab', () => {
  let endpoint: Endpoint;
  let other: Endpoint;
  /** VS Code keeps documents for minutes, so each test has a cluster of its own. */
  let clusters = 0;
  let logGroup: string;
  let raw: vscode.Uri;
  let entries: ReturnType<typeof labEntries>;
  let delivered: number;
  /** Called while the next read of events is under way. */
  let onRead: (() => unknown) | undefined;

  const connect = (to: Endpoint | undefined): Promise<void> =>
    setSetting(
      'cloudhsm.connections',
      to ? [{ name: connection, region: 'us-east-1', endpoint: to.url }] : [],
    );
  const deliver = (count: number): void =>
    endpoint.store.seed(logGroup, labHsm(1), entries.slice(delivered, (delivered += count)));
  const countReads = ({ requests } = endpoint): number =>
    requests.filter(({ operation }) => operation.endsWith('LogEvents')).length;
  /** A short first page is followed by a request that asks whether it was the only one. */
  const waitForStartCheck = () => until('the start is asked for', () => countReads() >= 2);
  const countDecoded = (): number =>
    activeEditor()
      .document.getText()
      .match(/^\d{4}-/gm)?.length ?? 0;
  const readText = async (uri: vscode.Uri): Promise<string> =>
    Buffer.from(await vscode.workspace.fs.readFile(uri)).toString();

  beforeEach(async () => {
    await activateExtension();
    [endpoint, other] = await Promise.all([
      startEndpoint({
        pageLimits: { events: pageSize },
        onRequest: ({ operation }) => {
          if (!operation.endsWith('LogEvents')) return;
          onRead?.();
          onRead = undefined;
        },
      }),
      startEndpoint(),
    ]);
    logGroup = `/aws/cloudhsm/cluster-owned${++clusters}`;
    raw = streamUri({ connection, logGroup, stream: labHsm(1) });
    entries = labEntries(Date.now() - 600_000, 300);
    delivered = 0;
    await connect(endpoint);
  });
  afterEach(async () => {
    restorePrompts();
    await closeEditors();
    await resetSettings();
    await Promise.all([endpoint.stop(), other.stop()]);
  });

  /** Opens a cluster as text, closes it, and returns its address. */
  async function openAndCloseText(): Promise<vscode.Uri> {
    deliver(6);
    const uri = decodedUri(clusterUri(connection, logGroup));
    await run('cloudhsm.openAsText', uri);
    await closeEditors();
    return uri;
  }

  it('stay as they are, without a request, when a closed tab is read after its connection has changed', async () => {
    const text = await openAndCloseText();
    await vscode.window.showTextDocument(raw);
    const before = [await readText(raw), await readText(text)];
    await closeEditors();
    for (const next of [undefined, other]) {
      await connect(next);
      assert.deepEqual([await readText(raw), await readText(text)], before);
    }
    assert.equal(countReads(other), 0);
  });

  it('are fetched again for a decoded text that was closed during a read', async () => {
    const uri = await openAndCloseText();
    const resume = endpoint.faults.add({ kind: 'latency', milliseconds: 3_600_000 });
    const before = endpoint.requests.length;
    const opening = run('vscode.open', uri);
    await until('a request is under way', () => endpoint.requests.length > before);
    const reading = readText(uri);
    await closeEditors();
    assert.equal((await reading).match(/^\d{4}-/gm)?.length, 6);
    await opening;
    resume();
    deliver(2);
    await run('vscode.open', uri);
    await until('the newest events are shown', () => countDecoded() === 8);
  });

  it('say that they are not up to date if a decoded text is opened again and cannot be read', async () => {
    const uri = await openAndCloseText();
    await connect(undefined);
    await run('vscode.open', uri);
    await until('the text has a notice', () =>
      activeEditor().document.getText().includes('Not up to date. There is no connection'),
    );
    assert.equal(countDecoded(), 6);
  });

  it('give no evidence if they could not be read again with other settings', async () => {
    const uri = await openAndCloseText();
    await connect(other);
    await run('vscode.open', uri);
    await until('the text has a notice', () =>
      activeEditor().document.getText().includes('Not up to date.'),
    );
    let refusal = '';
    stubPrompt('showErrorMessage', (message: string) => void (refusal = message));
    stubPrompt('showWarningMessage', () => undefined);
    await run('cloudhsm.exportEvidence');
    assert.match(refusal, /^Nothing was written\. Log group .* does not exist/);
  });

  it('all stay when a decoded text is closed and opened again', async () => {
    deliver(2 * pageSize);
    const uri = decodedUri(raw);
    await vscode.window.showTextDocument(await vscode.workspace.openTextDocument(uri));
    await run('cloudhsm.openOlderEvents', raw);
    await until('all are shown', () => countDecoded() === 2 * pageSize);
    await closeEditors();
    deliver(1);
    await run('vscode.open', uri);
    await until('the new one is shown too', () => countDecoded() === delivered);
  });

  it('are not described by other lines while a command fetches pages for a decoded text', async () => {
    deliver(6 * pageSize);
    const { document } = await vscode.window.showTextDocument(decodedUri(raw));
    const describeLine = async (): Promise<string> =>
      JSON.stringify(
        await run('vscode.executeDefinitionProvider', document.uri, new vscode.Position(3, 1)),
      );
    await until('the line leads to its event', async () => (await describeLine()) !== '[]');
    await waitForStartCheck();
    const release = endpoint.faults.hold({ operation: 'GetLogEvents', after: 1 });
    const before = countReads();
    stubPrompt('showInputBox', () => String(entries[0]!.timestamp));
    const going = run('cloudhsm.goToTime');
    await until('the second page is asked for', () => countReads() === before + 2);
    const described = await describeLine();
    // VS Code may have read the text again by itself.
    const hasCaughtUp = countDecoded() > pageSize;
    release();
    await going;
    assert.ok(described === '[]' || hasCaughtUp, described);
  });

  it('follow their stream on either side of a comparison', async () => {
    deliver(6);
    const text = decodedUri(raw);
    const file = await writeWorkspaceFile('owned/notes.txt', 'Notes\n');
    for (const sides of [
      [text, file],
      [file, text],
    ]) {
      await run('vscode.diff', ...sides);
      const document = await vscode.workspace.openTextDocument(text);
      deliver(2);
      await run('cloudhsm.openNewerEvents', raw);
      await until('the text has grown', () => document.lineCount === delivered + 2);
      await closeEditors();
    }
  });

  it('all stay when an edit of the connection is undone, even after a reload has failed', async () => {
    deliver(2 * pageSize);
    await vscode.window.showTextDocument(raw);
    await run('cloudhsm.openOlderEvents');
    await connect(other);
    stubPrompt('showErrorMessage', () => undefined);
    await run('cloudhsm.reloadStream');
    await connect(endpoint);
    assert.doesNotMatch(await readText(decodedUri(raw)), /Not up to date/);
    deliver(1);
    await run('cloudhsm.openNewerEvents');
    await until('all are shown', () => shownEvents(activeEditor().document).length === delivered);
  });

  it('leave out a page that arrives after the connection was edited', async () => {
    deliver(3 * pageSize);
    await vscode.window.showTextDocument(raw);
    await waitForStartCheck();
    const release = endpoint.faults.hold();
    stubPrompt('showErrorMessage', () => undefined);
    onRead = () => connect(other).then(release);
    await run('cloudhsm.openOlderEvents');
    assert.equal(shownEvents(activeEditor().document).length, pageSize);
    await connect(endpoint);
    for (let page = 0; page < 2; page++) await run('cloudhsm.openOlderEvents');
    await until('all are shown', () => shownEvents(activeEditor().document).length === delivered);
  });

  for (const kind of ['raw', 'decoded'] as const) {
    it(`reach a ${kind} text in one change when a command goes to an older time`, async () => {
      deliver(6 * pageSize);
      const editor = await vscode.window.showTextDocument(kind === 'raw' ? raw : decodedUri(raw));
      const { document } = editor;
      await setTimeout(2000); // VS Code reads a text again when its tab has just opened
      let changes = 0;
      const counting = vscode.workspace.onDidChangeTextDocument((event) => {
        if (event.document === document && event.contentChanges.length > 0) changes++;
      });
      const wanted = 2 * pageSize + 2;
      stubPrompt('showInputBox', () => String(entries[wanted]!.timestamp));
      const countPages = () => countReads() - endpoint.requests.filter(isStartCheck).length;
      const before = countPages();
      await run('cloudhsm.goToTime');
      counting.dispose();
      assert.deepEqual([countPages() - before, changes], [3, 1]);
      const { line } = editor.selection.active;
      const atCursor = document.getText(
        new vscode.Range(line, 0, line + (kind === 'raw' ? 2 : 1), 0),
      );
      assert.match(atCursor, new RegExp(`0x${wanted.toString(16)}\\b`));
    });
  }
});
