import { getOrAdd } from '../../log/collections/maps';
import type { FieldId } from '../../log/syntax/auditEvent';
import type { AuditLog } from '../../log/table/auditLog';
import { visitLines } from '../../log/syntax/fieldLine';
import { commandKeyOf, type CheckedKinds } from './eventKinds';
import type { LineGroup, LineGroups } from './lineGroups';

/** Lines that newer firmware prints in every event. */
const commonFields: ReadonlySet<FieldId> = new Set(['versionNo', 'userId']);
/** Lines that newer firmware prints in some user events; which ones is not documented. */
const userFields: ReadonlySet<FieldId> = new Set([
  'mechanism',
  'mfaEnabled',
  'targetUserName',
  'targetUserType',
  'targetUserId',
]);
const userLogType = 'MGMT_USER_DETAILS_LOG';

/** A line counts as added if at most one in this many similar events has it. */
const rareOneIn = 4;
/** Replaces `rareOneIn` for newer firmware. */
const newerRareOneIn = 50;

/** More groups than any real log has; the rest are ignored. */
const maxGroups = 4096;

/** An event with a line that similar events lack. */
export interface AddedLine {
  readonly row: number;
  /** The line as printed. */
  readonly text: string;
}

/** Events that should print the same lines. */
class Peers {
  all = 0;
  private readonly counts = new Map<FieldId, number>();

  add({ count }: LineGroup, ids: readonly FieldId[]): void {
    this.all += count;
    for (const id of ids) this.counts.set(id, this.having(id) + count);
  }

  having(id: FieldId): number {
    return this.counts.get(id) ?? 0;
  }
}

/** A group's optional lines, and the events to compare them with. */
interface Sample {
  readonly ids: readonly FieldId[];
  readonly isOnUsers: boolean;
  readonly boot: Peers;
  /** Those of the boot with the same log type or, for user events, the same command. */
  readonly similar: Peers;
}

/**
 * Finds firmware-specific lines that the other events of the same boot lack: firmware cannot change
 * without a reboot. The index does not store most of these lines.
 */
export function* findRareOptionalLines(
  log: AuditLog,
  kinds: CheckedKinds,
  lineGroups: LineGroups,
): Generator<undefined, readonly AddedLine[], undefined> {
  if (log.length < rareOneIn) return [];
  const known = new Map<string, Peers>();
  const samples = new Map<LineGroup, Sample>();
  for (const group of lineGroups.all.slice(0, maxGroups)) {
    yield;
    const facts = kinds.all.get(group.kind)?.facts;
    if (facts === undefined || facts.isCertificate) continue;
    const ids = optionalIds(log.eventText(group.firstRow));
    const join = (key: string): Peers => {
      const peers = getOrAdd(known, key, () => new Peers());
      peers.add(group, ids);
      return peers;
    };
    // Newer firmware has several log types for users, and each of them covers several commands.
    const isOnUsers = facts.logType === userLogType || ids.includes('versionNo');
    const similar = `${group.boot}\n${(isOnUsers ? commandKeyOf(facts) : facts.logType) ?? ''}`;
    samples.set(group, { ids, isOnUsers, boot: join(group.boot), similar: join(similar) });
  }
  const found = new Map<LineGroup, FieldId>();
  for (const [group, sample] of samples) {
    const id = sample.ids.find((one) => isAdded(sample, one));
    if (id !== undefined) found.set(group, id);
  }
  const added: AddedLine[] = [];
  if (found.size === 0) return added;
  yield* lineGroups.visit((group, row) => {
    const id = found.get(group);
    const field = id && log.event(row).fields.find((one) => one.id === id);
    if (field) added.push({ row, text: `${field.label}: ${field.value}` });
  });
  return added;
}

/** The optional lines of an event, once each. This is faster than decoding their values too. */
function optionalIds(text: string): readonly FieldId[] {
  const ids: FieldId[] = [];
  visitLines(text, 0, text.length, (field) => {
    const id = field?.label?.id ?? 'unknown';
    if ((commonFields.has(id) || userFields.has(id)) && !ids.includes(id)) ids.push(id);
  });
  return ids;
}

function isAdded({ isOnUsers, boot, similar }: Sample, id: FieldId): boolean {
  const peers = commonFields.has(id) ? boot : similar;
  // Newer firmware may print it in some events only.
  const mayBeRare = (id === 'userId' || isOnUsers) && boot.having('versionNo') * 2 > boot.all;
  const least = mayBeRare && id !== 'versionNo' ? newerRareOneIn : rareOneIn;
  return peers.all >= least && peers.having(id) * least <= peers.all;
}
