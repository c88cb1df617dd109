import { getOrAdd } from '../../log/collections/maps';
import { looksLikeAuditLog } from '../../log/table/looksLikeAuditLog';
import { beginsClientLog, hasAuditEvents } from '../../log/client/indexing/clientIndex';
import { ClientReader } from '../../log/client/indexing/clientReader';
import { LineMatchers } from '../../log/client/indexing/lineMatcher';
import { lineTimestamps } from '../../sources/model/storedEvents';
import type { StreamEvent } from '../../sources/fetch/streamMerge';
import type { StreamName } from '../../sources/model/logGroup';
import { ClientBatch } from './clientBatch';

interface ClientStream {
  readonly file: ClientBatch['file'];
  readonly reader: ClientReader;
  /** The time reached, in Unix ms. */
  time: number;
  /** The timestamps of the lines being read, and the number of the first. */
  lines: { readonly first: number; readonly times: readonly number[] };
}

/**
 * Reads the client logs in a log group, such as that of a Lambda function. Once a client line has
 * appeared, every stream that did not begin with audit events is a client log, named
 * `GROUP:STREAM`. An audit event in it is still read as one.
 */
export class ClientLineSplitter {
  /** What came first in each stream: an audit event or a client line. */
  private readonly kinds = new Map<string, 'audit' | 'client'>();
  private hasClients = false;
  private readonly streams = new Map<string, ClientStream>();
  private readonly matchers = new LineMatchers();

  /**
   * Splits entries into client lines and runs of other entries, in order.
   * @param count how many entries to return; the rest only help to recognise the log
   */
  split<Entry extends StreamEvent>(
    entries: readonly Entry[],
    count = entries.length,
  ): readonly (ClientBatch | readonly Entry[])[] {
    for (const entry of entries) this.recognise(entry);
    const wanted = entries.slice(0, count);
    if (!this.hasClients) return [wanted];
    const runs: { readonly client: StreamName | undefined; readonly entries: Entry[] }[] = [];
    for (const entry of wanted) {
      const isAudit = this.kinds.get(entry.stream.name) === 'audit' || isEvent(entry.event.message);
      const client = isAudit ? undefined : entry.stream;
      const last = runs.at(-1);
      if (last !== undefined && last.client?.name === client?.name) last.entries.push(entry);
      else runs.push({ client, entries: [entry] });
    }
    return runs.flatMap((run): readonly (ClientBatch | readonly Entry[])[] =>
      run.client === undefined ? [run.entries] : this.read(run.client, run.entries),
    );
  }

  private recognise({ stream: { name }, event: { message } }: StreamEvent): void {
    if (this.kinds.has(name)) return;
    if (isEvent(message)) this.kinds.set(name, 'audit');
    else if (beginsClientLog(message)) {
      this.kinds.set(name, 'client');
      this.hasClients = true;
    }
  }

  private read({ cluster, name }: StreamName, entries: readonly StreamEvent[]): ClientBatch[] {
    const stream: ClientStream = getOrAdd(this.streams, name, () => ({
      file: { path: `${cluster.logGroup}:${name}`, hasLocations: false },
      reader: new ClientReader('', 0, this.matchers, {
        layout: 'mixed',
        eventTimeMs: (line) => stream.lines.times[line - stream.lines.first],
      }),
      time: NaN,
      lines: { first: 1, times: [] },
    }));
    const { file, reader, lines: before } = stream;
    const times = lineTimestamps(
      entries.map(({ event }) => event),
      0,
    );
    stream.lines = { first: before.first + before.times.length, times };
    const lines = entries.map(({ event: { message } }) =>
      message.endsWith('\n') ? message : `${message}\n`,
    );
    const pieces = [reader.read(Buffer.from(lines.join('')))];
    // The next entry may never come.
    if (reader.isWaiting) pieces.push(reader.end());
    return pieces.map((piece) => {
      const batch = new ClientBatch(piece, file, stream.time);
      stream.time = batch.afterMs;
      return batch;
    });
  }
}

/** Recognition gives up after this many entries without an audit event or a client line. */
const maxUnrecognised = 2000;

/**
 * Joins the first batches until one shows what kind of log this is. Otherwise an application's first
 * lines would be read differently, depending on where a batch happens to end.
 */
export async function* bufferUntilRecognised<Entry extends StreamEvent>(
  batches: AsyncIterable<readonly Entry[]>,
): AsyncGenerator<readonly Entry[]> {
  let held: readonly Entry[] | undefined = [];
  for await (const batch of batches) {
    if (held === undefined) {
      yield batch;
      continue;
    }
    held = [...held, ...batch];
    const isKnown = batch.some(
      ({ event: { message } }) => isEvent(message) || beginsClientLog(message),
    );
    if (!isKnown && held.length < maxUnrecognised) continue;
    yield held;
    held = undefined;
  }
  if (held !== undefined) yield held;
}

/** Applications name opcodes too, so the text must also parse. */
function isEvent(message: string): boolean {
  return hasAuditEvents(message) && looksLikeAuditLog(message);
}
