import { escapePattern } from '../../text/wildcard';
import { isMessage, isSideMember, parseJsonRecord } from '../lines/jsonRecord';
import { readLineStamp, toRowTimeMs } from '../lines/lineTimes';
import { unwrapRecords, type WrappedRecord } from '../lines/wrappedRecords';
import type { ClientFileForm } from './rowTexts';

type PlainRecord = Pick<WrappedRecord, 'source' | 'linesAbove'> & { readonly timeMs: number };

/** Learning a shape costs about as much as parsing this many records. */
const missesToLearn = 64;
/** A log usually mixes a few kinds of record. */
const maxShapes = 4;

/** Finds the time and source of records that say nothing of the client. One with a known shape is not parsed. */
export class PlainRecords {
  private readonly known: { readonly shape: RegExp; readonly linesAbove: number | undefined }[] =
    [];
  private misses = 0;

  constructor(private readonly form: ClientFileForm) {}

  /** Undefined unless it has exactly one line. */
  read(json: string): PlainRecord | undefined {
    const { clock, layout } = this.form;
    const timeMs = toRowTimeMs(readLineStamp(json, clock, layout));
    for (const { shape, linesAbove } of this.known) {
      const same = shape.exec(json);
      if (same !== null) return { timeMs, source: same[1], linesAbove };
    }
    const [record, other] = unwrapRecords(json, layout);
    if (record === undefined || other !== undefined) return undefined;
    const { source, linesAbove } = record;
    if (this.misses++ % missesToLearn === 0 && record.hasCopy !== true) {
      this.known.unshift({ shape: learnShape(json, record), linesAbove });
      this.known.splice(maxShapes);
    }
    return { timeMs, source, linesAbove };
  }
}

/** Matches the records that differ only in their line, their time, their source, which is captured, and ids. */
function learnShape(json: string, line: WrappedRecord): RegExp {
  let pattern = '^';
  let end = 0;
  const { members } = parseJsonRecord(json);
  // Whether an error is joined to the message depends on the message.
  const isAlone = members.every(({ role }) => role !== 'error');
  for (const member of members) {
    const { start, value, role } = member;
    // Colons divide a value without quotes. If its parts matched them too, a failed match would take exponential time.
    const word = member.isString ? '[^\\s",{[]*' : '[\\w.+-]*';
    let varying = isSideMember(member) && !value.includes(' ') ? word : escapePattern(value);
    if (role === 'time') varying = '[\\d TZ:.+-]+';
    else if (role === 'source' && value === line.source) varying = '([!#-~]{1,256})';
    else if (isAlone && isMessage(member) && start === line.start) varying = '[^"]+';
    pattern += escapePattern(json.slice(end, start)) + varying;
    end = start + value.length;
  }
  return new RegExp(`${pattern}${escapePattern(json.slice(end))}$`);
}
