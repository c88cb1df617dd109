import * as assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readdir, readFile, utimes, writeFile } from 'node:fs/promises';
import * as vscode from 'vscode';
import { formatEventCount } from '../../../src/log/text/quantities';
import { hourMs } from '../../../src/log/time/units';
import { readRawSource } from '../../../src/vscode/commands/export/rawSource';
import { decodedViewUri } from '../../../src/vscode/addresses/decodedAddress';
import { clusterUri } from '../../../src/vscode/addresses/explorerAddress';
import type { EvidenceManifest } from '../../../src/answers/export/manifest';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { acceptQuestions, stubPrompt, restorePrompts } from '../answers';
import { auditLog, loginOf, someTimeUsecs } from '../auditTexts';
import {
  activateExtension,
  activeEditor,
  closeEditors,
  writeWorkspaceFile,
  writeAndOpen,
  resetSettings,
  setSetting,
  waitForWindow,
  until,
  decodedUri,
} from '../openDocuments';
import { searchUri, rangeUri } from '../releasedUris';

/** Picks these labels in successive quick picks. */
function choose(...labels: readonly string[]): void {
  const left = [...labels];
  stubPrompt('showQuickPick', (items: readonly vscode.QuickPickItem[]) => {
    const label = left.shift();
    const found = items.find((item) => item.label === label);
    assert.ok(found, `${label} is none of ${items.map((item) => item.label).join()}`);
    return found;
  });
}

const connection = 'exported';
const logGroup = '/aws/cloudhsm/cluster-exported';
const stream = 'hsm-exported';
const startMs = Number(someTimeUsecs / 1000n);
const count = 600; // more than the first page
const user = (sequence: number): string => (sequence % 2 === 0 ? 'alice' : 'bob');

const storedEvents = Array.from({ length: count }, (_, sequence) => ({
  timestamp: startMs + sequence * 1000,
  message: loginOf(user(sequence), {
    sequence,
    usecs: someTimeUsecs + BigInt(sequence) * 1_000_000n,
  }),
}));

describe('exporting', () => {
  let endpoint: Endpoint;
  let folder: vscode.Uri;

  /** Otherwise each report would wait for the lookups, half a second apart. */
  function denyTrail(): void {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'LookupEvents' });
  }

  before(async () => {
    await activateExtension();
    endpoint = await startEndpoint();
    endpoint.store.seed(logGroup, stream, storedEvents);
    denyTrail();
    await setSetting('cloudhsm.connections', [
      { name: connection, region: 'us-east-1', endpoint: endpoint.url },
    ]);
  });
  let questions: readonly string[];
  let warnings: string[];
  beforeEach(async () => {
    stubPrompt('showInformationMessage', () => undefined);
    warnings = [];
    stubPrompt('showWarningMessage', (text: string) => void warnings.push(text));
    questions = acceptQuestions();
    folder = vscode.Uri.joinPath(await writeWorkspaceFile(`export/${Date.now()}/x`, ''), '..');
  });
  afterEach(async () => {
    restorePrompts();
    await closeEditors();
  });
  after(async () => {
    await resetSettings();
    await endpoint.stop();
  });

  async function exportEvidence(): Promise<EvidenceManifest & { readonly html: string }> {
    stubPrompt('showOpenDialog', () => [folder]);
    await vscode.commands.executeCommand('cloudhsm.exportEvidence');
    const evidenceFolder = (await vscode.workspace.fs.readDirectory(folder)).find(([name]) =>
      name.startsWith('cloudhsm-evidence-'),
    );
    const manifest = vscode.Uri.joinPath(folder, evidenceFolder?.[0] ?? '', 'manifest.json');
    const read = JSON.parse(await readFile(manifest.fsPath, 'utf8')) as EvidenceManifest;
    const html = await readFile(vscode.Uri.joinPath(manifest, '../report.html').fsPath, 'utf8');
    await vscode.workspace.fs.delete(vscode.Uri.joinPath(manifest, '..'), { recursive: true });
    return { ...read, html };
  }

  /** Writes a report on the whole log of the active tab, or of a node of the tree. */
  async function writeReport(node?: object): Promise<string> {
    const target = vscode.Uri.joinPath(folder, `${randomUUID()}.html`);
    stubPrompt('showQuickPick', (items: readonly vscode.QuickPickItem[]) =>
      items.find(({ label }) => /^(?:The whole log|Do not verify)/.test(label)),
    );
    stubPrompt('showSaveDialog', () => target);
    await vscode.commands.executeCommand('cloudhsm.writeAuditReport', node);
    return readFile(target.fsPath, 'utf8');
  }

  it('marks a stream as whole in evidence only once all of it is loaded', async () => {
    await vscode.window.showTextDocument(streamUri({ connection, logGroup, stream }));
    const [part] = (await exportEvidence()).sources;
    assert.equal(part?.whole, false);
    assert.equal(part.stream, stream);
    assert.match(String(part.arn), /^arn:aws:logs:.*:log-stream:hsm-exported/);
    for (let page = 0; page < 2; page++) {
      await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
    }
    const [whole] = (await exportEvidence()).sources;
    assert.deepEqual([whole?.whole, whole?.events], [true, count]);
    assert.equal(whole?.decodedFromTheseBytes, true);
  });

  it('records a stream’s time range in evidence, and what could not be read', async () => {
    const cut = 'hsm-cut';
    endpoint.store.seed(logGroup, cut, storedEvents);
    const range = { from: startMs + 100_000, to: startMs + 200_000 };
    await vscode.window.showTextDocument(streamUri({ connection, logGroup, stream: cut, range }));
    const [part] = (await exportEvidence()).sources;
    assert.deepEqual([part?.whole, part?.events, part?.missing], [false, 100, undefined]);
    assert.deepEqual(part?.range, {
      from: new Date(range.from).toISOString(),
      to: new Date(range.to).toISOString(),
    });
    // One part is cached and the rest is denied, so the result is incomplete.
    const longer = { from: startMs + 150_000, to: startMs + 400_000 };
    const off = endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents' });
    await vscode.window.showTextDocument(
      decodedUri(streamUri({ connection, logGroup, stream: cut, range: longer }), 'user:bob'),
    );
    const { decoded, filter, sources } = await exportEvidence();
    off();
    assert.deepEqual([sources[0]?.whole, sources[0]?.events], [false, 50]);
    assert.match(sources[0]?.missing ?? '', /could not be read|was not (fully )?read|not here/);
    assert.match(warnings.at(-1) ?? '', /The evidence is in/);
    assert.equal(filter, 'user:bob');
    assert.deepEqual([decoded.events, decoded.failures], [25, 0]);
  });

  it('exports the explorer’s search results as evidence, with the cluster’s whole streams', async () => {
    // A second attempt must not add the events to the same group again.
    const exploredGroup = `/aws/cloudhsm/cluster-explored${Date.now()}`;
    endpoint.store.seed(exploredGroup, stream, storedEvents);
    const uri = clusterUri(connection, exploredGroup, 'user:bob');
    await vscode.commands.executeCommand('vscode.open', uri);
    stubPrompt('showErrorMessage', () => undefined); // until it is read
    let manifest: EvidenceManifest | undefined;
    await until(
      'it is exported',
      async () => (manifest = await exportEvidence().catch(() => undefined)) !== undefined,
    );
    const [source] = manifest?.sources ?? [];
    assert.deepEqual([source?.whole, source?.complete, source?.events], [true, true, count]);
    assert.deepEqual([manifest?.filter, manifest?.decoded.events], ['user:bob', count / 2]);
    const [chosen, all] = [count / 2, count].map(formatEventCount);
    assert.ok(questions.at(-1)?.includes(`The ${chosen} that you chose`), questions.at(-1));
    assert.ok(questions.at(-1)?.includes(`unfiltered, with all ${all}\n• A report on all`));
  });

  /** Opens a new cluster with all but the last event, and waits until it can be exported. */
  async function exploreCluster(toTab = (cluster: vscode.Uri) => cluster): Promise<string> {
    const group = `/aws/cloudhsm/cluster-refresh${Date.now()}`;
    endpoint.store.seed(group, stream, storedEvents.slice(0, -1));
    await vscode.commands.executeCommand('vscode.open', toTab(clusterUri(connection, group)));
    stubPrompt('showErrorMessage', () => undefined);
    await until('it is exported', () => exportEvidence().then(Boolean, () => false));
    return group;
  }

  it('warns that evidence is not whole after a failed reload, and fetches again for the next', async () => {
    const group = await exploreCluster();
    const recover = endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents' });
    try {
      await vscode.commands.executeCommand('cloudhsm.reloadStream');
      const [source] = (await exportEvidence()).sources;
      assert.deepEqual([source?.whole, source?.complete], [false, false]);
      for (const text of [source?.missing, questions.at(-1), warnings.at(-1)])
        assert.match(text ?? '', /^Events that arrived after \d/);
    } finally {
      recover();
    }
    const late = { ...storedEvents.at(-1)!, timestamp: Date.now() };
    endpoint.store.seed(group, stream, [late]);
    const [source] = (await exportEvidence()).sources;
    assert.deepEqual([source?.whole, source?.complete, source?.events], [true, true, count]);
  });

  it('asks in a dialog before it exports events after a failed reload', async () => {
    await exploreCluster();
    const target = vscode.Uri.joinPath(folder, 'events.csv');
    stubPrompt('showSaveDialog', () => target);
    const recover = endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents' });
    try {
      await vscode.commands.executeCommand('cloudhsm.reloadStream');
      choose('CSV');
      await vscode.commands.executeCommand('cloudhsm.exportEvents');
      assert.match(questions.at(-1) ?? '', /^Events that arrived after \d/);
      await vscode.workspace.fs.delete(target);
      stubPrompt('showWarningMessage', () => undefined);
      choose('CSV');
      await vscode.commands.executeCommand('cloudhsm.exportEvents');
      await assert.rejects(readFile(target.fsPath), { code: 'ENOENT' });
    } finally {
      recover();
    }
  });

  it('says that a failed verification has written no report, and how to get one', async () => {
    await exploreCluster();
    await writeReport();
    const before = await readdir(folder.fsPath);
    const errors: string[] = [];
    stubPrompt('showErrorMessage', (...texts: string[]) => void errors.push(...texts));
    stubPrompt('showSaveDialog', () => vscode.Uri.joinPath(folder, 'verified.html'));
    stubPrompt('showQuickPick', (items: readonly vscode.QuickPickItem[]) =>
      items.find(({ label }) => /^The whole log|checkpoint\.json$/.test(label)),
    );
    const recover = endpoint.faults.add({ kind: 'expiredToken' });
    try {
      await vscode.commands.executeCommand('cloudhsm.writeAuditReport');
      assert.match(errors[0] ?? '', /^No report was written\. .*expired.*“Do not verify”\.$/);
      assert.deepEqual(errors.slice(1), ['Try Again']);
      assert.deepEqual(await readdir(folder.fsPath), before);
      assert.match(await writeReport(), /not verified/);
    } finally {
      recover();
    }
  });

  it('fetches the newest events for the evidence of a decoded text, and keeps its selection', async () => {
    const group = await exploreCluster(decodedUri);
    stubPrompt('showWarningMessage', () => undefined);
    acceptQuestions();
    const recover = endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents' });
    try {
      await vscode.commands.executeCommand('cloudhsm.openNewerEvents');
    } finally {
      recover();
    }
    endpoint.store.seed(group, stream, [{ ...storedEvents.at(-1)!, timestamp: Date.now() }]);
    activeEditor().selection = new vscode.Selection(20, 0, 22, 5);
    choose('The selection');
    const { sources, selection } = await exportEvidence();
    assert.deepEqual([sources[0]?.whole, sources[0]?.events, selection], [true, count, true]);
  });

  it('has an event that arrived seconds after the last read in evidence, also in Live', async () => {
    const group = await exploreCluster();
    const late = { ...storedEvents.at(-1)!, timestamp: Date.now() };
    endpoint.store.seed(group, stream, [late]);
    assert.equal((await exportEvidence()).sources[0]?.events, count);
    await vscode.commands.executeCommand('cloudhsm.resumeTail');
    await exportEvidence();
    const message = loginOf('carol', { sequence: count, usecs: someTimeUsecs + 900_000_000n });
    endpoint.store.seed(group, stream, [{ timestamp: Date.now(), message }]);
    assert.equal((await exportEvidence()).sources[0]?.events, count + 1);
  });

  it('fetches the newest events for the report of a decoded text', async () => {
    const group = await exploreCluster(decodedUri);
    endpoint.store.seed(group, stream, [{ ...storedEvents.at(-1)!, timestamp: Date.now() }]);
    assert.match(await writeReport(), new RegExp(`<td>bob</td>.*"number">${count / 2}<`));
  });

  it('keeps CloudTrail’s incident in reports and evidence after the sign-in has expired', async () => {
    const cluster = `cluster-kept${Date.now()}`;
    const group = `/aws/cloudhsm/${cluster}`;
    const events = [2, 1].map((hours, sequence) => {
      const timestamp = Date.now() - hours * hourMs;
      return { timestamp, message: loginOf('bob', { sequence, usecs: BigInt(timestamp) * 1000n }) };
    });
    endpoint.store.seed(group, stream, events);
    const eventTime = new Date(Date.now() - 1.5 * hourMs).toISOString();
    endpoint.surroundings.trail.push({
      eventID: cluster,
      eventTime,
      eventSource: 'cloudhsm.amazonaws.com',
      eventName: 'DeleteBackup',
      userIdentity: { userName: 'mallory' },
      requestParameters: { backupId: 'backup-kept' },
      responseElements: { backup: { clusterId: cluster } },
    });
    endpoint.surroundings.clusters.push({
      ClusterId: cluster,
      State: 'ACTIVE',
      HsmType: 'hsm1.medium',
      CreateTimestamp: new Date(0),
      Hsms: [],
    });
    const errors: string[] = [];
    stubPrompt('showErrorMessage', (text: string) => void errors.push(text));
    const node = {
      kind: 'cluster',
      connection: { kind: 'connection', name: connection },
      cluster: { logGroup: group, name: cluster },
    };
    const incident = /mallory deleted/;
    endpoint.faults.clear();
    try {
      await vscode.commands.executeCommand('vscode.open', clusterUri(connection, group));
      await until('it is exported', () => exportEvidence().then(Boolean, () => false));
      assert.equal(warnings.join(), '');
      const recover = endpoint.faults.add({ kind: 'expiredToken' });
      assert.match((await exportEvidence()).html, incident);
      assert.match(await writeReport(node), incident);
      assert.equal(warnings.length, 2);
      for (const text of warnings) assert.match(text, /CloudTrail could not be read.*expired/);

      await closeEditors();
      await until('the report is refused', async () => {
        await writeReport(node).catch(() => undefined);
        return /^Nothing was written\. .*expired/.test(errors.at(-1) ?? '');
      });
      recover();
    } finally {
      endpoint.faults.clear();
      denyTrail();
    }
    assert.match(await writeReport(node), incident);
    assert.match(warnings.at(-1)!, /^CloudTrail could not be read.*LookupEvents.*rules file/);
  });

  it('does not call the rows of a paused Live whole', async () => {
    await exploreCluster();
    await vscode.commands.executeCommand('cloudhsm.resumeTail');
    await vscode.commands.executeCommand('cloudhsm.pauseTail');
    const { sources, html } = await exportEvidence();
    assert.deepEqual([sources[0]?.whole, sources[0]?.complete], [false, false]);
    assert.match(sources[0]?.missing ?? '', /^Live was paused/);
    assert.doesNotMatch(html, /The log has no gaps|main rules were not tested/);
  });

  it('writes no evidence if the user declines what it would hold', async () => {
    await vscode.window.showTextDocument(streamUri({ connection, logGroup, stream }));
    stubPrompt('showWarningMessage', () => undefined);
    stubPrompt('showOpenDialog', () => [folder]);
    await vscode.commands.executeCommand('cloudhsm.exportEvidence');
    assert.deepEqual(await vscode.workspace.fs.readDirectory(folder), [
      ['x', vscode.FileType.File],
    ]);
  });

  it('writes a report on a chosen period of the active log', async () => {
    const text = auditLog(
      loginOf('alice', { sequence: 0 }),
      loginOf('bob', { sequence: 1, usecs: someTimeUsecs + 86_400_000_000n }),
    );
    await vscode.window.showTextDocument(await writeAndOpen('export/report.hsmaudit', text));
    const target = vscode.Uri.joinPath(folder, 'report.html');
    stubPrompt('showQuickPick', (items: readonly vscode.QuickPickItem[]) =>
      items.find(({ label }) => /^(?:Another period|Do not verify)/.test(label)),
    );
    stubPrompt('showInputBox', () => '2026-03-13');
    stubPrompt('showSaveDialog', () => target);
    stubPrompt('showInformationMessage', () => undefined);
    await vscode.commands.executeCommand('cloudhsm.writeAuditReport');
    const report = await readFile(target.fsPath, 'utf8');
    assert.match(report, /^<!doctype html>/);
    assert.match(report, /<td>bob<\/td>.*Crypto user.*"number">1</);
    assert.doesNotMatch(report, /<td>alice<\/td>.*Crypto user.*"number">1</);
  });

  it('writes the report of a cluster in the sidebar that is not open', async () => {
    const report = await writeReport({
      kind: 'cluster',
      connection: { kind: 'connection', name: connection },
      cluster: { logGroup, name: 'cluster-exported' },
    });
    assert.match(report, new RegExp(`<td>bob</td>.*Crypto user.*"number">${count / 2}<`));
  });

  /** Opens a log of two days in a folder of its own, and returns that folder. */
  async function openTwoDays(name: string): Promise<string> {
    const text = auditLog(
      loginOf('alice', { sequence: 0 }),
      loginOf('bob', { sequence: 1, usecs: someTimeUsecs + 86_400_000_000n }),
    );
    const document = await writeAndOpen(`export/${name}/a.hsmaudit`, text);
    await vscode.window.showTextDocument(document);
    stubPrompt('showSaveDialog', ({ defaultUri }: vscode.SaveDialogOptions) => defaultUri);
    return vscode.Uri.joinPath(document.uri, '..').fsPath;
  }

  it('writes a report with all defaults, never overwrites it, and verifies against its checkpoint', async () => {
    const logs = await openTwoDays('defaults');
    let notification = '';
    for (const name of [
      'showInformationMessage',
      'showWarningMessage',
      'showErrorMessage',
    ] as const)
      stubPrompt(name, (text: string) => void (notification = `${name}: ${text}`));
    stubPrompt('showQuickPick', (items: readonly unknown[]) => items[0]);
    stubPrompt('showOpenDialog', () => assert.fail('a reference was asked for'));
    await vscode.commands.executeCommand('cloudhsm.writeAuditReport');
    await vscode.commands.executeCommand('cloudhsm.writeAuditReport');
    assert.deepEqual(
      (await readdir(logs)).flatMap((name) => /(?:report|checkpoint).*/.exec(name) ?? []).sort(),
      ['checkpoint-2.json', 'checkpoint.json', 'report-2.html', 'report.html'],
    );
    const stem =
      `${logs}/${(await readdir(logs)).find((name) => name.endsWith('-report.html'))}`.replace(
        /-report.html$/,
        '',
      );
    assert.match(await readFile(`${stem}-report-2.html`, 'utf8'), /This period was not verified/);
    const last = `${stem}-checkpoint-2.json`;
    const checkpoint = JSON.parse(await readFile(last, 'utf8')) as object;
    await writeFile(last, JSON.stringify({ ...checkpoint, made: '2026-03-20T00:00:00.000Z' }));
    await utimes(last, 0, 0);
    await vscode.commands.executeCommand('cloudhsm.writeAuditReport');
    assert.match(notification, /^showInformationMessage: This period is verified\./);
    assert.match(await readFile(`${stem}-report-3.html`, 'utf8'), /unchanged since the checkpoint/);
  });

  it('asks again after a cancelled or unusable reference, and writes no report after Escape', async () => {
    const logs = await openTwoDays('escape');
    const labels = ['The whole log', 'A checkpoint…', 'An evidence folder…'];
    let hint: string | undefined;
    stubPrompt(
      'showQuickPick',
      (items: vscode.QuickPickItem[], options: vscode.QuickPickOptions) => {
        const wanted = labels.shift();
        hint = options.placeHolder;
        return items.find(({ label }) => label === wanted);
      },
    );
    const references = [undefined, [vscode.Uri.file(logs)]];
    stubPrompt('showOpenDialog', () => references.shift());
    await vscode.commands.executeCommand('cloudhsm.writeAuditReport');
    assert.equal(hint, 'escape has no checkpoint.json. Choose again.');
    assert.deepEqual(await readdir(logs), ['a.hsmaudit']);
  });

  it('exports evidence either with the last report’s period and title, or for what is shown', async () => {
    const logs = await openTwoDays('payments');
    choose('Another period…', 'Do not verify', '2026-03-13', 'What is shown');
    stubPrompt('showInputBox', () => '2026-03-13');
    await vscode.commands.executeCommand('cloudhsm.writeAuditReport');
    const report = await readFile(`${logs}/a-2026-03-13-report.html`, 'utf8');
    const headOf = (html: string) => /<h1[^]*?<\/dl>/.exec(html)?.[0];
    const { html, decoded, sources } = await exportEvidence();
    assert.match(headOf(report) ?? '', /payments[^]*>13 March 2026/);
    assert.equal(headOf(html), headOf(report));
    assert.deepEqual([decoded.events, sources[0]?.events], [1, 2]);
    assert.equal((await exportEvidence()).decoded.events, 2);
  });

  it('refuses to export evidence from a document with unsaved changes', async () => {
    await vscode.window.showTextDocument(
      await writeAndOpen('export/typed.hsmaudit', auditLog(loginOf('a'))),
    );
    await activeEditor().edit((edit) => edit.insert(new vscode.Position(0, 0), ' '));
    let dialogCount = 0;
    stubPrompt('showErrorMessage', () => undefined);
    stubPrompt('showOpenDialog', () => {
      dialogCount++;
    });
    await vscode.commands
      .executeCommand('cloudhsm.exportEvidence')
      .then(undefined, () => undefined);
    assert.equal(dialogCount, 0);
    await vscode.commands.executeCommand('workbench.action.files.revert');
  });

  describe('part of a log as evidence', () => {
    const signal = new AbortController().signal;
    const fetched = { hasOlder: false, missing: undefined as string | undefined, text: 'text' };
    const context = (of = fetched): Parameters<typeof readRawSource>[0] => ({
      streams: { open: () => Promise.resolve(of as never) },
      legacyDocuments: { read: () => Promise.resolve({ ...of, changedMs: 0 }) },
      arnOf: () => Promise.resolve('arn'),
    });
    const whole = streamUri({ connection, logGroup, stream });

    it('records which part of a stream could not be read', async () => {
      const missing = '03:00 to 03:30 could not be read.';
      const raw = await readRawSource(context({ ...fetched, missing }), whole, signal);
      assert.deepEqual([raw.whole, raw.missing], [false, missing]);
      assert.equal((await readRawSource(context(), whole, signal)).whole, true);
    });

    it('records the requested time range of a stream', async () => {
      const range = { from: startMs, to: startMs + 60_000 };
      const uri = streamUri({ connection, logGroup, stream, range });
      const raw = await readRawSource(context({ ...fetched, hasOlder: true }), uri, signal);
      assert.equal(raw.whole, false);
      assert.deepEqual(raw.range, {
        from: '2026-03-12T03:12:07.140Z',
        to: '2026-03-12T03:13:07.140Z',
      });
    });

    it('records the search, and the stream and time range that it ran on', async () => {
      const uri = searchUri({
        connection,
        logGroup,
        stream,
        searched: undefined,
        query: { filter: { users: ['bob'] } },
        range: { from: startMs, to: startMs + 10_000 },
      });
      const raw = await readRawSource(context(), uri, signal);
      assert.equal(Buffer.from(raw.bytes).toString().match(/bob/g)?.length, 5);
      assert.deepEqual(
        [raw.whole, raw.excerpt, raw.stream, raw.logGroup, raw.arn],
        [false, 'search: user:bob', stream, logGroup, 'arn'],
      );
      assert.equal(raw.range?.to, '2026-03-12T03:12:17.140Z');
      const missing = 'It was cancelled.';
      const cut = await readRawSource(context({ ...fetched, missing }), uri, signal);
      assert.equal(cut.missing, missing);
    });

    it('records which time range of a file was opened', async () => {
      const source = await writeWorkspaceFile(
        'export/large.log',
        auditLog(loginOf('alice'), loginOf('bob')),
      );
      const uri = rangeUri({ source, span: { from: 1000 * startMs, to: 1000 * startMs + 999 } });
      const raw = await readRawSource(context(), uri, signal);
      assert.match(Buffer.from(raw.bytes).toString(), /alice[^]*bob/);
      assert.deepEqual([raw.whole, raw.excerpt], [false, 'time range']);
      assert.deepEqual(raw.range, {
        from: '2026-03-12T03:12:07.140000Z',
        to: '2026-03-12T03:12:07.140999Z',
      });
    });
  });

  it('writes the selected events of merged logs, each with its own file and line', async () => {
    const sources = [
      await writeWorkspaceFile(
        'export/hsm-aaaaaaaaaaa.log',
        auditLog(loginOf('alice'), loginOf('carol')),
      ),
      await writeWorkspaceFile(
        'export/hsm-bbbbbbbbbbb.log',
        auditLog(loginOf('bob', { usecs: someTimeUsecs + 1n })),
      ),
    ];
    await vscode.window.showTextDocument(decodedViewUri({ sources, search: '' }));
    const editor = activeEditor();
    const lineOf = (name: string): number =>
      editor.document
        .getText()
        .split('\n')
        .findIndex((line) => line.includes(`"${name}"`));
    assert.ok(lineOf('bob') > 0 && lineOf('alice') > 0);
    editor.selections = ['alice', 'bob'].map(
      (name) => new vscode.Selection(lineOf(name), 0, lineOf(name), 9),
    );
    await waitForWindow();
    choose('The selection', 'JSON lines');
    const target = vscode.Uri.joinPath(folder, 'events.ndjson');
    stubPrompt('showSaveDialog', () => target);
    await vscode.commands.executeCommand('cloudhsm.exportEvents');
    const events = (await readFile(target.fsPath, 'utf8'))
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, Record<string, unknown>>);
    assert.deepEqual(
      events.map(({ stream: of, user: by, source }) => [of, by?.name, source?.file, source?.line]),
      [
        ['hsm-aaaaaaaaaaa', 'alice', sources[0]?.fsPath, 1],
        ['hsm-bbbbbbbbbbb', 'bob', sources[1]?.fsPath, 1],
      ],
    );
  });

  it('says how many events were written, in the singular or plural', async () => {
    const log = await writeAndOpen(
      'export/few.hsmaudit',
      auditLog(loginOf('alice'), loginOf('bob')),
    );
    const notifications: string[] = [];
    stubPrompt('showInformationMessage', (sentence: string) => void notifications.push(sentence));
    stubPrompt('showSaveDialog', () => vscode.Uri.joinPath(folder, 'few.csv'));
    const write = async (lines: number): Promise<void> => {
      (await vscode.window.showTextDocument(log)).selection = new vscode.Selection(0, 0, lines, 0);
      await waitForWindow();
      await vscode.commands.executeCommand('cloudhsm.exportEvents');
    };
    const descriptions: (string | undefined)[] = [];
    stubPrompt('showQuickPick', (items: readonly vscode.QuickPickItem[]) => {
      descriptions.push(items.find(({ label }) => label === 'The selection')?.description);
      return items.find(({ label }) => label === 'The selection' || label === 'CSV');
    });
    await write(1);
    await write(log.lineCount);
    assert.deepEqual(notifications, ['1 event is in few.csv.', '2 events are in few.csv.']);
    assert.deepEqual(descriptions, ['1 event', undefined, '2 events', undefined]);
  });

  it('writes only the stored text of a JSON file’s events, and gives their record numbers', async () => {
    const messages = ['alice', 'bob'].map((name) => loginOf(name));
    const json = JSON.stringify({
      events: messages.map((message, at) => ({
        timestamp: startMs + at,
        message,
        logStreamName: stream,
      })),
    });
    await vscode.commands.executeCommand(
      'cloudhsm.openAsText',
      await writeWorkspaceFile('export/get.json', json),
    );
    const write = async (format: string): Promise<string> => {
      choose(format);
      const target = vscode.Uri.joinPath(folder, format);
      stubPrompt('showSaveDialog', () => target);
      await vscode.commands.executeCommand('cloudhsm.exportEvents');
      return readFile(target.fsPath, 'utf8');
    };
    assert.equal(await write('Raw text'), auditLog(...messages));
    const sources = (await write('JSON lines'))
      .trimEnd()
      .split('\n')
      .map((line) => (JSON.parse(line) as { readonly source: unknown }).source);
    const { fsPath } = vscode.Uri.joinPath(folder, '../get.json');
    assert.deepEqual(sources, [
      { file: fsPath, line: 1, record: 0 },
      { file: fsPath, line: 1, record: 1 },
    ]);
  });
});
