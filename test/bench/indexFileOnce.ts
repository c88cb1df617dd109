/**
 * Indexes the given file and prints JSON for test/bench/index.ts. A number after the file name sets
 * the worker count; `decode` also decodes events.
 */
import { RawFile } from '../../src/sources/files/indexedFile';

const firstEventCount = 1000;
const decodeCount = 500;
/** Untimed rounds to warm up the JIT. */
const warmRounds = 8;

async function main(): Promise<void> {
  const [, , file = '', arg = ''] = process.argv;
  const decodes = arg === 'decode';
  const start = performance.now();
  let firstMs = 0;
  let firstEvents = 0;
  const raw = new RawFile(file, arg === '' || decodes ? {} : { workers: Number(arg) });
  const log = await raw.whole(({ table }) => {
    if (firstEvents >= firstEventCount) return;
    firstEvents = table.length;
    firstMs = performance.now() - start;
  });
  const totalMs = performance.now() - start;
  const { table } = log;
  raw.bytes.reopen(); // as the command line has it
  let fields = 0;
  const decode = (): void => {
    for (let step = 0; step < decodeCount; step++) {
      fields += log.eventAlone(Math.floor((table.length * step) / decodeCount)).fields.length;
    }
  };
  for (let round = 0; decodes && round < warmRounds; round++) decode();
  const decodeStart = performance.now();
  if (decodes) decode();
  const decodeMs = (performance.now() - decodeStart) / decodeCount;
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
