import type { EventOrigin } from '../export/exportedEvent';
import { Has, type ShapeFacts } from '../scan/shape';
import type { Vocabulary } from '../scan/vocabulary';

/** Events from one stream and file. */
interface Events {
  origin(row: number): EventOrigin;
}

type GroupOfShape = (shape: number) => number;

/** Numbers the groups of events that can share templates. Group 0 never has any. */
export class TemplateGroups {
  private readonly numbers = new Map<string, number>();
  private readonly names = new WeakMap<Events, string>();
  private readonly lookups = new WeakMap<Vocabulary, Map<string, GroupOfShape>>();

  constructor(private readonly limit: number) {}

  of(events: Events, vocabulary: Vocabulary): GroupOfShape {
    const names = this.namesOf(events);
    let byNames = this.lookups.get(vocabulary);
    if (byNames === undefined)
      this.lookups.set(vocabulary, (byNames = new Map<string, GroupOfShape>()));
    let lookup = byNames.get(names);
    if (lookup === undefined) {
      const known: number[] = [];
      lookup = (shape) => (known[shape] ??= this.numberOf(names, vocabulary.shape(shape).facts));
      byNames.set(names, lookup);
    }
    return lookup;
  }

  /** File and stream names are part of a template's fixed text. */
  private namesOf(events: Events): string {
    let names = this.names.get(events);
    if (names === undefined) {
      const { cluster, stream, source } = events.origin(0);
      names = JSON.stringify([cluster, stream, source?.file, source?.record === undefined]);
      this.names.set(events, names);
    }
    return names;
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
