import * as l10n from '@vscode/l10n';
import { responseByCode } from '../../../log/reference/responses';
import { printable } from '../../../log/text/printable';
import { rowOf } from '../../record/recordLog';
import { verbOf } from '../actionWords';
import type { Baseline } from '../baseline';
import { busyResponses } from '../eventScan';
import { formatKeys } from '../keyWords';
import type { Match, Matches, Telling } from '../match';
import { formatLength, formatName, formatNames, formatTimes } from '../names';
import { atMost, type Level } from '../rule';
import { addTo, daysOf, distinct, eachInSteps, groupedBy, lengthOf } from '../series';
import { ActionRow } from '../tables/actionTable';
import { withHabitFolded } from './habits';
import { isStillGoing } from './refusals';

/**
 * Finds series of equal failures other than refused logins. Refused attempts to take, change or
 * delete something are serious, as is a new failure that is frequent or still going on.
 */
export function* failedCommands(baseline: Baseline): Matches {
  const { facts, thresholds } = baseline;
  const rule = baseline.rule('failed-commands');
  if (rule === undefined) return;
  const { places, times } = yield* facts.scan.failures();
  const responseOf = ({ event }: ActionRow) => facts.record.tableOf(event).facts(rowOf(event));
  const alike = new Map<string, ActionRow[]>();
  const add = (at: number): void => {
    const row = new ActionRow(facts, places[at] ?? 0, times[at] ?? 0);
    const { responseCode, responseText } = responseOf(row) ?? {};
    // Someone who is turned down tries something else, so attempts are one series.
    const what = isAttempt(row, responseCode) ? '' : row.opcode;
    addTo(alike, JSON.stringify([row.by, what, responseCode ?? responseText]), row);
  };
  yield* eachInSteps(places.length, add, 512);
  for (const all of alike.values()) {
    const [first] = all;
    if (first === undefined) continue;
    const { responseCode: code, responseText = '' } = responseOf(first) ?? {};
    const meaning = code === undefined ? undefined : responseByCode(BigInt(code))?.meaning;
    const reason =
      meaning === undefined
        ? l10n.t('The response was {0}.', printable(responseText, 100) || '?')
        : l10n.t(meaning);
    const isUsual = baseline.isRoutine(all);
    const days = daysOf(all);
    const length = formatLength(baseline.length);
    const why =
      days === 1
        ? l10n.t('In {0}, this failure occurred on no other day.', length)
        : l10n.t('In {0}, this failure occurred on {1} days.', length, days);
    let peak = 0;
    const matches = baseline.occasionsOf(all).flatMap((rows): Match<ActionRow>[] => {
      const isNew =
        !isUsual ||
        (peak > 0 && rows.length >= Math.max(thresholds.burstKeys, thresholds.burstFactor * peak));
      peak = Math.max(peak, rows.length);
      if (rows.length < thresholds.failedCommands) return [];
      const isOngoing = isNew && isStillGoing(rows, false, baseline);
      const isLong = rows.length >= thresholds.burstKeys && !busyResponses.has(code);
      const isSerious = isNew && (isAttempt(first, code) || isLong) && !baseline.isSetUp(rows);
      const level: Level = isOngoing || isSerious ? rule.level : atMost(rule.level, 'low');
      return [{ rule, level, rows, tell: (own) => tellFailures(own, reason), why, isOngoing }];
    });
    for (const own of groupedBy(matches, ({ level }) => level).values())
      yield* withHabitFolded(own, baseline);
    yield;
  }
}

function isAttempt({ opcode }: ActionRow, response: number | undefined): boolean {
  const verb = verbOf(opcode);
  return verb !== undefined && verb !== 'create' && !busyResponses.has(response);
}

function tellFailures(rows: readonly ActionRow[], reason: string): Telling {
  const { by } = rows[0] ?? {};
  const [command, times] = [
    formatNames(distinct(rows.map(({ opcode }) => opcode))),
    formatTimes(rows.length),
  ];
  const headline =
    by === undefined
      ? l10n.t('{0} failed {1}', command, times)
      : l10n.t('{0} from {1} failed {2}', command, formatName(by), times);
  const keys = rows.flatMap((row) => row.labelledKeys);
  const timed =
    rows.length === 1 ? headline : l10n.t('{0} in {1}', headline, formatLength(lengthOf(rows)));
  const whole = keys.length === 0 ? timed : l10n.t('{0}, on {1}', timed, formatKeys(keys));
  return { headline, sentence: `${whole}. ${reason}` };
}
