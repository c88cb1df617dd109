import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { parseDecodedUri } from '../../../src/vscode/addresses/decodedAddress';
import type { LogStream } from '../../../src/sources/model/logGroup';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { hoverAt } from '../hovers/hovers';
import {
  activateExtension,
  activeEditor,
  closeEditors,
  showLine,
  until,
  waitForWindow,
} from '../openDocuments';
import { messages, shownEvents, storedStreams, type StoredStream } from '../storedStreams';

async function rejects(what: Thenable<unknown>, message: RegExp): Promise<void> {
  await assert.rejects(Promise.resolve(what), (error: unknown) => {
    assert.ok(error instanceof Error);
    assert.match(error.message, message);
    return true;
  });
}

describe('a stream of the sample, opened by its address', () => {
  let streams: readonly StoredStream[];
  let longest: StoredStream;
  let uri: vscode.Uri;
  /** How many events a stream opens with. */
  let pageSize: number;

  before(async () => {
    await activateExtension();
    streams = await storedStreams(new SampleSource());
    longest = streams.reduce((one, other) =>
      other.events.length > one.events.length ? other : one,
    );
    uri = longest.uri('sample');
    pageSize = await firstPageSize(longest.stream);
  });
  afterEach(closeEditors);

  it('has an address made of connection, log group and stream', () => {
    assert.match(
      uri.toString(),
      /^cloudhsm-log:\/sample\/aws\/cloudhsm\/cluster-\w+\/hsm-\w+\.hsmaudit$/,
    );
  });

  it('opens at the address that a tab of version 0.14.0 saved', async () => {
    const saved = vscode.Uri.parse(
      'cloudhsm-log:/sample/aws/cloudhsm/cluster-sampledemo2/hsm-a4tzqk7wnme.hsmaudit',
    );
    const stored = streams.find((one) => one.uri('sample').toString() === saved.toString());
    assert.ok(stored);
    const document = await vscode.workspace.openTextDocument(saved);
    assert.equal(shownEvents(document).at(-1), messages(stored.events).at(-1));
  });

  it('shows its newest events in the audit log language', async () => {
    for (const { uri: address, events } of streams) {
      const document = await vscode.workspace.openTextDocument(address('sample'));
      assert.equal(document.languageId, 'cloudhsm-audit');
      // VS Code may have kept the document of another suite, which loaded older events.
      await vscode.commands.executeCommand('cloudhsm.reloadStream', document.uri);
      await until('one page is shown', () => shownEvents(document).length <= pageSize);
      assert.deepEqual(shownEvents(document), messages(events.slice(-pageSize)));
    }
  });

  it('has hovers', async () => {
    const document = await vscode.workspace.openTextDocument(uri);
    const hover = await hoverAt(document, new vscode.Position(0, 2));
    assert.match(hover?.visibleText ?? '', /^Time /);
  });

  it('cannot be written, renamed or deleted', async () => {
    const { fs } = vscode.workspace;
    assert.equal(fs.isWritableFileSystem('cloudhsm-log'), false);
    assert.equal(fs.isWritableFileSystem('cloudhsm-decoded'), false);
    const before = await fs.readFile(uri);
    await rejects(fs.writeFile(uri, new Uint8Array([1])), /./);
    await rejects(fs.delete(uri), /./);
    await rejects(fs.rename(uri, uri.with({ path: `${uri.path}2` })), /./);
    await rejects(fs.createDirectory(uri.with({ path: '/sample/new' })), /./);
    assert.deepEqual(await fs.readFile(uri), before);
    const { permissions, size } = await fs.stat(uri);
    assert.equal(permissions, vscode.FilePermission.Readonly);
    assert.equal(size, before.length);
  });

  it('prepends each page of older events until the stream is complete', async () => {
    assert.ok(longest.events.length > pageSize, 'the sample has no stream of two pages');
    const document = await vscode.workspace.openTextDocument(uri);
    const editor = await showLine(document, 20);
    const line = document.lineAt(20).text;
    for (let shown = pageSize; shown < longest.events.length;) {
      shown = Math.min(shown + pageSize, longest.events.length);
      await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
      await until('older events are here', () => shownEvents(document).length === shown);
      assert.deepEqual(shownEvents(document), messages(longest.events.slice(-shown)));
    }
    // VS Code reports the moved cursor after the text.
    await until('the cursor has moved down with its line', () => editor.selection.active.line > 20);
    await waitForWindow();
    assert.equal(document.lineAt(editor.selection.active.line).text, line, 'the cursor moved');
    assert.equal(document.isDirty, false);

    const whole = document.getText();
    await vscode.commands.executeCommand('cloudhsm.openOlderEvents', uri);
    assert.equal(document.getText(), whole);
  });

  it('opens the decoded view at the event under the cursor, and goes back to it', async () => {
    const document = await vscode.workspace.openTextDocument(uri);
    const events = shownEvents(document);
    const [first = '', second = ''] = events;
    const inSecond = document.positionAt(document.getText().indexOf(second)).line + 3;
    await showLine(document, inSecond);
    await vscode.commands.executeCommand('cloudhsm.openAsText');

    const decoded = activeEditor();
    assert.equal(decoded.document.languageId, 'cloudhsm-decoded');
    assert.equal(decoded.document.lineCount, events.length + 2, 'a header, and the last line end');
    const { line } = decoded.selection.active;
    assert.equal(line, 2);
    assert.ok(decoded.document.lineAt(line).text.includes(sequenceOf(second)));
    assert.ok(decoded.document.lineAt(line - 1).text.includes(sequenceOf(first)));
    assert.ok(decoded.document.lineAt(line).text.includes(longest.stream.name));

    await vscode.commands.executeCommand('cloudhsm.goToRawEvent');
    const raw = activeEditor();
    assert.equal(raw.document.uri.toString(), uri.toString());
    assert.equal(raw.document.offsetAt(raw.selection.active), document.getText().indexOf(second));
  });

  it('goes from every line of the decoded view to its own event', async () => {
    const document = await vscode.workspace.openTextDocument(uri);
    const events = shownEvents(document);
    await showLine(document, 0);
    await vscode.commands.executeCommand('cloudhsm.openAsText');
    const decoded = activeEditor().document;
    for (const line of [1, 7, 50, events.length]) {
      await showLine(decoded, line);
      await vscode.commands.executeCommand('cloudhsm.goToRawEvent');
      const { document: raw, selection } = activeEditor();
      const text = raw.getText().slice(raw.offsetAt(selection.active));
      assert.ok(text.startsWith(events[line - 1]!), `line ${line}`);
    }
  });

  it('keeps its decoded view up to date', async () => {
    const document = await vscode.workspace.openTextDocument(uri);
    await showLine(document, 0);
    await vscode.commands.executeCommand('cloudhsm.openAsText');
    const decoded = activeEditor().document;
    const before = decoded.lineCount;
    const shown = shownEvents(document).length;
    await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
    const more = Math.min(pageSize, longest.events.length - shown);
    await until('older events are here', () => decoded.lineCount === before + more);
  });

  it('keeps its decoded view linked to the raw events after a change of language', async () => {
    const document = await vscode.workspace.openTextDocument(uri);
    await showLine(document, 0);
    await vscode.commands.executeCommand('cloudhsm.openAsText');
    const { document: decoded } = activeEditor();
    await vscode.languages.setTextDocumentLanguage(decoded, 'plaintext');
    await vscode.languages.setTextDocumentLanguage(decoded, 'cloudhsm-decoded');
    await showLine(decoded, 3);
    await vscode.commands.executeCommand('cloudhsm.goToRawEvent');
    assert.equal(activeEditor().document.uri.toString(), uri.toString());
    assert.ok(activeEditor().selection.active.line > 0);
  });

  it('explains the cells of its decoded view on hover', async () => {
    const document = await vscode.workspace.openTextDocument(uri);
    await showLine(document, 0);
    await vscode.commands.executeCommand('cloudhsm.openAsText');
    const decoded = activeEditor().document;
    const { text } = decoded.lineAt(1);
    const hoverTextOf = async (cell: string): Promise<string> => {
      const hover = await hoverAt(decoded, new vscode.Position(1, text.indexOf(cell) + 1));
      assert.equal(hover && decoded.getText(hover.range), cell);
      return hover?.visibleText ?? '';
    };
    const [
      time = '',
      outcome = '',
      meaning = '',
      ,
      subject = '',
      opcode = '',
      response = '',
      ,
      sequence = '',
    ] = text.split(/ {2,}/);
    assert.match(await hoverTextOf(time), /^Time .*\n[^]*in UTC/);
    assert.match(await hoverTextOf(sequence), /^Sequence number /);
    assert.match(await hoverTextOf(opcode), /^.+ · CN_/);
    assert.match(await hoverTextOf(meaning), /^.+ · CN_/);
    assert.match(await hoverTextOf(outcome), /^Succeeded /);
    assert.match(await hoverTextOf(response), /^Succeeded /);
    if (subject !== '-')
      assert.match(await hoverTextOf(subject), /^(User name|Private|Public|Key)/);
    assert.equal(await hoverAt(decoded, new vscode.Position(0, 2)), undefined);
  });

  it('fails with a readable error if the sample has no such stream', async () => {
    const gone = uri.with({ path: uri.path.replace(/hsm-\w+/, 'hsm-nothere') });
    await rejects(
      vscode.workspace.openTextDocument(gone),
      /The sample has no log ".*hsm-nothere"\. Refresh the list\./,
    );
  });

  it('has no decoded view for a malformed address', async () => {
    const broken = vscode.Uri.from({ scheme: 'cloudhsm-decoded', path: '/a', query: ':' });
    assert.equal(parseDecodedUri(broken), undefined);
    await vscode.workspace.fs.stat(broken); // it is a folder
  });

  it('fails with a readable error if its connection does not exist', async () => {
    await rejects(
      vscode.workspace.openTextDocument(longest.uri('nowhere')),
      /There is no connection "nowhere"\. Add it, or open the log from another one\./,
    );
  });
});

/** The size of the sample's first page. */
async function firstPageSize(stream: LogStream): Promise<number> {
  for await (const { events } of new SampleSource().read(stream, { direction: 'older' })) {
    return events.length;
  }
  return 0;
}

function sequenceOf(event: string): string {
  return /Sequence No\s*: (0x[0-9a-f]+)/.exec(event)?.[1] ?? 'no sequence number';
}
