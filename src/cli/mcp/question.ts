import * as l10n from '@vscode/l10n';
import type { LogSet } from '../../answers/logSet/logSet';
import { faultOfNote, noteKinds, noteText } from '../../answers/input/note';
import { collectInputFaults } from '../../answers/questions/audit';
import { findEventFaults } from '../../cluster/findings/activity/eventFaults';
import { formatFaults } from '../../cluster/findings/detect/faultWording';
import { countMissingEvents } from '../../cluster/record/tables/hsms';
import { distinct } from '../../cluster/series';
import type { Search } from '../../log/search/search';
import { atOnce, type Steps } from '../../log/collections/slices';
import { isoMicroseconds } from '../../log/time/moments';
import { HumanError } from '../../sources/humanError';
import { formatIsoRange, toMsRange } from '../../sources/model/timeRange';
import type { ToolAnswer } from './pages';
import type { LogSnapshot, ServedLogs } from './servedLogs';
import { withLogEnd, formatDiagnosis } from '../../log/search/noMatchExplainer';
import { describeUnknownSenders } from '../../answers/logSet/unknownSenders';
import { diagnoseLogs } from '../../answers/questions/diagnosis';
import { diagnoseWithoutEvents } from '../../log/search/searchDiagnosis';
import { explainHiddenNames, hasStandIn } from '../../log/table/hiddenNames';

export interface ToolQuestion extends LogSnapshot {
  readonly search: Search | undefined;
}

export type ToolResult = Pick<ToolAnswer, 'lists'> & Partial<Pick<ToolAnswer, 'notes'>>;

/** @throws HumanError if there is nothing to replay, since an empty answer would look like a pass */
export function assertTimed({ times }: LogSet): void {
  if (Number.isFinite(times.lastUsecs)) return;
  throw new HumanError(
    l10n.t('This needs audit events with times, and the logs have none. See overview.'),
  );
}

/** @throws HumanError if a name or a search has a stand-in, which no event has, since the answer would be empty */
export function assertNoStandIn(text = ''): void {
  if (!hasStandIn(text)) return;
  throw new HumanError(
    l10n.t('A hidden name cannot be searched for. Search for failed events at its time instead.'),
  );
}

/**
 * Puts a question to the logs as they are now, and adds what the answer covers.
 * @throws HumanError with the correction if the search is not understood
 */
export function askLogs(
  logs: ServedLogs,
  where: string | undefined,
  find: (question: ToolQuestion) => ToolResult | Promise<ToolResult>,
): Promise<ToolAnswer> {
  return logs.read(async (snapshot) => {
    assertNoStandIn(where);
    const { set } = snapshot;
    const { search: parsed, conflict } = logs.periodOf({ where }, set);
    const search = parsed && atOnce(set.withLabels(parsed));
    const faults = search?.faults.map(({ sentence }) => sentence) ?? [];
    if (conflict !== undefined) faults.push(conflict);
    const quote = (text: string): string => `\`${text}\``;
    if (faults.length > 0) {
      // An error is not marked as untrusted, so it must have no name from the logs.
      const hint =
        search === undefined ? '' : formatDiagnosis(diagnoseWithoutEvents(search), quote);
      throw new HumanError(
        [l10n.t('The search is not understood.'), ...faults, hint].join('\n').trimEnd(),
      );
    }
    const diagnosis = search && atOnce(diagnoseLogs([set], search, { isScript: false }));
    const sentence = diagnosis ? formatDiagnosis(diagnosis, quote) : '';
    const why =
      search && sentence !== '' ? [withLogEnd(sentence, search.time, set.times.lastUsecs)] : [];
    const unknown = search ? atOnce(describeUnknownSenders(set, search)) : [];
    const { lists, notes = [] } = await find({ ...snapshot, search });
    const { covers, notes: onInput } = atOnce(coverageOf(snapshot));
    return {
      covers,
      lists,
      notes: distinct([why, unknown, search?.notes ?? [], notes, onInput].flat()),
    };
  });
}

function* coverageOf(snapshot: LogSnapshot): Steps<Omit<ToolAnswer, 'lists'>> {
  const { set, period, notes, client, timeMs } = snapshot;
  const { refusal, times, logs } = set;
  const record = refusal === undefined ? yield* set.record() : undefined;
  const all = [...notes, ...(record === undefined ? [] : yield* set.recordNotes())];
  const faults = record
    ? [...(yield* collectInputFaults(set)), ...(yield* findEventFaults(record))]
    : [];
  const remarks = [
    refusal,
    faults.length > 0 && l10n.t('The logs were read only in part: {0}.', formatFaults(faults)),
    record?.gaps.some(({ isBeginning }) => isBeginning) &&
      l10n.t('The logs begin after the cluster was created, so earlier events are not covered.'),
    record?.hiddenNames.isEmpty === false && explainHiddenNames(),
    !client.isEmpty && l10n.t('Lines of client logs are only in the answer of overview.'),
  ];
  const isCounted =
    record?.isMixed === false &&
    record.blind.whyUncounted(-Infinity, Infinity, record.hsms) === undefined &&
    Number.isFinite(times.lastUsecs);
  const iso = (usecs: number): string | null =>
    (Number.isFinite(usecs) ? isoMicroseconds(usecs) : undefined) ?? null;
  const limit =
    'Answers are limited to the time from {0}, though “covers” describes the whole log. Earlier events still show what is routine and who was logged in.';
  const limits = period
    ? [withLogEnd(l10n.t(limit, formatIsoRange(toMsRange(period))), period, times.lastUsecs)]
    : [];
  return {
    covers: {
      from: iso(times.firstUsecs),
      to: iso(times.lastUsecs),
      events: logs.reduce((sum, { log }) => sum + log.length, 0) - (yield* set.countDuplicates()),
      missingEvents: isCounted ? String(countMissingEvents(record.gaps)) : null,
      isFullyRead:
        faults.length === 0 &&
        record?.blind.whyUnproven() === undefined &&
        all.every((one) => !noteKinds[one.code].exitCode && !faultOfNote(one)),
      readAt: new Date(timeMs).toISOString(),
    },
    notes: [...limits, ...all.map(noteText), ...remarks.filter((one) => typeof one === 'string')],
  };
}
