import type { Sure } from './actors';
import type { ClusterRecord } from './clusterRecord';
import { makingOf, roleOf } from './clusterState';
import type { KeyLife, KeyOrigin } from './keys';
import { placesAt, type Life } from './presence';
import type { LifeSubject } from './subjectLife';

/**
 * One lifetime of a key handle or user name; reuse after a deletion starts another. Unknown values
 * are null, times are Unix µs, names are untrusted text.
 */
export interface SubjectLife {
  readonly role: string | null;
  readonly kind: 'token' | 'session' | null;
  readonly origin: KeyOrigin | null;
  readonly made: number | null;
  readonly madeBy: string | null;
  readonly madeApprovedBy: readonly string[];
  readonly deleted: number | null;
  readonly deletedBy: string | null;
  readonly deletedApprovedBy: readonly string[];
  /** The HSMs that are known to have it at the end of the log. */
  readonly on: readonly string[];
  /** Applies to `made` and `madeBy`. */
  readonly sure: Sure;
}

/** @param keys defaults to all keys that had the handle */
export function livesOf(
  record: ClusterRecord,
  subject: LifeSubject,
  keys?: Iterable<KeyLife>,
): readonly SubjectLife[] {
  if (subject.user !== undefined) {
    return record.users
      .filter(({ name }) => name === subject.user)
      .map((user) => ({
        role: roleOf(user.type),
        kind: null,
        origin: null,
        ...fateOf(record, user, user.isFirst),
      }));
  }
  return Array.from(keys ?? record.keys.withHandle(subject.key), (key) => ({
    role: null,
    kind: key.kind ?? null,
    origin: key.origin ?? null,
    ...fateOf(record, key, false),
    ...(key.wentUnseen && { deletedBy: null }),
  }));
}

function fateOf(
  record: ClusterRecord,
  life: Life,
  isFirst: boolean,
): Omit<SubjectLife, 'role' | 'kind' | 'origin'> {
  const { made, ended } = life;
  const { sure, ...making } = makingOf(record, made, isFirst);
  return {
    ...making,
    madeApprovedBy: made === undefined ? [] : record.approvedBy(made.event),
    deleted: ended?.time ?? null,
    deletedBy: ended === undefined ? null : (record.actor(ended.event).name ?? null),
    deletedApprovedBy: ended === undefined ? [] : record.approvedBy(ended.event),
    on: (placesAt(life, record.hsms, record.last) ?? []).map(({ name }) => name),
    sure,
  };
}
