import { compileWasm, instantiateWasm } from '../../audit/wasm';
import { clientModule } from '../clientModule';

type Area = 'learned' | 'source' | 'output';

/** The exports of assembly/client.ts. */
type ClientExports = Readonly<
  Record<Area | `${Area}Room` | 'found', { readonly value: number }>
> & {
  readonly memory: { readonly buffer: ArrayBuffer };
  readonly match: (start: number, lineEnd: number) => number;
  readonly addPattern: (at: number) => void;
  readonly forgetPatterns: () => void;
  readonly print: (
    template: number,
    start: number,
    line: number,
    offset: number,
    to: number,
  ) => number;
};

let program: object | undefined;

/** An instance of assembly/client.ts, and views of its memory. */
export class ClientMemory {
  readonly exports = instantiateWasm((program ??= compileWasm(clientModule))) as ClientExports;
  readonly found = new Float64Array(this.exports.memory.buffer, this.exports.found.value, 5);
  readonly source = this.area('source');
  readonly output = this.area('output');
  private readonly learned = this.area('learned');
  private used = 0;

  /**
   * Stores a pattern or template, wrapping around when the memory is full.
   * @returns its offset; 0 invalidates all earlier ones
   */
  store(parts: readonly (Uint8Array | Int32Array)[]): number {
    const length = parts.reduce((sum, { byteLength }) => sum + byteLength, 0);
    if (this.used + length > this.learned.length) this.used = 0;
    for (const { buffer, byteOffset, byteLength } of parts) {
      this.learned.set(new Uint8Array(buffer, byteOffset, byteLength), this.used);
      this.used += byteLength;
    }
    return this.used - length;
  }

  private area(name: Area): Uint8Array {
    const { exports } = this;
    return new Uint8Array(exports.memory.buffer, exports[name].value, exports[`${name}Room`].value);
  }
}
