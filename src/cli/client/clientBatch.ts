import type { EventOrigin } from '../../audit/export/exportedEvent';
import { AuditLog } from '../../audit/table/auditLog';
import type { FileBatch, PlacedClientLine } from '../input/eventBatch';

/** No event of an audit log is in it. */
const noEvents = AuditLog.of('');

/** Some lines of a log of the client, in the order of the file. */
export class ClientBatch implements FileBatch {
  readonly log = noEvents;
  readonly betweens = [];
  readonly isOneStream = true;
  readonly isNamed = false;
  readonly bytesBetween = 0;
  readonly placesBetween = 0;
  readonly skipped = 0;

  /**
   * @param times by which the lines are merged with other logs, in Unix µs
   * @param bytes how much of the file they are
   */
  constructor(
    private readonly lines: readonly PlacedClientLine[],
    private readonly times: readonly number[],
    readonly bytes: number,
  ) {}

  get length(): number {
    return this.lines.length;
  }

  readonly client = (row: number): PlacedClientLine => {
    const line = this.lines[row];
    if (line === undefined) throw new RangeError(`no line ${row} of ${this.length}`);
    return line;
  };

  time(row: number): number {
    return this.times[row] ?? NaN;
  }

  sequence(): undefined {
    return undefined;
  }

  stream(): undefined {
    return undefined;
  }

  origin(row: number): EventOrigin {
    return { cluster: undefined, stream: undefined, source: this.client(row).source };
  }

  event(): never {
    throw new TypeError('a line of a client is no event');
  }

  eventText(): string {
    return '';
  }
}
