import type { EventOrigin } from '../export/exportedEvent';
import { Has, type ShapeFacts } from '../scan/shape';
import type { Vocabulary } from '../scan/vocabulary';

type GroupOfShape = (shape: number) => number;

interface Lookup {
  readonly origin: EventOrigin;
  readonly groupOf: GroupOfShape;
}

/** Numbers the groups of events that can share templates. Group 0 never has any. */
export class TemplateGroups {
  private readonly numbers = new Map<string, number>();
  /** By stream, or else by file. */
  private readonly lookups = new WeakMap<Vocabulary, Map<string | undefined, Lookup>>();

  constructor(private readonly limit: number) {}

  /** File and stream names are part of a template's fixed text, so each has its own groups. */
  of(origin: EventOrigin, vocabulary: Vocabulary): GroupOfShape {
    const { cluster, stream, source } = origin;
    let lookups = this.lookups.get(vocabulary);
    if (lookups === undefined) this.lookups.set(vocabulary, (lookups = new Map<string, Lookup>()));
    const last = lookups.get(stream ?? source?.file);
    if (last !== undefined && areAlike(last.origin, origin)) return last.groupOf;
    const names = JSON.stringify([cluster, stream, source?.file, source?.record === undefined]);
    const known: number[] = [];
    const groupOf: GroupOfShape = (shape) =>
      (known[shape] ??= this.numberOf(names, vocabulary.shape(shape).facts));
    lookups.set(stream ?? source?.file, { origin, groupOf });
    return groupOf;
  }

  private numberOf(names: string, facts: ShapeFacts): number {
    const { isCertificate, timeFault, has, opcode, responseCode, logType, userType } = facts;
    if (isCertificate || timeFault !== undefined || (has & (Has.column | Has.wideLength)) !== 0) {
      return 0;
    }
    const key = names + JSON.stringify([has, responseCode, opcode, logType, userType]);
    const number = this.numbers.get(key) ?? this.numbers.size + 1;
    // Reusing a number would print events with the wrong file name.
    if (number >= this.limit) return 0;
    this.numbers.set(key, number);
    return number;
  }
}

function areAlike(one: EventOrigin, other: EventOrigin): boolean {
  return (
    one.stream === other.stream &&
    one.cluster === other.cluster &&
    one.source?.file === other.source?.file &&
    (one.source?.record === undefined) === (other.source?.record === undefined)
  );
}
