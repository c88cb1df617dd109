import { indexUnwrapped } from '../../log/containers/unwrappedPart';
import { strayLength, type StrayText } from '../../log/table/logPart';
import { msToUsecs } from '../../log/time/units';
import type { AttributedEvent } from '../../sources/fetch/newestEvents';
import type { StreamEvent } from '../../sources/fetch/streamMerge';
import type { LogStream } from '../../sources/model/logGroup';
import { ClientBatch } from './clientBatch';
import type { ClientLineSplitter } from './clientLineSplitter';
import { type Batch, EventBatch } from './eventBatch';

export interface PrintedEvent extends AttributedEvent {
  /** The event arrived late, so newer ones may have been printed already. */
  readonly isLate?: boolean;
}

/** @param clients reads client logs; without it their lines are stray text */
export function* toFetchedBatches(
  entries: readonly StreamEvent[],
  clients: ClientLineSplitter | undefined,
): Iterable<Batch> {
  for (const run of clients?.split(entries) ?? [entries])
    yield run instanceof ClientBatch ? run : indexFetchedEvents(run);
}

/** Fetched entries as a batch. Those that are not audit events become stray text. */
export function indexFetchedEvents(entries: readonly PrintedEvent[]): EventBatch {
  const events = entries.map(({ event: { message }, stream: { name, cluster } }, record) => ({
    kind: 'audit' as const,
    message,
    // The oldest caches name neither.
    stream: name || undefined,
    cluster: cluster.name || undefined,
    source: undefined,
    record,
  }));
  const part = indexUnwrapped({ events, foreign: [], bytes: 0, places: 0, skipped: 0 });
  const entryOf = (row: number): number => part.locationOf(row).record ?? 0;
  const texts: StrayText[] = [];
  let row = 0;
  for (const { message, stream = '', record } of events) {
    const before = row;
    while (row < part.log.length && entryOf(row) === record) row++;
    if (row > before) continue;
    const text = message.trim();
    const timeUsecs = msToUsecs(entries[record]?.event.timestamp ?? NaN);
    texts.push({ before, line: undefined, text: text.slice(0, strayLength), stream, timeUsecs });
  }
  const bytes = texts.reduce((sum, { text }) => sum + Buffer.byteLength(text), 0);
  const createMarkTest = (mark: 'isLate' | 'isLost') =>
    entries.some((one) => one[mark] === true)
      ? (at: number) => entries[entryOf(at)]?.[mark] === true
      : undefined;
  // Only a stream that was listed has an ARN.
  const stream: Partial<LogStream> | undefined = entries[0]?.stream;
  return new EventBatch(
    { ...part, rest: { bytes, places: texts.length, texts, skipped: 0 } },
    {
      isLate: createMarkTest('isLate'),
      isLost: createMarkTest('isLost'),
      arn: stream?.arn ?? stream?.cluster?.arn,
    },
  );
}
