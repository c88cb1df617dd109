/** Finds guessed, outdated and sprayed passwords. */
import * as l10n from '@vscode/l10n';
import { groupedBy } from '../../../../log/maps';
import type { Steps } from '../../../../log/slices';
import { formatInteger } from '../../../../log/text/quantities';
import type { Change } from '../../../record/tables/presence';
import type { AuditContext } from '../../activity/auditContext';
import type { LoginRow } from '../../activity/tables/loginTable';
import { describeClause } from '../../activity/wording';
import { formatLength, formatName, formatSender, formatTimes } from '../../phrases';
import { byTime, endOf, lengthOf, runsOf, startOf } from '../../series';
import type { Detection, Detector } from '../detector';
import { changeBefore, isOutage, linksOf } from './refusalCauses';
import {
  describeLogin,
  describeRefusals,
  describeSpray,
  formatAbsence,
  refusalGuidance,
} from './refusalWords';
import { refusalSeries, type Refusal, type Series } from './refusals';

interface Refusals extends Detection<Refusal | LoginRow> {
  readonly refusals: readonly Refusal[];
  /** The change of the password that may explain them. */
  readonly change?: Change | undefined;
  /** The login that followed. */
  readonly login?: LoginRow | undefined;
  /** Whether the password was changed between the refusals and that login. */
  readonly wasReset?: boolean;
}

/** The refused logins by cause. Each series has one: an old password, a spray, or else a guess. */
interface Causes {
  readonly found: readonly Refusals[];
  /** By user, the series that are too short to be a finding by themselves. */
  readonly unreported: readonly (readonly Series[])[];
  /** The number of all refusals. */
  readonly total: number;
}

export function* causesOf(context: AuditContext): Steps<Causes> {
  const all = [...(yield* context.shared(refusalSeries)).values()];
  const reported = new Set<Series>();
  const found: Refusals[] = [];
  for (const own of all) {
    for (const one of oldPasswords(own, reported, context)) found.push(one);
    yield;
  }
  const fresh = all.map((own) => own.filter((one) => !reported.has(one)));
  for (const one of sprays(fresh.flat(), reported, context)) found.push(one);
  for (const own of fresh) {
    for (const series of own) found.push(...guesses(series, reported, context));
    yield;
  }
  const total = all.flat().reduce((sum, { rows }) => sum + rows.length, 0);
  return { found, unreported: fresh.map((own) => own.filter((one) => !reported.has(one))), total };
}

export const refusedLogins: Detector<Refusals & { readonly total: number }> = {
  rules: ['old-password', 'password-spray', 'login-after-failures', 'refused-logins'],
  needs: [],
  *find(context) {
    const { found, total } = yield* context.shared(causesOf);
    for (const one of found)
      yield { ...one, ...linksOf(one.rule, one.refusals, context, one.change), total };
  },
  describe({ rule, refusals, login }, some, { facts }) {
    if (rule === 'login-after-failures' && login !== undefined)
      return describeLogin(login, refusals, facts);
    const rows = some as readonly Refusal[];
    if (rule === 'password-spray') return describeSpray(rows, facts);
    const plain = describeRefusals(rows, facts);
    if (rule !== 'old-password' && login === undefined) return plain;
    const outcome =
      login === undefined
        ? l10n.t('It has not logged in since.')
        : l10n.t(
            'A login succeeded {0} after the last.',
            formatLength(login.time - (refusals.at(-1)?.time ?? 0)),
          );
    const sentence = `${plain.sentence} ${outcome}`;
    if (rule !== 'old-password') return { ...plain, sentence };
    const [user, times] = [formatName(rows[0]?.user ?? ''), formatTimes(rows.length)];
    return {
      ...describeClause(user, l10n.t('was refused {0} after a password change', times)),
      didAfterChange: l10n.t('was refused {0}', times),
      sentence,
    };
  },
  why({ rule, refusals, change, wasReset, total }, context) {
    const [own, length] = [formatInteger(refusals.length), formatLength(context.length)];
    const share =
      refusals.length === total
        ? l10n.t('These {0} are the only refused logins in {1}.', own, length)
        : l10n.t(
            'These are {0} of the {1} refused logins in {2}.',
            own,
            formatInteger(total),
            length,
          );
    const changed =
      change &&
      l10n.t(
        '{0} changed the password {1} before the first refusal.',
        formatSender(context.facts.record.actor(change.event).name),
        formatLength(startOf(refusals) - change.time),
      );
    const reset = wasReset === true && l10n.t('The password was changed before that login.');
    const absent = formatAbsence(refusals, context.facts);
    const logins =
      rule === 'login-after-failures'
        ? context.history.logins.get(refusals[0]?.user ?? '')
        : undefined;
    const count = logins?.between(startOf(refusals), endOf(refusals)) ?? 0;
    const between = count > 0 && l10n.t('It also logged in {0} between them.', formatTimes(count));
    return (
      rule === 'old-password' ? [absent, changed, share] : [absent, share, between, changed, reset]
    )
      .filter(Boolean)
      .join(' ');
  },
  guidance: ({ rule, refusals, login, isOngoing }, { facts }) =>
    rule === 'login-after-failures'
      ? undefined
      : refusalGuidance(refusals, facts, login !== undefined && isOngoing !== true),
};

export function claim(series: readonly Series[], reported: Set<Series>): readonly Refusal[] {
  for (const one of series) reported.add(one);
  return series.flatMap(({ rows }) => rows).sort(byTime);
}

function failingOf(
  refusals: readonly Refusal[],
  limit: number,
): Pick<Refusals, 'rows' | 'refusals' | 'question' | 'measure' | 'size'> {
  const size = refusals.length;
  return {
    rows: refusals,
    refusals,
    size,
    question: 'failing',
    measure: { unit: 'logins', measured: size, limit },
  };
}

function oldPasswords(
  all: readonly Series[],
  reported: Set<Series>,
  context: AuditContext,
): readonly Refusals[] {
  const {
    oldPasswordWindow,
    refusalsBeforeLogin,
    refusalsWithoutLogin,
    manyFailures,
    occasionPause,
  } = context.thresholds;
  const outages: { readonly change: Change; readonly series: Series[] }[] = [];
  for (const [at, one] of all.entries()) {
    const outage = outages.at(-1);
    const before = all[at - 1];
    const change = changeBefore(one.user, one.time, context);
    // A job that runs every few hours is still down if it has not logged in since.
    const goesOn =
      outage?.series.at(-1) === before && (before?.nextLogin?.time ?? Infinity) > one.time;
    if (outage !== undefined && goesOn && outage.change === change) outage.series.push(one);
    else if (change !== undefined && one.time - change.time <= oldPasswordWindow)
      outages.push({ change, series: [one] });
  }
  return outages.flatMap(({ change, series }): Refusals | [] => {
    const rows = claim(series, reported);
    const last = series.at(-1);
    if (last === undefined || rows.length < refusalsBeforeLogin) return [];
    const { isOngoing, nextLogin: login, user } = last;
    // An application that has given up is still down.
    const isLockedOut = login === undefined && rows.length >= refusalsWithoutLogin;
    // If only some clients still have the old password, the others log in between the refusals.
    const isDown = (context.history.logins.get(user)?.between(startOf(rows), last.last) ?? 0) === 0;
    const isLoss =
      isLockedOut ||
      rows.length >= manyFailures * (isDown ? 1 : 2) ||
      lengthOf(rows) > occasionPause;
    return {
      ...failingOf(rows, refusalsBeforeLogin),
      rule: 'old-password',
      change,
      login,
      isOngoing,
      repeatKey: user,
      alsoExcusedBy: 'login-after-failures',
      lowered: isOngoing ? [] : ['over', !isLoss && 'few'],
    };
  });
}

function sprays(
  all: readonly Series[],
  reported: Set<Series>,
  context: AuditContext,
): readonly Refusals[] {
  const { sprayNames, sprayPause, occasionPause } = context.thresholds;
  if (context.rule('password-spray') === undefined) return [];
  // The continuous refusals of one client must not link unrelated typing mistakes into a spray.
  const spans = all
    .filter((one) => typeof context.subjectOf(one.user) === 'string' || !endsInLogin(one, context))
    .map((one) => ({
      one,
      time: one.time,
      last: runsOf(one.rows, sprayPause, occasionPause)[0]?.at(-1)?.time,
    }))
    .sort(byTime);
  return runsOf(spans, sprayPause).flatMap((run): Refusals | [] => {
    const series = run.map(({ one }) => one);
    const measured = new Set(series.map(({ user }) => user)).size;
    if (measured < sprayNames) return [];
    return {
      ...failingOf(claim(series, reported), sprayNames),
      rule: 'password-spray',
      repeatKey: '',
      isOngoing: series.some((one) => one.isOngoing),
      measure: { unit: 'users', measured, limit: sprayNames },
    };
  });
}

export function endsInLogin({ nextLogin, last }: Series, { thresholds }: AuditContext): boolean {
  return (nextLogin?.time ?? Infinity) - last <= thresholds.occasionPause;
}

function guesses(
  series: Series,
  reported: Set<Series>,
  context: AuditContext,
): readonly Refusals[] {
  const { refusalsBeforeLogin: least, refusalsWithoutLogin } = context.thresholds;
  const { rows, isOngoing, user, time } = series;
  if (rows.length < Math.min(least, refusalsWithoutLogin)) return [];
  const isSprayed = reported.has(series);
  const latest = changeBefore(user, time, context);
  const isUnused =
    latest && (context.history.logins.get(user)?.loginAfter(latest.time)?.time ?? Infinity) > time;
  const change = isUnused === true ? latest : undefined;
  const found: Refusals[] = [];
  const isDown = isOutage(series, context) && context.rule('refused-logins') !== undefined;
  const { login, refusals = [] } = loginAfter(series, context) ?? {};
  if (login !== undefined && !isDown && context.rule('login-after-failures') !== undefined) {
    found.push({
      ...failingOf(refusals, least),
      rule: 'login-after-failures',
      rows: [login],
      evidence: refusals,
      began: startOf(refusals),
      login,
      change,
      repeatKey: user,
      wasReset: (changeBefore(user, login.time, context)?.time ?? -Infinity) > time,
      // People mistype, so each further refusal raises the level.
      lowered: [refusals.length === least && 'few', refusals.length === least + 1 && 'several'],
    });
    if (refusals.length > least) reported.add(series);
  }
  const isBack = endsInLogin(series, context);
  if (!isSprayed && (isDown || !isBack) && rows.length >= refusalsWithoutLogin) {
    const failing = failingOf(claim([series], reported), refusalsWithoutLogin);
    found.push({
      ...failing,
      rule: 'refused-logins',
      aliases: isDown && login ? [{ rule: 'login-after-failures', time: login.time }] : undefined,
      login: isBack ? series.nextLogin : undefined,
      change,
      isOngoing,
      repeatKey: user,
      alsoExcusedBy: 'login-after-failures',
    });
  }
  return found;
}

/** The login that ends a series, or else the one within it that follows the most refusals in a row. */
function loginAfter(
  series: Series,
  context: AuditContext,
): { readonly login: LoginRow; readonly refusals: readonly Refusal[] } | undefined {
  const { rows, nextLogin, user } = series;
  const least = context.thresholds.refusalsBeforeLogin;
  if (rows.length < least) return undefined;
  if (nextLogin !== undefined && endsInLogin(series, context))
    return { login: nextLogin, refusals: rows };
  const logins = context.history.logins.get(user);
  const runs = groupedBy(rows, ({ time }) => logins?.loginAfter(time)?.time);
  runs.delete(nextLogin?.time);
  const [refusals = []] = [...runs.values()].sort((one, other) => other.length - one.length);
  const login = logins?.loginAfter(startOf(refusals));
  return login !== undefined && refusals.length >= least ? { login, refusals } : undefined;
}
