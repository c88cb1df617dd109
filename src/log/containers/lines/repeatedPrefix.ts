import { blankClass } from '../../text/blanks';
import { labelPattern, fieldLabels } from '../../syntax/labels';
import { maxPrefixLength } from '../../syntax/linePrefix';
import { type RecordOrigin, findOriginInPrefix } from '../fields/recordOrigin';

const labelAnywhere = new RegExp(
  `(?<![A-Za-z])(?:${labelPattern(fieldLabels)})(?=${blankClass}*:)`,
);

/** Finds the first known label in a line. */
export function findLabelInLine(
  line: string,
): { readonly at: number; readonly label: string } | undefined {
  const found = labelAnywhere.exec(line.slice(0, maxPrefixLength));
  return found === null ? undefined : { at: found.index, label: found[0] };
}

/** A file name in a prefix, as `grep` prints for multiple files. */
const fileName = /(?<![^\s:])\d*[^\s:\d][^\s:]*\.[A-Za-z]\w{0,8}(?=[:-])/;

/** A parsed line prefix. */
export interface LineStart extends RecordOrigin {
  /** Offset after the prefix. */
  readonly at: number;
  /** The file name or HSM id that distinguishes interleaved logs. */
  readonly source: string | undefined;
}

const none = { source: undefined };

/**
 * Learns the prefix that a tool put on every line: a file name (`grep`), a number (`cat -n`), a
 * syslog header, a `>` quote. The prefix ends at the label. An unlabelled line is matched against
 * the previous prefix, allowing different numbers.
 */
export class RepeatedPrefix {
  private pattern: RegExp | undefined;
  private start: Omit<LineStart, 'at'> = none;

  /** @param findTextStart finds where a line's own text starts */
  constructor(
    private readonly findTextStart: (
      line: string,
    ) => { readonly at: number } | undefined = findLabelInLine,
  ) {}

  read(line: string): LineStart {
    const own = this.findTextStart(line);
    if (own !== undefined) this.learn(line.slice(0, own.at));
    const at = own?.at ?? this.pattern?.exec(line)?.[0].length;
    return at === undefined ? { at: 0, ...none } : { at, ...this.start };
  }

  private learn(prefix: string): void {
    if (this.pattern?.exec(prefix)?.[0].length === prefix.length) {
      const name = this.start.source;
      if (name === undefined || prefix.includes(name)) return;
    }
    const pattern = prefix
      .replace(/[.*+?^${}()|[\]\\/]/g, '\\$&')
      .replace(/\d+/g, '\\d+')
      // Require whitespace between numbers to avoid catastrophic backtracking.
      .replace(/\\d\+\s+(?=\\d)/g, '\\d+\\s+')
      .replace(/\s+/g, '\\s*')
      // `grep` uses dashes on context lines.
      .replace(/[:-](\\d\+[:-])?$/, (end) => (end.length > 1 ? '[:-]\\d+[:-]' : '[:-]'));
    this.pattern = new RegExp(`^${pattern}`);
    const origin = findOriginInPrefix(prefix);
    this.start = { ...origin, source: origin.stream ?? fileName.exec(prefix)?.[0] };
  }
}
