import type { EventRefs } from '../../record/recordLog';
import type { Act } from './activity';
import { nameDoer, formatActivity } from './activityWording';
import type { AuditContext } from './auditContext';
import { formatRoutineRate } from './rates';
import { formatDoer } from './wording';

/** Regular work that is not counted as a finding. It is listed so that someone can sign it off. */
export interface Routine {
  /** As the log prints it. Undefined for the service, for a family of accounts, and where the sender is unknown. */
  readonly user: string | undefined;
  /** Whether it is the routine of an account, or of the family that the account belongs to. */
  isOf(user: string | undefined): boolean;
  /** The printable user name, or a substitute such as `ci_*` or `AWS`. */
  readonly who: string;
  /** `who` in the middle of a sentence, if that may differ. */
  readonly laterWho?: string;
  readonly verb: Act['verb'];
  readonly object: Act['object'];
  /** `exports session keys` */
  readonly what: string;
  /** `about 195 a day` */
  readonly howOften: string;
  /** The number of commands since the start of the log, other than those in incidents. */
  readonly count: number;
  /** The times of the first and last of them, Unix µs. */
  readonly firstUsecs: number;
  readonly lastUsecs: number;
  /** The UTC days on which it happened, each by its start in Unix µs. */
  readonly perDay: readonly { readonly dayStartUsecs: number; readonly count: number }[];
  /** The refs of the commands, in time order. */
  readonly events: EventRefs;
}

/** The order of the routines, the most sensitive first. */
const objectOrder: readonly Routine['object'][] = [
  'quorum',
  'admins',
  'persistent keys',
  'users',
  'own password',
  'session keys',
  'cluster',
];

export function listRoutines(context: AuditContext): readonly Routine[] {
  return context.routines
    .toSorted((one, other) => objectOrder.indexOf(one.object) - objectOrder.indexOf(other.object))
    .flatMap((activity) => {
      const usual = context.withoutIncidentLogins(activity);
      const { user, verb, object, count, firstUsecs, lastUsecs, perDay, refs } = usual;
      // Incidents may leave too little of it to be a routine.
      if (count < activity.count && perDay.length < 2) return [];
      const phrases = {
        who: formatDoer(nameDoer(activity), true),
        laterWho: formatDoer(nameDoer(activity)),
        what: formatActivity(activity),
        howOften: formatRoutineRate(usual, activity.count, context.facts.unread),
      };
      const events = refs.values();
      const isOf = (name: string | undefined): boolean =>
        context.subjectOf(name) === activity.subject;
      return { user, isOf, verb, object, ...phrases, count, firstUsecs, lastUsecs, perDay, events };
    });
}
