/** The users and keys at a time, with what their exports, refused logins and HSMs say about them. */
import * as l10n from '@vscode/l10n';
import { addTo } from '../../../../log/collections/maps';
import type { Verb } from '../../../../log/reference/opcode';
import type { Steps } from '../../../../log/collections/slices';
import { toExactNumber, type ExactNumber } from '../../../../log/text/exactNumber';
import { Completeness } from '../completeness';
import { formatBlindCaveat } from '../../../phrases';
import type { RecordFacts } from '../recordFacts';
import { findUnseenCopies } from '../unseenHsms';
import { eachInSteps, visitInSteps } from '../../../series';
import { verbOf } from '../../../record/commands';
import { noEvent, type EventRef, type TimedEvent } from '../../../record/recordLog';
import { readSharing, formatUnnamedUser } from '../../../record/sharing';
import type { NamedKey } from '../../../record/names/clusterNames';
import { firstSeenUsecs } from '../../../record/names/listedKeys';
import type { KeyEntry } from '../../../record/tables/keys';
import type { UserEntry } from '../../../record/tables/users';
import { findLockouts } from './lockedUsers';
import {
  buildNamedState,
  type NamedKeyState,
  type NamedState,
  type NamedUserState,
} from '../../../record/names/namedState';

/* Unknown values are null, and times are Unix µs. Nothing here reads the record later. */

export interface HsmPresence {
  /** The cluster's HSMs that are not known to have it; null if HSMs cannot be told apart. */
  readonly notOn: readonly string[] | null;
  /** Whether an HSM in `notOn` kept logging after the creation, and so could have shown the user or key. */
  readonly isMissing: boolean;
  /** Whether the log shows all that happened to it, on every HSM. See `Completeness`. */
  readonly isFullyLogged: boolean;
  /** Whether the logs lack its creation, which may be in the time that was not read. */
  readonly isCreationUnread: boolean;
  /** What a listing says about its cluster coverage. */
  readonly coverage: 'full' | 'partial' | null;
}

export interface InventoryKey extends NamedKeyState, HsmPresence {
  /** What ties it to a listed key: see `NamedKey.match`. */
  readonly match: NamedKey['match'] | null;
  /** Its creator, unless a listing gives the owner. */
  readonly inferredOwner: string | null;
  /** Whom it is shared with, if the log has shares that no listing has caught up with. */
  readonly inferredSharedWith: readonly string[] | null;
  /** Unix µs. */
  readonly lastExport: number | null;
  readonly exportEvent: EventRef | undefined;
  /** Whether that event names another key too, which may be the exported one. */
  readonly isExportUnsure: boolean;
  /** Whether the log rules out an export. */
  readonly isNeverExported: boolean;
  /** Whether an export, or a later one, may be in the time that was not read. */
  readonly isExportUnread: boolean;
}

export interface InventoryUser extends NamedUserState, HsmPresence {
  /** When wrong passwords probably locked the user, unless something shows that it is not locked. Unix µs. */
  readonly lockedOut: number | null;
  /** Whether a login, or a later one, may be in the time that was not read. */
  readonly isLoginUnread: boolean;
}

export interface ClusterInventory extends NamedState {
  readonly keys: readonly InventoryKey[];
  readonly users: readonly InventoryUser[];
  /** Says why earlier events may be absent without leaving a gap. */
  readonly blindCaveat?: string | undefined;
}

/** Stands for the handle in a command whose event names no key. */
const unnamedKey = -2;

/** Whether a key outlasts its connection. One of unknown kind may. */
export function mayBePersistent({ kind }: { readonly kind: string | null }): boolean {
  return kind !== 'session';
}

/** @param facts read at least up to the time of the state */
export function* buildInventory(facts: RecordFacts, state: NamedState): Steps<ClusterInventory> {
  const { names, isMixed } = facts.record;
  const { at } = state;
  const { unread } = facts;
  const members = facts.hsmsAt(at);
  const presenceOf = ({
    on,
    made,
  }: NamedKeyState | NamedUserState): Pick<HsmPresence, 'notOn' | 'isMissing'> => {
    const others = members.filter(({ name }) => !on.includes(name));
    const canTell = !isMixed && made !== null && !unread.overlaps(made, at);
    const isMissing =
      canTell &&
      others.some(
        (hsm) => facts.wroteAfter(hsm, made) && !facts.blind.whyUnproven(made, made, [hsm]),
      );
    return { notOn: isMixed ? null : others.map(({ name }) => name), isMissing };
  };
  const isCreationUnread = (
    { made }: NamedKeyState | NamedUserState,
    findEntry: () => KeyEntry | UserEntry | undefined,
  ): boolean =>
    made === null &&
    !unread.isEmpty &&
    unread.overlaps(-Infinity, findEntry()?.marks[0]?.timeUsecs ?? at);
  const completeness = new Completeness(facts, yield* facts.shared(findUnseenCopies, facts), at);
  const exports = new Map<ExactNumber, TimedEvent>();
  yield* visitCommands(facts, state, 'export', (handle, event) => exports.set(handle, event));
  const shares = new Map<ExactNumber, TimedEvent[]>();
  yield* visitCommands(facts, state, 'share', (handle, event) => addTo(shares, handle, event));
  const keys: InventoryKey[] = [];
  yield* visitInSteps(state.keys, (key) => {
    const handle = toExactNumber(BigInt(key.handle));
    const listed = names.key(handle, at);
    const last = exports.get(handle);
    const isOwn = ({ timeUsecs }: TimedEvent): boolean =>
      timeUsecs >= beginOf(facts, key, listed, at);
    const own = last && isOwn(last) ? last : undefined;
    const listedAt = listed?.sharedWith
      ? Math.min(listed.listing.time.at, facts.record.lastUsecs)
      : NaN;
    const unlisted = shares
      .get(handle)
      ?.filter((one) => isOwn(one) && !(one.timeUsecs <= listedAt && listedAt <= at));
    const isFullyLogged = completeness.isFullyLogged(key);
    const unnamed = exports.get(unnamedKey);
    // A spread with further members is several times slower.
    keys.push(
      Object.assign({}, key, presenceOf(key), {
        coverage: coverageOf(listed),
        match: listed?.match ?? null,
        inferredOwner: key.owner === null ? key.madeBy : null,
        inferredSharedWith: unlisted ? applyShares(unlisted, key, facts, state) : null,
        lastExport: own?.timeUsecs ?? null,
        exportEvent: own?.ref,
        isExportUnsure: own !== undefined && facts.otherKeyOf(own.ref) !== undefined,
        isNeverExported: isFullyLogged && own === undefined && !(unnamed && isOwn(unnamed)),
        isFullyLogged,
        isCreationUnread: isCreationUnread(key, () => facts.record.keys.withHandleAt(handle, at)),
        isExportUnread: unread.overlaps(own?.timeUsecs ?? key.made ?? -Infinity, at),
      }),
    );
  });
  const lockouts = findLockouts(facts, new Map(state.users.map(({ name }) => [name, at])));
  const users = state.users.map((user): InventoryUser => {
    const listed = names.user(user.name, at);
    const lockout = lockouts.get(user.name) ?? null;
    const isRefuted = listed?.isLocked === false && listed.listing.time.at >= (lockout ?? 0);
    const isPartial = listed?.inconsistent.includes('cluster-coverage');
    return Object.assign({}, user, presenceOf(user), {
      name: facts.record.hiddenNames.show(user.name),
      coverage: isPartial === undefined ? null : isPartial ? 'partial' : 'full',
      isFullyLogged: completeness.showsAllHsmsOfUser(user),
      lockedOut: isRefuted ? null : lockout,
      isCreationUnread: isCreationUnread(user, () => facts.userAt(user.name, at)),
      isLoginUnread: unread.overlaps(user.lastLogin ?? user.made ?? -Infinity, at),
    } as const);
  });
  return { ...state, keys, users, blindCaveat: formatBlindCaveat(facts.blind, -Infinity, at) };
}

/** The users and keys at the end of the audited period. */
export function inventoryAtEnd(facts: RecordFacts): Steps<ClusterInventory> {
  return facts.shared(readInventoryAtEnd, facts);
}

function readInventoryAtEnd(facts: RecordFacts): Steps<ClusterInventory> {
  return buildInventory(facts, buildNamedState(facts.record, facts.endUsecs));
}

/** Only a verbose list gives the coverage, and the owner with it. */
function coverageOf(key: NamedKey | undefined): HsmPresence['coverage'] {
  if (key?.source !== 'list') return null;
  if (key.inconsistent?.includes('cluster-coverage') === true) return 'partial';
  return key.owner === undefined ? null : 'full';
}

/** Applies shares to what is listed; null if none of them names a user. */
function applyShares(
  shares: readonly TimedEvent[],
  { sharedWith }: NamedKeyState,
  { record }: RecordFacts,
  state: NamedState,
): readonly string[] | null {
  let recipients: Map<string, string> | undefined;
  for (const { ref, timeUsecs } of shares) {
    const { operation, users } = readSharing(record, ref);
    for (const { id, name } of users) {
      recipients ??= new Map(sharedWith?.map((one) => [record.userName(one), one]));
      const user = name ?? formatUnnamedUser(id);
      const isGone =
        name !== undefined &&
        !state.users.some((one) => one.name === name && (one.made ?? 0) <= timeUsecs);
      // An earlier share may have had only the id.
      recipients.delete(formatUnnamedUser(id));
      if (operation === 'unshare' || isGone) recipients.delete(user);
      else recipients.set(user, operation === 'share' ? user : l10n.t('possibly {0}', user));
    }
  }
  return recipients ? [...recipients.values()] : null;
}

/** Visits the commands with a verb on the handles of a state's keys, or on `unnamedKey`, oldest first. */
function* visitCommands(
  facts: RecordFacts,
  { keys, at }: NamedState,
  verb: Verb,
  visit: (handle: ExactNumber, event: TimedEvent) => void,
): Steps<void> {
  const { refs, times } = yield* facts.events.readCommands((opcode) => verbOf(opcode) === verb);
  if (refs.length === 0) return;
  const handles = new Set(keys.map(({ handle }) => toExactNumber(BigInt(handle)))).add(unnamedKey);
  yield* eachInSteps(refs.length, (index) => {
    const [ref = noEvent, timeUsecs = NaN] = [refs[index], times[index]];
    for (const handle of [facts.keysOf(ref)[0] ?? unnamedKey, facts.otherKeyOf(ref) ?? -1])
      if (timeUsecs <= at && handles.has(handle)) visit(handle, { ref, timeUsecs });
  });
}

/** When a key got its handle. Earlier events with that handle are about another key. */
function beginOf(
  { record }: RecordFacts,
  { made, handle, event }: NamedKeyState,
  listed: NamedKey | undefined,
  at: number,
): number {
  if (made !== null) return made;
  if (listed?.inLog === 'unseen' && event === undefined) return listed.from;
  const entry = record.keys.withHandleAt(toExactNumber(BigInt(handle)), at);
  return entry === undefined ? -Infinity : firstSeenUsecs(entry);
}
