/**
 * Measures the language features in a real extension host; VS Code calls `run`. The production
 * bundle is loaded, but the providers are timed directly on the same document, to exclude VS Code's
 * overhead.
 */
import { writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { checkLog } from '../../../src/cluster/check/checkLog';
import { Locale } from '../../../src/log/time/moments';
import { AuditDocuments } from '../../../src/vscode/editor/reading/auditDocuments';
import { AuditHover } from '../../../src/vscode/hovers/auditHover';
import { EventFolding } from '../../../src/vscode/editor/symbols/folding';
import { Highlights } from '../../../src/vscode/editor/references/highlights';
import { InlayHints } from '../../../src/vscode/editor/inlayHints';
import { Outline } from '../../../src/vscode/editor/symbols/outline';
import { References } from '../../../src/vscode/editor/references/references';
import { ViewportColours } from '../../../src/vscode/editor/colours/viewportColours';
import { median, milliseconds } from '../measure';
import { embeddedHoverTimes } from './embeddedHovers';
import { firehoseColourTimes } from './firehoseColours';
import { measureOpening } from './opening';
import { inEditorEnvironment, type EditorTimes } from './times';

const rounds = 7;
const hovers = 200;
const hoverRounds = 5;
/** The busiest key of the fixture. */
const busyKey = '131071';

function folderFile(name: string): vscode.Uri {
  return vscode.Uri.file(path.join(process.env[inEditorEnvironment.folder] ?? '', name));
}

/** The ms until the work resolves. */
async function elapsedMs(work: () => unknown): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

/** The median of several runs, after one warm-up. */
async function medianOf(work: () => unknown): Promise<number> {
  const times: number[] = [];
  while (times.length <= rounds) times.push(await elapsedMs(work));
  return median(times.slice(1));
}

/**
 * Hovers across the document in rounds, after one warm-up. Returns the overall median, the slowest
 * position's median, and the slowest single hover, which may include a GC pause.
 */
async function hoverTimes(
  hover: AuditHover,
  document: vscode.TextDocument,
): Promise<{ readonly median: number; readonly worst: number; readonly slowest: number }> {
  const step = Math.floor(document.lineCount / hovers);
  const places: number[][] = [];
  for (let round = 0; round <= hoverRounds; round++) {
    for (let place = 0; 1 + place * step < document.lineCount; place++) {
      const { end } = document.lineAt(1 + place * step).range;
      const ms = await elapsedMs(() => hover.provideHover(document, end));
      if (round > 0) (places[place] ??= []).push(ms);
    }
  }
  const times = places.map(median);
  return {
    median: median(times),
    worst: Math.max(...times),
    slowest: Math.max(...places.flat()),
  };
}

/** One screen of lines from the middle of the document. */
function screen(document: vscode.TextDocument): vscode.Range {
  const middle = Math.floor(document.lineCount / 2);
  return new vscode.Range(middle, 0, middle + 60, 0);
}

/** Reads each part of the symbols once, as VS Code does. */
function read(symbols: readonly vscode.DocumentSymbol[]): number {
  return symbols.reduce(
    (sum, { children, detail, kind, name, range, selectionRange }) =>
      sum +
      name.length +
      detail.length +
      kind +
      range.end.line +
      selectionRange.start.line +
      read(children),
    0,
  );
}

async function measureAll(): Promise<EditorTimes> {
  // The first document activates the extension and triggers VS Code's deferred work.
  const { ownMs: activationMs } = await measureOpening(folderFile('first.data'), 'nobody');
  const smallPlain = await measureOpening(folderFile('5mb.data'), 'control');
  const small = await measureOpening(folderFile('5mb.hsmaudit'), 'extension');
  const again = await measureOpening(folderFile('5mb-again.hsmaudit'), 'extension');
  const largePlain = await measureOpening(folderFile('50mb-again.data'), 'control');
  const large = await measureOpening(folderFile('50mb.hsmaudit'), 'extension');
  const document = vscode.window.activeTextEditor!.document;
  const text = document.getText();
  // VS Code has already cached the log's own text.
  const plainText = await vscode.workspace.openTextDocument(folderFile('50mb.data'));
  const textMs = milliseconds(() => plainText.getText());
  const documents = new AuditDocuments();
  // References search every open log. The extension has already indexed those for Problems.
  for (const open of vscode.workspace.textDocuments) {
    if (open !== document && open.languageId === document.languageId) await documents.read(open);
  }
  const indexMs = milliseconds(() => documents.readSync(document)); // the text is already cached
  const log = documents.readSync(document);
  const keyAt = document.positionAt(text.indexOf(`: ${busyKey}`) + 3);
  const references = new References(
    documents,
    {
      logs: () => [],
      sourcesOf: (tab) => [tab],
      onDidChangeLog: () => new vscode.Disposable(() => undefined),
    },
    () => undefined,
  );
  const firstReferencesMs = await elapsedMs(() => references.provideReferences(document, keyAt));
  const highlights = new Highlights(documents);
  const hints = new InlayHints(documents, {
    value: 'on',
    onDidChange: () => new vscode.Disposable(() => undefined),
  });
  const { token } = new vscode.CancellationTokenSource();
  const colours = new ViewportColours(documents);
  const outlineTime = (events: 'auto' | 'all'): Promise<number> => {
    const outline = new Outline(documents, () => ({ groups: 'day', events }));
    return medianOf(async () => read(await outline.provideDocumentSymbols(document)));
  };
  const hover = await hoverTimes(
    new AuditHover(documents, new Locale(() => Date.now(), 'en')),
    document,
  );
  return {
    events: log.length,
    characters: text.length,
    busyKeyEvents: (await references.provideReferences(document, keyAt)).length,
    activationMs,
    smallPlain,
    small,
    again,
    largePlain,
    large,
    textMs,
    indexMs,
    checkMs: await medianOf(() => checkLog(log)),
    hoverMs: hover.median,
    worstHoverMs: hover.worst,
    slowestHoverMs: hover.slowest,
    outlineMs: await outlineTime('auto'),
    wholeOutlineMs: await outlineTime('all'),
    foldingMs: await medianOf(() => new EventFolding(documents).provideFoldingRanges(document)),
    firstReferencesMs,
    referencesMs: await medianOf(() => references.provideReferences(document, keyAt)),
    highlightsMs: await medianOf(() => highlights.provideDocumentHighlights(document, keyAt)),
    hintsMs: await medianOf(() => hints.provideInlayHints(document, screen(document), token)),
    coloursMs: await medianOf(() =>
      colours.provideDocumentRangeSemanticTokens(document, screen(document)),
    ),
    embedded: await embeddedHoverTimes(folderFile),
    firehose: await firehoseColourTimes(folderFile('firehose.data')),
  };
}

export async function run(): Promise<void> {
  const times = await measureAll();
  await writeFile(folderFile(inEditorEnvironment.times).fsPath, JSON.stringify(times));
}
