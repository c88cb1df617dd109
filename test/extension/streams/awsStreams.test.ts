import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { decodedViewUri, parseDecodedUri } from '../../../src/vscode/addresses/decodedAddress';
import { FetchedStream } from '../../../src/vscode/streams/fetchedStream';
import { type StreamStore, LoadedExtents } from '../../../src/vscode/streams/streamStore';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { waitForWindow } from '../../../src/vscode/platform/windowTurn';
import { CloudWatchSource } from '../../../src/sources/cloudwatch/cloudWatchSource';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { auditText } from '../auditTexts';
import { activeEditor, closeEditors, setSetting, until } from '../openDocuments';
import { useSampleEndpoint } from '../sampleEndpoint';
import { messages, shownEvents, type StoredStream } from '../storedStreams';

/** A store that keeps nothing. */
const emptyStore: StreamStore = {
  read: () => Promise.reject(new Error('Nothing was kept.')),
  cachePage: () => Promise.resolve(0),
  extents: new LoadedExtents(
    { get: () => undefined, update: () => Promise.resolve() },
    () => undefined,
  ),
};

const pageSize = 60;
/** No other suite uses this name, so none has left a stream that would be restored. */
const connection = 'paged';

describe('a stream of CloudWatch Logs', () => {
  const sample = useSampleEndpoint({ pageLimits: { events: pageSize } }, connection);
  let endpoint: Endpoint;
  let stored: StoredStream;
  let uri: vscode.Uri;

  before(() => {
    ({ endpoint } = sample());
    stored = sample().streams.reduce((one, other) =>
      other.events.length > one.events.length ? other : one,
    );
    uri = stored.uri(connection);
  });

  it('opens at its newest events, in one request', async () => {
    endpoint.requests.length = 0;
    const document = await vscode.workspace.openTextDocument(uri);
    assert.equal(document.languageId, 'cloudhsm-audit');
    assert.deepEqual(shownEvents(document), messages(stored.events.slice(-pageSize)));
    const [first, ...later] = endpoint.requests.map(({ operation }) => operation);
    assert.equal(first, 'GetLogEvents');
    // The cache checks in the background whether the stream was deleted and created again.
    assert.deepEqual(
      later.filter((one) => one !== 'DescribeLogStreams'),
      [],
    );
  });

  it('is fetched with read-only requests', () => {
    assert.deepEqual(
      endpoint.requests.filter(({ operation }) => !/^(Get|Describe|Filter)/.test(operation)),
      [],
    );
  });

  it('loads older events until it shows every event once, in order', async () => {
    const document = await vscode.workspace.openTextDocument(uri);
    await vscode.window.showTextDocument(document);
    for (let shown = pageSize; shown < stored.events.length;) {
      shown = Math.min(shown + pageSize, stored.events.length);
      await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
      await until(`${shown} events are shown`, () => shownEvents(document).length >= shown);
    }
    assert.deepEqual(shownEvents(document), messages(stored.events));
    const whole = document.getText();
    await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
    assert.equal(document.getText(), whole);
  });

  it('opens decoded, with the name of its HSM on each line', async () => {
    const raw = await vscode.window.showTextDocument(uri);
    const eventCount = shownEvents(raw.document).length;
    await vscode.commands.executeCommand('cloudhsm.openAsText');
    const { document } = activeEditor();
    assert.deepEqual(parseDecodedUri(document.uri)?.sources.map(String), [String(uri)]);
    const [, ...lines] = document.getText().trimEnd().split('\n');
    assert.equal(lines.length, eventCount);
    assert.deepEqual(
      lines.filter((line) => !line.includes(stored.stream.name)),
      [],
    );
  });

  it('opens even if its name has special characters', async () => {
    const name = 'a/b%2F c?d#e&f=ü';
    const message = auditText();
    endpoint.store.seed('/aws/cloudhsm/cluster-odd', name, [{ timestamp: 1, message }]);
    const document = await vscode.workspace.openTextDocument(
      streamUri({ connection, logGroup: '/aws/cloudhsm/cluster-odd', stream: name }),
    );
    assert.deepEqual(shownEvents(document), [message]);
  });

  it('opens as an empty document if it has no events', async () => {
    endpoint.store.seed('/aws/cloudhsm/cluster-odd', 'hsm-empty', []);
    const document = await vscode.workspace.openTextDocument(
      streamUri({ connection, logGroup: '/aws/cloudhsm/cluster-odd', stream: 'hsm-empty' }),
    );
    assert.equal(document.getText(), '');
    await vscode.window.showTextDocument(document);
    await vscode.commands.executeCommand('cloudhsm.openAsText');
    assert.match(activeEditor().document.getText(), /^Time \(UTC\)/);
  });

  it('is read despite empty pages and a brief service failure', async () => {
    endpoint.faults.add({ kind: 'emptyPage' }, { operation: 'GetLogEvents', next: 2 });
    endpoint.faults.add({ kind: 'internalFailure' }, { operation: 'GetLogEvents', next: 1 });
    endpoint.store.seed('/aws/cloudhsm/cluster-odd', 'hsm-shy', [
      { timestamp: 1, message: auditText() },
    ]);
    const document = await vscode.workspace.openTextDocument(
      streamUri({ connection, logGroup: '/aws/cloudhsm/cluster-odd', stream: 'hsm-shy' }),
    );
    assert.equal(shownEvents(document).length, 1);
  });

  for (const [fault, sentence] of [
    ['accessDenied', /do not allow logs:GetLogEvents on \/aws\/cloudhsm\/cluster-\w+\. Ask for/],
    ['expiredToken', /The AWS credentials of the environment have expired\. Put new ones into/],
    ['unrecognizedClient', /AWS does not accept the access key of connection "paged"/],
    ['serviceUnavailable', /reported an internal error\. Try again in a minute/],
  ] as const) {
    it(`fails with a readable error if it cannot be read (${fault})`, async () => {
      endpoint.faults.add({ kind: fault });
      const other = stored.uri(connection).with({ path: uri.path.replace('.hsm', '2.hsm') });
      await assert.rejects(
        Promise.resolve(vscode.workspace.openTextDocument(other)),
        (error: unknown) => {
          assert.ok(error instanceof Error);
          assert.match(error.message, sentence);
          assert.doesNotMatch(error.message, /\n\s+at |Exception|arn:aws/);
          return true;
        },
      );
      await assert.rejects(
        Promise.resolve(vscode.workspace.fs.readFile(other)),
        (error: unknown) => {
          assert.ok(error instanceof vscode.FileSystemError);
          assert.match(error.message, sentence);
          return true;
        },
      );
    });
  }

  it('fails with the names of the stream and log group if it does not exist', async () => {
    const gone = uri.with({ path: uri.path.replace(/hsm-\w+/, 'hsm-gone') });
    await assert.rejects(
      Promise.resolve(vscode.workspace.openTextDocument(gone)),
      /Log stream hsm-gone does not exist in \/aws\/cloudhsm\/cluster-\w+\./,
    );
  });

  it('can be read again after a failure', async () => {
    const again = uri.with({ path: uri.path.replace(/hsm-\w+/, 'hsm-later') });
    await assert.rejects(Promise.resolve(vscode.workspace.openTextDocument(again)));
    endpoint.store.seed(stored.stream.cluster.logGroup, 'hsm-later', [
      { timestamp: 1, message: auditText() },
    ]);
    const document = await vscode.workspace.openTextDocument(again);
    assert.deepEqual(shownEvents(document), [auditText()]);
  });

  it('makes no more requests for older events once it is complete', async () => {
    const address = streamUri({ connection, logGroup: '/aws/cloudhsm/cluster-odd', stream: 'one' });
    endpoint.store.seed('/aws/cloudhsm/cluster-odd', 'one', [
      { timestamp: 1, message: auditText() },
    ]);
    await vscode.window.showTextDocument(address);
    await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
    endpoint.requests.length = 0;
    await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
    assert.deepEqual(endpoint.requests, []);
  });

  it('keeps the scroll position when older events are added above', async () => {
    const address = { connection, logGroup: '/aws/cloudhsm/cluster-odd', stream: 'hsm-long' };
    const events = Array.from({ length: pageSize + 10 }, (_, sequence) => ({
      timestamp: sequence,
      message: auditText({ sequence }),
    }));
    endpoint.store.seed(address.logGroup, address.stream, events);
    const editor = await vscode.window.showTextDocument(streamUri(address));
    const { document } = editor;
    const before = document.lineCount;
    await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
    const added = document.lineCount - before;
    assert.ok(added > 0, 'no older events came in');
    assert.equal(editor.selection.active.line, added);
    await until('the place is kept', () => {
      // Sticky scroll keeps a few lines free above.
      const top = editor.visibleRanges[0]?.start.line ?? 0;
      return top <= added && top > added - 10;
    });
  });

  describe('that keeps growing', () => {
    const address = { connection, logGroup: '/aws/cloudhsm/cluster-odd', stream: 'hsm-goes-on' };
    const events = Array.from({ length: 3 * pageSize }, (_, sequence) => ({
      timestamp: sequence * 1000,
      message: auditText({ sequence }),
    }));
    let seededCount = 0;
    const write = (count: number): void => {
      endpoint.store.seed(
        address.logGroup,
        address.stream,
        events.slice(seededCount, seededCount + count),
      );
      seededCount += count;
    };
    const waitForEvents = (document: vscode.TextDocument, from: number): Promise<void> =>
      until(`the events ${from} to ${seededCount} are shown`, () => {
        const shown = shownEvents(document);
        return (
          shown.length === seededCount - from &&
          shown.at(-1) === events[seededCount - 1]?.message.trimEnd()
        );
      });

    it('appends newer events without moving the cursor or the scroll position', async () => {
      // A retry must not find the events of the first try.
      address.stream += '-on';
      seededCount = 0;
      write(pageSize + 10);
      const editor = await vscode.window.showTextDocument(streamUri(address));
      const { document } = editor;
      const line = document.lineCount - 1;
      editor.selection = new vscode.Selection(line, 0, line, 0);
      await waitForWindow();
      const [before] = editor.visibleRanges;
      write(pageSize + 20);
      await vscode.commands.executeCommand('cloudhsm.openNewerEvents');
      await waitForEvents(document, 10);
      assert.deepEqual(shownEvents(document), messages(events.slice(10, seededCount)));
      // VS Code reports that the text has pushed the cursor, and only then that it is back.
      await waitForWindow();
      await until('the cursor is back', () => editor.selection.active.line === line);
      assert.equal(editor.visibleRanges[0]?.start.line, before?.start.line);

      await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
      await waitForEvents(document, 0);
      assert.deepEqual(shownEvents(document), messages(events.slice(0, seededCount)));
    });

    it('shows newer events in its decoded view too', async () => {
      await vscode.window.showTextDocument(streamUri(address));
      await vscode.commands.executeCommand('cloudhsm.openAsText');
      const { document } = activeEditor();
      const lines = document.lineCount;
      await vscode.commands.executeCommand('cloudhsm.openNewerEvents');
      assert.equal(document.lineCount, lines);
      write(5);
      await vscode.commands.executeCommand('cloudhsm.openNewerEvents');
      await until('five more lines are shown', () => document.lineCount === lines + 5);
    });
  });

  it('loads the older events of every stream in a merged view', async () => {
    const address = { connection, logGroup: '/aws/cloudhsm/cluster-odd', stream: '' };
    const uris = ['hsm-one', 'hsm-two'].map((stream) => streamUri({ ...address, stream }));
    for (const stream of ['hsm-one', 'hsm-two']) {
      const events = Array.from({ length: pageSize + 5 }, (_, sequence) => ({
        timestamp: sequence,
        message: auditText({ sequence }),
      }));
      endpoint.store.seed(address.logGroup, stream, events);
    }
    const { document } = await vscode.window.showTextDocument(
      decodedViewUri({ sources: uris, search: '' }),
    );
    const lines = document.lineCount;
    await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
    await until('the older events of both are shown', () => document.lineCount === lines + 10);
  });

  it('keeps its events when its connection is changed, until a fetch replaces all of them', async () => {
    const other = await startEndpoint();
    const address = { connection, logGroup: '/aws/cloudhsm/cluster-odd', stream: 'hsm-both' };
    const [here, elsewhere] = [auditText({ sequence: 7 }), auditText({ sequence: 77 })];
    for (const [{ store }, message] of [
      [endpoint, here],
      [other, elsewhere],
    ] as const) {
      store.seed(address.logGroup, address.stream, [{ timestamp: 1, message }]);
    }
    const connectTo = ({ url }: Endpoint): Promise<void> =>
      setSetting('cloudhsm.connections', [
        { name: connection, region: 'us-east-1', endpoint: url },
      ]);
    try {
      const { document } = await vscode.window.showTextDocument(streamUri(address));
      assert.deepEqual(shownEvents(document), [here]);
      await connectTo(other);
      assert.equal(
        Buffer.from(await vscode.workspace.fs.readFile(document.uri))
          .toString()
          .trim(),
        here,
      );
      assert.deepEqual(
        other.requests.filter(({ operation }) => operation === 'GetLogEvents'),
        [],
      );
      await vscode.commands.executeCommand('cloudhsm.openNewerEvents');
      await until('the other account is shown', () => shownEvents(document)[0] === elsewhere);
      assert.deepEqual(shownEvents(document), [elsewhere]);
    } finally {
      await connectTo(endpoint);
      await closeEditors();
      await other.stop();
    }
  });

  it('cannot take its connection from workspace settings', async () => {
    const update = vscode.workspace
      .getConfiguration()
      .update('cloudhsm.connections', [], vscode.ConfigurationTarget.Workspace);
    await assert.rejects(Promise.resolve(update), /cloudhsm\.connections/);
  });

  describe('whose fetch is cancelled', () => {
    const createStream = (
      source = new CloudWatchSource({
        name: connection,
        region: 'us-east-1',
        endpoint: endpoint.url,
      }),
    ): FetchedStream =>
      new FetchedStream(
        {
          connection,
          logGroup: stored.stream.cluster.logGroup,
          stream: stored.stream.name,
        },
        () => source,
        emptyStore,
        () => 0,
      );

    it('stops at once, and can be fetched again', async () => {
      // Longer than the test timeout, so waiting for the response fails the test.
      const off = endpoint.faults.add({ kind: 'latency', milliseconds: 3_600_000 });
      const stream = createStream();
      const abort = new AbortController();
      setTimeout(() => abort.abort(), 300);
      await assert.rejects(stream.load(abort.signal), { name: 'AbortError' });
      assert.equal(stream.eventCount, 0);

      off();
      await stream.load();
      assert.equal(stream.eventCount, pageSize);
    });

    it('keeps the loaded events, and skips no page when it continues', async () => {
      const stream = createStream();
      await stream.load();
      const off = endpoint.faults.add({ kind: 'latency', milliseconds: 15_000 });
      const abort = new AbortController();
      setTimeout(() => abort.abort(), 100);
      await assert.rejects(stream.loadOlder(abort.signal), { name: 'AbortError' });
      assert.equal(stream.eventCount, pageSize);

      off();
      while ((await stream.loadOlder()) > 0);
      assert.equal(stream.eventCount, stored.events.length);
    });
  });
});
