import { OutcomeCode } from '../../../log/event/outcome';
import { connectionOfSession } from '../../../log/event/sessionHandle';
import { userKey } from '../../../log/table/sender';
import { partitionPoint } from '../../../log/collections/binarySearch';
import { logOf, type EventRef, toEventRef, type RecordLog, rowOf } from '../recordLog';
import { NumberList } from '../tables/columns';
import { EventReader } from './eventReader';
import { RowRuns } from './rowRuns';

const rowsPerStep = 32_768;
/** How many events after a login are searched for its logout. */
const maxLookAhead = 256;

/** The successful logins of one boot of an HSM, in the order of its log. A login is its index. */
export class BootLogins {
  /** Unix µs, by the HSM's own clock. */
  readonly times = new NumberList();
  private readonly refs = new NumberList<EventRef>();
  /** All events in the order written, which need not be that of the file, and each login's run. */
  private readonly rows = new RowRuns();
  private readonly runs = new NumberList();
  private readonly fields = new EventReader();
  private logs: readonly RecordLog[] = [];

  constructor(readonly hsm: string) {}

  get length(): number {
    return this.times.length;
  }

  /** Adds the logins among new events, in steps. */
  *read(rows: RowRuns, logs: readonly RecordLog[]): Generator<undefined, void, undefined> {
    this.logs = logs;
    for (let run = 0, read = 0; run < rows.logs.length; run++) {
      for (let from = rows.firsts.at(run); from < rows.ends.at(run); from += rowsPerStep) {
        const to = Math.min(rows.ends.at(run), from + rowsPerStep);
        this.readRows(rows.logs.at(run), from, to);
        read += to - from;
        if (read < rowsPerStep) continue;
        read = 0;
        yield;
      }
    }
  }

  private readRows(log: number, from: number, to: number): void {
    const { fields } = this;
    const table = this.logs[log]?.table;
    this.rows.add(log, from, to);
    for (let row = from; table !== undefined && row < to; row++) {
      fields.moveTo(table, row);
      const { command, ended } = fields.facts;
      if (command !== 'login' || ended !== OutcomeCode.success) continue;
      if (Number.isNaN(fields.timeUsecs)) continue;
      this.times.add(fields.timeUsecs);
      this.refs.add(toEventRef(log, row));
      this.runs.add(this.rows.logs.length - 1);
    }
  }

  /** The first login at or after a time. */
  indexFrom(timeUsecs: number): number {
    return partitionPoint(this.length, (login) => this.times.at(login) < timeUsecs);
  }

  /** The `userKey` of a login's user. */
  user(login: number): string {
    return userKey(this.eventOf(login).user ?? '');
  }

  /** Whether its end is recorded on this HSM, which shows that the login was sent here first. */
  endsHere(login: number): boolean {
    const fields = this.eventOf(login);
    const { logs, firsts, ends } = this.rows;
    const connection = connectionOfSession(fields.session ?? 0);
    let run = this.runs.at(login);
    let { row } = fields;
    for (let read = 1; read < maxLookAhead; read++) {
      if (++row >= ends.at(run)) row = firsts.at(++run);
      const table = run < logs.length ? this.logs[logs.at(run)]?.table : undefined;
      if (table === undefined) break;
      fields.moveTo(table, row);
      if (connectionOfSession(fields.session ?? 0) !== connection) continue;
      const { command } = fields.facts;
      if (command === 'login' || command === 'connect') return false;
      if (command === 'logout' || command === 'finalize' || command === 'close-session')
        return true;
    }
    return false;
  }

  private eventOf(login: number): EventReader {
    const ref = this.refs.at(login);
    const table = this.logs[logOf(ref)]?.table;
    if (table !== undefined) this.fields.moveTo(table, rowOf(ref));
    return this.fields;
  }
}
