import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { joinMessages } from '../../../src/sources/model/storedEvents';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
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
} from '../openDocuments';

const connection = 'pages';
const logGroup = '/aws/cloudhsm/cluster-pages';
const stream = 'hsm-pages';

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

describe('large pages of older events in a raw stream', () => {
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
    await closeEditors();
    await forgetLargeLogs();
  });
  after(async () => {
    await resetSettings();
    await endpoint.stop();
  });

  it('keep the place in every editor, and are not inserted above many lines, which stalls the host', async () => {
    endpoint.store.seed(logGroup, stream, stored);
    const uri = streamUri({ connection, logGroup, stream });
    const openOlder = () => vscode.commands.executeCommand('cloudhsm.openOlderEvents', uri);
    const document = await vscode.workspace.openTextDocument(uri);
    const atTop = await showLine(document, 0);
    const beside = await vscode.window.showTextDocument(document, vscode.ViewColumn.Two);
    beside.selections = [
      new vscode.Selection(512, 9, 500, 2),
      new vscode.Selection(520, 1, 520, 1),
    ];
    beside.revealRange(beside.selection, vscode.TextEditorRevealType.AtTop);
    await until('it has scrolled', () => beside.visibleRanges[0]!.start.line > 400);
    const places = () => [atTop, beside].map(describePlace);
    const before = places();

    const { lineCount } = document;
    await openOlder();
    await until('the first older page is here', () => document.lineCount > lineCount);
    await waitForWindow();
    assert.deepEqual(places(), before);

    const linesBelow: number[] = [];
    const listener = vscode.workspace.onDidChangeTextDocument((event) => {
      for (const { range, text } of event.document === document ? event.contentChanges : [])
        linesBelow.push(document.lineCount - range.start.line - text.split('\n').length);
    });
    await Promise.all([openOlder(), openOlder()]);
    const whole = joinMessages(stored);
    await until('the document has the stored text', () => document.getText() === whole);
    listener.dispose();
    await waitForWindow();
    assert.deepEqual(places(), before);
    assert.ok(linesBelow.length > 0 && Math.max(...linesBelow) <= 1, linesBelow.join());
    const bytes = await vscode.workspace.fs.readFile(uri);
    assert.ok(Buffer.from(whole).equals(bytes), 'the file differs from the stored text');
  });
});
