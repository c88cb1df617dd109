import { getNodePath, parseTree, type Node, type ParseError } from 'jsonc-parser';
import type { ByteText } from '../../syntax/byteText';
import type { Locate, SourceLocation } from '../sourceLocation';
import { tryParseJson } from './parsedJson';

const noMembers: ReadonlyMap<string, JsonValue> = new Map();

/**
 * A JSON value with its place. Numbers stay text because handles can exceed 2^53. Anything after a
 * syntax error is omitted.
 */
export class JsonValue {
  private cachedMembers: Map<string, JsonValue> | undefined;

  private constructor(
    private readonly bytes: ByteText,
    private readonly base: number,
    private readonly node: Node,
    private readonly firstErrorOffset: number,
    private readonly locate: Locate,
  ) {}

  /** Parses the value in [start, end). `isWhole` is false after a syntax error. */
  static read(
    bytes: ByteText,
    start: number,
    end: number,
    locate: Locate,
  ): { readonly value: JsonValue | undefined; readonly isWhole: boolean } {
    const errors: ParseError[] = [];
    // With one character per byte, node offsets are byte offsets.
    const node = parseTree(bytes.text.slice(start, end), errors);
    const whole = errors.length === 0 ? Infinity : Math.min(...errors.map(({ offset }) => offset));
    const value = node && new JsonValue(bytes, start, node, whole, locate);
    return { value, isWhole: errors.length === 0 };
  }

  get type(): Node['type'] {
    return this.node.type;
  }

  get isLeaf(): boolean {
    return this.node.children === undefined;
  }

  /** False for a number or a list of them, as in a file of metrics. Such a value holds no event and no name. */
  get hasText(): boolean {
    return this.bytes.text.slice(this.start, this.to).includes('"');
  }

  get location(): SourceLocation | undefined {
    return this.locate(this.start, this.to);
  }

  /** In bytes. */
  get length(): number {
    return this.node.length;
  }

  /** Offset in the buffer. */
  get start(): number {
    return this.base + this.node.offset;
  }

  private get to(): number {
    return this.start + this.node.length;
  }

  /** The source text. */
  get sourceText(): string {
    return this.bytes.decode(this.start, this.to);
  }

  /** The decoded string; undefined for other types. */
  get string(): string | undefined {
    if (this.node.type !== 'string') return undefined;
    // For ASCII, the parser's value is already correct.
    if (this.firstErrorOffset === Infinity && this.bytes.isAscii) return String(this.node.value);
    const { sourceText } = this;
    // It may have a control character that should have been escaped.
    return (tryParseJson(sourceText) as string | undefined) ?? sourceText.slice(1, -1);
  }

  /** The decoded string, or the source text of any other value except `null`. */
  get text(): string | undefined {
    return this.type === 'null' ? undefined : (this.string ?? this.sourceText);
  }

  /** An object's members in order. The first of duplicate keys wins. */
  get members(): ReadonlyMap<string, JsonValue> {
    if (this.node.type !== 'object') return noMembers;
    if (this.cachedMembers === undefined) {
      this.cachedMembers = new Map();
      for (const [key, value] of this.entries)
        if (!this.cachedMembers.has(key)) this.cachedMembers.set(key, value);
    }
    return this.cachedMembers;
  }

  /** Like `members`, but keeps duplicate keys. */
  get entries(): readonly (readonly [key: string, value: JsonValue])[] {
    const entries: (readonly [string, JsonValue])[] = [];
    if (this.node.type !== 'object') return entries;
    for (const { children } of this.node.children ?? []) {
      const key = children?.[0];
      const value = children?.[1];
      if (key === undefined || value === undefined || !this.isRead(value)) continue;
      entries.push([this.wrap(key).string ?? '', this.wrap(value)]);
    }
    return entries;
  }

  get elements(): readonly JsonValue[] {
    if (this.node.type !== 'array') return [];
    return (this.node.children ?? [])
      .filter((node) => this.isRead(node))
      .map((node) => this.wrap(node));
  }

  /**
   * Whether this value and `other` are different members of one record. False for the same member
   * of two records, array elements, and members with numeric keys.
   */
  isBeside(other: JsonValue): boolean {
    const own = getNodePath(this.node);
    const others = getNodePath(other.node);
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

  /** An object or array keeps its contents up to a syntax error; a truncated scalar is dropped. */
  private isRead(node: Node): boolean {
    if (node.offset > this.firstErrorOffset) return false;
    return (
      node.type === 'object' ||
      node.type === 'array' ||
      node.offset + node.length <= this.firstErrorOffset
    );
  }

  private wrap(node: Node): JsonValue {
    return new JsonValue(this.bytes, this.base, node, this.firstErrorOffset, this.locate);
  }
}
