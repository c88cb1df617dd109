import type { Fault } from '../../cluster/findings/activity/faults';
import { dayOf } from '../../cluster/series';
import { looksLikeClientLog } from '../../log/client/lines/looksLikeClientLog';
import { hasEventFragments, mayHideEvents } from '../../log/containers/notes/eventTraces';
import { awsCliError, endsInError } from '../../log/containers/notes/pages';
import { hsmIdIn } from '../../log/syntax/hsmId';
import type { StrayText } from '../../log/table/logPart';
import { findStrayRanges } from '../../log/table/strayRanges';
import type { LogText } from '../../log/text/logText';
import type { EventBatch } from './eventBatch';

/**
 * Finds stray text that could hide an event. Only HSMs write to their log streams, so there and in
 * their exports any text but a client log counts.
 */
export function findStrayFaults(batch: EventBatch, isOfGroup: boolean): readonly Fault[] {
  const { log, rest, table, context } = batch;
  if (rest.places === 0) return [];
  const isSuspect = (text: LogText, stream = '', from = 0, to = text.length): boolean => {
    const head = text.slice(from, Math.min(to, from + 1024));
    // The error after a page makes the download incomplete instead.
    const isOneError = !head.includes('\n') || !hasEventFragments(head);
    if (rest.pages && !stream && isOneError && awsCliError.test(head)) return false;
    const isRecord = isOfGroup || hsmIdIn(stream) ? head !== '' : /^\{\s*"/.test(head);
    return (isRecord || mayHideEvents(text, from, to)) && !looksLikeClientLog(head);
  };
  const strayRanges = [...findStrayRanges(log)].filter((range) => range !== undefined);
  // A container takes its stray text out, and keeps only the start of the first places.
  const isTakenOut = strayRanges.length < rest.places || rest.texts[0]?.stream !== undefined;
  const judged = rest.texts.length + (isOfGroup ? 0 : (rest.harmless ?? 0));
  const unseen = isTakenOut && rest.places > judged ? [{ before: table.length }] : [];
  const suspects: readonly Pick<StrayText, 'before' | 'stream' | 'timeUsecs'>[] = isTakenOut
    ? [...rest.texts.filter(({ text, stream }) => isSuspect(text, stream)), ...unseen]
    : strayRanges
        .filter(({ start, end }) => isSuspect(log.content, '', start, end))
        .map(({ row }) => ({ before: row }));
  const faults = new Map<string, Fault>();
  for (const { before, stream, timeUsecs: own } of suspects) {
    // That is an incomplete download, which another file may continue.
    if (!isOfGroup && before >= table.length && endsInError(log.content)) continue;
    const row = Math.max(0, Math.min(before, table.length) - 1);
    const hasEvents = table.length > 0;
    const hsm = stream ?? (hasEvents ? batch.stream(row) : context.stream);
    const timeUsecs = own ?? ((hasEvents && table.timeUsecs(row)) || undefined);
    const key = `${hsm ?? ''} ${dayOf(timeUsecs ?? NaN)}`;
    const { count = 0, ...first } = faults.get(key) ?? { hsm, timeUsecs, file: context.file };
    faults.set(key, { ...first, kind: 'stray-text', count: count + 1 });
  }
  return [...faults.values()];
}
