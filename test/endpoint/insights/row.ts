import type { Value } from './value';

/** An intermediate row: an event or a group of events. */
export class Row {
  private readonly fields: Map<string, Value>;

  /**
   * @param time Unix ms; for a group, that of its newest event
   * @param pointer identifies the event; undefined for a group
   */
  constructor(
    fields: Iterable<readonly [string, Value]>,
    readonly time: number,
    readonly pointer: string | undefined,
  ) {
    this.fields = new Map(fields);
  }

  get(name: string): Value {
    return this.fields.get(name);
  }

  set(name: string, value: Value): void {
    this.fields.set(name, value);
  }
}
