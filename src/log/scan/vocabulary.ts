import { Shape, shapeKey, type ShapeFacts } from './shape';

/** The scanner assigns numbers below this; the vocabulary assigns the rest. */
export const firstOwnNumber = 0x4000;

/** One boot of an HSM: its log stream, if known, and its reboot counter. */
export interface StreamBoot {
  readonly stream: string | undefined;
  readonly counter: bigint | undefined;
}

/** Identifies a boot across vocabularies. */
export function streamBootKey(boot: StreamBoot | undefined): string {
  return `${boot?.counter ?? ''} ${boot?.stream ?? ''}`;
}

/** New entries, sent to the copy of a vocabulary in another thread. */
export interface VocabularyDelta {
  readonly names: readonly (readonly [number: number, name: string])[];
  readonly boots: readonly (readonly [number: number, start: StreamBoot])[];
  readonly shapes: readonly (readonly [number: number, facts: ShapeFacts])[];
}

/** Values by number, in two dense ranges split at `firstOwnNumber`. */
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
    return firstOwnNumber + this.own.length;
  }

  /** The numbers in use, ascending. */
  *numbers(from = { given: 0, own: 0 }): Generator<number, void, undefined> {
    for (let number = from.given; number < this.given.length; number++) {
      if (this.given[number] !== undefined) yield number;
    }
    for (let number = from.own; number < this.own.length; number++) yield firstOwnNumber + number;
  }

  /** The entries since the last call. Each range is assigned in ascending order. */
  takeNew(): readonly (readonly [number, Value])[] {
    const numbers = [...this.numbers(this.taken)];
    this.taken = { given: this.given.length, own: this.own.length };
    return numbers.map((number) => [number, this.get(number) as Value]);
  }

  get(number: number): Value | undefined {
    return number < firstOwnNumber ? this.given[number] : this.own[number - firstOwnNumber];
  }

  set(number: number, value: Value): void {
    if (number < firstOwnNumber) this.given[number] = value;
    else this.own[number - firstOwnNumber] = value;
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
  readonly garbledNames = new Set<number>();
  /** Whether any boot has a stream. */
  hasStreams = false;
  private readonly boots = new Numbered<StreamBoot>();
  private readonly bootKeys = new Numbered<string>();
  private readonly shapes = new Numbered<Shape>();
  private readonly ownNames = new Map<string, number>();
  private readonly ownBoots = new Map<string, number>();
  private readonly ownShapes = new Map<string, number>();

  /** The number of names, boots and shapes. It grows during indexing. */
  get size(): number {
    return this.names.size + this.boots.size + this.shapes.size;
  }

  /** Exclusive upper bound of all name, boot and shape numbers. */
  get numberLimit(): number {
    return Math.max(this.names.numberLimit, this.boots.numberLimit, this.shapes.numberLimit);
  }

  get nameNumbers(): Iterable<number> {
    return this.names.numbers();
  }

  get bootNumbers(): Iterable<number> {
    return this.boots.numbers();
  }

  name(number: number): string | undefined {
    return this.names.get(number);
  }

  /** Returns undefined for 0: no stream and no reboot counter. */
  boot(number: number): StreamBoot | undefined {
    return this.boots.get(number);
  }

  /** @throws RangeError for an unassigned number */
  shape(number: number): Shape {
    const shape = this.shapes.get(number);
    if (shape === undefined) throw new RangeError(`no shape ${number}`);
    return shape;
  }

  setName(number: number, name: string): void {
    this.names.set(number, name);
    if (name.includes('\ufffd')) this.garbledNames.add(number);
  }

  /** The cached identity of a boot. */
  bootKey(number: number): string {
    return this.bootKeys.get(number) ?? streamBootKey(undefined);
  }

  setBoot(number: number, boot: StreamBoot): void {
    this.boots.set(number, boot);
    this.hasStreams ||= boot.stream !== undefined;
    this.bootKeys.set(number, streamBootKey(boot));
  }

  setShape(number: number, facts: ShapeFacts): void {
    this.shapes.set(number, new Shape(facts));
  }

  /** Whether a shape or a boot has a number that does not fit in 16 bits. */
  get hasWideNumbers(): boolean {
    return firstOwnNumber + Math.max(this.ownShapes.size, this.ownBoots.size) > 0x10000;
  }

  numberOfName(name: string): number {
    return intern(this.ownNames, name, (number) => this.setName(number, name));
  }

  numberOfBoot(boot: StreamBoot): number {
    if (boot.stream === undefined && boot.counter === undefined) return 0;
    return intern(this.ownBoots, streamBootKey(boot), (number) => this.setBoot(number, boot));
  }

  numberOfShape(facts: ShapeFacts): number {
    return intern(this.ownShapes, shapeKey(facts), (number) => this.setShape(number, facts));
  }

  /** Returns the entries added since the last call. */
  takeDelta(): VocabularyDelta {
    return {
      names: this.names.takeNew(),
      boots: this.boots.takeNew(),
      shapes: this.shapes.takeNew().map(([number, { facts }]) => [number, facts]),
    };
  }

  add({ names, boots, shapes }: VocabularyDelta): void {
    for (const [number, name] of names) this.setName(number, name);
    for (const [number, boot] of boots) this.setBoot(number, boot);
    for (const [number, facts] of shapes) this.setShape(number, facts);
  }
}

function intern<Value>(
  numbers: Map<Value, number>,
  value: Value,
  onNew: (number: number) => void,
): number {
  const known = numbers.get(value);
  if (known !== undefined) return known;
  const number = firstOwnNumber + numbers.size;
  numbers.set(value, number);
  onNew(number);
  return number;
}
