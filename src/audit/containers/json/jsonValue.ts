import { getNodePath, parseTree, type Node, type ParseError } from 'jsonc-parser';
import type { ByteText } from '../records/byteText';
import type { SourcePlace } from '../container';

/** Where a stretch of the bytes at hand stands in the file; undefined where that means nothing. */
export type PlaceOf = (start: number, end: number) => SourcePlace | undefined;

const noMembers: ReadonlyMap<string, JsonValue> = new Map();

/**
 * A value of a JSON text, with its place. Numbers are as printed: handles pass 2^53. What is behind a
 * fault of the text is not there.
 */
export class JsonValue {
  private known: Map<string, JsonValue> | undefined;

  private constructor(
    private readonly bytes: ByteText,
    private readonly base: number,
    private readonly node: Node,
    private readonly whole: number,
    private readonly placeOf: PlaceOf,
  ) {}

  /**
   * Reads the value in [start, end).
   *
   * @returns undefined where there is none; `isWhole` is false where some of it could not be read
   */
  static read(
    bytes: ByteText,
    start: number,
    end: number,
    placeOf: PlaceOf,
  ): { readonly value: JsonValue | undefined; readonly isWhole: boolean } {
    const errors: ParseError[] = [];
    // A character a byte: the places of its nodes are those of the bytes.
    const node = parseTree(bytes.text.slice(start, end), errors);
    const whole = errors.length === 0 ? Infinity : Math.min(...errors.map(({ offset }) => offset));
    const value = node && new JsonValue(bytes, start, node, whole, placeOf);
    return { value, isWhole: errors.length === 0 };
  }

  get type(): 'object' | 'array' | 'string' | 'other' | 'null' {
    const { type } = this.node;
    if (type === 'object' || type === 'array' || type === 'string' || type === 'null') return type;
    return 'other';
  }

  /** Whether nothing can be inside of it. */
  get isLeaf(): boolean {
    return this.node.children === undefined;
  }

  get place(): SourcePlace | undefined {
    return this.placeOf(this.start, this.to);
  }

  /** How many bytes it takes. */
  get length(): number {
    return this.node.length;
  }

  /** Where it begins in the bytes at hand. */
  get start(): number {
    return this.base + this.node.offset;
  }

  private get to(): number {
    return this.start + this.node.length;
  }

  /** The value as printed. */
  get printed(): string {
    return this.bytes.decode(this.start, this.to);
  }

  /** What a string says; undefined for any other value. */
  get string(): string | undefined {
    if (this.node.type !== 'string') return undefined;
    // The parser has read it already, and what is ASCII is what it has read.
    if (this.whole === Infinity && this.bytes.isAscii) return String(this.node.value);
    const { printed } = this;
    try {
      return String(JSON.parse(printed));
    } catch {
      return printed.slice(1, -1); // a control character that should have been escaped
    }
  }

  /** What a string says, or any other value but `null` as printed. */
  get words(): string | undefined {
    return this.type === 'null' ? undefined : (this.string ?? this.printed);
  }

  /** The members of an object in their order, each once: of a key that is repeated the first counts. */
  get members(): ReadonlyMap<string, JsonValue> {
    if (this.node.type !== 'object') return noMembers;
    if (this.known === undefined) {
      const known = (this.known = new Map<string, JsonValue>());
      this.visitMembers((name, value) => {
        if (!known.has(name)) known.set(name, value);
      });
    }
    return this.known;
  }

  /** The same with those whose key is there already. */
  get entries(): readonly (readonly [key: string, value: JsonValue])[] {
    const entries: (readonly [string, JsonValue])[] = [];
    if (this.node.type === 'object') {
      this.visitMembers((name, value) => entries.push([name, value]));
    }
    return entries;
  }

  private visitMembers(visit: (name: string, value: JsonValue) => void): void {
    for (const { children } of this.node.children ?? []) {
      const key = children?.[0];
      const value = children?.[1];
      if (key === undefined || value === undefined || !this.isRead(value)) continue;
      visit(this.of(key).string ?? '', this.of(value));
    }
  }

  /** The elements of an array. */
  get elements(): readonly JsonValue[] {
    if (this.node.type !== 'array') return [];
    return (this.node.children ?? [])
      .filter((node) => this.isRead(node))
      .map((node) => this.of(node));
  }

  /**
   * Whether it and another value of the same document are different members of one record. The same member of two
   * records is not, nor are elements of a list or members that are numbered like them.
   */
  isBeside(other: JsonValue): boolean {
    const [own, others] = [getNodePath(this.node), getNodePath(other.node)];
    const fork = own.findIndex((step, at) => step !== others[at]);
    if (!/\D/.test(String(own[fork] ?? ''))) return false;
    const [below, belowOther] = [own, others].map((path) =>
      path
        .slice(fork + 1)
        .map((step) => (typeof step === 'string' ? `.${step}` : '[]'))
        .join(''),
    );
    return below === '[]' || below === '' || below !== belowOther;
  }

  /** A value that a fault is inside of still has what stands before the fault; a cut string has not. */
  private isRead(node: Node): boolean {
    if (node.offset > this.whole) return false;
    return (
      node.type === 'object' || node.type === 'array' || node.offset + node.length <= this.whole
    );
  }

  private of(node: Node): JsonValue {
    return new JsonValue(this.bytes, this.base, node, this.whole, this.placeOf);
  }
}
