import { writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { systemClock } from '../clock';
import { ScratchFile } from '../files/scratchFile';
import { TemporaryPath } from '../files/temporaryPath';
import { renameFile } from '../files/writing/renameFile';
import { assertReplaceable, replaceFile, writeError } from '../files/writing/replaceFile';
import { HumanError } from '../humanError';
import type { KnownStream } from '../model/logGroup';
import { joinMessages } from '../model/storedEvents';
import { allTime } from '../model/timeRange';
import { explainAbsence } from '../noLogs/absence';
import { OrderedFetch, type RangeRequest } from './orderedFetch';

interface DownloadRequest extends Omit<RangeRequest, 'streams' | 'range' | 'last'> {
  /** Chooses the file's path in the same folder once it is complete, as the first may be taken by then. */
  readonly choosePath?: (() => Promise<string>) | undefined;
}

/** Bytes that are copied at a time. Other work, such as Cancel, runs in between. */
const chunkLength = 1 << 18;

/**
 * Writes a whole stream to a file as raw text, oldest first. The text waits on disk until it is complete.
 * @returns the number of events
 * @throws HumanError if the stream is empty or cannot be read or written in full, or the signal's reason
 */
export async function downloadToFile(
  stream: KnownStream,
  file: string,
  request: DownloadRequest,
): Promise<number> {
  // Not the lock file of `replaceFile`, which counts as abandoned while AWS is slow.
  const text = new ScratchFile();
  try {
    assertReplaceable(file);
    const count = await fetchInto(text, stream, request);
    await saveText(text, file, request);
    return count;
  } catch (error) {
    if (!(error instanceof HumanError)) throw error;
    const message = l10n.t('{0} was not saved: {1}', printable(basename(file)), error.message);
    throw new HumanError(message, error.remedy, error);
  } finally {
    text.close();
  }
}

async function saveText(
  text: ScratchFile,
  file: string,
  { signal, choosePath }: DownloadRequest,
): Promise<void> {
  const write = async (temporary: string): Promise<void> => {
    await writeFile(temporary, readChunks(text), { signal, flush: true });
    signal.throwIfAborted();
  };
  if (choosePath === undefined) return replaceFile(file, write);
  const unfinished = new TemporaryPath(() =>
    join(dirname(file), `${crypto.randomUUID()}.unfinished`),
  );
  try {
    await replaceFile(unfinished.path, write);
    await renameFile(unfinished.path, await choosePath());
  } catch (error) {
    throw writeError(error);
  } finally {
    unfinished.remove();
  }
}

function* readChunks({ bytes, size }: ScratchFile): Iterable<Uint8Array> {
  for (let at = 0; at < size; at += chunkLength) {
    const chunk = new Uint8Array(Math.min(chunkLength, size - at));
    bytes.fill(chunk, at);
    yield chunk;
  }
}

async function fetchInto(
  text: ScratchFile,
  stream: KnownStream,
  request: DownloadRequest,
): Promise<number> {
  const fetched = new OrderedFetch({ ...request, streams: [stream], range: allTime });
  let count = 0;
  for await (const batch of fetched.events()) {
    if (request.signal.aborted || fetched.unread.length > 0) break;
    text.append(Buffer.from(joinMessages(batch.map(({ event }) => event))));
    count += batch.length;
  }
  request.signal.throwIfAborted();
  const [unread] = fetched.unread;
  if (unread !== undefined) {
    const { reason } = unread;
    const message = l10n.t('the stream could not be read in full. {0}', reason?.message ?? '');
    throw new HumanError(message, reason?.remedy ?? 'retry', reason);
  }
  if (count > 0) return count;
  throw new HumanError(await explainEmptyStream(stream, request));
}

async function explainEmptyStream(
  stream: KnownStream,
  { source, signal }: DownloadRequest,
): Promise<string> {
  const read = { streams: [stream], range: allTime, firstMs: Infinity, nowMs: systemClock.nowMs() };
  const absence = await explainAbsence({ ...read, source, cluster: stream.cluster, signal });
  const cause =
    absence === undefined
      ? l10n.t('They may have expired: check the retention of its log group.')
      : absence.sentence;
  return [l10n.t('the stream has no events.'), cause ?? []].flat().join(' ');
}
