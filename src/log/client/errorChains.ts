/** Groups error lines into reports, for lines that have no thread id of the SDK to group them by. */
import { markAsHsmFailure, ErrorReport, type LinePosition, type LazyLine } from './errorReport';
import type { ClientPiece } from './indexing/clientPiece';
import { lineShape } from './lines/errorForms';
import { sourceKeyOfThread } from './lines/lineSource';

/** Receives the finished reports of all sources. */
export interface ErrorSink {
  count(report: ErrorReport): void;
  /** Given if the rows of each error are wanted, which takes longer. */
  readonly join: ((lead: number, rows: readonly number[]) => void) | undefined;
}

/** Bounds memory. */
const maxSources = 900;

/**
 * Keeps the open report of each container, host or log stream. An application's error is a failure if it or its trace
 * names the HSM, or if a tool ends with it.
 */
export class ErrorChains {
  /** By source key. */
  private readonly reports = new Map<number, ErrorReport>();
  /** The open reports that also need to see the ordinary lines below them. */
  private readonly following = new Map<number, ErrorReport>();
  /** The last source that a line has named. The later lines of a message do not repeat it. */
  private source = 0;

  /** @param isAllAboutHsm whether every error is a failure */
  constructor(
    private readonly sink: ErrorSink,
    private readonly isAllAboutHsm: boolean,
  ) {}

  get isFollowing(): boolean {
    return this.following.size > 0;
  }

  add(seen: LazyLine): void {
    const source = (this.source = sourceKeyOfThread(seen.thread) || this.source);
    let report = this.reports.get(source);
    if (report?.tryAdd(seen) !== true) {
      // Only Python prints its frames above the error.
      if (seen.role.is === 'trace' && !seen.line.message.includes('File "')) return;
      this.close(source);
      if (this.reports.size === maxSources) this.close(this.reports.keys().next().value ?? 0);
      this.reports.set(source, (report = new ErrorReport(seen)));
    }
    if (report.isOutput || this.sink.join !== undefined) this.following.set(source, report);
    else this.following.delete(source);
  }

  /** Adds a row that has no role. It is decoded only if a report needs that. */
  follow(piece: ClientPiece, row: number, position: LinePosition): void {
    for (const [source, report] of this.following)
      if (!report.isOpenAt(position.index)) this.following.delete(source);
    // The SDK writes among the lines of a tool.
    if (piece.sample(row).kind === 'record') return;
    const source = (this.source !== 0 && piece.namedSource(row)) || this.source;
    const report = this.following.get(source);
    if (report === undefined) return;
    const shape =
      !report.isOutput && piece.isIndented(row) ? 'frame' : lineShape(piece.sampleWithText(row));
    report.follow(position, shape, () => piece.line(row));
    if (shape === 'command' && report.isOutput) this.close(source, true);
  }

  /** Call after each piece, so that it can be freed. */
  endPiece(): void {
    for (const report of this.reports.values()) report.releasePiece();
  }

  /** Counts the last errors. */
  end(): void {
    for (const source of this.reports.keys()) this.close(source, true);
  }

  /** @param isLast whether its command or its log ends here */
  private close(source: number, isLast = false): void {
    const report = this.reports.get(source);
    if (report === undefined) return;
    this.reports.delete(source);
    this.following.delete(source);
    if (report.isHarmless) return;
    report.isAboutHsm ||=
      this.isAllAboutHsm || (isLast && report.isOutput && Number.isNaN(report.lead.timeMs));
    if (report.isAboutHsm) markAsHsmFailure(report.lead);
    this.sink.count(report);
  }
}
