import { Timeline } from './numberList';

/** Maps the `User id` of newer firmware to names, learned from events that print both. */
export class UserIds {
  /** By `LoginStart.hsmNumber`. */
  private readonly hsms: (Map<string, Timeline<string>> | undefined)[] = [];
  /** Cluster-wide; undefined for an id that belonged to several users. */
  private readonly everywhere = new Map<string, string | undefined>();
  /** Counts learned names. Each also applies to earlier events. */
  learned = 0;

  learn(hsm: number, id: string, name: string, time: number): void {
    const ids = (this.hsms[hsm] ??= new Map<string, Timeline<string>>());
    let names = ids.get(id);
    if (names === undefined) ids.set(id, (names = new Timeline()));
    else if (names.values[names.values.length - 1] === name) return;
    names.add(time, name);
    this.learned++;
    const known = this.everywhere.has(id) ? this.everywhere.get(id) : name;
    this.everywhere.set(id, known === name ? name : undefined);
  }

  /** The name that an id had at a time, if known. */
  nameOf(hsm: number, id: string, time: number): string | undefined {
    const names = this.hsms[hsm]?.get(id);
    if (names === undefined) return this.everywhere.get(id);
    return names.values[Math.max(0, names.indexAt(time))];
  }
}
