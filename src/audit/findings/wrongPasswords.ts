import type { ClusterRecord } from '../record/clusterRecord';
import { lastNotAbove, type NumberList } from '../record/numberList';
import { logOf, rowOf, type Place } from '../record/recordLog';

/** A user's refused login attempts. */
export interface Failures {
  /** Unix µs, oldest first. */
  readonly times: readonly number[];
  readonly events: readonly Place[];
}

const wrongPassword = 163;

/** One attempt, counted once across all HSMs. */
interface Try {
  readonly time: number;
  readonly event: Place;
}

/** Indexes wrong-password attempts by user. */
export class WrongPasswords {
  private readonly tries = new Map<string, Try[]>();
  private logins: ReadonlyMap<string, NumberList> | undefined;

  /** @param refused in time order */
  constructor(
    private readonly record: ClusterRecord,
    refused: readonly Place[],
  ) {
    for (const event of refused) this.add(event);
  }

  private add(event: Place): void {
    const log = this.record.logs[logOf(event)];
    const row = rowOf(event);
    const user = log?.table.user(row);
    if (log === undefined || user === undefined) return;
    if (log.table.responseCode(row) !== wrongPassword) return;
    const tries = this.tries.get(user);
    const one = { time: log.table.time(row), event };
    if (tries === undefined) this.tries.set(user, [one]);
    else tries.push(one);
  }

  /** A user's attempts between the previous login and the one at `login`, Unix µs. */
  before(user: string, login: number): Failures {
    const tries = this.tries.get(user);
    if (tries === undefined || login < (tries[0]?.time ?? 0)) return { times: [], events: [] };
    const since = this.loginBefore(user, login);
    const to = lastNotAbove(tries.length, (index) => tries[index]?.time ?? 0, login);
    const from = lastNotAbove(tries.length, (index) => tries[index]?.time ?? 0, since);
    const found = tries.slice(from + 1, to + 1);
    return { times: found.map(({ time }) => time), events: found.map(({ event }) => event) };
  }

  private loginBefore(user: string, login: number): number {
    const times = (this.logins ??= this.record.logins.timesOf(this.tries.keys())).get(user);
    if (times === undefined) return -Infinity;
    const at = lastNotAbove(times.length, (index) => times.at(index), login - 1);
    return at < 0 ? -Infinity : times.at(at);
  }
}
