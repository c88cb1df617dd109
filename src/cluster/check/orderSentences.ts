import * as l10n from '@vscode/l10n';
import { formatDuration } from '../../log/time/moments';
import { printable } from '../../log/text/printable';
import { formatHex } from '../../log/text/exactNumber';

/** Messages for the findings about event order. */

export function gap(missing: bigint, before: bigint, after: bigint): string {
  const numbers = [formatHex(before), formatHex(after)] as const;
  return missing === 1n
    ? l10n.t(
        '1 event between {0} and {1} is not here. Unless a filter, a query or a time range left it out, it was lost or removed.',
        ...numbers,
      )
    : l10n.t(
        '{2} events between {0} and {1} are not here. Unless a filter, a query or a time range left them out, they were lost or removed.',
        ...numbers,
        missing.toString(),
      );
}

export function lateStart(sequence: bigint, missing: bigint, isFirstBoot: boolean): string {
  const events = missing === 1n ? l10n.t('1 event') : l10n.t('{0} events', missing.toString());
  return l10n.t(
    isFirstBoot
      ? 'The first event here is {0}, so the {1} before it cannot be checked. If this should be the whole stream, its beginning expired, or was lost or removed.'
      : 'The first event after this restart is {0}, so the log lacks {1}. Export the HSM’s log stream again, without a filter.',
    formatHex(sequence),
    events,
  );
}

export function knownPart(sequence: bigint): string {
  return l10n.t(
    'This is a part of a stream: it begins at {0}, and what came before is not checked.',
    formatHex(sequence),
  );
}

export function looksFiltered(missing: bigint, gaps: number, earlier: bigint): string {
  return l10n.t(
    '{0} events are missing in {1} places{2}. This many gaps are typical of a filter, a query or a time range; completeness can be checked in an unfiltered export only.',
    missing.toString(),
    gaps,
    earlier > 0n ? l10n.t(', not counting {0} before the log begins', earlier.toString()) : '',
  );
}

export function knownFiltered(missing: bigint, gaps: number): string {
  return l10n.t(
    'This log is filtered: {0} events are left out (gaps: {1}), and completeness is not checked.',
    missing.toString(),
    gaps,
  );
}

export function repeated(count: number): string {
  return count === 1
    ? l10n.t(
        'This event is a duplicate. Overlapping exports cause this; an HSM never reuses a number.',
      )
    : l10n.t(
        'This event and the {0} after it are duplicates. Overlapping exports cause this; an HSM never reuses a number.',
        count - 1,
      );
}

/** @param isSure whether both events are known to come from the same HSM and boot */
export function conflict(sequence: bigint, other: string | undefined, isSure: boolean): string {
  return l10n.t(
    isSure
      ? 'Another event ({0}) has this number, {1}, but different content. An HSM never reuses a number: one of them was changed.'
      : 'Another event ({0}) has this number, {1}, but different content. Nothing here says which HSM wrote them: most likely they come from two HSMs. Check the log of each HSM by itself.',
    other === undefined ? l10n.t('without an opcode') : printable(other, 60),
    formatHex(sequence),
  );
}

export function mixed(count: number): string {
  return l10n.t(
    '{0} numbers belong to two different events each. That is what the logs of several HSMs in one text look like: check each log stream by itself. Order and completeness are not checked here.',
    count,
  );
}

export function newestFirst(): string {
  return l10n.t(
    'The newest event comes first here. Some consoles and tools use this order; everything is still checked.',
  );
}

export function decrease(sequence: bigint, before: bigint): string {
  return l10n.t(
    'Event {0} comes after {1}. Exports do not promise an order and merged pages lose it; on its own this does not indicate an edit.',
    formatHex(sequence),
    formatHex(before),
  );
}

export const unordered =
  'The events are not in the order of their numbers ({0} places). Exports do not promise an order; everything is still checked by number.';

/** @param isOneHsm whether both events are known to come from one HSM */
export function backwards(usecs: number, isOneHsm: boolean): string {
  const earlier = formatDuration(BigInt(Math.round(usecs)));
  return l10n.t(
    isOneHsm
      ? 'This event is {0} earlier than the one numbered before it. The clock of the HSM was set back, or a time or a number was changed.'
      : 'This event is {0} earlier than the one numbered before it. They come from two HSMs, or the clock of the HSM was set back; only a log that names its HSM can show more.',
    earlier,
  );
}

export const oftenBackwards =
  '{0} events are earlier than the one numbered before them. That is too many for individual edits: the log was merged or renumbered, or the clock was set often.';

export function rebootChange(from: bigint, to: bigint): string {
  return l10n.t(
    to - from === 1n
      ? 'The HSM restarted: its reboot counter goes from {0} to {1}, and its numbers begin again at 0x0. The log cannot show whether events were lost just before the restart.'
      : 'The HSM restarted: its reboot counter goes from {0} to {1}, and its numbers begin again at 0x0. There are no events for the counters in between: the HSM may have restarted without writing any, or all their events are missing, as in part of a stream.',
    formatHex(from),
    formatHex(to),
  );
}

/** @param isOneHsm whether the events are known to come from one HSM */
export function rebootDecrease(from: bigint, to: bigint, isOneHsm: boolean): string {
  return l10n.t(
    isOneHsm
      ? 'Events of reboot counter {1} are earlier than events of {0}, but the counter of an HSM never goes down: a time or a counter was changed, or the clock of the HSM was set back.'
      : 'Events of reboot counter {1} are earlier than events of {0}, but the counter of an HSM never goes down. Most likely they come from several HSMs: check the log of each by itself.',
    formatHex(from),
    formatHex(to),
  );
}
