/** Tracks which connections need a login for their senders, and whether other events could still change those. Does no I/O. */
import { bootId } from '../../cluster/record/replay/bootEvents';
import { EventReader } from '../../cluster/record/replay/eventReader';
import { changesLogin } from '../../cluster/record/replay/senderEvents';
import { printedUserId } from '../../cluster/record/senders';
import { getOrAdd } from '../../log/collections/maps';
import { connectionOfSession } from '../../log/event/sessionHandle';
import { findMatchingRows } from '../../log/search/matchingRows';
import type { ExactNumber } from '../../log/text/exactNumber';
import type { EventBatch } from '../input/eventBatch';
import { searchedLogOf } from '../input/searchedNames';
import { findRowsInNeed, isSentByUser, printsSender, type SenderNeed } from './senderNeed';

/** What the events show of one boot of an HSM. */
export interface BootNeeds {
  readonly rebootCounter: bigint | undefined;
  readonly firstSequence: number;
  /** The connections on which an event in need of its login precedes any login or logout. */
  readonly wanted: Set<ExactNumber>;
  /** Those of them on which such an event does not name its sender. */
  readonly inferred: Set<ExactNumber>;
  /** Those of them on which it may be shown with a sender whom the search does not name. */
  readonly shown: Set<ExactNumber>;
  /** Those of them on which it prints a user id. */
  readonly withUserId: Set<ExactNumber>;
  /** The connections that have any command without a sender's name before a login or logout. */
  readonly unnamed: Set<ExactNumber>;
  /** The connections that have had a login or logout so far. */
  readonly changed: Set<ExactNumber>;
  /** By connection, the numbers of the events in need that a user must have sent. */
  readonly commands: Map<ExactNumber, number[]>;
  lastSequence: number;
  hasGap: boolean;
  /** Whether an event whose sender must be inferred follows a gap. */
  hasNeedAfterGap: boolean;
}

export class LoginNeeds {
  private readonly boots = new Map<string, BootNeeds>();
  private rows = 0;
  /** Whether any event so far needs its login. */
  private hasNeed = false;
  /** Whether such an event prints a user id, to which any other event could give a name. */
  hasUserId = false;

  constructor(private readonly need: SenderNeed) {}

  /**
   * Notes the connections that events use. Call it with all events, in order.
   * @param isWanted whether a row is asked for. The others only help to find its sender
   * @param onNewBoot receives the row of the boot's first event
   */
  observe(
    batch: EventBatch,
    isWanted: (row: number) => boolean = () => true,
    onNewBoot?: (boot: BootNeeds, row: number) => void,
  ): void {
    const { table } = batch;
    const { search, shows } = this.need;
    const inNeed = new Set(findRowsInNeed(this.need, batch));
    const log = searchedLogOf(batch, false);
    const shown = new Set(shows === 'nothing' ? [] : findMatchingRows(search, log));
    const fields = new EventReader();
    for (let row = 0; row < table.length; row++) {
      fields.moveTo(table, row);
      const { facts, sequence, session } = fields;
      const rebootCounter = table.rebootCounter(row);
      const boot = getOrAdd(this.boots, bootId(batch.stream(row) ?? '', rebootCounter), () => {
        const first = createBootNeeds(rebootCounter, sequence);
        onNewBoot?.(first, row);
        return first;
      });
      boot.hasGap ||= sequence > boot.lastSequence + 1;
      if (sequence > boot.lastSequence) boot.lastSequence = sequence;
      if (session === undefined || facts.isSentByService) continue;
      const connection = connectionOfSession(session);
      const needsLogin = inNeed.has(row) && isWanted(row);
      const needsName = needsLogin && !printsSender(fields);
      const hasUserId = needsName && printedUserId(fields) !== undefined;
      this.hasNeed ||= needsLogin;
      this.hasUserId ||= hasUserId;
      boot.hasNeedAfterGap ||= needsName && boot.hasGap;
      if (needsName && isSentByUser(table, row))
        getOrAdd(boot.commands, connection, () => []).push(this.rows + row);
      if (boot.changed.has(connection)) continue;
      if (changesLogin(facts)) boot.changed.add(connection);
      if (facts.command === 'login' || facts.command === 'connect') continue;
      if (!printsSender(fields)) boot.unnamed.add(connection);
      if (needsLogin) boot.wanted.add(connection);
      if (needsName) boot.inferred.add(connection);
      if (needsName && shown.has(row)) boot.shown.add(connection);
      if (hasUserId) boot.withUserId.add(connection);
    }
    this.rows += table.length;
  }

  /** Whether no earlier or later event can change what is needed of the senders so far. */
  get isSettled(): boolean {
    // A later event can turn out to be the original of a copy.
    if (this.need.shows === 'name and login') return !this.hasNeed;
    const lacksLogin = ({ firstSequence, inferred }: BootNeeds): boolean =>
      firstSequence !== 0 && inferred.size > 0;
    return !this.hasGap && !this.hasUserId && !this.boots.values().some(lacksLogin);
  }

  /** Whether an event whose sender must be inferred follows a gap in the range. */
  get hasGap(): boolean {
    return this.boots.values().some(({ hasNeedAfterGap }) => hasNeedAfterGap);
  }
}

function createBootNeeds(rebootCounter: bigint | undefined, firstSequence: number): BootNeeds {
  return {
    rebootCounter,
    firstSequence,
    wanted: new Set(),
    inferred: new Set(),
    shown: new Set(),
    withUserId: new Set(),
    unnamed: new Set(),
    changed: new Set(),
    commands: new Map(),
    lastSequence: firstSequence,
    hasGap: false,
    hasNeedAfterGap: false,
  };
}
