import { lineEnd } from '../../syntax/fieldLine';
import type { Container } from '../container';
import { utf8Length } from '../../syntax/byteText';
import { RecordReader } from '../records/recordReader';
import {
  AwsCliResponse,
  eventMiddle,
  eventOpening,
  type PrintedValue,
  responseMembers,
} from './awsCliResponse';
import { bareRows } from './bareRows';

const listOfRows =
  /^[- ]{0,8}(?:events|results):\s+- (?:eventId|ingestionTime|logStreamName|message|timestamp|- field): /m;
const emptyPage =
  /^[- ]{0,8}(?:events|results): \[\]\s+(?:next\w*Token|searchedLogStreams|statistics):|^(?:- )?events: \[\]\s*(?![^])/m;
/** What `--query` leaves before the first event: a list, up to the quote of a string. */
const queriedList = /^\s*(?=- )(?:[- ] .*\r?\n)*[- ]+(?:[\w@]+: )?['"](?:\s|\\[nr])*$/;

/**
 * `--output yaml`, and `yaml-stream`, which is a list of pages.
 * Source: aws-cli, awscli/formatter.py.
 */
export const awsCliYaml: Container = {
  name: 'aws-cli-yaml',
  isText: false,
  // Only the text before the first event decides, so no value in a log can trigger this form.
  recognises: (head) => {
    const [before = ''] = head.text.slice(0, 8192).split(eventOpening, 1);
    const isYaml = [listOfRows, emptyPage, queriedList].some((form) => form.test(before));
    return isYaml && !bareRows.recognises(head);
  },
  load: async () => ({ yaml: await import(/* webpackChunkName: "yaml" */ 'js-yaml') }),
  unwrap: (sink, options) => new YamlBlocks(sink, options),
};

/** A member of a response with what precedes it, or else the indentation of a list item. */
const blockStart = new RegExp(`^(?:( {0,8}(?:- )?)(${responseMembers}):|( {0,8})- )`, 'm');
/** Only `filter-log-events` may print no member after its last row. */
const filteredEvent = /^ *- eventId:[^]*timestamp: \d{13}\s*$/;

/**
 * Splits YAML by indentation into rows and members, and has the library parse each alone. So memory
 * is bounded, damage costs one row, and pages may be appended to each other.
 */
class YamlBlocks extends RecordReader {
  /** With `yaml-stream` and `--query`, one list item is a whole page. */
  protected override readonly maxRecordLength = 16 << 20;
  private readonly response = new AwsCliResponse(this.sink, this.output);
  private isInRows = false;
  private mayEndHere = true;

  override end(): void {
    super.end();
    this.response.endPage();
    if (!this.mayEndHere) this.reportDamage('cut', 0, 0);
  }

  protected override read(ended: boolean): number {
    const lines = this.completeLines(ended);
    for (let at = 0; at < lines.length;) {
      const below = lineEnd(lines, at) + 1;
      const [, lead, member, indent = lead] = blockStart.exec(lines.slice(at, below)) ?? [];
      const next = lines.slice(below).search(blockEnd(indent, member));
      if (next < 0 && !ended) return at;
      const end = next < 0 ? lines.length : below + next;
      if (member !== undefined) this.readMember(member, at, end);
      else if (indent !== undefined) this.readRows(at, end);
      else this.readOther(at, end);
      at = end;
    }
    return lines.length;
  }

  private readMember(member: string, start: number, end: number): void {
    const { members } = this.response;
    const block = this.window.text.slice(start, end);
    // In `yaml-stream`, the AWS CLI has followed the token of the page before.
    if (block.startsWith('- ') && members.has('nextToken')) members.clear();
    if (members.has(member) || block.startsWith('NextToken')) this.response.endPage();
    members.set(member, '');
    this.isInRows = /(?:events|results):\s*$/.test(block);
    this.mayEndHere = !this.isInRows;
    for (const value of this.parse(start, end).flat()) this.response.addMember(value);
  }

  private readRows(start: number, end: number): void {
    this.mayEndHere = !this.isInRows || filteredEvent.test(this.window.text.slice(start, end));
    for (const row of this.parse(start, end)) this.response.addRow(row);
  }

  /** Reads text outside a response. The page ends first, because an error of the AWS CLI refers to it. */
  private readOther(start: number, end: number): void {
    const text = this.window.decode(start, end).trim();
    if (/^[-.\s]*$/.test(text)) return;
    if (!this.isInRows) this.response.endPage();
    this.output.message(text, this.locate(start, end), {});
  }

  /** Returns the scalars of each list and mapping in a block, or reports the block as damaged. */
  private parse(start: number, end: number): readonly (readonly PrintedValue[])[] {
    try {
      return [...this.collections(start, this.window.decode(start, end))];
    } catch {
      const isCut = end === this.window.text.length && !this.window.text.endsWith('\n');
      const location = this.locate(start, end);
      this.sink.note({
        kind: 'damaged',
        location,
        damage: isCut ? 'cut' : 'yaml',
        lost: end - start,
      });
      this.mayEndHere = true;
      return [];
    }
  }

  /** Builds no objects and resolves no tags. @throws for invalid YAML and for an alias */
  private *collections(start: number, block: string): Generator<readonly PrintedValue[]> {
    if (this.options.yaml === undefined) throw new Error('YAML inside another container');
    const { EVENT_ID, getScalarValue, parseEvents } = this.options.yaml;
    const open: { isMapping: boolean; key?: string | undefined; values: PrintedValue[] }[] = [];
    let [counted, offset] = [0, start];
    const advanceTo = (at: number): number => {
      // An invalid byte counts as three.
      offset = Math.min(
        offset + utf8Length(block.slice(counted, Math.max(counted, at))),
        this.window.text.length,
      );
      counted = Math.max(counted, at);
      return offset;
    };
    for (const event of parseEvents(block, {})) {
      if (event.type === EVENT_ID.ALIAS) throw new Error('alias');
      const parent = open.at(-1) ?? { isMapping: false, values: [] };
      const name = parent.key;
      parent.key = undefined;
      if (event.type === EVENT_ID.SCALAR) {
        const text = getScalarValue(block, event);
        const location = this.locate(advanceTo(event.valueStart), advanceTo(event.valueEnd));
        if (parent.isMapping && name === undefined) parent.key = text;
        else parent.values.push({ name: name ?? '', text, location });
      } else if (event.type === EVENT_ID.POP) {
        open.pop();
        // A row of Logs Insights is a list of such pairs.
        const [field, value] = parent.values;
        if (field?.name !== 'field' || parent.values.length > 2 || eventMiddle.test(field.text))
          yield parent.values;
        else if (value !== undefined) open.at(-1)?.values.push({ ...value, name: field.text });
      } else open.push({ isMapping: event.type === EVENT_ID.MAPPING, values: [] });
    }
  }
}

/** Matches the first line after a block. The rows of a response are blocks of their own. */
function blockEnd(indent: string | undefined, member: string | undefined): RegExp {
  if (indent === undefined) return blockStart;
  if (member === 'events' || member === 'results') return /^/;
  return new RegExp(`^ {0,${indent.length}}\\S`, 'm');
}
