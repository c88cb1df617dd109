import * as assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import * as vscode from 'vscode';
import { joinMessages } from '../../../src/sources/model/storedEvents';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { restorePrompts, stubPrompt } from '../answers';
import { loginOf, someTimeUsecs } from '../auditTexts';
import {
  activateExtension,
  closeEditors,
  forgetLargeLogs,
  resetSettings,
  setSetting,
  showLine,
  until,
  waitForWindow,
  writeAndOpen,
  writeWorkspaceFile,
} from '../openDocuments';
import { isStartCheck } from './startChecks';

const connection = 'pages';
const logGroup = '/aws/cloudhsm/cluster-pages';

let streamCount = 0;
/** VS Code keeps a stream's document for minutes, so a second try needs another stream. */
const newStream = (): string => `hsm-pages${++streamCount}`;

/** The first page, two full ones and a part of another. */
const stored = Array.from({ length: 7000 }, (_, sequence) => ({
  timestamp: Number(someTimeUsecs / 1000n) + sequence * 1000,
  message: loginOf(`user${sequence}`, {
    sequence,
    usecs: someTimeUsecs + BigInt(sequence) * 1_000_000n,
  }),
}));

/** Counts lines from the end, so that prepended ones do not change it. */
function describePlace({ document, selections, visibleRanges }: vscode.TextEditor) {
  const fromEnd = ({ line, character }: vscode.Position) => [document.lineCount - line, character];
  return {
    top: fromEnd(visibleRanges[0]!.start),
    selections: selections.map(({ anchor, active }) => [fromEnd(anchor), fromEnd(active)]),
  };
}

/** Scrolls to the middle of the first page, and selects there. */
async function moveToMiddle(editor: vscode.TextEditor): Promise<void> {
  editor.selections = [new vscode.Selection(512, 9, 500, 2), new vscode.Selection(520, 1, 520, 1)];
  editor.revealRange(editor.selection, vscode.TextEditorRevealType.AtTop);
  await until('it has scrolled', () => editor.visibleRanges[0]!.start.line > 400);
  await waitForWindow();
}

/** The extension asks the window where a new editor is, and then moves it. */
async function waitForMoves(): Promise<void> {
  await waitForWindow();
  await waitForWindow();
}

describe('pages of older events in a raw stream', () => {
  let endpoint: Endpoint;

  before(async () => {
    await activateExtension();
    endpoint = await startEndpoint();
    await setSetting('cloudhsm.connections', [
      { name: connection, region: 'us-east-1', endpoint: endpoint.url },
    ]);
    // A lens that comes or goes shifts the lines below it.
    await setSetting('editor.codeLens', false);
  });
  afterEach(async () => {
    restorePrompts();
    await closeEditors();
    await forgetLargeLogs();
  });
  after(async () => {
    await resetSettings();
    await endpoint.stop();
  });

  it('keep the place in every editor, and are not inserted above many lines, which stalls the host', async () => {
    const stream = newStream();
    endpoint.store.seed(logGroup, stream, stored);
    const uri = streamUri({ connection, logGroup, stream });
    const openOlder = () => vscode.commands.executeCommand('cloudhsm.openOlderEvents', uri);
    const document = await vscode.workspace.openTextDocument(uri);
    const atTop = await showLine(document, 0);
    const beside = await vscode.window.showTextDocument(document, vscode.ViewColumn.Two);
    await moveToMiddle(beside);
    const places = () => [atTop, beside].map(describePlace);
    const before = places();

    const { lineCount } = document;
    await openOlder();
    await until('the first older page is here', () => document.lineCount > lineCount);
    await waitForWindow();
    assert.deepEqual(places(), before);

    // The dialog is answered just as the document gets a text without its last byte.
    const copy = await writeWorkspaceFile('pages-copy.log', '');
    const answer = new Promise((resolve) => {
      const once = vscode.workspace.onDidChangeTextDocument((event) => {
        if (event.document !== document) return;
        once.dispose();
        resolve(copy);
      });
    });
    stubPrompt('showSaveDialog', () => answer);
    stubPrompt('showInformationMessage', () => undefined);
    const saving = vscode.commands.executeCommand('workbench.action.files.saveAs');

    const linesBelow: number[] = [];
    const listener = vscode.workspace.onDidChangeTextDocument((event) => {
      for (const { range, text } of event.document === document ? event.contentChanges : [])
        linesBelow.push(document.lineCount - range.start.line - text.split('\n').length);
    });
    await openOlder();
    await openOlder();
    const whole = joinMessages(stored);
    await until('the document has the stored text', () => document.getText() === whole);
    listener.dispose();
    await waitForWindow();
    assert.deepEqual(places(), before);
    assert.ok(linesBelow.length > 0 && Math.max(...linesBelow) <= 1, linesBelow.join());
    const bytes = await vscode.workspace.fs.readFile(uri);
    assert.ok(Buffer.from(whole).equals(bytes), 'the file differs from the stored text');
    await saving;
    const saved = await readFile(copy.fsPath, 'utf8');
    assert.ok(saved !== '' && whole.endsWith(saved), 'the copy does not end as the stored text');
  });

  async function openStream(events: typeof stored): Promise<vscode.TextDocument> {
    const stream = newStream();
    endpoint.store.seed(logGroup, stream, events);
    const uri = streamUri({ connection, logGroup, stream });
    return (await vscode.window.showTextDocument(uri, { preview: false })).document;
  }

  const openOlderIn = ({ uri }: vscode.TextDocument) =>
    vscode.commands.executeCommand('cloudhsm.openOlderEvents', uri);

  function countPageRequests(): number {
    return endpoint.requests.filter((one) => one.operation === 'GetLogEvents' && !isStartCheck(one))
      .length;
  }

  it('are not queued: a press is dropped while one for the same stream runs', async () => {
    const documents = [await openStream(stored), await openStream(stored)];
    const [first, second] = documents as [vscode.TextDocument, vscode.TextDocument];
    const before = countPageRequests();
    await Promise.all([first, first, second, first].map(openOlderIn));
    assert.equal(countPageRequests() - before, 2);
    await openOlderIn(first);
    assert.equal(countPageRequests() - before, 3);
  });

  it('need consent once above 150,000 lines, where a download or the decoded stream is offered', async () => {
    // The first page has 250 events.
    const tall = stored
      .slice(0, 260)
      .map((event) => ({ ...event, message: event.message + '\n'.repeat(600) }));
    const document = await openStream(tall);
    const answers = [undefined, 'Download Stream…', 'Open Older Events', 'Open Stream Decoded'];
    let questions = 0;
    stubPrompt('showWarningMessage', (_text: string, _options: unknown, ...buttons: string[]) => {
      const answer = answers[questions++];
      return buttons.find((button) => button === answer);
    });
    const copy = await writeWorkspaceFile('pages-download.log', '');
    stubPrompt('showSaveDialog', () => copy);
    stubPrompt('showInformationMessage', () => undefined);

    const { lineCount } = document;
    const requests = countPageRequests();
    await openOlderIn(document);
    assert.deepEqual([questions, countPageRequests()], [1, requests]);
    await openOlderIn(document);
    assert.ok(
      (await readFile(copy.fsPath, 'utf8')) === joinMessages(tall),
      'the download is whole',
    );
    assert.equal(document.lineCount, lineCount);

    // The tab must not learn that this page is the last, or the next press would have nothing to ask about.
    const startCheck = { operation: 'GetLogEvents', after: 1, next: 1 };
    endpoint.faults.add({ kind: 'accessDenied' }, startCheck);
    const before = endpoint.requests.length;
    await openOlderIn(document);
    await until('the older page is here', () => document.lineCount > lineCount);
    await until('the start is asked for', () => endpoint.requests.slice(before).some(isStartCheck));
    const beforeLast = countPageRequests();
    await openOlderIn(document);
    assert.deepEqual([questions, countPageRequests()], [3, beforeLast + 1]);

    // This comes last, because the explorer's own requests would be counted too.
    const other = await openStream(tall);
    await openOlderIn(other);
    const { tabGroups } = vscode.window;
    await until(
      'the explorer opens',
      () => tabGroups.activeTabGroup.activeTab?.input instanceof vscode.TabInputCustom,
    );
    assert.deepEqual([questions, other.lineCount], [answers.length, lineCount]);
  });

  /** Hides a stream's tab while its only older page arrives. */
  async function missPage(events = stored.slice(0, 600)) {
    const stream = newStream();
    endpoint.store.seed(logGroup, stream, events);
    const uri = streamUri({ connection, logGroup, stream });
    const document = await vscode.workspace.openTextDocument(uri);
    const editor = await showLine(document, 0);
    await moveToMiddle(editor);
    const before = describePlace(editor);
    await showLine(await writeAndOpen(`${stream}.txt`, 'in front'), 0);
    await vscode.commands.executeCommand('cloudhsm.openOlderEvents', uri);
    const whole = joinMessages(events);
    await until('the older page is here', () => document.getText() === whole);
    return { stream, document, before };
  }

  it('keep the place in a tab that is hidden meanwhile, and move it only once', async () => {
    const { document, before } = await missPage();
    const editor = await vscode.window.showTextDocument(document);
    await until('it is at its place', () => isDeepStrictEqual(describePlace(editor), before));
    await showLine(await writeAndOpen('pages-again.txt', 'in front'), 0);
    const again = await vscode.window.showTextDocument(document);
    await waitForMoves();
    assert.deepEqual(describePlace(again), before);
  });

  it('still move a hidden tab after a gap in them is filled', async () => {
    const late = stored[10]!;
    const { stream, document, before } = await missPage(
      stored.slice(0, 600).filter((event) => event !== late),
    );
    const { lineCount } = document;
    endpoint.store.seed(logGroup, stream, [late]);
    const gap = { from: late.timestamp - 1, to: late.timestamp + 1 };
    await vscode.commands.executeCommand('cloudhsm.fetchGap', document.uri, gap);
    await until('the gap is filled', () => document.lineCount > lineCount);
    const editor = await vscode.window.showTextDocument(document);
    await waitForMoves();
    const drift = Math.abs(describePlace(editor).top[0]! - before.top[0]!);
    assert.ok(drift <= document.lineCount - lineCount, `it is ${drift} lines from its place`);
  });

  it('do not move a hidden tab once a reload has dropped them', async () => {
    const { document, before } = await missPage();
    const { lineCount } = document;
    await vscode.commands.executeCommand('cloudhsm.reloadStream', document.uri);
    await until('the older page is gone', () => document.lineCount < lineCount);
    const editor = await vscode.window.showTextDocument(document);
    await waitForMoves();
    assert.deepEqual(describePlace(editor), before);
  });

  it('do not move a hidden tab that is opened at a line', async () => {
    const { document } = await missPage();
    const selection = new vscode.Range(7, 0, 7, 0);
    const editor = await vscode.window.showTextDocument(document, { selection });
    await waitForMoves();
    assert.equal(editor.selection.active.line, 7);
  });
});
