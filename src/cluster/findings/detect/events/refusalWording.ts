import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../../log/collections/maps';
import { hasStandIn } from '../../../../log/table/hiddenNames';
import { capitalised } from '../../../../log/text/printable';
import { formatInteger } from '../../../../log/text/quantities';
import type { Change } from '../../../record/tables/presence';
import { formatUsers } from '../../activity/actionWording';
import type { Activity } from '../../activity/activity';
import type { AuditContext } from '../../activity/auditContext';
import { Completeness } from '../../activity/completeness';
import type { RecordFacts } from '../../activity/recordFacts';
import type { FactRow } from '../../activity/tables/factRow';
import type { LoginRow } from '../../activity/tables/loginTable';
import { lossGuidance } from '../../activity/tables/userTable';
import { describeClause, type Wording } from '../../activity/wording';
import {
  formatLength,
  formatName,
  formatNames,
  formatSender,
  formatTimes,
  formatHsmNames,
  joinSentences,
} from '../../../phrases';
import type { Guidance } from '../../rules/ruleWording';
import { distinct, endUsecsOf, lengthOf, startUsecsOf } from '../../../series';
import type { Refusal, RefusalCause } from './refusals';

/** Limits the evidence for a login to the first refusal and the most recent ones. */
const maxEvents = 20;

/** `on hsm-a`, `on all 3 HSMs`; undefined where the cluster has one HSM. */
export function formatRefusers(rows: readonly FactRow[], facts: RecordFacts): string | undefined {
  const hsms = distinct(
    rows.flatMap(({ event }) => (event === undefined ? [] : facts.refusingHsms(event))),
  );
  const all = distinct([...facts.hsmsAt(endUsecsOf(rows)).map(({ name }) => name), ...hsms]);
  if (all.length < 2) return undefined;
  if (hsms.length < all.length) return l10n.t('on {0}', formatHsmNames(hsms.sort()));
  return all.length === 2 ? l10n.t('on both HSMs') : l10n.t('on all {0} HSMs', all.length);
}

const causePhrases: Record<RefusalCause, string> = {
  'wrong password': '{0} for a wrong password',
  'wrong role': '{0} for a wrong role',
  'no such user': '{0} as an unknown user',
  other: '{0} for another reason',
};

/** Ends a clause with the cause of its refusals, or with the number for each cause. */
function appendCauses(clause: string, rows: readonly Refusal[]): string {
  const causes = [...groupBy(rows, ({ cause }) => cause)];
  const [only = 'other'] = causes[0] ?? [];
  if (causes.length === 1) return only === 'other' ? clause : l10n.t(causePhrases[only], clause);
  const counts = causes.map(([cause, own]) => l10n.t(causePhrases[cause], formatTimes(own.length)));
  return `${clause} (${counts.join(', ')})`;
}

/** Puts “at least” before an amount of failures, if their series may go on in the time that was not read. */
export function formatSeriesAmount(
  amount: string,
  rows: readonly FactRow[],
  { facts, thresholds: { occasionPause } }: AuditContext,
): string {
  const [from, to] = [startUsecsOf(rows) - occasionPause, endUsecsOf(rows) + occasionPause];
  return facts.unread.atLeast(amount, from, to);
}

export function listShownNames(
  rows: readonly Refusal[],
  { record }: RecordFacts,
): readonly string[] {
  return distinct(rows.map(({ user }) => user)).map((user) => record.hiddenNames.show(user));
}

/** A finding may be read without the notes of its audit, as an alert or a row of JSON. */
function adviseOnHidden(shownNames: readonly string[]): string | false {
  return (
    shownNames.some(hasStandIn) &&
    l10n.t('A name is hidden because it looks like a password. Change that password.')
  );
}

function describeRefusals(rows: readonly Refusal[], context: AuditContext): Wording {
  const { facts } = context;
  const users = listShownNames(rows, facts);
  const times = formatSeriesAmount(formatTimes(rows.length), rows, context);
  const amount =
    rows.length === 1 ? times : l10n.t('{0} in {1}', times, formatLength(lengthOf(rows)));
  const wording = describeClause(
    formatUsers(users, false),
    users.length === 1 ? l10n.t('was refused {0}', amount) : l10n.t('were refused {0}', amount),
  );
  const clause = appendCauses(wording.headline, rows);
  const sentence = `${distinct([clause, formatRefusers(rows, facts)]).join(', ')}.`;
  return { ...wording, sentence: joinSentences(sentence, adviseOnHidden(users)) };
}

/** @param series all refusals around the login, which another finding may count */
export function describeGuessedLogin(
  login: LoginRow,
  refusals: readonly Refusal[],
  series: readonly Refusal[],
  context: AuditContext,
): Wording {
  const { facts } = context;
  const { timeUsecs, event } = login;
  const user = formatName(login.user);
  const count = formatSeriesAmount(formatInteger(refusals.length), refusals, context);
  const tried = distinct([refusals[0], ...refusals.slice(1 - maxEvents)]).map((one) => one.event);
  const pause = formatLength(timeUsecs - (refusals.at(-1)?.timeUsecs ?? timeUsecs));
  const sure = 'recorded';
  const hasLoginsBetween = countLoginsBetween(refusals, context) > 0;
  const when = hasLoginsBetween ? l10n.t('between and after') : l10n.t('after');
  const success = facts.unread.overlaps(startUsecsOf(refusals), timeUsecs)
    ? l10n.t(
        '{0} logged in {1} after {2} refusals. Other logins may be in the time that was not read.',
        user,
        pause,
        count,
      )
    : refusals.length < series.length
      ? l10n.t('{0} logged in {1} after a run of {2} refusals.', user, pause, count)
      : l10n.t('{0} logged in {1} after the last of these refusals.', user, pause);
  return {
    ...describeClause(user, l10n.t('logged in {0} {1} refusals', when, count)),
    asCause: l10n.t('{0} refused logins', count),
    sentence: l10n.t(
      '{0} was refused {1} in {2}, and logged in {3} later.',
      user,
      formatSeriesAmount(formatTimes(refusals.length), refusals, context),
      formatLength(lengthOf(refusals)),
      pause,
    ),
    events: [...tried, event],
    steps: [
      {
        timeUsecs: startUsecsOf(refusals),
        sentence: describeRefusals(refusals, context).sentence,
        events: tried,
        event: tried[0] ?? event,
        sure,
      },
      {
        timeUsecs,
        sentence: success,
        events: [event],
        event,
        sure,
      },
    ],
  };
}

/** Like `describeRefusals`, and says whether logins succeeded between them. */
export function describeSeries(rows: readonly Refusal[], context: AuditContext): Wording {
  const wording = describeRefusals(rows, context);
  const sentence = joinSentences(wording.sentence, formatLoginsBetween(rows, context));
  return { ...wording, sentence };
}

export function describeSpray(rows: readonly Refusal[], context: AuditContext): Wording {
  const names = listShownNames(rows, context.facts);
  if (names.length === 1) return describeSeries(rows, context);
  const headline = l10n.t(
    '{0} user names were refused in {1}',
    capitalised(formatSeriesAmount(formatInteger(names.length), rows, context)),
    formatLength(lengthOf(rows)),
  );
  const sentence = joinSentences(`${headline}: ${formatNames(names)}.`, adviseOnHidden(names));
  return { headline, sentence };
}

/** Returns a sentence if all refusals are of one account that had been deleted or never existed. */
export function formatAbsentUser(rows: readonly Refusal[], facts: RecordFacts): string | undefined {
  const [{ user, timeUsecs } = { user: '', timeUsecs: 0 }] = rows;
  if (rows.some((row) => row.user !== user)) return undefined;
  const ended = facts.deletionOf(user, timeUsecs);
  if (ended !== undefined)
    return l10n.t(
      '{0} had deleted this user {1} earlier.',
      formatSender(facts.record.senderOf(ended.event).name),
      formatLength(timeUsecs - ended.timeUsecs),
    );
  const isUnknown = facts.showsAllUsers && facts.usersNamed(user).length === 0;
  return isUnknown ? l10n.t('The cluster has never had a user of this name.') : undefined;
}

/** Who changed the password before some refusals, and when. */
export function formatPasswordChange(
  change: Change | undefined,
  refusals: readonly Refusal[],
  { record, unread }: RecordFacts,
): string | undefined {
  return (
    change &&
    l10n.t(
      '{0} changed the password {1} before {2}.',
      formatSender(record.senderOf(change.event).name),
      formatLength(startUsecsOf(refusals) - change.timeUsecs),
      unread.limit(l10n.t('the first refusal'), change.timeUsecs, startUsecsOf(refusals)),
    )
  );
}

/** The logins of the user of some refusals; undefined if it has none, or if they are of several users. */
function findLogins(refusals: readonly Refusal[], { history }: AuditContext): Activity | undefined {
  const [user = '', ...others] = new Set(refusals.map((one) => one.user));
  return others.length === 0 ? history.logins.get(user) : undefined;
}

export function countLoginsBetween(refusals: readonly Refusal[], context: AuditContext): number {
  const logins = findLogins(refusals, context);
  return logins?.countBetween(startUsecsOf(refusals), endUsecsOf(refusals)) ?? 0;
}

export function formatLoginsBetween(
  refusals: readonly Refusal[],
  context: AuditContext,
): string | false {
  const count = countLoginsBetween(refusals, context);
  const times = formatSeriesAmount(formatTimes(count), refusals, context);
  return count > 0 && l10n.t('It also logged in {0} between them.', times);
}

/** Says when the user logged in after the last refusal, or that it did not. */
export function formatNextLogin(refusals: readonly Refusal[], context: AuditContext): string {
  const { facts, history } = context;
  const login = findLogins(refusals, context)?.loginAfter(endUsecsOf(refusals));
  if (facts.unread.overlaps(endUsecsOf(refusals), login?.timeUsecs ?? Infinity))
    return login === undefined
      ? l10n.t('{0} shows no later login.', capitalised(facts.unread.logName))
      : l10n.t('It logged in again later.');
  if (login === undefined) {
    const { heardSinceUsecs } = new Completeness(facts, history.unseenCopiesUsecs);
    // The step shows the time of the first refusal, so that is what “since” refers to.
    return countLoginsBetween(refusals, context) === 0 && heardSinceUsecs <= startUsecsOf(refusals)
      ? l10n.t('It has not logged in since.')
      : l10n.t('The log shows no login after the last refusal.');
  }
  const pause = formatLength(login.timeUsecs - endUsecsOf(refusals));
  return facts.creationUsecsOf(login) > startUsecsOf(refusals)
    ? l10n.t(
        'A login succeeded {0} after the last, to an account that was created in the meantime.',
        pause,
      )
    : l10n.t('A login succeeded {0} after the last.', pause);
}

/** For refusals after a password change, between which the user also logged in. */
export function mixedPasswordsGuidance(user: string): Guidance {
  const advice = l10n.t(
    'Some clients of {0} seem to have had the new password, and others the old one. Check that the change was planned, then make sure that all have the new one.',
    formatName(user),
  );
  return { advice };
}

/** Counts the refusals that a finding leaves out. */
export function formatOtherRefusals(
  rows: readonly Refusal[],
  all: readonly Refusal[],
): string | false {
  const own = new Set(rows);
  const others = all.filter((one) => !own.has(one));
  const clause = l10n.t('It was also refused {0}', formatTimes(others.length));
  return others.length > 0 && `${appendCauses(clause, others)}.`;
}

/** @param isOver whether the refusals were an outage that has ended */
export function refusalGuidance(
  rows: readonly Refusal[],
  facts: RecordFacts,
  isOver = false,
): Guidance | undefined {
  const [{ user } = { user: '' }] = rows;
  if (rows.every(({ cause }) => cause === 'wrong role'))
    return {
      advice: l10n.t(
        'Find the client, and correct the role that it sends. “user list” shows each user’s role.',
      ),
      innocent: l10n.t('A user who chose the wrong role.'),
    };
  const isOneUser = rows.every((row) => row.user === user);
  if (isOneUser && facts.isLost(user)) return lossGuidance();
  const isAbsent = formatAbsentUser(rows, facts) !== undefined;
  const isCreated = facts
    .usersNamed(user)
    .some(({ created }) => (created?.timeUsecs ?? 0) > endUsecsOf(rows));
  if (isAbsent ? isCreated : isOver) {
    const repair = isAbsent
      ? l10n.t('{0} has since been created. Check that it has its keys.', formatName(user))
      : l10n.t('{0} logged in again afterwards. Check that all its clients can.', formatName(user));
    const advice = l10n.t('{0} Find out what caused the outage, and what work was lost.', repair);
    return { advice, isOutage: true };
  }
  if (isCreated)
    return {
      advice: l10n.t(
        'Ask the owner about these attempts, and check that the new account was planned.',
      ),
      innocent: l10n.t('An owner who could not log in, and was given a new account.'),
    };
  if (!isAbsent && rows.some((row) => row.mayBeGuess)) return undefined;
  if (!isOneUser) return undefined;
  return {
    advice: l10n.t(
      'Look for the client in VPC Flow Logs, and find out who runs it. Do not create the user for it until you know.',
    ),
    innocent: l10n.t('A forgotten job that is no longer needed.'),
  };
}
