/** Finds guessed, outdated and sprayed passwords. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../../log/collections/maps';
import type { Steps } from '../../../../log/collections/slices';
import { formatInteger } from '../../../../log/text/quantities';
import { hourUsecs } from '../../../../log/time/units';
import type { Change } from '../../../record/tables/presence';
import type { AuditContext } from '../../activity/auditContext';
import type { LoginRow } from '../../activity/tables/loginTable';
import { describeClause } from '../../activity/wording';
import { formatLength, formatName, formatTimes, joinSentences } from '../../../phrases';
import type { RuleId } from '../../rules/rule';
import { byTime, endUsecsOf, lengthOf, splitRuns, startUsecsOf } from '../../../series';
import type { Detection, Detector } from '../detector';
import { findPasswordChange, listFormerAliases, isOutage, linkRefusals } from './refusalCauses';
import {
  countLoginsBetween,
  describeGuessedLogin,
  describeSeries,
  describeSpray,
  formatAbsentUser,
  formatLoginsBetween,
  formatPasswordChange,
  formatOtherRefusals,
  formatNextLogin,
  formatSeriesAmount,
  mixedPasswordsGuidance,
  refusalGuidance,
} from './refusalWording';
import { findRefusalSeries, type Refusal, type RefusalSeries } from './refusals';

/** An application that is refused for longer than this has lost work. */
const longOutageUsecs = hourUsecs;
/** Only the refusals within this time of the start of a series can link it to a spray. */
const sprayReachUsecs = hourUsecs;

type Refusals = Detection<Refusal | LoginRow>;

/** The refused logins by cause. Each series has one: an old password, a spray, or else a guess. */
interface Causes {
  readonly found: readonly Refusals[];
  /** By user, the series that are too short to be a finding by themselves. */
  readonly unreported: readonly (readonly RefusalSeries[])[];
}

export function* classifyRefusals(context: AuditContext): Steps<Causes> {
  const all = [...(yield* context.shared(findRefusalSeries)).values()];
  const reported = new Set<RefusalSeries>();
  const found: Refusals[] = [];
  for (const own of all) {
    for (const one of findOldPasswords(own, reported, context)) found.push(one);
    yield;
  }
  const fresh = all.map((own) => own.filter((one) => !reported.has(one)));
  for (const one of findSprays(fresh.flat(), reported, context)) found.push(one);
  for (const own of fresh) {
    for (const series of own) found.push(...findGuesses(series, reported, context));
    yield;
  }
  return { found, unreported: fresh.map((own) => own.filter((one) => !reported.has(one))) };
}

export const refusedLogins: Detector<Refusal | LoginRow> = {
  rules: ['old-password', 'password-spray', 'login-after-failures', 'refused-logins'],
  needs: [],
  *find(context) {
    yield* (yield* context.shared(classifyRefusals)).found;
  },
};

export function claimRefusals(
  series: readonly RefusalSeries[],
  reported: Set<RefusalSeries>,
): readonly Refusal[] {
  for (const one of series) reported.add(one);
  return series.flatMap(({ rows }) => rows).sort(byTime);
}

/** @param change the change of the password that may explain the refusals */
function reportRefusals(
  rule: RuleId,
  refusals: readonly Refusal[],
  limit: number,
  context: AuditContext,
  change?: Change,
): Omit<Detection<Refusal>, 'describe'> {
  const size = refusals.length;
  return {
    ...linkRefusals(rule, refusals, context, change),
    rule,
    rows: refusals,
    size,
    question: 'failing',
    measure: { unit: 'logins', measured: size, limit },
    why: () =>
      joinSentences(
        formatAbsentUser(refusals, context.facts),
        formatPasswordChange(change, refusals, context.facts),
        formatShare(refusals, context),
      ),
  };
}

function formatShare({ length: count }: readonly Refusal[], context: AuditContext): string | false {
  if (!context.facts.showsTotals) return false;
  const { total } = context.facts.refusedLogins;
  const own = formatInteger(count);
  const length = formatLength(context.length);
  return count === total
    ? l10n.t('These {0} are the only refused logins in {1}.', own, length)
    : l10n.t('These are {0} of the {1} refused logins in {2}.', own, formatInteger(total), length);
}

function findOldPasswords(
  all: readonly RefusalSeries[],
  reported: Set<RefusalSeries>,
  context: AuditContext,
): readonly Detection<Refusal>[] {
  const { facts } = context;
  const { oldPasswordWindow, refusalsBeforeLogin, refusalsWithoutLogin, manyFailures } =
    context.thresholds;
  const outages: { readonly change: Change; readonly series: RefusalSeries[] }[] = [];
  for (const [at, one] of all.entries()) {
    const outage = outages.at(-1);
    const before = all[at - 1];
    const change = findPasswordChange(one, context);
    // A job that runs every few hours is still down if it has not logged in since.
    const goesOn =
      outage?.series.at(-1) === before &&
      (before?.nextLogin?.timeUsecs ?? Infinity) > one.timeUsecs;
    if (outage !== undefined && goesOn && outage.change === change) outage.series.push(one);
    else if (change !== undefined && one.timeUsecs - change.timeUsecs <= oldPasswordWindow)
      outages.push({ change, series: [one] });
  }
  return outages.flatMap(({ change, series }): Detection<Refusal> | [] => {
    const rows = claimRefusals(series, reported);
    const last = series.at(-1);
    if (last === undefined || rows.length < refusalsBeforeLogin) return [];
    const { isOngoing, nextLogin: login, user } = last;
    // An application that has given up is still down.
    const isLockedOut = login === undefined && rows.length >= refusalsWithoutLogin;
    // If only some clients still have the old password, the others log in between the refusals.
    const isDown = countLoginsBetween(rows, context) === 0;
    const isLoss =
      isLockedOut ||
      rows.length >= manyFailures * (isDown ? 1 : 2) ||
      lengthOf(rows) > longOutageUsecs;
    const timesOf = (own: readonly Refusal[]): string =>
      formatSeriesAmount(formatTimes(own.length), own, context);
    return {
      ...reportRefusals('old-password', rows, refusalsBeforeLogin, context, change),
      isOngoing,
      repeatKey: user,
      alsoExcusedBy: 'login-after-failures',
      lowered: isOngoing ? [] : ['over', !isLoss && 'few'],
      describe: (own) => ({
        ...describeClause(
          formatName(user),
          l10n.t('was refused {0} after a password change', timesOf(own)),
        ),
        actionAfterChange: l10n.t('was refused {0}', timesOf(own)),
        sentence: `${describeSeries(own, context).sentence} ${formatNextLogin(own, context)}`,
        guidance: isDown
          ? refusalGuidance(rows, facts, login !== undefined && !isOngoing)
          : (refusalGuidance(rows, facts) ?? mixedPasswordsGuidance(user)),
      }),
    };
  });
}

function findSprays(
  all: readonly RefusalSeries[],
  reported: Set<RefusalSeries>,
  context: AuditContext,
): readonly Detection<Refusal>[] {
  const { sprayNames, sprayPause } = context.thresholds;
  if (context.rule('password-spray') === undefined) return [];
  // The continuous refusals of one client must not link unrelated typing mistakes into a spray.
  const spans = all
    .filter((one) => typeof context.subjectOf(one.user) === 'string' || !endsInLogin(one, context))
    .map((one) => ({
      one,
      timeUsecs: one.timeUsecs,
      lastUsecs: splitRuns(one.rows, sprayPause, sprayReachUsecs)[0]?.at(-1)?.timeUsecs,
    }))
    .sort(byTime);
  return splitRuns(spans, sprayPause).flatMap((run): Detection<Refusal> | [] => {
    const series = run.map(({ one }) => one);
    const measured = new Set(series.map(({ user }) => user)).size;
    if (measured < sprayNames) return [];
    const rows = claimRefusals(series, reported);
    return {
      ...reportRefusals('password-spray', rows, sprayNames, context),
      repeatKey: '',
      isOngoing: series.some((one) => one.isOngoing),
      measure: { unit: 'users', measured, limit: sprayNames },
      describe: (own) => ({
        ...describeSpray(own, context),
        guidance: refusalGuidance(rows, context.facts),
      }),
    };
  });
}

export function endsInLogin(
  { nextLogin, lastUsecs }: RefusalSeries,
  { thresholds }: AuditContext,
): boolean {
  return (nextLogin?.timeUsecs ?? Infinity) - lastUsecs <= thresholds.occasionPause;
}

/** Reports a series as a login after guesses, as refused logins, or as both. */
function findGuesses(
  series: RefusalSeries,
  reported: Set<RefusalSeries>,
  context: AuditContext,
): readonly Refusals[] {
  const { refusalsBeforeLogin: least, refusalsWithoutLogin } = context.thresholds;
  const { rows, isOngoing, timeUsecs } = series;
  if (rows.length < Math.min(least, refusalsWithoutLogin)) return [];
  const isSprayed = reported.has(series);
  const found: Refusals[] = [];
  const { success, isGuess, isOther, isDown, isRefused, isFew } = classifySeries(series, context);
  if (success && isGuess && context.rule('login-after-failures') !== undefined) {
    found.push(reportGuessedLogin(series, success, context));
    if (success.refusals.length > least) reported.add(series);
  }
  if (isSprayed || !isRefused) return found;
  if (!isFew) reported.add(series);
  found.push({
    ...reportRefusedSeries(series, isDown, context),
    aliases: [
      ...(success && !isGuess
        ? [{ rule: 'login-after-failures', timeUsecs: success.login.timeUsecs }]
        : []),
      ...listFormerAliases({ rule: 'refused-logins', timeUsecs }, series, context),
    ],
    isOngoing: isOngoing && !isOther,
    lowered: [isFew && 'few'],
  });
  return found;
}

function classifySeries(series: RefusalSeries, context: AuditContext) {
  const { refusalsBeforeLogin: least, refusalsWithoutLogin } = context.thresholds;
  const { rows, isOngoing, nextLogin } = series;
  const isDown = isOutage(series, context) && context.rule('refused-logins') !== undefined;
  // A search that has found a login may have left out the refusals after it.
  const mayGoOn = isOngoing && context.facts.blind.holesOfAllHsms.has(nextLogin?.timeUsecs ?? NaN);
  const isResolved = endsInLogin(series, context) && !isDown && !mayGoOn;
  const success = findSuccess(series, context);
  const guessCount = success?.refusals.length ?? 0;
  const isLong = rows.length >= refusalsWithoutLogin;
  // Few of the refusals were guesses: the others had another cause, or were for an earlier account.
  const isOther = isResolved && guessCount < rows.length && guessCount < least + Number(isLong);
  const isGuess = guessCount >= least && !isDown && !isOther;
  const isRefused = isResolved ? isOther : isLong;
  const isFew = !isLong && rows.filter((one) => one.mayBeGuess).length <= least;
  return { success, isGuess, isOther, isDown, isRefused, isFew };
}

/** Finds the last password change before a series, unless the user has logged in between the two. */
function findUnusedChange(series: RefusalSeries, context: AuditContext): Change | undefined {
  const change = findPasswordChange(series, context);
  const login = change && context.history.logins.get(series.user)?.loginAfter(change.timeUsecs);
  return (login?.timeUsecs ?? Infinity) > series.timeUsecs ? change : undefined;
}

function reportGuessedLogin(
  series: RefusalSeries,
  success: Success,
  context: AuditContext,
): Refusals {
  const { facts, thresholds } = context;
  const { user, timeUsecs } = series;
  const { login, refusals, among } = success;
  const least = thresholds.refusalsBeforeLogin;
  const change = findUnusedChange(series, context);
  const wasReset =
    (findPasswordChange({ ...series, timeUsecs: login.timeUsecs }, context)?.timeUsecs ??
      -Infinity) > timeUsecs;
  return {
    ...reportRefusals('login-after-failures', refusals, least, context, change),
    rows: [login],
    evidence: refusals,
    beganUsecs: startUsecsOf(refusals),
    aliases: listFormerAliases(
      { rule: 'login-after-failures', timeUsecs: startUsecsOf(refusals) },
      series,
      context,
    ),
    repeatKey: user,
    // People mistype, so each further refusal raises the level.
    lowered: [refusals.length === least && 'few', refusals.length === least + 1 && 'several'],
    describe: () => describeGuessedLogin(login, refusals, series.rows, context),
    why: () =>
      joinSentences(
        formatAbsentUser(refusals, facts),
        formatShare(refusals, context),
        formatOtherRefusals(refusals, among),
        formatLoginsBetween(refusals, context),
        formatPasswordChange(change, refusals, facts),
        wasReset && l10n.t('The password was changed before that login.'),
      ),
  };
}

function reportRefusedSeries(
  series: RefusalSeries,
  isDown: boolean,
  context: AuditContext,
): Refusals {
  const { facts, thresholds } = context;
  const { rows, user, isOngoing } = series;
  const change = findUnusedChange(series, context);
  const isBack = endsInLogin(series, context);
  return {
    ...reportRefusals('refused-logins', rows, thresholds.refusalsWithoutLogin, context, change),
    repeatKey: user,
    alsoExcusedBy: 'login-after-failures',
    describe(own: readonly Refusal[]) {
      const wording = describeSeries(own, context);
      const isOneUser = own.every((one) => one.user === user);
      const wasShutOut = isDown && countLoginsBetween(rows, context) === 0;
      return {
        ...wording,
        sentence: joinSentences(
          wording.sentence,
          isBack && isOneUser && formatNextLogin(own, context),
        ),
        guidance: refusalGuidance(rows, facts, isBack && wasShutOut && !isOngoing),
      };
    },
  };
}

/** A login that follows refusals. */
interface Success {
  readonly login: LoginRow;
  /** All refusals in a row before it. */
  readonly among: readonly Refusal[];
  /** Those of them that may be guesses of its password. */
  readonly refusals: readonly Refusal[];
}

/** Finds the login that ends a series, or else the one within it that follows the most guesses in a row. */
function findSuccess(series: RefusalSeries, context: AuditContext): Success | undefined {
  const { rows, nextLogin, user } = series;
  const logins = context.history.logins.get(user);
  const isBack = endsInLogin(series, context);
  const runs = isBack
    ? [rows]
    : groupBy(rows, ({ timeUsecs }) => logins?.loginAfter(timeUsecs)?.timeUsecs).values();
  const unread = context.facts.blind.holesOfAllHsms;
  const all = [...runs].flatMap((run) => {
    const login = logins?.loginAfter(endUsecsOf(run));
    if (login === undefined || (!isBack && login.timeUsecs === nextLogin?.timeUsecs)) return [];
    // A search for failures finds no logins, so its results would form one run up to the first that was read.
    const since = unread.readSinceUsecs(login.timeUsecs);
    const endsSeries =
      isBack || series.lastUsecs - login.timeUsecs <= context.thresholds.occasionPause;
    const among =
      endsSeries || since > login.timeUsecs ? run : run.filter((one) => one.timeUsecs >= since);
    const created = context.facts.creationUsecsOf(login);
    return {
      login,
      among,
      refusals: among.filter((one) => one.timeUsecs > created && one.mayBeGuess),
    };
  });
  return all.sort((one, other) => other.refusals.length - one.refusals.length)[0];
}
