/** Finds a routine that works on, or wraps with, a key that does not fit its pattern. */
import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../../log/text/quantities';
import { weekUsecs } from '../../../../log/time/units';
import type { EventRef } from '../../../record/recordLog';
import { none } from '../../../record/tables/columns';
import { findWrappingEvent } from '../../../record/wrappingKeys';
import type { Activity } from '../../activity/activity';
import { describeActs } from '../../activity/activityWording';
import type { AuditContext } from '../../activity/auditContext';
import { formatKeys } from '../../activity/keyWording';
import type { RecordFacts } from '../../activity/recordFacts';
import { keyRules, ruleForAct } from '../../activity/actRules';
import type { ActionRow } from '../../activity/tables/actionTable';
import { formatLength } from '../../../phrases';
import { dayOf, eachInSteps, startUsecsOf, itemTimesUsecs } from '../../../series';
import type { UnreadTimes } from '../../../unreadTimes';
import type { Detection, Detector, DetectorRun } from '../detector';
import { findNewValues, type NewValue } from './newValues';

/** A wrapping key that is first used this soon after it was generated is a rotation. */
const rotationAgeUsecs = weekUsecs;
/** With fewer exports than this, a different wrapping key may just be one that is seldom used. */
const fewExports = 10;

type Outlier = Detection<ActionRow>;

export const outOfPattern: Detector<ActionRow> = {
  rules: [...Object.values(keyRules).filter((id) => id !== keyRules.create), 'unusual-command'],
  needs: ['whole log'],
  *find(context) {
    for (const activity of context.activities) {
      const { verb, object } = activity;
      if (!(verb in keyRules) || verb === 'create' || !context.isRoutine(activity)) continue;
      if (verb === 'export') yield* findNewWrappingKeys(activity, context);
      if (object === 'session keys') continue;
      if (verb !== 'import' && verb !== 'delete') yield* findOtherKeys(activity, context);
      yield* findOlderKeys(activity, context);
    }
  },
};

function reportOutlier(activity: Activity, rows: readonly ActionRow[]): Outlier {
  return {
    rule: ruleForAct(activity) ?? 'unusual-command',
    activity,
    question: 'new',
    rows,
    describe: (own) => describeActs(activity, own),
  };
}

function reportNewValue(activity: Activity, { indexes, pause, days }: NewValue): Outlier {
  return {
    ...reportOutlier(
      activity,
      indexes.map((index) => activity.rowAt(index)),
    ),
    question: pause === undefined ? 'new' : 'back',
    measure: { unit: 'commands', measured: indexes.length, usual: 0, days },
  };
}

/** How long after an export its wrapping key may be logged, in µs. */
const wrapDelayUsecs = 2e6;
/** Stand-in values for a wrapping key that the log does not name, and for one that was just generated. */
const unnamed = 2 ** 31 - 1;
const generated = 2 ** 31 - 2;

/** The wrapping key of an export, as its index among the record's keys. */
function readWrappingValue(event: EventRef, time: number, facts: RecordFacts): number {
  const step = findWrappingEvent(facts.record, event);
  const wrappingKey = step === undefined ? 0 : facts.record.fieldsOf(step).key;
  if (wrappingKey !== 0) return facts.record.keys.indexAt(wrappingKey, time);
  const table = facts.record.tableOf(event);
  // Not every mechanism logs its key, so a missing one is a change unless it may have been lost.
  const isAtEdge = [0, table.length - 1].some(
    (row) => Math.abs(table.timeUsecs(row) - time) <= wrapDelayUsecs,
  );
  const mayBeLost = isAtEdge || facts.lacksEvents(time, time + wrapDelayUsecs, facts.hsmOf(event));
  return mayBeLost ? none : unnamed;
}

function* findNewWrappingKeys(activity: Activity, context: AuditContext): DetectorRun<Outlier> {
  const { facts, thresholds } = context;
  const { record } = facts;
  const { refs, count } = activity;
  const isOnSessionKeys = activity.object === 'session keys';
  const isOfFamily = typeof activity.subject === 'object';
  const values = new Int32Array(count);
  const isJustGenerated = (at: number, age: number): boolean => {
    const key = values[at] ?? none;
    const entry = key === none || key >= generated ? undefined : record.keys.at(key);
    return (
      entry?.origin === 'generated' &&
      activity.usecsAt(at) - (entry.created?.timeUsecs ?? -Infinity) < age
    );
  };
  const read = (at: number): void => {
    values[at] = readWrappingValue(refs.at(at), activity.usecsAt(at), facts);
    // Each account of a family generates its own keys.
    if (isOfFamily && isJustGenerated(at, thresholds.newKeyAge)) values[at] = generated;
  };
  yield* eachInSteps(count, read, 512);
  let adopted = 0;
  for (const newValue of yield* findNewValues(activity, values, isOnSessionKeys, context)) {
    const [first = 0] = newValue.indexes;
    // Unknown senders may be several applications, each with its own wrapping key.
    if (isOnSessionKeys && activity.rowAt(first).sender === undefined) continue;
    // No one outside knows a key that was generated in an HSM, so it is a rotation. For exports of persistent
    // keys, the routine must also have changed its wrapping key before.
    const isRotation = isOnSessionKeys
      ? values[first] === unnamed || isJustGenerated(first, rotationAgeUsecs)
      : newValue.isAdopted && adopted++ > 0;
    const odd = reportNewValue(activity, newValue);
    // An application with several keys of its own uses some of them seldom.
    const isFew =
      isOnSessionKeys &&
      odd.rows.length < fewExports &&
      odd.rows.every(({ wrappingEntry }) => wrappingEntry?.origin !== 'imported');
    yield {
      ...odd,
      lowered: [isRotation ? 'rotation' : isFew && 'few'],
      why: (rows) => formatUsualWrapping(activity, newValue, values, rows, facts.unread),
    };
  }
}

/** @param values the wrapping key of each export of the activity */
function formatUsualWrapping(
  activity: Activity,
  newValue: NewValue,
  values: Int32Array,
  rows: readonly ActionRow[],
  unread: UnreadTimes,
): string {
  const limit = (phrase: string): string => unread.limit(phrase, -Infinity, startUsecsOf(rows));
  if (newValue.pause !== undefined)
    return l10n.t(
      'This wrapping key had not been used for {0}.',
      limit(formatLength(newValue.pause)),
    );
  const earlier = formatInteger(newValue.earlier);
  const before = values.subarray(0, newValue.earlier);
  const named = before.filter((value) => value !== none && value !== unnamed).length;
  if (named === 0)
    return l10n.t('The log names no wrapping key for the earlier exports, {0} in all.', earlier);
  const share =
    named === before.length
      ? limit(l10n.t('All {0} earlier exports', earlier))
      : l10n.t('The {0} earlier exports whose wrapping key the log shows', formatInteger(named));
  const keys = newValue.usual().flatMap((at) => activity.rowAt(at).labelledWrappingKey ?? []);
  const past =
    typeof activity.subject === 'object'
      ? l10n.t('{0} were wrapped in another way.', share)
      : l10n.t('{0} were wrapped with {1}.', share, formatKeys(keys));
  if (rows[0]?.wrappingKey !== undefined) return past;
  return `${l10n.t('The log does not show its wrapping key, so another mechanism or key may have been used.')} ${past}`;
}

/** Commands on another key than the few that the routine always works on. */
function* findOtherKeys(activity: Activity, context: AuditContext): DetectorRun<Outlier> {
  const keys = yield* activity.readKeys();
  const found = yield* findNewValues(activity, keys, true, context);
  let adopted = 0;
  for (const newValue of found) {
    if (newValue.pause !== undefined) continue;
    const isRotation = newValue.isAdopted && adopted++ > 0;
    const why = (): string =>
      l10n.t(
        'The earlier commands of this routine, {0} in all, were only on {1}.',
        formatInteger(newValue.earlier),
        formatKeys(newValue.usual().flatMap((at) => activity.rowAt(at).labelledKeys)),
      );
    yield { ...reportNewValue(activity, newValue), lowered: [isRotation && 'rotation'], why };
  }
}

/** Commands on a key that is far older than any that the routine worked on before. */
function* findOlderKeys(activity: Activity, context: AuditContext): DetectorRun<Outlier> {
  const { facts, thresholds } = context;
  const { times } = activity;
  const keys = yield* activity.readKeys();
  const measures = new Map<ActionRow, Outlier['measure']>();
  const seen = new Set<number>();
  let oldest = 0;
  let agedKeys = 0;
  let days = 0;
  let today = NaN;
  yield* eachInSteps(keys.length, (at) => {
    const number = keys[at] ?? none;
    const time = times[at] ?? 0;
    const key = number === none ? undefined : facts.record.keys.at(number);
    const age = key === undefined ? 0 : facts.ageOf(key, time);
    const isKnown =
      agedKeys >=
        thresholds.keyAgeKeys * (oldest < thresholds.newKeyAge ? 1 : thresholds.keyAgeFactor) &&
      days >= thresholds.routineDays;
    // A key that the routine has worked on before is simply growing older.
    const isNew = !seen.has(number);
    const limit = Math.max(thresholds.newKeyAge, thresholds.keyAgeFactor * oldest);
    if (isKnown && isNew && age > limit) {
      measures.set(activity.rowAt(at), { unit: 'µs', measured: age, usual: oldest, limit, days });
      return;
    }
    oldest = Math.max(oldest, age);
    seen.add(number);
    if (isNew && key?.created !== undefined) agedKeys++;
    if (dayOf(time) !== today) [days, today] = [days + 1, dayOf(time)];
  });
  const odd = [...measures.keys()];
  const isUsual = context.isRegular(itemTimesUsecs(odd));
  for (const rows of context.splitOccasions(odd).slice(0, isUsual ? 1 : Infinity)) {
    const measure = rows[0] && measures.get(rows[0]);
    const { created, marks = [] } = rows[0]?.key ?? {};
    const mayBeNewer =
      !created && facts.blind.hasHole(-Infinity, marks[0]?.timeUsecs ?? startUsecsOf(rows));
    yield {
      ...reportOutlier(activity, rows),
      measure,
      why: () =>
        l10n.t(
          mayBeNewer
            ? '{0} was at least {1} old, unless its creation is among the expired or unread events. The usual keys of this routine were at most {2} old.'
            : '{0} was at least {1} old. The usual keys of this routine were at most {2} old.',
          rows.length === 1 ? l10n.t('The key') : l10n.t('The first key'),
          formatLength(measure?.measured ?? 0, 'down'),
          formatLength(measure?.usual ?? 0, 'up'),
        ),
      lowered: [isUsual && context.isEarly(startUsecsOf(rows)) && 'from-the-start'],
    };
  }
}
