/** What the tests of shipped client logs share. */
import type { ClientLog } from '../../../../src/log/client/clientLog';
import { describeClientFailure } from '../../../../src/log/client/describeClientFailure';
import { ClientIndex, indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { ClientReader } from '../../../../src/log/client/indexing/clientReader';
import { atOnce } from '../../../../src/log/collections/slices';
import { connectedLine, connectingLine } from '../../../fixtures/clientLines';
import type { ShippedRecord } from '../../../fixtures/shippedLogs';
import { runCommand } from '../fakeIo';

export function indexInChunks(text: string, chunkBytes: number): ClientLog {
  const reader = new ClientReader(text.slice(0, 1 << 16));
  const index = new ClientIndex();
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; at += chunkBytes)
    index.add(reader.read(bytes.subarray(at, at + chunkBytes)));
  index.add(reader.end());
  return atOnce(index.finish());
}

export const index = (text: string): ClientLog => atOnce(indexClientLog(text));

export const factsOf = ({ failures }: ClientLog) =>
  failures.map((failure) => ({
    count: failure.count,
    first: failure.first.line.timeMs,
    last: failure.last.timeMs,
    connected: failure.connected?.line.timeMs,
    call: failure.result?.line.function,
    advice: describeClientFailure(failure).sentences,
  }));

export const run = (args: readonly string[], log: string) =>
  runCommand([...args, 'app.log'], { 'app.log': log });

export const timeAt = (minute: number): number => Date.UTC(2026, 2, 2, 9, minute);
export const partsAt = (minute: number) => ({ time: new Date(timeAt(minute)).toISOString() });
export const unreachable: readonly ShippedRecord[] = [0, 1, 30, 35, 40].map((minute) => ({
  timeMs: timeAt(minute),
  text: (minute === 1 ? connectedLine : connectingLine)('10.9.1.7', partsAt(minute)),
}));
