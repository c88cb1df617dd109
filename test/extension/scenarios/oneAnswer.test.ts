import * as assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { toExploredLog } from '../../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../../src/answers/explorerModel/explorerModel';
import { FileLoader } from '../../../src/answers/loaders/fileLoader';
import type { LoadedLogs } from '../../../src/answers/loaders/logLoader';
import { atOnce } from '../../../src/log/collections/slices';
import { logsUri } from '../../../src/vscode/addresses/explorerAddress';
import { problemCode } from '../../../src/vscode/problems/problemSource';
import { zipOf } from '../../fixtures/archives';
import { textOf } from '../../fixtures/exploredCluster';
import { toSearch } from '../../fixtures/filters';
import { sampleTexts } from '../../../generators/sample/sampleTexts';
import { withRelativePaths } from '../../host/windowsPaths';
import { runOnDisk } from '../../unit/cli/fakeIo';
import { acceptQuestions, stubPrompt, restorePrompts } from '../answers';
import {
  activeEditor,
  closeEditors,
  writeWorkspaceFile,
  waitForLanguageFeatures,
  resetSettings,
  setSetting,
  until,
} from '../openDocuments';

type Files = Readonly<Record<string, string | Uint8Array>>;

/** The sample's HSMs, each with its events. */
function hsms(): readonly (readonly [name: string, events: readonly string[]])[] {
  return [...sampleTexts()]
    .map(
      ([name, text]) =>
        [/hsm-\w+/.exec(name)?.[0] ?? '', text.trim().split(/\n+(?=Time:)/)] as const,
    )
    .filter(([name]) => name !== '');
}

const joinEvents = (events: readonly string[]): string => `${events.join('\n\n')}\n`;

function filesOf(make: (name: string, events: readonly string[], at: number) => Files): Files {
  return Object.fromEntries(hsms().flatMap((hsm, at) => Object.entries(make(...hsm, at))));
}

const inputs: Readonly<Record<string, () => Files>> = {
  whole: () => filesOf((name, events) => ({ [`${name}.log`]: joinEvents(events) })),
  overlapping: () =>
    filesOf((name, events) => ({
      [`monday/${name}.log`]: joinEvents(events.slice(0, -20)),
      [`tuesday/${name}.log.gz`]: gzipSync(joinEvents(events.slice(30))),
    })),
  partial: () =>
    filesOf((name, events, at) =>
      at === 1 ? {} : { [`${name}.log`]: joinEvents(events.slice(10).toSpliced(40, 3)) },
    ),
  damaged: () =>
    filesOf((name, events, at) =>
      at === 0
        ? { [`${name}.log`]: joinEvents(events.with(20, `/   ${events[20]}`)) }
        : { [`${name}.log.gz`]: gzipSync(joinEvents(events)).subarray(0, -40) },
    ),
  archived: () => ({
    'logs.zip': zipOf(filesOf((name, events) => ({ [`logs/${name}.log`]: joinEvents(events) }))),
    ...filesOf((name, events, at) => (at === 0 ? { [`${name}.log`]: joinEvents(events) } : {})),
  }),
  mixed: () => ({
    ...filesOf((name, events, at) => {
      const records = events.map((message) => ({ logStreamName: name, timestamp: 1, message }));
      return at === 0
        ? { [`${name}.log`]: joinEvents(events) }
        : { [`export-${at}.json`]: JSON.stringify({ events: records }) };
    }),
    'ticket.txt': 'Seen at\nTime: 03:12\n',
  }),
};

describe('the command line and the editor', () => {
  before(waitForLanguageFeatures);
  afterEach(async () => {
    restorePrompts();
    await resetSettings();
    await closeEditors();
  });

  for (const [kind, files] of Object.entries(inputs)) {
    it(`give the same answers on ${kind} logs`, async () => {
      for (const [name, content] of Object.entries(files()))
        await writeWorkspaceFile(`one/${kind}/${name}`, content);
      const outside = await writeWorkspaceFile(`one/${kind}.out`, '');
      const folder = vscode.Uri.joinPath(outside, '..', kind);
      const cli = (...args: string[]) => runOnDisk([...args, folder.fsPath]);
      const json = async <Json>(...args: string[]): Promise<Json> =>
        JSON.parse((await cli(...args, '--format', 'json')).stdout) as Json;
      const { model, notes } = await loadExplorer(folder);
      const matchCount = (search: string): number => atOnce(model.search(search)).coverage.shown;

      const { stderr } = await cli('audit');
      const stderrLines = stderr
        .split('\n')
        .filter((line) => line !== '' && !line.includes('counted once'));
      assert.deepEqual(
        notes.toSorted(),
        stderrLines.map((line) => line.split(kind + path.sep).pop()).sort(),
      );

      assert.equal(matchCount(''), (await json<{ events: number }>('summary')).events);
      assert.equal(matchCount(''), (await json<{ events: number }>('check')).events);
      const { rows } = await json<{ rows: Record<string, string | number | null>[] }>(
        'count',
        '--by',
        'who,outcome',
      );
      for (const { who, outcome, events } of rows.filter(({ who }) => who !== null))
        assert.equal(matchCount(`by:${who} is:${outcome}`), events, `${who} ${outcome}`);

      const life = await json<{ events: { on: string[] }[] }>('life', '--key', '262152');
      assert.equal(matchCount('key:262152'), life.events.flatMap(({ on }) => on).length);

      await vscode.commands.executeCommand('vscode.open', logsUri([folder]));
      stubPrompt('showErrorMessage', () => undefined); // until it is read
      stubPrompt('showInformationMessage', () => undefined);
      stubPrompt('showWarningMessage', (_: string, ...buttons: unknown[]) => buttons.at(-1));
      stubPrompt('showQuickPick', (items: readonly vscode.QuickPickItem[]) =>
        items.find(({ label }) => /^(?:The whole log|Do not verify)/.test(label)),
      );
      stubPrompt('showInputBox', () => '');
      stubPrompt('showSaveDialog', () => outside);
      const runUntilWritten = async (command: string, begins: string): Promise<string> => {
        let text = '';
        await until(`${command} has written`, async () => {
          await vscode.commands.executeCommand(command);
          return (text = await readFile(outside.fsPath, 'utf8')).startsWith(begins);
        });
        return text;
      };

      // Findings, incidents, users, keys, gaps, checksums and evidence.
      // The names of files and the version of a build may differ.
      const workspace = vscode.Uri.joinPath(folder, '../..').fsPath;
      const linesOf = (html: string): readonly string[] =>
        withRelativePaths(html, workspace)
          .replace(/Explorer [\d.]+/g, '')
          .split('\n');
      const expected = linesOf((await cli('audit', '--format', 'html')).stdout);
      const report = linesOf(await runUntilWritten('cloudhsm.writeAuditReport', '<!doctype'));
      for (const [at, line] of expected.entries()) assert.equal(report[at], line);

      stubPrompt('showQuickPick', (items: readonly { readonly format?: string }[]) =>
        items.find(({ format }) => format === 'ndjson-who'),
      );
      const decoded = (await cli('decode', '--who', '--format', 'ndjson')).stdout;
      assert.deepEqual(
        eventsIn(await runUntilWritten('cloudhsm.exportEvents', '{')),
        eventsIn(decoded).filter(withoutSecondCopy()),
      );

      await setSetting('workbench.editorAssociations', { 'cloudhsm:/**': 'default' });
      await vscode.commands.executeCommand('cloudhsm.showClusterAt');
      const cellsOf = (text: string): readonly string[] =>
        text
          .slice(text.indexOf('Users ('))
          .replace(/T(\d\d:\d\d:\d\d)Z/g, ' $1')
          // The editor keeps its empty tables, so that two times can be compared.
          .replace(/^[A-Z][a-z ]+ \(0\)$/gm, '')
          .trim()
          .split(/\s+/);
      assert.deepEqual(
        cellsOf(activeEditor().document.getText()),
        cellsOf((await cli('state')).stdout),
      );
    });
  }

  it('keep a member of an archive as evidence, under the archive’s name', async () => {
    const [name, events] = hsms()[0]!;
    const archive = await writeWorkspaceFile(
      'one/sent/logs.zip',
      zipOf({ [`a/${name}.log`]: joinEvents(events) }),
    );
    const parent = vscode.Uri.joinPath(await writeWorkspaceFile('one/kept/.keep', ''), '..');
    await vscode.commands.executeCommand('vscode.open', logsUri([archive]));
    stubPrompt('showErrorMessage', () => undefined); // until it is read
    stubPrompt('showInformationMessage', () => undefined);
    acceptQuestions();
    stubPrompt('showOpenDialog', () => [parent]);
    await until('it is exported', async () => {
      await vscode.commands.executeCommand('cloudhsm.exportEvidence');
      return (await readdir(parent.fsPath)).length > 1;
    });
    const evidence = `${parent.fsPath}/${(await readdir(parent.fsPath)).sort().at(-1)}`;
    assert.equal(await readFile(`${evidence}/source-1-${name}.log`, 'utf8'), joinEvents(events));
    for (const part of ['manifest.json', 'events.ndjson'])
      assert.match(
        await readFile(`${evidence}/${part}`, 'utf8'),
        /logs\.zip[\\/]+a[\\/]+hsm-/,
        part,
      );

    let refusal = '';
    stubPrompt('showErrorMessage', (message: string) => void (refusal = message));
    await setSetting('workbench.editorAssociations', { 'cloudhsm:/**': 'default' });
    await vscode.commands.executeCommand('cloudhsm.explore', archive);
    await until(
      'it is shown as text',
      () => (vscode.window.activeTextEditor?.document.lineCount ?? 0) > 20,
    );
    activeEditor().selection = new vscode.Selection(20, 0, 20, 0);
    await vscode.commands.executeCommand('cloudhsm.goToRawEvent');
    assert.match(refusal, /inside an archive/);

    const files: Record<string, Buffer> = {};
    for (const part of await readdir(evidence)) files[part] = await readFile(`${evidence}/${part}`);
    const { fsPath } = await writeWorkspaceFile('one/evidence.zip', zipOf(files));
    const { code, stderr } = await runOnDisk(['verify', archive.fsPath, '--against', fsPath]);
    assert.deepEqual([code, stderr], [0, '']);
  });

  it('report the same problems and findings for a single open log', async () => {
    const [name, events] = hsms()[0]!;
    const uri = await writeWorkspaceFile(
      `one/alone/${name}.log`,
      joinEvents(events.toSpliced(40, 3)),
    );
    const cliProblems = async (command: string): Promise<readonly string[]> => {
      const { stdout } = await runOnDisk([command, '--format', 'sarif', uri.fsPath]);
      const { runs } = JSON.parse(stdout) as SarifLog;
      return runs[0].results
        .map(
          ({ ruleId, locations }) => `${ruleId} ${locations[0].physicalLocation.region.startLine}`,
        )
        .sort();
    };
    await vscode.window.showTextDocument(uri);
    const problems = (source: string): readonly vscode.Diagnostic[] =>
      vscode.languages
        .getDiagnostics(uri)
        .filter((one) => one.source === source && one.code !== undefined);
    await until('it is audited', () => problems('CloudHSM audit').length > 0);
    const editorProblems = (source: string): readonly string[] =>
      problems(source)
        .map((one) => `${problemCode(one)} ${one.range.start.line + 1}`)
        .sort();
    assert.deepEqual(editorProblems('CloudHSM audit'), await cliProblems('audit'));
    // A fault is marked at its field, below the event's first line.
    const codes = (all: readonly string[]): readonly unknown[] =>
      all.map((one) => one.split(' ')[0]);
    assert.deepEqual(codes(editorProblems('CloudHSM')), codes(await cliProblems('check')));
  });
});

interface SarifLog {
  readonly runs: [
    {
      readonly results: readonly {
        readonly ruleId: string;
        readonly locations: [{ physicalLocation: { region: { startLine: number } } }];
      }[];
    },
  ];
}

/** Builds the model that an explorer tab would hold, since VS Code's API cannot read a webview. */
async function loadExplorer(
  folder: vscode.Uri,
): Promise<{ model: ExplorerModel; notes: string[] }> {
  const source = new FileLoader(() => [folder.fsPath]);
  let read: LoadedLogs | undefined;
  await source.read(toSearch(''), (now) => (read = now), new AbortController().signal);
  const model = new ExplorerModel({ nowMs: Date.now, locale: 'en' });
  atOnce(model.setLogs(read!.logs.map(toExploredLog)));
  atOnce(model.replay());
  return { model, notes: source.notes(undefined, true).map(({ content }) => textOf(content)) };
}

/** Each line of JSON, without the file that it was read from. */
function eventsIn(ndjson: string): readonly string[] {
  return ndjson
    .trimEnd()
    .split('\n')
    .map((line) => JSON.stringify({ ...(JSON.parse(line) as object), source: undefined }));
}

/** `decode` prints both copies of an event, and only the first is paired with other HSMs. */
function withoutSecondCopy(): (line: string) => boolean {
  const seen = new Set<string>();
  return (line) => seen.size < seen.add(line.slice(0, line.indexOf('"by":'))).size;
}
