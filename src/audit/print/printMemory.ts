import { compileWasm, instantiateWasm } from '../wasm';
import { textsPerRow, type TemplatePart, type TextTemplate } from './textTemplate';
import { printModule } from './printModule';

/** The exports of assembly/print.ts. */
interface PrintExports extends Record<Place, { readonly value: number }> {
  readonly memory: { readonly buffer: ArrayBuffer };
  readonly row: { value: number };
  print(last: number, from: number): number;
  rewrite(from: number, to: number, isOpen: boolean): number;
}

type Place =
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
  | 'firstPart'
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

const encoder = new TextEncoder();

let program: object | undefined;

/** A WebAssembly instance of the printer, with typed views of its memory. */
export class PrintMemory {
  readonly exports: PrintExports;
  readonly bytes: Uint8Array;
  readonly words: Uint32Array;
  /** The input buffer for log text. */
  readonly source: Uint8Array;
  readonly output: Uint8Array;
  /** The first template of each group of events; 0 for none. */
  readonly groupTemplates: Uint32Array;
  /** The columns of the rows to print. */
  readonly starts: Uint32Array;
  readonly lengths: Uint16Array;
  readonly groups: Uint16Array;
  readonly lines: Uint32Array;
  readonly offsets: Float64Array;
  readonly sizes: Uint32Array;
  /** See `RowTexts`. */
  readonly rowTexts: Uint32Array;
  readonly texts: Uint8Array;

  /** The address for the next template. */
  private free: number;
  /**
   * An id, from 1, for each distinct prefix of parts. Matching skips the prefix that two templates
   * share.
   */
  private readonly prefixIds = new Map<string, number>();

  constructor() {
    const exports = instantiateWasm((program ??= compileWasm(printModule))) as PrintExports;
    this.exports = exports;
    const { buffer } = exports.memory;
    this.bytes = new Uint8Array(buffer);
    this.words = new Uint32Array(buffer);
    this.source = new Uint8Array(buffer, exports.source.value, exports.sourceRoom.value);
    this.output = new Uint8Array(buffer, exports.output.value, exports.outputRoom.value);
    this.groupTemplates = new Uint32Array(
      buffer,
      exports.groupTemplates.value,
      exports.groupRoom.value,
    );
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
   * Prepends a template to a group's list.
   * @returns false if it does not fit
   */
  addTemplate(group: number, { source, output }: TextTemplate): boolean {
    const { groupTemplates, words, free } = this;
    const { templates, templatesRoom, firstPart } = this.exports;
    if (free + firstPart.value + 2 * maxTemplateLength > templates.value + templatesRoom.value)
      return false;
    const behindSource = this.writeParts(source, free + firstPart.value);
    if (behindSource === undefined) return false;
    const end = this.writeParts(output, behindSource);
    if (end === undefined) return false;
    words[free / 4] = groupTemplates[group] ?? 0;
    words[free / 4 + 1] = behindSource - free;
    words.fill(0, free / 4 + 2, (free + firstPart.value) / 4);
    words.set(this.prefixIdsOf(source), free / 4 + 2);
    groupTemplates[group] = free;
    this.free = end;
    return true;
  }

  /** Removes the first template of a group's list. */
  dropTemplate(group: number): void {
    this.groupTemplates[group] = this.words[(this.groupTemplates[group] ?? 0) / 4] ?? 0;
  }

  private prefixIdsOf(parts: readonly TemplatePart[]): readonly number[] {
    const { prefixIds } = this;
    let number = 0;
    return parts.map(({ text, next }) => {
      const key = `${number} ${next} ${text}`;
      number = prefixIds.get(key) ?? prefixIds.size + 1;
      prefixIds.set(key, number);
      return number;
    });
  }

  /** @returns the address after the parts; undefined if they are too long */
  private writeParts(parts: readonly TemplatePart[], from: number): number | undefined {
    let at = from;
    for (const { text, next } of parts) {
      const bytes = encoder.encode(text);
      if (at + 8 + bytes.length > from + maxTemplateLength - 16) return undefined;
      this.words[at / 4] = next;
      this.words[at / 4 + 1] = bytes.length;
      this.bytes.set(bytes, at + 8);
      at += 8 + 16 * Math.ceil(bytes.length / 16);
    }
    return at;
  }
}
