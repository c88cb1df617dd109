import { lineEnd } from '../../text/fieldLine';
import type { Container } from '../container';
import { originOf } from '../fields/recordOrigin';
import { textClaims } from '../notes/pages';
import { RecordReader } from '../records/recordReader';
import type { SourcePlace } from '../sourcePlace';

/** The start of a field, which has no `RESULTS` after `--query results`; or a line about the query. */
const rowStart =
  /^(?:(?:RESULTS\t|(?=@))([^\t\n]{1,256})\t|STATISTICS\t|(?:\w+\t)?(?:Complete|Running|Failed|Cancelled|Timeout)\r?$)/m;

/**
 * `aws logs get-query-results --output text`: a row for each field, in the order of the query.
 * Source: aws-cli, awscli/text.py.
 */
export const insightsText: Container = {
  name: 'insights-text',
  isText: false,
  // Only the first event decides, so no value in a log can trigger this form.
  recognises: ({ text }) => {
    const event = text.search(/Time ?: \d\d\/|\{\s*"(?:object_handle|op_code)"/);
    const before = text.slice(0, Math.max(0, event)).trimEnd();
    return /(?:^|\n)(?:RESULTS\t)?@message$/.test(before) && text[before.length] === '\t';
  },
  unwrap: (sink, options) => new InsightsRows(sink, options),
};

class InsightsRows extends RecordReader {
  /** The fields of the current result. */
  private readonly fields = new Map<string, string>();
  private messagePlace: SourcePlace | undefined;
  /** The status and the number of results of the current answer. */
  private status = '';
  private rows = 0;

  override end(): void {
    super.end();
    this.endPage('');
  }

  protected override read(ended: boolean): number {
    const { text } = this.window;
    const lines = ended ? text : text.slice(0, text.lastIndexOf('\n') + 1);
    for (let at = 0; at < lines.length;) {
      const below = lineEnd(lines, at) + 1;
      const next = lines.slice(below).search(rowStart);
      if (next < 0 && !ended) return at;
      const end = next < 0 ? lines.length : below + next;
      const rest = this.readRow(at, end);
      const other = rest < end ? this.window.decode(rest, end).trim() : '';
      if (other !== '') this.output.message(other, this.placeOf(rest, end), {});
      at = end;
    }
    return lines.length;
  }

  /** @returns the offset after the row at `at`, if there is one. Only a message has several lines. */
  private readRow(at: number, limit: number): number {
    const { text } = this.window;
    const line = text.slice(at, lineEnd(text, at));
    const [before, name] = rowStart.exec(line) ?? [];
    if (before === undefined) return at;
    const end = name === '@message' ? limit : at + line.length;
    if (name !== undefined) this.addField(name, at + before.length, end);
    else {
      this.endPage(line);
      this.status = line;
    }
    return end;
  }

  /** A result ends with its pointer, or else where a field comes again. */
  private addField(name: string, start: number, end: number): void {
    if (this.fields.has(name)) this.emitResult();
    this.fields.set(name, this.window.decode(start, end).trimEnd());
    if (name === '@message') this.messagePlace = this.placeOf(start, end);
    if (name === '@ptr') this.emitResult();
  }

  private emitResult(): void {
    const message = this.fields.get('@message');
    if (message !== undefined) {
      this.output.message(message, this.messagePlace, originOf(this.fields));
      this.rows++;
    }
    this.fields.clear();
  }

  private endPage(statistics: string): void {
    this.emitResult();
    const claims = textClaims(`${this.status}\nRESULTS\t\n${statistics}`);
    if (this.rows > 0) this.sink.page?.({ ...claims, rows: this.rows });
    this.rows = 0;
  }
}
