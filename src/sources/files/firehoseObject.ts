/**
 * The fast path for an archive from Firehose, which has up to 100,000 small files a year. Ruling out
 * every other form, and streaming, would take several times as long as reading their events.
 */
import { readFileSync, statSync } from 'node:fs';
import { createUnwrapper } from '../../log/containers/containers';
import { json } from '../../log/containers/json/jsonRecords';
import { ReadResult } from '../../log/containers/notes/readResult';
import { indexUnwrapped } from '../../log/containers/unwrappedPart';
import type { LogSeries } from '../../log/table/indexLog';
import type { LogPart } from '../../log/table/logPart';
import { readBytesAt } from './byteChunks';
import { openBytes, type StoredFile } from './fileBytes';
import { isGzip } from './gunzip';
import { gunzipMembers } from './memberRuns';
import { namesInPath } from './pathNames';

const maxFileBytes = 1 << 15;
const maxTextBytes = 1 << 18;

/** A subscription record whose first message is an audit event. */
const recordStart =
  /^\{\s*"messageType": ?"DATA_MESSAGE"[^{}]*\{[^{}]*"message": ?"(?:\\[nr])*Time: /;

/** Whether a file is small and begins with such a record, so that it is no archive, listing or client log. */
export function isFirehoseObject(stored: StoredFile): boolean {
  return unpack(stored) !== undefined;
}

/** Returns undefined unless the file is sound and holds only events. `openLog` reads and explains all others. */
export function readFirehoseObject(stored: StoredFile, series: LogSeries): LogPart | undefined {
  const { bytes, isCompressed } = unpack(stored) ?? {};
  if (bytes === undefined) return undefined;
  const reading = new ReadResult();
  const { stream, cluster } = namesInPath(typeof stored === 'string' ? stored : stored.path);
  // Without `gunzip`, packed records count as damage, and are left to `openLog` and its limits.
  const options = { stream, cluster, withLocations: !isCompressed };
  const unwrapper = createUnwrapper(json, reading, options);
  unwrapper.push(bytes);
  unwrapper.end();
  const records = reading.take();
  return reading.damages.size + records.places > 0 ? undefined : indexUnwrapped(records, series);
}

function unpack(stored: StoredFile): { bytes: Buffer; isCompressed: boolean } | undefined {
  try {
    const stats = typeof stored === 'string' ? statSync(stored) : stored;
    // Reading would consume a pipe.
    if (stats.size > maxFileBytes || ('isFile' in stats && !stats.isFile())) return undefined;
    let bytes =
      typeof stored === 'string'
        ? readFileSync(stored)
        : readBytesAt(openBytes(stored), 0, stored.size);
    const isCompressed = isGzip(bytes);
    // Firehose may compress the records a second time.
    for (let depth = 0; depth < 2 && isGzip(bytes); depth++) {
      const unpacked = gunzipMembers(bytes, maxTextBytes);
      if (unpacked === undefined) return undefined;
      const meter = typeof stored === 'string' ? undefined : stored.budget.createMeter(stored.path);
      if (meter?.add(unpacked.length) === false) return undefined;
      bytes = unpacked;
    }
    const isRecord = recordStart.test(bytes.toString('latin1', 0, 1024)) && !bytes.includes(0);
    return isRecord ? { bytes, isCompressed } : undefined;
  } catch {
    return undefined;
  }
}
