import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../log/text/quantities';
import type { Act } from './activity';
import { formatActivity, formatSubject } from './activityWords';
import type { AuditContext } from './auditContext';
import { dayOf } from './series';

/** Regular work that is not counted as a finding. It is listed so that someone can sign it off. */
export interface Routine {
  /** As the log prints it. Undefined for the service, for a family of accounts, and where the sender is unknown. */
  readonly user: string | undefined;
  /** Whether it is the routine of an account, or of the family that the account belongs to. */
  isOf(user: string | undefined): boolean;
  /** The user's name made printable, or what stands for it. */
  readonly who: string;
  readonly verb: Act['verb'];
  readonly object: Act['object'];
  /** `exports session keys` */
  readonly what: string;
  /** `about 195 a day` */
  readonly howOften: string;
  /** The number of commands since the start of the log. */
  readonly count: number;
  /** The times of the first and last of them, Unix µs. */
  readonly first: number;
  readonly last: number;
  /** The UTC days on which it happened, each by its start in Unix µs. */
  readonly perDay: readonly { readonly day: number; readonly count: number }[];
  /** The places of the commands, in time order. */
  readonly events: Float64Array;
}

/** What a reviewer should read first. */
const objectOrder: readonly Routine['object'][] = [
  'quorum',
  'admins',
  'persistent keys',
  'users',
  'own password',
  'session keys',
  'cluster',
];

export function routineOf(context: AuditContext): readonly Routine[] {
  return context.routines
    .toSorted((one, other) => objectOrder.indexOf(one.object) - objectOrder.indexOf(other.object))
    .map((activity) => {
      const { user, verb, object, tally } = activity;
      const { count, first, last, perDay } = tally;
      const words = {
        who: formatSubject(activity, true),
        what: formatActivity(activity),
        howOften: formatRate({ count, first, last, perDay }),
      };
      const events = tally.places.values();
      const isOf = (name: string | undefined): boolean =>
        context.subjectOf(name) === activity.subject;
      return { user, isOf, verb, object, ...words, count, first, last, perDay, events };
    });
}

/** `about 195 a day`, `about 20 every 30 days` */
export function formatRate({
  count,
  first,
  last,
  perDay,
}: Pick<Routine, 'count' | 'first' | 'last' | 'perDay'>): string {
  const each = Math.round(count / perDay.length);
  const interval = Math.round((dayOf(last) - dayOf(first)) / Math.max(1, perDay.length - 1));
  if (interval <= 1)
    return each === 1 ? l10n.t('about once a day') : l10n.t('about {0} a day', formatInteger(each));
  return each === 1
    ? l10n.t('about once every {0} days', interval)
    : l10n.t('about {0} every {1} days', formatInteger(each), interval);
}
