import type { Container } from '../container';
import { RecordReader } from '../records/recordReader';
import { AwsCliResponse, eventOpening, type PrintedValue, responseMembers } from './awsCliResponse';
import { bareRows } from './bareRows';

const operation = /^\| *(?:GetLogEvents|FilterLogEvents|GetQueryResults) *\|/m;

/**
 * `--output table`. A message keeps its line ends inside its cell. A section with only one row may be
 * turned into a row for each column.
 * Source: aws-cli, awscli/table.py.
 */
export const awsCliTable: Container = {
  name: 'aws-cli-table',
  isText: false,
  // Only the text before the first event decides, so no value in a log can trigger this form.
  recognises: (head) =>
    operation.test(head.text.split(eventOpening, 1).join()) && !bareRows.recognises(head),
  unwrap: (sink, options) => new TableSections(sink, options),
};

const border = /^(?:\|*\+-[-+|]*|-{16,})\s*?(?:\n|$)/;
/** The bar that closes a row. A user name may end in a bar too, but then another field follows. */
const rowEnd = /\|\s*\n(?=\||\+-)/;
const otherTextEnd = /\n(?=\||\+-|-{16})/;
const memberName = new RegExp(`^(?:${responseMembers})$`);
const columnName = /^[A-Za-z_@][\w .]*$/;

class TableSections extends RecordReader {
  private readonly response = new AwsCliResponse(this.sink, this.output);
  private title = '';
  /** The section's header; empty if it has none, and undefined before its first row. */
  private names: readonly string[] | undefined;
  private columnCount = 1;
  private isClosed = true;
  private awaitsValues = false;

  override end(): void {
    super.end();
    // An empty response has only its title.
    if (this.output.count === 0) this.response.members.set('events', '');
    this.response.endPage();
    if (!this.isClosed || this.awaitsValues) this.reportDamage('cut', 0, 0);
  }

  protected override read(ended: boolean): number {
    const lines = this.completeLines(ended);
    for (let at = 0; at < lines.length;) {
      const rest = lines.slice(at);
      const rule = border.exec(rest);
      const isRow = rest.startsWith('|');
      const found = rule ?? (isRow ? rowEnd : otherTextEnd).exec(rest);
      if (found === null && !ended) return at;
      const end = found === null ? lines.length : at + found.index + found[0].length;
      if (rule !== null) this.columnCount = Math.max(1, rule[0].split('+').length - 2);
      else if (isRow) this.readRow(at, end);
      else this.readOther(at, end);
      if (rule !== null || isRow) this.isClosed = rule?.[0].includes('-+') === true;
      at = end;
    }
    return lines.length;
  }

  private readRow(start: number, end: number): void {
    const cells = this.splitCells(start, end);
    const texts = cells.map(({ text }) => text);
    const [first = '', second = ''] = texts;
    const areNames = texts.every((text) => columnName.test(text));
    const isMember = memberName.test(first) && !memberName.test(second);
    // A title is padded to the width of the rows below it.
    this.awaitsValues = !this.window.text.startsWith(`|${first}|`, start);
    if (operation.test(`|${first}|`)) {
      this.response.endPage();
      this.startSection('');
    } else if (isMember && cells.length === 1 && this.window.text.startsWith('||', start)) {
      this.startSection(first);
      this.response.members.set(first, '');
    } else if (this.names === undefined && areNames && !(isMember && cells.length === 2)) {
      this.names = texts;
    } else this.addValues(cells);
  }

  private startSection(title: string): void {
    this.response.endRow();
    this.title = title;
    this.names = undefined;
  }

  private addValues(cells: readonly PrintedValue[]): void {
    this.awaitsValues = false;
    const names = (this.names ??= []);
    const [first, second] = cells;
    const name = first?.text ?? '';
    const isTurned = names.length === 0 && cells.length === 2 && columnName.test(name);
    const field = second && (isTurned || names[0] === 'field') ? { ...second, name } : undefined;
    const values = field === undefined ? cells : [field];
    const areMembers = this.title === '' && values.every((one) => memberName.test(one.name));
    if (areMembers || this.title === 'statistics')
      for (const value of values) this.response.addMember(value);
    else if (field !== undefined) this.response.addField(field);
    else this.response.addRow(cells);
  }

  private splitCells(start: number, end: number): readonly PrintedValue[] {
    const row = this.window.text.slice(start, end).trimEnd();
    const depth = row.startsWith('||') ? 2 : 1;
    const cells = row
      .slice(depth)
      .replace(/\|\|?$/, '')
      .split('|');
    // Nothing escapes a bar in a message.
    const message = Math.max(
      0,
      cells.findIndex((cell) => eventOpening.test(cell)),
    );
    const after = message + 1 + Math.max(0, cells.length - this.columnCount);
    const whole = [
      ...cells.slice(0, message),
      cells.slice(message, after).join('|'),
      ...cells.slice(after),
    ];
    let next = start + depth;
    return whole.map((cell, column) => {
      const from = next + cell.length - cell.trimStart().length;
      const to = from + cell.trim().length;
      next += cell.length + 1;
      const name = this.names?.[column] ?? '';
      return { name, text: this.window.decode(from, to), location: this.locate(from, to) };
    });
  }

  /** Reads text outside a response. The page ends first, because an error of the AWS CLI refers to it. */
  private readOther(start: number, end: number): void {
    const text = this.window.decode(start, end).trim();
    if (text === '') return;
    this.response.endPage();
    this.output.message(text, this.locate(start, end), {});
  }
}
