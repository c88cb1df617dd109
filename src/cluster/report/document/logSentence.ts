/** The sentence of the first page that says how far the log can be trusted. */
import * as l10n from '@vscode/l10n';
import { formatList } from '../../../log/text/lists';
import { printable } from '../../../log/text/printable';
import { formatInteger } from '../../../log/text/quantities';
import { type CheckpointTest, lackedEvents } from '../../checkpoints/checkpointTest';
import type { Range } from '../../checkpoints/ranges';
import { day, dayOf } from '../../findings/series';
import { missingEvents } from '../../record/tables/hsms';
import type { Text } from './document';
import type { DocumentFacts } from './documentFacts';
import { counted, eventCount, hsmName } from './wording';

/** What the log lacks: the lead of the sentence, and its first clause. */
type Fault = readonly [lead: string, clause: string];

export function logSentence(known: DocumentFacts): Text {
  const { facts, checkpoint } = known;
  const fault =
    lackingResults(known) ??
    editedCopies(known) ??
    missingNumbers(known) ??
    partRead(known) ??
    lackingLogs(known);
  const [own, numbers] = fault ?? [
    gaplessLead(known),
    facts.from > facts.first || facts.end < facts.record.last
      ? l10n.t('no sequence number is missing in this period')
      : l10n.t('no sequence number is missing'),
  ];
  const hasChanged = checkpoint?.result === 'changed';
  const lacked = lackedByCheckpoint(known);
  const isSound =
    fault === undefined &&
    (checkpoint?.result ?? 'unchanged') === 'unchanged' &&
    lacked === undefined;
  const compared =
    checkpoint !== undefined
      ? comparison(checkpoint, known)
      : fault === undefined
        ? l10n.t('without a checkpoint, a changed event or a cut end would go unnoticed')
        : l10n.t('the log was not verified against a checkpoint');
  const rest =
    hasChanged && fault === undefined
      ? l10n.t('{0}, although {1}.', compared, numbers)
      : l10n.t('{0}, and {1}.', ...(hasChanged ? [compared, numbers] : [numbers, compared]));
  const lead = hasChanged ? l10n.t('The log has changed:') : own;
  return [
    { kind: isSound ? 'strong' : 'alarm', text: lead },
    ` ${rest}${lacked === undefined ? '' : ` ${lacked}`}`,
  ];
}

function lackedByCheckpoint({ checkpoint, calendar }: DocumentFacts): string | undefined {
  const lacked = lackedEvents(checkpoint?.ranges ?? []);
  if (lacked === undefined) return undefined;
  const {
    events,
    hsms,
    days: [first, last],
  } = lacked;
  const count = counted(events, l10n.t('1 earlier event'), (all) =>
    l10n.t('{0} earlier events', all),
  );
  const whose =
    hsms.length > 2
      ? l10n.t('{0} HSMs', hsms.length)
      : formatList(hsms.map((hsm) => printable(hsmName(hsm), 24)));
  return l10n.t(
    'The checkpoint lacks {0} ({1}).',
    hsms.length === 0 ? count : l10n.t('{0} of {1}', count, whose),
    calendar.days(first * day, last * day),
  );
}

/** Whether some of the input was not loaded, read or understood. */
export function isPartlyRead({ facts, files, damagedEvents }: DocumentFacts): boolean {
  return facts.isPart || damagedEvents > 0 || files.some(({ unread }) => unread.length > 0);
}

/** Whether the only HSM of the logs shows that there are others. */
export function isOneOfSeveral({ facts }: DocumentFacts): boolean {
  return facts.record.hsms.length === 1 && facts.lacksOtherHsms(facts.end);
}

function lackingResults({ facts: { lacksResults, scan } }: DocumentFacts): Fault | undefined {
  if (!lacksResults) return undefined;
  const clause = l10n.t('the result cannot be read in {0}', eventCount(scan.results.unreadable));
  return [l10n.t('The log could not be audited:'), clause];
}

function editedCopies({ verdict: { differingCopies } }: DocumentFacts): Fault | undefined {
  if (differingCopies === 0) return undefined;
  return [
    l10n.t('The log contradicts itself:'),
    counted(differingCopies, l10n.t('1 event occurs twice with different content'), (all) =>
      l10n.t('{0} events occur twice with different content', all),
    ),
  ];
}

function missingNumbers({ facts }: DocumentFacts): Fault | undefined {
  const missing = Number(missingEvents(facts.gapsBetween(facts.from, facts.end)));
  if (missing > 0) {
    return [
      l10n.t('The log is incomplete:'),
      counted(missing, l10n.t('1 sequence number is missing'), (all) =>
        l10n.t('{0} sequence numbers are missing', all),
      ),
    ];
  }
  if (!facts.record.isMixed) return undefined;
  return [
    l10n.t('The log may be incomplete:'),
    l10n.t('missing events cannot be counted, because the HSMs cannot be told apart'),
  ];
}

function partRead(known: DocumentFacts): Fault | undefined {
  if (!isPartlyRead(known)) return undefined;
  const isOnlyDamaged = !isPartlyRead({ ...known, damagedEvents: 0 });
  return [
    l10n.t('The log was read only in part:'),
    isOnlyDamaged
      ? l10n.t('{0} could not be understood', eventCount(known.damagedEvents))
      : l10n.t('no sequence number is missing in that part'),
  ];
}

/**
 * The requested days before and after the log, unless the cluster did not exist yet. A cluster logs a
 * backup every day, so less than a day shows nothing.
 */
export function daysWithoutLog({ facts, begin, calendar }: DocumentFacts): readonly string[] {
  const { from, to, end, first, record } = facts;
  const isNewCluster = record.users.some(
    ({ isFirst, made }) => isFirst && (made?.time ?? Infinity) < first + day,
  );
  return [
    Number.isFinite(from) && from + day < begin && !isNewCluster
      ? calendar.days(from, begin - day, true)
      : [],
    Number.isFinite(to) && end + day < to - 1 ? calendar.days(end + day, to - 1, true) : [],
  ].flat();
}

/** What leaves no gap. */
function lackingLogs(known: DocumentFacts): Fault | undefined {
  const { facts, begin, calendar } = known;
  const doubt = l10n.t('The log may be incomplete:');
  if (isOneOfSeveral(known))
    return [doubt, l10n.t('it is that of one HSM, but keys were copied to or from others')];
  const unseen = known.verdict.history.unseenCopies.filter((time) => facts.isInTime(time));
  if (unseen.length > 0) {
    const days = calendar.days(unseen[0] ?? 0, unseen.at(-1) ?? 0);
    return [
      doubt,
      l10n.t('keys were copied, but the HSM at the other end is not in it ({0})', days),
    ];
  }
  if (daysWithoutLog(known).length > 0) {
    const [first, last] = [begin, facts.end].map((time) => calendar.day(time));
    return [
      l10n.t('The log covers only part of the requested period:'),
      l10n.t('its events go from {0} to {1}', first ?? '', last ?? ''),
    ];
  }
  const late = facts.gapsBetween(begin + day, facts.end).findLast(({ isBeginning }) => isBeginning);
  if (late === undefined) return undefined;
  const hsm = printable(hsmName(late.hsm), 24);
  return [doubt, l10n.t('it lacks the events of {0} before {1}', hsm, calendar.day(late.to))];
}

function gaplessLead({ facts, begin, checkpoint }: DocumentFacts): string {
  if (checkpoint?.result !== 'unchanged')
    return l10n.t('The log has no gaps, but was not verified:');
  const [first, last] = [dayOf(begin), dayOf(facts.end)];
  if (!unchanged(checkpoint).some((range) => range.day >= first && range.day <= last))
    return l10n.t('The log has no gaps, but this period was not verified:');
  if (lackedEvents(checkpoint.ranges) !== undefined)
    return l10n.t('The log has no gaps, but was verified only in part:');
  return facts.gapsBetween(facts.from, facts.end).length > 0
    ? l10n.t('The log has no gaps, and is verified up to its checkpoint:')
    : l10n.t('The log is complete, and verified up to its checkpoint:');
}

/** Without certificate events, which the page does not count elsewhere. */
function unchanged({ ranges }: CheckpointTest): readonly Range[] {
  return ranges.filter(({ verdict, boot }) => verdict === 'same' && boot.kind !== 'certificates');
}

function comparison(test: CheckpointTest, known: DocumentFacts): string {
  const { result, events } = test;
  const checkpoint = l10n.t('the checkpoint of {0}', known.calendar.day(test.made * 1000));
  if (result === 'unchanged') return unchangedEvents(test, checkpoint, known);
  if (result === 'incomplete') {
    return events.same === 0
      ? l10n.t('nothing could be compared with {0}', checkpoint)
      : l10n.t('the log could not be fully compared with {0}', checkpoint);
  }
  if (events.missing === 0) return l10n.t('events differ from {0}', checkpoint);
  if (events.changed > 0)
    return l10n.t('events have been edited and removed since {0}', checkpoint);
  return counted(events.missing, l10n.t('1 event in {0} is gone', checkpoint), (all) =>
    l10n.t('{0} events in {1} are gone', all, checkpoint),
  );
}

/** A checkpoint rarely covers just the period, so its days are named. */
function unchangedEvents(
  test: CheckpointTest,
  checkpoint: string,
  { calendar }: DocumentFacts,
): string {
  const ranges = unchanged(test).toSorted((one, other) => one.day - other.day);
  const count = ranges.reduce((sum, { events }) => sum + events, 0);
  const [first, last] = [ranges[0], ranges.at(-1)];
  const { same, expired } = test.events;
  const what = [
    first === undefined || last === undefined
      ? []
      : `${eventCount(count)} (${calendar.days(first.day * day, last.day * day)})`,
    same === count
      ? []
      : counted(same - count, l10n.t('1 certificate event'), (all) =>
          l10n.t('{0} certificate events', all),
        ),
  ].flat();
  const clause =
    same === 1
      ? l10n.t('{0} is unchanged since {1}', formatList(what), checkpoint)
      : l10n.t('{0} are unchanged since {1}', formatList(what) || eventCount(0), checkpoint);
  return expired === 0
    ? clause
    : l10n.t('{0} ({1} more have expired)', clause, formatInteger(expired));
}
