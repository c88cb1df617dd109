/**
 * Indexes the given file and prints JSON for test/bench/index.ts. A number after the file name sets
 * the worker count; `decode` also decodes events.
 */
import { RawFile } from '../../src/sources/files/indexedFile';

const wanted = 1000;
const decoded = 500;
/** Untimed rounds to warm up the JIT. */
const warmRounds = 8;

async function main(): Promise<void> {
  const [, , file = '', word = ''] = process.argv;
  const decodes = word === 'decode';
  const start = performance.now();
  let firstMs = 0;
  let firstEvents = 0;
  const raw = new RawFile(file, word === '' || decodes ? {} : { workers: Number(word) });
  const log = await raw.whole(({ table }) => {
    if (firstEvents >= wanted) return;
    firstEvents = table.length;
    firstMs = performance.now() - start;
  });
  const totalMs = performance.now() - start;
  const { table } = log;
  raw.bytes.reopen(); // as the command line has it
  let fields = 0;
  const decode = (): void => {
    for (let step = 0; step < decoded; step++) {
      fields += log.eventAlone(Math.floor((table.length * step) / decoded)).fields.length;
    }
  };
  for (let round = 0; decodes && round < warmRounds; round++) decode();
  const decodeStart = performance.now();
  if (decodes) decode();
  const decodeMs = (performance.now() - decodeStart) / decoded;
  const bytesAnEvent = table.byteLength / table.length;
  console.log(
    JSON.stringify({
      events: table.length,
      firstMs,
      firstEvents,
      totalMs,
      bytesAnEvent,
      decodeMs,
      fields,
    }),
  );
  // Let the OS free the memory, as the other tools do.
  process.exit();
}

void main();
