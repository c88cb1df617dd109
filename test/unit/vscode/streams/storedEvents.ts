import type { LogSource } from '../../../../src/sources/model/logSource';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import { MemorySource } from '../../sources/fetch/memorySource';
import { stream } from '../../sources/fetch/scratchCache';

export const startMs = 1_600_000_000_000;
export const nowMs = 1_750_000_000_000;
export const address = {
  connection: 'prod',
  logGroup: stream.cluster.logGroup,
  stream: stream.name,
};

export const events = (count: number, first = 0, stepMs = 1000): StoredEvent[] =>
  Array.from({ length: count }, (_, index) => ({
    timestamp: startMs + (first + index) * stepMs,
    message: `event ${first + index}`,
  }));
export const login = (count: number, user: string): StoredEvent[] =>
  events(count).map(({ timestamp }, sequence) => ({
    timestamp,
    message: `Time: 09/13/20 12:26:40.000000, usecs:${timestamp}000\nSequence No : 0x${sequence.toString(16)}\nOpcode : CN_LOGIN (0xd)\nUser Name : ${user}`,
  }));
export const emptyListings: Pick<LogSource, 'clusters' | 'streams'> = new MemorySource([], 1);
export const text = (stored: readonly StoredEvent[]): string =>
  stored.map(({ message }) => `${message}\n\n`).join('');
