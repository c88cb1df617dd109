import { rebuildEvent } from '../fields/eventFields';
import { findOriginInCells, findRecordOrigin } from '../fields/recordOrigin';
import { parsePageClaims } from '../notes/pages';
import type { RecordOutput } from '../records/recordOutput';
import type { SourceLocation } from '../sourceLocation';
import type { ContainerSink } from '../unwrapper';

/** A value that the AWS CLI has printed. Its name is empty if `--query` has made a list of it. */
export interface PrintedValue {
  readonly name: string;
  readonly text: string;
  readonly location: SourceLocation | undefined;
}

/** The start of an audit event or a certificate event, whose line ends and quotes may be escaped. */
export const eventOpening =
  /Time(?:[ \t]|\\t)*:[ \t]*\d\d\/|\{(?:\s|\\[nrt ])*\\?"(?:object_handle|op_code)\\?"/;
export const eventMiddle = /Session Handle(?:\s|\\t)*:|"object_handle/;

/** The members of a response. Source: CloudWatch Logs API reference. */
export const responseMembers =
  'events|results|[nN]ext(?:Forward|Backward)?Token|searchedLogStreams|queryLanguage|status|statistics|encryptionKey';

/** `--query` may rename a message, and damage may move a part of one into any other value. */
function isMessage({ name, text }: PrintedValue): boolean {
  return /^@?message$/.test(name) || eventOpening.test(text) || eventMiddle.test(text);
}

/** Turns the values that the AWS CLI prints as YAML, a table or text into events and pages. */
export class AwsCliResponse {
  /** The current response's members other than its rows, such as page tokens and totals. */
  readonly members = new Map<string, string>();
  /** The row that is being printed one field at a time. */
  private readonly fields = new Map<string, PrintedValue>();
  private rows = 0;

  constructor(
    private readonly sink: ContainerSink,
    private readonly output: RecordOutput,
  ) {}

  addMember(member: PrintedValue): void {
    if (isMessage(member)) this.addRow([member]);
    else this.members.set(member.name, member.text === 'null' ? '' : member.text);
  }

  /** A row ends with the pointer of Logs Insights, or else where a field comes again. */
  addField(field: PrintedValue): void {
    if (this.fields.has(field.name)) this.endRow();
    this.fields.set(field.name, field);
    if (field.name === '@ptr') this.endRow();
  }

  endRow(): void {
    this.addRow([...this.fields.values()]);
    this.fields.clear();
  }

  addRow(values: readonly PrintedValue[]): void {
    const [first] = values;
    if (first === undefined || values.some(({ name }) => name === 'searchedCompletely')) return;
    this.rows++;
    const messages = values.filter(isMessage);
    const others = messages.length > 1 ? [] : values.filter((value) => value !== messages[0]);
    const entries = others.map(({ name, text }) => [name, text] as const);
    const texts = others.map(({ text }) => text);
    const origin = first.name === '' ? findOriginInCells(texts) : findRecordOrigin(entries);
    // Several messages are a list of them, or rows that damage has joined.
    for (const { text, location } of messages.length > 1 ? values : messages)
      this.output.message(text, location, origin);
    if (messages.length > 0) return;
    const event = rebuildEvent(entries);
    if (event === undefined) this.output.foreign(texts.join(' '), undefined, first.location);
    else this.output.event(event.kind, event.text, first.location, event.origin);
  }

  endPage(): void {
    this.endRow();
    const envelope = JSON.stringify(Object.fromEntries(this.members));
    if (this.members.size > 0) this.sink.page?.(parsePageClaims(envelope, this.rows));
    this.members.clear();
    this.rows = 0;
  }
}
