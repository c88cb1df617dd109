import { fstatSync } from 'node:fs';
import { compileWasm, instantiateWasm } from '../../log/wasm';

const everyMs = 250;

/**
 * (module (import "wasi_snapshot_preview1" "poll_oneoff" (func (param i32 i32 i32 i32) (result i32)))
 *   (memory (export "memory") 1 1) (export "poll" (func 0)) (func (export "_start")))
 * For a memory without a maximum, V8 would reserve 4 GB of address space.
 */
const pollModule =
  'AGFzbQEAAAABDAJgBH9/f38Bf2AAAAImARZ3YXNpX3NuYXBzaG90X3ByZXZpZXcxC3BvbGxfb25lb2ZmAAADAgEBBQQBAQEBBxoDBm1lbW9yeQIABHBvbGwAAAZfc3RhcnQAAQoEAQIACw==';

/**
 * Calls back when the reader of standard output closes the pipe. Node.js only notices on the next
 * write, which for `tail` may be an hour away. WASI is its only way to poll the descriptor.
 */
export function onReaderGone(gone: () => void): void {
  if (process.platform === 'win32' || !fstatSync(1).isFIFO()) return;
  let isReaderGone: (() => boolean) | undefined;
  const timer = setInterval(() => {
    try {
      isReaderGone ??= createPipeProbe();
      if (isReaderGone()) gone();
    } catch {
      clearInterval(timer); // No WASI: the next write will fail instead.
    }
  }, everyMs);
  timer.unref();
}

/** The parts of WebAssembly used here, which the Node.js types lack. */
interface PollExports {
  readonly memory: { readonly buffer: ArrayBuffer };
  readonly poll: (asked: number, events: number, count: number, found: number) => number;
}

/** @returns a function that checks whether standard output has lost its reader */
function createPipeProbe(): () => boolean {
  const wasi = quietly(() => {
    const { WASI } = process.getBuiltinModule('node:wasi');
    return new WASI({ version: 'preview1' });
  });
  const program = instantiateWasm(compileWasm(pollModule), wasi.getImportObject());
  wasi.start({ exports: program });
  const { memory, poll } = program as PollExports;
  const view = new DataView(memory.buffer);
  // Two 48-byte subscriptions: descriptor 1 is writable, and a 1 ms timeout in case the pipe is
  // full.
  view.setUint8(8, 2);
  view.setUint32(16, 1, true);
  view.setUint32(48 + 16, 1, true);
  view.setBigUint64(48 + 24, 1_000_000n, true);
  const events = 128;
  const found = 512;
  return () => {
    if (poll(0, events, 2, found) !== 0) throw new Error('The system does not tell.');
    // A 32-byte event has its error at offset 8 and its type at 10.
    const isOfPipe = view.getUint32(found, true) > 0 && view.getUint8(events + 10) === 2;
    return isOfPipe && view.getUint16(events + 8, true) !== 0;
  };
}

/** Suppresses the ExperimentalWarning for WASI. */
function quietly<Result>(make: () => Result): Result {
  const emitWarning = process.emitWarning.bind(process);
  process.emitWarning = () => undefined;
  try {
    return make();
  } finally {
    process.emitWarning = emitWarning;
  }
}
