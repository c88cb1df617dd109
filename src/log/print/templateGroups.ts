import { getOrAdd } from '../collections/maps';
import type { EventOrigin } from '../export/exportedEvent';
import { Has, type ShapeFacts } from '../scan/shape';
import type { Vocabulary } from '../scan/vocabulary';

type GroupOfShape = (shape: number) => number;

/** Numbers the groups of events that can share templates. Group 0 never has any. */
export class TemplateGroups {
  private readonly numbers = new Map<string, number>();
  /** By `partsOf`. */
  private readonly lookups = new WeakMap<Vocabulary, GroupOfShape[]>();

  constructor(private readonly limit: number) {}

  of(origin: EventOrigin, vocabulary: Vocabulary): GroupOfShape {
    const parts = partsOf(origin);
    const lookups = getOrAdd(this.lookups, vocabulary, () => []);
    return (lookups[parts] ??= this.lookup(parts, vocabulary));
  }

  private lookup(parts: number, vocabulary: Vocabulary): GroupOfShape {
    const known: number[] = [];
    return (shape) => (known[shape] ??= this.numberOf(parts, vocabulary.shape(shape).facts));
  }

  private numberOf(parts: number, facts: ShapeFacts): number {
    const { isCertificate, timeFault, has, opcode, responseCode, logType, userType } = facts;
    if (isCertificate || timeFault !== undefined || (has & (Has.column | Has.wideLength)) !== 0) {
      return 0;
    }
    const key = JSON.stringify([parts, has, responseCode, opcode, logType, userType]);
    const number = this.numbers.get(key) ?? this.numbers.size + 1;
    if (number >= this.limit) return 0;
    this.numbers.set(key, number);
    return number;
  }
}

/** A bit for each part that an origin has. Formats leave the others out. */
function partsOf({ cluster, stream, source }: EventOrigin): number {
  return (
    (cluster === undefined ? 0 : 1) |
    (stream === undefined ? 0 : 2) |
    (source === undefined ? 0 : 4) |
    (source?.record === undefined ? 0 : 8)
  );
}
