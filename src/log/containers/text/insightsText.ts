import { lineEnd } from '../../syntax/fieldLine';
import type { Container } from '../container';
import { statisticsRow } from '../notes/pages';
import { RecordReader } from '../records/recordReader';
import { AwsCliResponse, eventOpening } from './awsCliResponse';

/** The start of a field, which has no `RESULTS` after `--query results`; or a line about the query. */
const rowStart =
  /^(?:(?:RESULTS\t|(?=@))([^\t\n]{1,256})\t|STATISTICS\t|(?:\w+\t)?(?:Complete|Running|Failed|Cancelled|Timeout)\r?$)/m;
const emptyResult = /^(?:\w+\t)?\w+\r?\nSTATISTICS[\t\d.]+\s*$/;

/**
 * `aws logs get-query-results --output text`: a row for each field, in the order of the query.
 * Source: aws-cli, awscli/text.py.
 */
export const insightsText: Container = {
  name: 'insights-text',
  isText: false,
  // Only the first event decides, so no value in a log can trigger this form.
  recognises: ({ text }) => {
    if (emptyResult.test(text)) return true;
    const event = text.search(eventOpening);
    const before = text.slice(0, Math.max(0, event)).trimEnd();
    return /(?:^|\n)(?:RESULTS\t)?@message$/.test(before) && text[before.length] === '\t';
  },
  unwrap: (sink, options) => new InsightsRows(sink, options),
};

class InsightsRows extends RecordReader {
  private readonly response = new AwsCliResponse(this.sink, this.output);

  override end(): void {
    super.end();
    // A response that begins with its status ends with its statistics, which end the page.
    if (this.response.members.has('status')) this.reportDamage('cut', 0, 0);
    this.response.endPage();
  }

  protected override read(ended: boolean): number {
    const lines = this.completeLines(ended);
    for (let at = 0; at < lines.length;) {
      const below = lineEnd(lines, at) + 1;
      const next = lines.slice(below).search(rowStart);
      if (next < 0 && !ended) return at;
      const end = next < 0 ? lines.length : below + next;
      const rest = this.readRow(at, end);
      const other = rest < end ? this.window.decode(rest, end).trim() : '';
      if (other !== '') this.output.message(other, this.locate(rest, end), {});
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
    const { response } = this;
    if (name !== undefined) {
      const start = at + before.length;
      const value = this.window.decode(start, end).trimEnd();
      response.addField({ name, text: value, location: this.locate(start, end) });
    } else if (line.startsWith('STATISTICS')) {
      response.members.set('recordsMatched', statisticsRow.exec(line)?.[1] ?? '0');
      response.endPage();
    } else {
      response.endPage();
      response.members.set('status', line.slice(line.indexOf('\t') + 1).trim());
    }
    return end;
  }
}
