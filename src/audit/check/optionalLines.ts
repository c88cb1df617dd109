import type { FieldId } from '../event/auditEvent';
import type { AuditLog } from '../table/auditLog';
import { commandOf, type EventKinds } from './eventKinds';
import type { LineGroup as Group, LineGroups } from './lineGroups';

/** Lines that newer firmware prints in every event. */
const ofAll: ReadonlySet<FieldId> = new Set(['versionNo', 'userId']);
/** Lines that newer firmware prints in some user events; which ones is not documented. */
const ofUsers: ReadonlySet<FieldId> = new Set([
  'mechanism',
  'mfaEnabled',
  'targetUserName',
  'targetUserType',
  'targetUserId',
]);
const onUsers = 'MGMT_USER_DETAILS_LOG';

/** A line counts as added if at most one in this many similar events has it. */
const fewest = 4;
/** Replaces `fewest` for newer firmware. */
const minInNewer = 50;

/** More groups than any real log has; the rest are ignored. */
const maxGroups = 4096;

/** An event with a line that similar events lack. */
export interface AddedLine {
  readonly row: number;
  /** The line as printed. */
  readonly text: string;
}

/** How many events could have a line, and how many have it. */
interface Share {
  all: number;
  having: number;
}

/**
 * Finds firmware-specific lines that the other events of the same boot lack: firmware cannot change
 * without a reboot. The index does not store most of these lines.
 */
export function* optionalLines(
  log: AuditLog,
  kinds: EventKinds,
  lineGroups: LineGroups,
): Generator<undefined, readonly AddedLine[], undefined> {
  if (log.length < fewest) return [];
  const groups = lineGroups.all.slice(0, maxGroups);
  const labels = new Map<Group, ReadonlySet<FieldId>>();
  const shares = new Map<string, Share>();
  const share = (...names: readonly string[]): Share => {
    const name = names.join('\n');
    const known = shares.get(name) ?? { all: 0, having: 0 };
    shares.set(name, known);
    return known;
  };
  const logTypeOf = ({ kind }: Group): string => kinds.all.get(kind)?.facts.logType ?? '';
  /** A key for the events to compare with: the whole boot, one log type, or one user command. */
  const peersOf = (group: Group, id: FieldId): string => {
    const facts = kinds.all.get(group.kind)?.facts;
    if (ofAll.has(id) || facts === undefined) return '';
    return logTypeOf(group) === onUsers ? (commandOf(facts) ?? '') : logTypeOf(group);
  };
  for (const group of groups) {
    const event = log.event(group.firstRow);
    yield;
    if (event.kind === 'certificate') continue;
    const own = new Set(event.fields.map(({ id }) => id));
    labels.set(group, own);
    for (const id of [...ofAll, ...ofUsers]) {
      const counted = share(group.start, id, peersOf(group, id));
      counted.all += group.count;
      if (own.has(id)) counted.having += group.count;
    }
  }
  const isUsual = (group: Group, id: FieldId): boolean => {
    const { all, having } = share(group.start, id, '');
    return having * 2 > all;
  };
  const isAdded = (group: Group, id: FieldId): boolean => {
    const { all, having } = share(group.start, id, peersOf(group, id));
    // Newer firmware may print it in some events only.
    const mayBeRare =
      (id === 'userId' || logTypeOf(group) === onUsers) && isUsual(group, 'versionNo');
    const least = mayBeRare && id !== 'versionNo' ? minInNewer : fewest;
    return all >= least && having * least <= all;
  };
  const found = new Map<Group, FieldId>();
  for (const group of groups) {
    const id = [...(labels.get(group) ?? [])].find(
      (one) => (ofAll.has(one) || ofUsers.has(one)) && isAdded(group, one),
    );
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
