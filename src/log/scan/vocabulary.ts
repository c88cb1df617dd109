import { Shape, shapeKey, type ShapeFacts } from './shape';

/** The scanner assigns numbers below this; the vocabulary assigns the rest. */
export const firstOwn = 0x4000;

/** One boot of an HSM: its log stream, if known, and its reboot counter. */
export interface Start {
  readonly stream: string | undefined;
  readonly counter: bigint | undefined;
}

/** Identifies a boot across vocabularies. */
export function startKey(start: Start | undefined): string {
  return `${start?.counter ?? ''} ${start?.stream ?? ''}`;
}

/** New entries, sent to the copy of a vocabulary in another thread. */
export interface VocabularyDelta {
  readonly names: readonly (readonly [number: number, name: string])[];
  readonly starts: readonly (readonly [number: number, start: Start])[];
  readonly shapes: readonly (readonly [number: number, facts: ShapeFacts])[];
}

/** Values by number, in two dense ranges split at `firstOwn`. */
class Numbered<Value> {
  private readonly given: (Value | undefined)[] = [];
  private readonly own: (Value | undefined)[] = [];
  /** The lengths of both at the last `takeNew`. */
  private taken = { given: 0, own: 0 };

  get size(): number {
    return this.given.length + this.own.length;
  }

  /** Exclusive upper bound of the numbers. */
  get numberLimit(): number {
    return firstOwn + this.own.length;
  }

  /** The numbers in use, ascending. */
  *numbers(from = { given: 0, own: 0 }): Generator<number, void, undefined> {
    for (let number = from.given; number < this.given.length; number++) {
      if (this.given[number] !== undefined) yield number;
    }
    for (let number = from.own; number < this.own.length; number++) yield firstOwn + number;
  }

  /** The entries since the last call. Each range is assigned in ascending order. */
  takeNew(): readonly (readonly [number, Value])[] {
    const numbers = [...this.numbers(this.taken)];
    this.taken = { given: this.given.length, own: this.own.length };
    return numbers.map((number) => [number, this.get(number) as Value]);
  }

  get(number: number): Value | undefined {
    return number < firstOwn ? this.given[number] : this.own[number - firstOwn];
  }

  set(number: number, value: Value): void {
    if (number < firstOwn) this.given[number] = value;
    else this.own[number - firstOwn] = value;
  }
}

/**
 * Maps the numbers in a table's columns to user names, boots and shapes. Logs may share one (see
 * `LogSeries`), so it can hold entries that a given table does not use.
 *
 * A table may have several: one for each thread, and a new one whenever the scanner has numbered
 * about 8,000 values. So a number has meaning only in the vocabulary of its piece.
 */
export class Vocabulary {
  private readonly names = new Numbered<string>();
  /** The numbers of user names that contain U+FFFD, left by invalid UTF-8. */
  readonly lostNames = new Set<number>();
  /** Whether any boot has a stream. */
  hasStreams = false;
  private readonly starts = new Numbered<Start>();
  private readonly startKeys = new Numbered<string>();
  private readonly shapes = new Numbered<Shape>();
  private readonly ownNames = new Map<string, number>();
  private readonly ownStarts = new Map<string, number>();
  private readonly ownShapes = new Map<string, number>();

  /** The number of names, boots and shapes. It grows during indexing. */
  get size(): number {
    return this.names.size + this.starts.size + this.shapes.size;
  }

  /** Exclusive upper bound of all name, boot and shape numbers. */
  get numberLimit(): number {
    return Math.max(this.names.numberLimit, this.starts.numberLimit, this.shapes.numberLimit);
  }

  get nameNumbers(): Iterable<number> {
    return this.names.numbers();
  }

  get startNumbers(): Iterable<number> {
    return this.starts.numbers();
  }

  name(number: number): string | undefined {
    return this.names.get(number);
  }

  /** Returns undefined for 0: no stream and no reboot counter. */
  start(number: number): Start | undefined {
    return this.starts.get(number);
  }

  /** @throws RangeError for an unassigned number */
  shape(number: number): Shape {
    const shape = this.shapes.get(number);
    if (shape === undefined) throw new RangeError(`no shape ${number}`);
    return shape;
  }

  setName(number: number, name: string): void {
    this.names.set(number, name);
    if (name.includes('\ufffd')) this.lostNames.add(number);
  }

  /** The cached identity of a boot. */
  startKey(number: number): string {
    return this.startKeys.get(number) ?? startKey(undefined);
  }

  setStart(number: number, start: Start): void {
    this.starts.set(number, start);
    this.hasStreams ||= start.stream !== undefined;
    this.startKeys.set(number, startKey(start));
  }

  setShape(number: number, facts: ShapeFacts): void {
    this.shapes.set(number, new Shape(facts));
  }

  /** Whether a shape or a boot has a number that does not fit in 16 bits. */
  get hasWideNumbers(): boolean {
    return firstOwn + Math.max(this.ownShapes.size, this.ownStarts.size) > 0x10000;
  }

  numberOfName(name: string): number {
    return given(this.ownNames, name, (number) => this.setName(number, name));
  }

  numberOfStart(start: Start): number {
    if (start.stream === undefined && start.counter === undefined) return 0;
    return given(this.ownStarts, startKey(start), (number) => this.setStart(number, start));
  }

  numberOfShape(facts: ShapeFacts): number {
    return given(this.ownShapes, shapeKey(facts), (number) => this.setShape(number, facts));
  }

  /** Returns the entries added since the last call. */
  takeDelta(): VocabularyDelta {
    return {
      names: this.names.takeNew(),
      starts: this.starts.takeNew(),
      shapes: this.shapes.takeNew().map(([number, { facts }]) => [number, facts]),
    };
  }

  add({ names, starts, shapes }: VocabularyDelta): void {
    for (const [number, name] of names) this.setName(number, name);
    for (const [number, start] of starts) this.setStart(number, start);
    for (const [number, facts] of shapes) this.setShape(number, facts);
  }
}

function given<Value>(
  numbers: Map<Value, number>,
  value: Value,
  isNew: (number: number) => void,
): number {
  const known = numbers.get(value);
  if (known !== undefined) return known;
  const number = firstOwn + numbers.size;
  numbers.set(value, number);
  isNew(number);
  return number;
}
