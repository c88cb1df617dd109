import { readFileSync } from 'node:fs';
import { getHeapStatistics } from 'node:v8';

/** Set in the process that `supervise` starts. */
export const supervisedVariable = 'CLOUDHSM_LOGS_SUPERVISED';

/** Node.js allows itself 2 GB or more, unless it is told otherwise or the machine is small. */
const smallHeapBytes = 1 << 30;

/** Limits under which Node.js may abort, which no code in its process can catch. */
export interface TightLimits {
  /** `ulimit -v`, in bytes. */
  readonly addressSpace: number | undefined;
  /** `ulimit -d`, in bytes. */
  readonly dataSize: number | undefined;
}

/** Undefined if there are none, or if a supervisor already watches this process. */
export function detectTightLimits(): TightLimits | undefined {
  if (process.env[supervisedVariable] !== undefined) return undefined;
  const [addressSpace, dataSize] = ['address space', 'data size'].map(systemLimit);
  const isTight =
    (addressSpace ?? dataSize) !== undefined ||
    getHeapStatistics().heap_size_limit < smallHeapBytes;
  return isTight ? { addressSpace, dataSize } : undefined;
}

/** Only Linux enforces these. */
function systemLimit(name: string): number | undefined {
  if (process.platform !== 'linux') return undefined;
  try {
    const bytes = new RegExp(`Max ${name} +(\\d+)`).exec(
      readFileSync('/proc/self/limits', 'latin1'),
    );
    return bytes === null ? undefined : Number(bytes[1]);
  } catch {
    return undefined; // /proc is not mounted
  }
}
