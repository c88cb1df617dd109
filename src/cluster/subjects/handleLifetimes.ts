import { getOrAdd, memoize } from '../../log/collections/maps';
import type { ShapeFacts } from '../../log/scan/shape';
import type { AuditLog } from '../../log/table/auditLog';
import { toExactNumber } from '../../log/text/exactNumber';
import type { ClusterRecord } from '../record/clusterRecord';
import { readOtherKey } from '../record/commands';
import { toEventRef } from '../record/recordLog';
import { hsmOfRow } from '../record/replay/bootEvents';
import { none } from '../record/tables/columns';
import type { Change } from '../record/tables/presence';
import { completedActionOf, requestedActionOf, type HandleAction } from './handleActions';
import { HandleCommands } from './handleCommands';

/** The logs of one cluster, in the order of their record. */
export interface ReplayedLogs {
  readonly record: ClusterRecord;
  readonly logs: readonly { readonly log: AuditLog }[];
}

/** An event among the logs of a view. */
export interface ViewedEvent {
  readonly log: AuditLog;
  /** The number of `log` among the logs of the view. */
  readonly logNumber: number;
  readonly row: number;
}

export interface HandleEvent extends ViewedEvent {
  readonly facts: ShapeFacts;
  /** Its place among the commands on the handle, in time order. */
  readonly index: number;
}

/** The key or certificate that an event names. HSMs reuse handles. */
export interface HandleLifetime {
  /** The number of its other commands, besides the event's own. The next three members leave that out too. */
  readonly otherCount: number;
  readonly creation: HandleEvent | undefined;
  readonly deletion: HandleEvent | undefined;
  /** The first and the last command of each action and outcome. */
  readonly groups: readonly { readonly first: HandleEvent; readonly last: HandleEvent }[];
  /** Whether another key or certificate has had the handle. */
  readonly isReused: boolean;
  readonly spansLogs: boolean;
}

/** Uses every log of the cluster if its record covers the event, and otherwise the event's own log. */
export function findHandleLifetime(
  handle: bigint,
  event: ViewedEvent,
  cluster: ReplayedLogs | undefined,
): HandleLifetime {
  const { log, logNumber, row } = event;
  const replayed = cluster && isReplayed(event, cluster.record) ? cluster : undefined;
  const caches = log.lookups.cached(
    'handles',
    () => new WeakMap<object, Map<string, HandleLifetimes>>(),
  );
  const cache = getOrAdd(caches, replayed?.record ?? log, () => new Map<string, HandleLifetimes>());
  const id = `${logNumber} ${log.table.kind(row)} ${handle}`;
  return getOrAdd(cache, id, () => new HandleLifetimes(handle, event, replayed)).lifetimeOf(event);
}

/** The replay orders events by number and time. A certificate event has no number. */
function isReplayed({ logNumber, row }: ViewedEvent, record: ClusterRecord): boolean {
  const table = record.logs[logNumber]?.table;
  return table?.exactSequence(row) !== undefined && table.timedRow(row) >= 0;
}

/** Divides the commands on a handle among the keys or certificates that have had it. */
class HandleLifetimes {
  private readonly commands: HandleCommands;
  /** For each command, the number of its lifetime. With a record, that is an index of its `keys`. */
  private readonly lifetimes: Int32Array;
  private readonly groupsOf = memoize((lifetime: number) => this.groupByAction(lifetime));

  constructor(
    private readonly handle: bigint,
    { log, logNumber, row }: ViewedEvent,
    private readonly cluster: ReplayedLogs | undefined,
  ) {
    const logs = new Map(
      cluster?.logs.map((one, number) => [number, one.log]) ?? [[logNumber, log]],
    );
    this.commands = new HandleCommands(handle, log.table.kind(row), logs, cluster?.record);
    this.lifetimes = new Int32Array(this.commands.length);
    if (cluster === undefined) this.splitAtCreations();
    else this.splitByRecord(cluster.record);
  }

  lifetimeOf({ logNumber, row }: ViewedEvent): HandleLifetime {
    const { commands, cluster } = this;
    const own = commands.find(toEventRef(logNumber, row));
    const lifetime = this.lifetimes[own] ?? none;
    const groups = this.groupsOf(lifetime);
    const count = groups.reduce((sum, { length }) => sum + length, 0);
    const isOther = (index = own): boolean => index !== own;
    const other = (index = own) => (isOther(index) ? this.eventAt(index) : undefined);
    const recorded = (change: Change | undefined) => change && commands.find(change.event);
    const findFirst = (...actions: readonly (HandleAction | undefined)[]) =>
      groups
        .find(([first = 0]) => actions.includes(completedActionOf(this.factsAt(first))))
        ?.find((index) => this.isLikelyTarget(index));
    const key = lifetime === none ? undefined : cluster?.record.keys.at(lifetime);
    return {
      otherCount: count - 1,
      creation: other(key ? recorded(key.created) : findFirst('create', 'import', 'derive')),
      deletion: other(key?.endedUnlogged === false ? recorded(key.ended) : findFirst('delete')),
      groups: groups.flatMap((group) => {
        const [first, last] = [other(group.find(isOther)), other(group.findLast(isOther))];
        return first && last ? { first, last } : [];
      }),
      isReused: count < commands.length,
      spansLogs: cluster !== undefined && cluster.logs.length > 1,
    };
  }

  /** False if a command prints two handles, and more likely ran on the other. */
  private isLikelyTarget(index: number): boolean {
    const { log, row } = this.eventAt(index);
    return readOtherKey(log.table, row) !== toExactNumber(this.handle);
  }

  private eventAt(index: number): HandleEvent {
    const { commands } = this;
    const [logNumber = 0, row = 0] = [commands.logNumbers[index], commands.rows[index]];
    return { log: commands.logAt(logNumber), logNumber, row, facts: this.factsAt(index), index };
  }

  private factsAt(index: number): ShapeFacts {
    const { commands } = this;
    const facts = commands.logAt(commands.logNumbers[index]).table.facts(commands.rows[index] ?? 0);
    if (facts === undefined) throw new RangeError(`no command ${index}`);
    return facts;
  }

  private splitByRecord({ keys, logs }: ClusterRecord): void {
    const { logNumbers, rows, times } = this.commands;
    const refOf = (index: number) => toEventRef(logNumbers[index] ?? 0, rows[index] ?? 0);
    keys.assign(toExactNumber(this.handle), times, this.lifetimes, refOf, (index) => {
      const log = logs[logNumbers[index] ?? 0];
      return log && hsmOfRow(log, rows[index] ?? 0);
    });
  }

  /** For events that no record covers: a second creation begins a lifetime, as does a copy after a deletion. */
  private splitAtCreations(): void {
    const actionOf = memoize((facts: ShapeFacts) => completedActionOf(facts) ?? 'none');
    let lifetime = 0;
    let state: 'unknown' | 'created' | 'deleted' = 'unknown';
    for (let index = 0; index < this.lifetimes.length; index++) {
      const action = actionOf(this.factsAt(index));
      const returns = state === 'deleted' && (action === 'receive' || action === 'derive');
      if (action === 'create' || action === 'import' || returns) {
        if (state !== 'unknown') lifetime++;
        state = 'created';
      } else if (action === 'delete') {
        state = 'deleted';
      }
      this.lifetimes[index] = lifetime;
    }
  }

  private groupByAction(lifetime: number): readonly (readonly number[])[] {
    const { lifetimes } = this;
    const groups = new Map<string, number[]>();
    const groupOf = memoize((facts: ShapeFacts) =>
      getOrAdd(groups, `${facts.ended} ${requestedActionOf(facts) ?? 'other'}`, () => []),
    );
    const last = lifetimes.lastIndexOf(lifetime);
    for (let index = lifetimes.indexOf(lifetime); index <= last; index++) {
      if (lifetimes[index] === lifetime) groupOf(this.factsAt(index)).push(index);
    }
    return [...groups.values()];
  }
}
