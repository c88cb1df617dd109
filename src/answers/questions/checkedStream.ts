import * as l10n from '@vscode/l10n';
import { lastAtOrBefore } from '../../log/collections/binarySearch';
import type { CheckOptions, CheckFinding } from '../../cluster/check/checkFindings';
import type { CheckCode } from '../../cluster/check/checks';
import type { AuditLog } from '../../log/table/auditLog';
import { checkLog, checkLogInSteps } from '../../cluster/check/checkLog';
import type { EventOrigin } from '../../log/export/exportedEvent';
import type { EventBatch } from '../input/eventBatch';
import { assertMemory } from '../input/memory';
import { JoinedTexts, joinLogs } from '../../log/table/joinedLog';
import type { LogSeries } from '../../log/table/indexLog';
import { TextSpill } from '../../sources/files/textSpill';
import type { RunAtOnce } from '../logSet/senderAttribution';

/** A finding with the file location of its event. */
export interface LocatedCheckFinding {
  readonly finding: CheckFinding;
  readonly origin: EventOrigin;
  readonly related: EventOrigin | undefined;
  readonly sequence: bigint | undefined;
}

export type CheckFindingFilter = (
  log: AuditLog,
  stream: string | undefined,
) => (finding: CheckFinding) => boolean;

/** A shorter stream is checked without progress reports, which would take longer than the check. */
const fewEvents = 10_000;

interface Piece {
  readonly batch: EventBatch;
  /** Undefined for the whole batch. */
  readonly rows: number[] | undefined;
}

/** The events of one log stream across all files, since exports come in parts. */
export class CheckedStream {
  /** False if the stream of any event was only guessed from a file name. */
  isKnown = true;
  private readonly pieces: Piece[] = [];
  private foundCodes: ReadonlySet<CheckCode> = new Set();

  constructor(
    readonly name: string | undefined,
    readonly run: RunAtOnce,
  ) {}

  /** Combines the files that name no stream. */
  static combine(streams: readonly CheckedStream[], run: RunAtOnce): CheckedStream {
    const all = new CheckedStream(undefined, run);
    all.isKnown = false;
    for (const { pieces } of streams) for (const piece of pieces) all.pieces.push(piece);
    return all;
  }

  /** Visits the events in the order in which they were added. */
  forEachRow(visit: (batch: EventBatch, row: number) => void): void {
    for (const { batch, rows } of this.pieces)
      for (const row of rows ?? Array(batch.length).keys()) visit(batch, row);
  }

  add(batch: EventBatch): void {
    this.pieces.push({ batch, rows: undefined });
  }

  /** Adds one event of a batch that holds several streams. */
  addRow(batch: EventBatch, row: number): void {
    const last = this.pieces.at(-1);
    if (last?.batch === batch) last.rows?.push(row);
    else this.pieces.push({ batch, rows: [row] });
  }

  get length(): number {
    return this.pieces.reduce((sum, { batch, rows }) => sum + (rows ?? batch).length, 0);
  }

  /** @param reported selects the findings that are reported; defaults to all */
  check(
    options: CheckOptions,
    series: LogSeries,
    reported?: CheckFindingFilter,
  ): readonly LocatedCheckFinding[] {
    const spill = new TextSpill();
    try {
      return this.checkJoined(this.joinPieces(series, spill), options, reported);
    } finally {
      spill.close();
    }
  }

  /** Whether `check` has found any of these, selected or not. */
  hasFound(codes: readonly CheckCode[]): boolean {
    return codes.some((code) => this.foundCodes.has(code));
  }

  private checkJoined(
    { log, originOf: origin }: LocatedLog,
    options: CheckOptions,
    reported: CheckFindingFilter | undefined,
  ): readonly LocatedCheckFinding[] {
    const own: CheckOptions = { ...options, oneStream: this.isKnown ? 'known' : 'assumed' };
    const found =
      log.length < fewEvents
        ? checkLog(log, own)
        : this.run(checkLogInSteps(log, own), l10n.t('Checking the events'));
    this.foundCodes = new Set(found.map(({ code }) => code));
    const selected = reported === undefined ? found : found.filter(reported(log, this.name));
    const findings = selected.map((finding) => ({
      finding,
      origin: origin(finding.row),
      related: finding.related === undefined ? undefined : origin(finding.related),
      sequence: log.table.sequence(finding.row),
    }));
    // The order of files is arbitrary, so a decrease between two files means nothing.
    return foldLongRuns(
      findings.filter(
        ({ finding, origin, related }) =>
          finding.code !== 'sequence-decrease' || origin.source?.file === related?.source?.file,
      ),
    );
  }

  /** Joins the pieces into one log without copying whole batches. */
  private joinPieces(series: LogSeries, spill: TextSpill): LocatedLog {
    const parts = this.pieces.map((piece) => indexPiece(piece, series, spill));
    let length = 0;
    const firstRows = parts.map(({ log }) => (length += log.length) - log.length);
    return {
      log: joinLogs(parts.map(({ log }) => log)),
      originOf(row) {
        const part = lastAtOrBefore(firstRows, row);
        return parts[part]?.originOf(row - (firstRows[part] ?? 0)) ?? {};
      },
    };
  }
}

/** A run of at least this many findings of one kind is folded into one. */
const minRunLength = 1000;

function foldLongRuns(findings: readonly LocatedCheckFinding[]): readonly LocatedCheckFinding[] {
  // The latest run of each kind. Kinds may alternate, as restarts and their missing beginnings do.
  const latest = new Map<string, { readonly first: number; lastRow: number; length: number }>();
  const runs = findings.map(({ finding: { code, severity, row } }, at) => {
    const kind = `${code} ${severity}`;
    let run = latest.get(kind);
    // If every event is duplicated, the finding is on every second row.
    if (run === undefined || row - run.lastRow > 2)
      latest.set(kind, (run = { first: at, lastRow: row, length: 0 }));
    run.lastRow = row;
    run.length++;
    return run;
  });
  return findings.flatMap((located, at) => {
    const run = runs[at];
    if (run === undefined || run.length < minRunLength) return located;
    if (at !== run.first) return [];
    const { finding } = located;
    const more = l10n.t('{0} more findings of this kind follow in a row.', run.length - 1);
    return { ...located, finding: { ...finding, sentence: `${finding.sentence} ${more}` } };
  });
}

interface LocatedLog {
  readonly log: AuditLog;
  readonly originOf: (row: number) => EventOrigin;
}

function indexPiece({ batch, rows }: Piece, series: LogSeries, spill: TextSpill): LocatedLog {
  if (rows === undefined || rows.length === batch.length)
    return { log: batch.log, originOf: (row) => batch.origin(row) };
  assertMemory();
  const texts = new JoinedTexts(
    rows.map((row) => batch.eventText(row)),
    series,
  );
  spill.add(texts.log.content);
  return { log: texts.log, originOf: (row) => batch.origin(rows[texts.textIndexOf(row)] ?? 0) };
}
