/** The users and keys at a time, with what their exports, refused logins and HSMs say about them. */
import type { Steps } from '../../log/slices';
import { exactOf, type ExactNumber } from '../../log/text/exactNumber';
import type { RecordFacts } from '../findings/activity/recordFacts';
import { eachInSteps, visitInSteps } from '../findings/series';
import { verbOf } from '../record/commands';
import type { Place, TimedEvent } from '../record/recordLog';
import type { NamedKey } from './clusterNames';
import { firstSeen } from './listedLives';
import { lockoutsAt } from './lockedUsers';
import {
  namedStateAt,
  type NamedKeyState,
  type NamedState,
  type NamedUserState,
} from './namedState';

/* Unknown values are null, and times are Unix µs. Nothing here reads the record later. */

export interface Spread {
  /** The cluster's HSMs that are not known to have it; null if HSMs cannot be told apart. */
  readonly notOn: readonly string[] | null;
  /** Whether the log of one of those goes on after its creation, and so could have shown it. */
  readonly isMissing: boolean;
  /** What a listing says about its cluster coverage. */
  readonly coverage: 'full' | 'partial' | null;
}

export interface InventoryKey extends NamedKeyState, Spread {
  /** What ties it to a listed key: see `NamedKey.match`. */
  readonly match: NamedKey['match'] | null;
  /** Its creator, unless a listing gives the owner. */
  readonly inferredOwner: string | null;
  readonly lastExport: number | null;
  readonly exportEvent: Place | undefined;
  /** Whether that event names another key too, which may be the one that left. */
  readonly isExportUnsure: boolean;
  /** Whether the log has every event since its creation. */
  readonly isFullyLogged: boolean;
}

export interface InventoryUser extends NamedUserState, Spread {
  /** When wrong passwords probably locked the user, unless something shows that it is not locked. */
  readonly lockedOut: number | null;
}

export interface Inventory extends NamedState {
  readonly keys: readonly InventoryKey[];
  readonly users: readonly InventoryUser[];
  /** No event is missing after this time; -Infinity if the log begins with the cluster and has no gap. */
  readonly completeSince: number;
}

/** Whether a key outlasts its connection. One of unknown kind may. */
export function isLasting({ kind }: { readonly kind: string | null }): boolean {
  return kind !== 'session';
}

/** @param facts read at least up to the time of the state */
export function* inventoryOf(facts: RecordFacts, state: NamedState): Steps<Inventory> {
  const { names, isMixed } = facts.record;
  const { at } = state;
  const members = facts.membersAt(at);
  const spreadOf = ({ on, made }: NamedKeyState | NamedUserState): Omit<Spread, 'coverage'> => {
    const others = members.filter(({ name }) => !on.includes(name));
    const isMissing = !isMixed && others.some((hsm) => facts.wroteAfter(hsm, made ?? Infinity));
    return { notOn: isMixed ? null : others.map(({ name }) => name), isMissing };
  };
  const completeSince = completeBefore(facts, at);
  const exports = yield* lastExports(facts, state);
  const keys: InventoryKey[] = [];
  yield* visitInSteps(state.keys, (key) => {
    const handle = exactOf(BigInt(key.handle));
    const listed = names.key(handle, at);
    const last = exports.get(handle);
    const own = last && last.time >= beginOf(facts, key, listed, at) ? last : undefined;
    // A spread with further members is several times slower.
    keys.push(
      Object.assign({}, key, spreadOf(key), {
        coverage: coverageOf(listed),
        match: listed?.match ?? null,
        inferredOwner: key.owner === null ? key.madeBy : null,
        lastExport: own?.time ?? null,
        exportEvent: own?.place,
        isExportUnsure: own !== undefined && facts.otherKeyOf(own.place) !== undefined,
        isFullyLogged: key.made !== null && key.made >= completeSince,
      }),
    );
  });
  const lockouts = lockoutsAt(facts, new Map(state.users.map(({ name }) => [name, at])));
  const users = state.users.map((user): InventoryUser => {
    const listed = names.user(user.name, at);
    const lockout = lockouts.get(user.name) ?? null;
    const isRefuted = listed?.isLocked === false && listed.listing.time.at >= (lockout ?? 0);
    const isPartial = listed?.inconsistent.includes('cluster-coverage');
    return Object.assign({}, user, spreadOf(user), {
      coverage: isPartial === undefined ? null : isPartial ? 'partial' : 'full',
      lockedOut: isRefuted ? null : lockout,
    } as const);
  });
  return { ...state, keys, users, completeSince };
}

/** The users and keys at the end of the audited period. */
export function inventoryAtEnd(facts: RecordFacts): Steps<Inventory> {
  return facts.shared(readInventoryAtEnd, facts);
}

function readInventoryAtEnd(facts: RecordFacts): Steps<Inventory> {
  return inventoryOf(facts, namedStateAt(facts.record, facts.end));
}

/** The start of the stretch of log without missing events that ends at a time; Infinity if there is none. */
function completeBefore(facts: RecordFacts, time: number): number {
  const { isMixed, isFromStart } = facts.record;
  if (facts.isPart || isMixed || facts.lacksOtherHsms(time)) return Infinity;
  return facts.gapsBetween(-Infinity, time).at(-1)?.to ?? (isFromStart ? -Infinity : facts.first);
}

/** Only a verbose list gives the coverage, and the owner with it. */
function coverageOf(key: NamedKey | undefined): Spread['coverage'] {
  if (key?.source !== 'list') return null;
  if (key.inconsistent?.includes('cluster-coverage') === true) return 'partial';
  return key.owner === undefined ? null : 'full';
}

function* lastExports(
  facts: RecordFacts,
  { keys, at }: NamedState,
): Steps<ReadonlyMap<ExactNumber, TimedEvent>> {
  const handles = new Set(keys.map(({ handle }) => exactOf(BigInt(handle))));
  const { places, times } = yield* facts.events.commands((opcode) => verbOf(opcode) === 'export');
  const found = new Map<ExactNumber, TimedEvent>();
  yield* eachInSteps(places.length, (index) => {
    const [place = 0, time = NaN] = [places[index], times[index]];
    for (const handle of [facts.keysOf(place)[0] ?? -1, facts.otherKeyOf(place) ?? -1])
      if (time <= at && handles.has(handle)) found.set(handle, { place, time });
  });
  return found;
}

/** What names its handle before this time is about an earlier key. */
function beginOf(
  { record }: RecordFacts,
  { made, handle, event }: NamedKeyState,
  listed: NamedKey | undefined,
  at: number,
): number {
  if (made !== null) return made;
  if (listed?.inLog === 'unseen' && event === undefined) return listed.from;
  const life = record.keys.withHandleAt(exactOf(BigInt(handle)), at);
  return life === undefined ? -Infinity : firstSeen(life);
}
