import * as l10n from '@vscode/l10n';
import type { FieldId } from '../../log/syntax/auditEvent';
import { isWidespread } from '../series';
import { checkByCode, type CheckCode, type Severity } from './checks';

/** Something that a check noticed about a log. */
export interface CheckFinding {
  /** Stable: settings, suppressions and SARIF rules refer to it. */
  readonly code: CheckCode;
  readonly severity: Severity;
  readonly row: number;
  /** Undefined if the finding is about the whole event. */
  readonly field?: FieldId;
  /** The row it was compared with. */
  readonly related?: number;
  /** Set if it stands for several events or gaps, or for its whole stream. `row` is then only the first. */
  readonly covers?: CoveredRows | 'stream';
  /** A short explanation. May contain sanitised text from the log. */
  readonly sentence: string;
}

interface CoveredRows {
  readonly rows: readonly number[];
  /** The row that each was compared with. */
  readonly related?: readonly number[] | undefined;
}

/** What the caller knows about a log. */
export interface CheckOptions {
  /** The log is part of a stream, so a missing beginning is expected. */
  readonly partial?: boolean;
  /** Lowers to `information` what is normal in exports: a late beginning, and events out of order. */
  readonly lenient?: boolean;
  /** The log was filtered or queried, so gaps are expected. */
  readonly filtered?: boolean;
  /**
   * All events are from one log stream: `known` from records or a URI, or `assumed` from a file
   * name, which is too weak to claim tampering. By default each event's prefix names its stream.
   */
  readonly oneStream?: 'known' | 'assumed';
}

interface FindingDetails extends Pick<CheckFinding, 'covers'> {
  readonly field?: FieldId;
  readonly related?: number | undefined;
  readonly severity?: Severity;
}

/** Collects the findings of all checks. */
export class CheckFindings {
  private readonly found: CheckFinding[] = [];

  constructor(
    private readonly events: number,
    readonly options: CheckOptions,
  ) {}

  add(code: CheckCode, row: number, sentence: string, details: FindingDetails = {}): void {
    const { field, related, covers, severity = checkByCode(code)?.severity ?? 'warning' } = details;
    this.found.push({
      code,
      severity,
      row,
      ...(field === undefined ? {} : { field }),
      ...(related === undefined ? {} : { related }),
      ...(covers === undefined ? {} : { covers }),
      sentence,
    });
  }

  /**
   * Adds one finding per row, or a single one if the anomaly is widespread.
   * @param one the sentence for a row
   * @param all the sentence for all rows, in which `{0}` is their number
   * @param details `related` holds the row that each was compared with
   */
  addEach(
    code: CheckCode,
    rows: readonly number[],
    one: string | ((row: number, index: number) => string),
    all: string,
    details: Omit<FindingDetails, 'related'> & { readonly related?: readonly number[] } = {},
  ): void {
    const about = (at: number): FindingDetails => ({ ...details, related: details.related?.[at] });
    const [first] = rows;
    if (first === undefined) return;
    if (isWidespread(rows.length, this.events)) {
      const covers = { rows, related: details.related };
      this.add(code, first, l10n.t(all, rows.length), { ...about(0), covers });
      return;
    }
    const sentence = typeof one === 'string' ? () => l10n.t(one) : one;
    rows.forEach((row, index) => this.add(code, row, sentence(row, index), about(index)));
  }

  /** In text order. */
  sorted(): CheckFinding[] {
    return this.found.sort((a, b) => a.row - b.row);
  }
}
