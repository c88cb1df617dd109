/** Times hovers on every kind of field in a 10,000-event log, and the first hover of a very busy key. */
import * as path from 'node:path';
import type * as vscode from 'vscode';
import type { AuditLog } from '../../src/log/table/auditLog';
import { Locale } from '../../src/log/time/moments';
import type { AuditDocuments } from '../../src/vscode/editor/reading/auditDocuments';
import type { AuditHover } from '../../src/vscode/hovers/auditHover';
import { scriptedTexts } from '../fixtures/cluster/scriptedLog';
import { loadWithFakeVscode } from './fakeVscode';
import { auditLogText, certificateEvent } from './fixtures/auditLog';
import { openDocument } from './fixtures/openDocument';
import { scanLines } from './lineScan';
import { amount, median, mediansInTurn, milliseconds, timerFor } from './measure';
import { countWords, printReport, runBench, timeWords, type Figure } from './report';

const events = amount(10_000, 300);
const certificates = 20;
const seed = 20_210_304;
const firstLookRounds = 15;
/** Positions per kind of field, spread over the document. */
const places = amount(200, 5);
/** Samples per position. Taking the median filters out GC pauses. */
const hoversAtPlace = 9;
const maxMs = 1;
const busyKeyEvents = amount(100_000, 300);
const busyKeyRounds = 5;
const maxBusyKeyMs = 50;
const nowMs = Date.UTC(2026, 0, 1);

const sources = path.resolve(__dirname, '../../src');

interface EditorModules {
  readonly documents: typeof AuditDocuments;
  readonly hover: typeof AuditHover;
}

function editorModules(): EditorModules {
  const load = (file: string) => loadWithFakeVscode(path.join(sources, 'vscode', file));
  return {
    documents: (
      load('editor/reading/auditDocuments.js') as { AuditDocuments: typeof AuditDocuments }
    ).AuditDocuments,
    hover: (load('hovers/auditHover.js') as { AuditHover: typeof AuditHover }).AuditHover,
  };
}

/** Hover offsets for each kind of field, in the middle of the value. */
function fieldPlaces(log: AuditLog): ReadonlyMap<string, readonly number[]> {
  const all = new Map<string, number[]>();
  for (const event of log.events()) {
    for (const { id, valueSpan } of event.fields) {
      const name = event.kind === 'audit' ? id : `certificate ${id}`;
      const offset = valueSpan.offset + (valueSpan.length >> 1);
      const known = all.get(name);
      if (known === undefined) all.set(name, [offset]);
      else known.push(offset);
    }
  }
  return new Map([...all].map(([name, offsets]) => [name, spread(offsets)]));
}

/** At most `places` of the offsets: the first, the last and some between. */
function spread(offsets: readonly number[]): readonly number[] {
  if (offsets.length <= places) return offsets;
  const step = (offsets.length - 1) / (places - 1);
  return Array.from({ length: places }, (_, index) => offsets[Math.round(index * step)]!);
}

/**
 * The time at each position, in ms. Each round visits all positions, so a load spike affects only
 * one sample of each.
 */
function timesAtPlaces(
  hoverAt: (position: vscode.Position) => unknown,
  positions: readonly vscode.Position[],
): { readonly medians: readonly number[]; readonly slowest: number } {
  const times = positions.map((): number[] => []);
  for (let round = 0; round < hoversAtPlace; round++) {
    positions.forEach((position, place) => {
      times[place]!.push(milliseconds(() => hoverAt(position)));
    });
  }
  return { medians: times.map(median), slowest: Math.max(...times.flat()) };
}

/** The first hover of a handle that every event names. It builds the index of keys; the log is already replayed. */
function measureBusyKey(modules: EditorModules, what: string, opcodes: readonly string[]): Figure {
  const commands = Array.from(
    { length: busyKeyEvents },
    (_, at) => `${at + 1} a 1.1 ${opcodes[at % opcodes.length]} 7`,
  );
  const [text = ''] = scriptedTexts(['0 a 1.1 LOGIN app', ...commands]).values();
  const document = openDocument(text);
  const rounds = Array.from({ length: busyKeyRounds }, () => {
    const documents = new modules.documents();
    const hover = new modules.hover(documents, new Locale(() => nowMs, 'en'));
    const log = documents.readSync(document);
    const timeHover = (label: string): number =>
      milliseconds(() =>
        hover.hoverIn(log, document, document.positionAt(text.lastIndexOf(label))),
      );
    timeHover('Opcode');
    return { first: timeHover('Priv/Secret'), next: timeHover('Priv/Secret') };
  });
  const first = median(rounds.map((round) => round.first));
  const next = median(rounds.map((round) => round.next));
  return {
    what: `First hover on ${what} with ${countWords(busyKeyEvents)} events`,
    measured: timeWords(first),
    beside: { what: 'the next hover', measured: timeWords(next), ratio: first / next },
    goal: { words: `under ${timeWords(maxBusyKeyMs)}`, met: first < maxBusyKeyMs },
  };
}

function hoverBench(): void {
  const modules = editorModules();
  const text =
    auditLogText(events - certificates, seed) +
    Array.from({ length: certificates }, (_, index) => `${certificateEvent(nowMs + index)}\n`).join(
      '',
    );
  const indexDocument = (): AuditLog => new modules.documents().readSync(openDocument(text));
  const log = indexDocument();
  if (log.length !== events) throw new Error(`The index has ${log.length} events, not ${events}.`);
  const first = mediansInTurn(
    { index: timerFor(indexDocument), scan: timerFor(() => scanLines(text)) },
    firstLookRounds,
  );

  const document = openDocument(text);
  const documents = new modules.documents();
  documents.readSync(document);
  const locale = new Locale(() => nowMs, 'en', 'America/New_York');
  const hover = new modules.hover(documents, locale);
  const hoverAt = (position: vscode.Position): unknown =>
    hover.hoverIn(documents.readSync(document), document, position);
  const kinds = [...fieldPlaces(log)].map(([name, offsets]) => ({
    name,
    positions: offsets.map((offset) => document.positionAt(offset)),
  }));
  for (const { name, positions } of kinds) {
    for (const position of positions) {
      // This also warms up the JIT.
      if (hoverAt(position) === undefined) {
        throw new Error(`No hover on a field "${name}", line ${position.line + 1}.`);
      }
    }
  }
  const figures = kinds
    .map(({ name, positions }) => {
      const { medians, slowest } = timesAtPlaces(hoverAt, positions);
      return {
        name,
        places: positions.length,
        median: median(medians),
        worst: Math.max(...medians),
        slowest,
      };
    })
    .sort((a, b) => b.worst - a.worst);
  const slowest = Math.max(...figures.map((figure) => figure.slowest));

  printReport(
    'Hover',
    [
      `${countWords(events)} events, ${countWords(text.length)} characters, seed ${seed}.`,
      '`AuditHover` itself runs on a log that is read, over a stand-in for the `vscode` module: what the window and the',
      `extension host add is not in it. Each kind of field at up to ${places} places, ${hoversAtPlace} times each; a place's time is`,
      `their median. «Worst» is the slowest place; the slowest single call of all was ${timeWords(slowest)}.`,
    ],
    [
      {
        what: 'First look (`AuditLog.of`)',
        measured: timeWords(first.index),
        beside: {
          what: 'Line-by-line scan in JavaScript',
          measured: timeWords(first.scan),
          ratio: first.index / first.scan,
        },
      },
      ...figures.map((figure): Figure => ({
        what: `Hover on ${figure.name} (${figure.places} places)`,
        measured: timeWords(figure.median),
        beside: {
          what: 'its worst place',
          measured: timeWords(figure.worst),
          ratio: figure.median / figure.worst,
        },
        goal: { words: `worst under ${timeWords(maxMs)}`, met: figure.worst < maxMs },
      })),
      measureBusyKey(modules, 'a key', ['NIST_AES_WRAP']),
      measureBusyKey(modules, 'a reused handle', ['GENERATE_KEY', 'DESTROY_OBJECT']),
    ],
  );
}

runBench(hoverBench);
