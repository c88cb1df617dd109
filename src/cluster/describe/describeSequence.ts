import * as l10n from '@vscode/l10n';
import { partitionOf } from '../../log/event/sessionHandle';
import { inCode, prose } from '../../log/reference/hoverDescription';
import type { EventTable } from '../../log/table/eventTable';
import { formatHex } from '../../log/text/exactNumber';
import type { Phrase } from '../../log/text/phrase';
import { findSequenceGap } from '../subjects/relations';
import { linkRow, type HoverContext } from './hoverContext';

/** Describes the events that are missing before a sequence number. */
export function sequencePhrase(sequence: bigint, context: HoverContext | undefined): Phrase {
  if (sequence === 0n) return prose('The first event since the HSM started.');
  if (context === undefined) return [];
  const { log, row } = context;
  const gap = findSequenceGap(log, row);
  if (gap === undefined) return [];
  const events = gap.missing === 1n ? l10n.t('1 event') : l10n.t('{0} events', `${gap.missing}`);
  const since = gap.previous === undefined ? -Infinity : log.table.timeUsecs(gap.previous);
  if (context.unread?.overlaps(since, log.table.timeUsecs(row)) === true)
    return prose('The {0} before it may be in the time that was not read.', events);
  if (gap.previous === undefined) return prose('This log lacks the {0} before it.', events);
  if (!mayPrecede(log.table, gap.previous, row))
    return prose('This log lacks the event before it.');
  const number = l10n.t('number {0}', formatHex(log.table.sequence(gap.previous) ?? 0n));
  const previous = linkRow(context, number, gap.previous);
  return prose('This log lacks {0} between {1} and this one.', events, previous);
}

/** False if the times or the sessions suggest two HSMs, which may share a reboot counter. */
function mayPrecede(table: EventTable, earlier: number, row: number): boolean {
  const [one, other] = [earlier, row].map((at) => partitionOf(table.exactSession(at) ?? 0));
  return table.timeUsecs(earlier) <= table.timeUsecs(row) && (one === other || !one || !other);
}

/** Compares an event's reboot counter with that of the event before it. */
export function rebootPhrase({ log: { table }, row, logNumber, locate }: HoverContext): Phrase {
  const isNewestFirst = table.timeUsecs(0) > table.timeUsecs(table.length - 1);
  const other = isNewestFirst ? row + 1 : row - 1;
  if (other < 0 || other >= table.length) return [];
  const isPrevious =
    table.stream(other) === table.stream(row) && table.timeUsecs(other) <= table.timeUsecs(row);
  const [before, now = 0n] = [table.rebootCounter(other), table.rebootCounter(row)];
  if (!isPrevious || before === undefined) return [];
  const previous = [{ ...locate(logNumber, other), text: l10n.t('the previous event') }];
  if (before === now) return prose('Unchanged since {0}.', previous);
  const sentence =
    before < now
      ? 'Up from {0} in {1}: the HSM restarted, or another HSM wrote that event.'
      : 'Down from {0} in {1}, which another HSM probably wrote.';
  return prose(sentence, inCode(formatHex(before)), previous);
}
