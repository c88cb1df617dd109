import { compileWasm, instantiateWasm } from '../wasm';
import { textsPerRow, type TemplatePart, type TextTemplate } from './textTemplate';
import { printModule } from './printModule';

/** The exports of assembly/print.ts. */
interface PrintExports extends Record<Region, { readonly value: number }> {
  readonly memory: { readonly buffer: ArrayBuffer };
  readonly row: { value: number };
  print(last: number, from: number): number;
  rewrite(from: number, to: number, isWhole: boolean, isOpen: boolean): number;
}

type Region =
  | 'masks'
  | 'groupTemplates'
  | 'groupRoom'
  | 'rowRoom'
  | 'starts'
  | 'lengths'
  | 'groups'
  | 'lines'
  | 'offsets'
  | 'sizes'
  | 'templates'
  | 'templatesRoom'
  | 'source'
  | 'sourceRoom'
  | 'output'
  | 'outputRoom'
  | 'rowTexts'
  | 'texts'
  | 'textsRoom';

/** In bytes. Ensures that a template's output fits in the reserved space. */
const maxTemplateLength = 1 << 14;

/** Byte offsets in a part, which starts with its kind. Must match assembly/print.ts. */
const Part = { length: 4, alternative: 8, text: 16 } as const;

const encoder = new TextEncoder();

let program: object | undefined;

/** A WebAssembly instance of the printer, with typed views of its memory. */
export class PrintMemory {
  readonly exports: PrintExports;
  private readonly bytes: Uint8Array;
  private readonly words: Uint32Array;
  /** The input buffer for log text. */
  readonly source: Uint8Array;
  readonly output: Uint8Array;
  /** The columns of the rows to print. */
  readonly starts: Uint32Array;
  readonly lengths: Uint16Array;
  readonly groups: Uint16Array;
  readonly lines: Uint32Array;
  readonly offsets: Float64Array;
  readonly sizes: Uint32Array;
  /** See `PrinterTexts`. */
  readonly rowTexts: Uint32Array;
  readonly texts: Uint8Array;

  /** The address for the next template. */
  private free: number;
  /** Where the latest template is attached to its tree. */
  private link = 0;

  constructor() {
    const exports = instantiateWasm((program ??= compileWasm(printModule))) as PrintExports;
    this.exports = exports;
    const { buffer } = exports.memory;
    this.bytes = new Uint8Array(buffer);
    this.words = new Uint32Array(buffer);
    this.source = new Uint8Array(buffer, exports.source.value, exports.sourceRoom.value);
    this.output = new Uint8Array(buffer, exports.output.value, exports.outputRoom.value);
    const rows = exports.rowRoom.value;
    this.starts = new Uint32Array(buffer, exports.starts.value, rows);
    this.lengths = new Uint16Array(buffer, exports.lengths.value, rows);
    this.groups = new Uint16Array(buffer, exports.groups.value, rows);
    this.lines = new Uint32Array(buffer, exports.lines.value, rows);
    this.offsets = new Float64Array(buffer, exports.offsets.value, rows);
    this.sizes = new Uint32Array(buffer, exports.sizes.value, rows);
    this.rowTexts = new Uint32Array(buffer, exports.rowTexts.value, textsPerRow * rows);
    this.texts = new Uint8Array(buffer, exports.texts.value, exports.textsRoom.value);
    this.bytes.fill(0xff, exports.masks.value, exports.masks.value + 16);
    this.free = exports.templates.value;
  }

  /**
   * Adds a template to a group's tree.
   * @returns its address, as `rewrite` reports it; undefined if it does not fit or is known
   */
  addTemplate(group: number, template: TextTemplate): number | undefined {
    const { groupTemplates, templates, templatesRoom } = this.exports;
    const [source, output] = [template.source.map(encoded), template.output.map(encoded)];
    if (Math.max(totalLength(source), totalLength(output)) > maxTemplateLength) return undefined;
    if (this.free + 2 * maxTemplateLength > templates.value + templatesRoom.value) return undefined;
    let link = groupTemplates.value + 4 * group;
    let shared = 0;
    for (let at = this.wordAt(link); at !== 0;) {
      const part = source[shared];
      if (part !== undefined && this.isAt(at, part)) {
        if (++shared === source.length) return undefined;
        at += partLength(part);
      } else at = this.wordAt((link = at + Part.alternative));
    }
    this.link = link;
    this.words[link / 4] = this.free;
    this.write(source.slice(shared));
    const address = this.free;
    this.write(output);
    return address;
  }

  /** Copies the templates of the first group, which are those that `rewrite` uses. */
  saveTemplates(): Uint8Array {
    return this.bytes.slice(this.exports.templates.value, this.free);
  }

  /** Replaces all templates with saved ones, which keep their addresses. */
  restoreTemplates(saved: Uint8Array): void {
    const start = this.exports.templates.value;
    this.bytes.set(saved, start);
    this.free = start + saved.length;
    this.words[this.exports.groupTemplates.value / 4] = saved.length > 0 ? start : 0;
  }

  /** Removes the template that was added last. */
  dropTemplate(): void {
    this.free = this.wordAt(this.link);
    this.words[this.link / 4] = 0;
  }

  private wordAt(address: number): number {
    return this.words[address / 4] ?? 0;
  }

  private isAt(address: number, { kind, text }: EncodedPart): boolean {
    return (
      this.wordAt(address) === kind &&
      this.wordAt(address + Part.length) === text.length &&
      text.every((byte, at) => byte === this.bytes[address + Part.text + at])
    );
  }

  private write(parts: readonly EncodedPart[]): void {
    for (const part of parts) {
      this.words.set([part.kind, part.text.length, 0], this.free / 4);
      this.bytes.set(part.text, this.free + Part.text);
      this.free += partLength(part);
    }
  }
}

interface EncodedPart {
  readonly kind: number;
  readonly text: Uint8Array;
}

function encoded({ text, next }: TemplatePart): EncodedPart {
  return { kind: next, text: encoder.encode(text) };
}

function partLength({ text }: EncodedPart): number {
  return Part.text + 16 * Math.ceil(text.length / 16);
}

function totalLength(parts: readonly EncodedPart[]): number {
  return parts.reduce((sum, part) => sum + partLength(part), 0);
}
