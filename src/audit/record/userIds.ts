import { Timeline } from './numberList';

/** Whose the numbers are that newer firmware prints as `User id`: events that print both tell it. */
export class UserIds {
  /** By `LoginStart.hsmNumber`. */
  private readonly hsms: (Map<string, Timeline<string>> | undefined)[] = [];
  /** Of the whole cluster; undefined for a number that HSMs have given to different users. */
  private readonly everywhere = new Map<string, string | undefined>();
  /** How often a number got a name: events before that have it too. */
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

  /** The name of a user at a time; undefined where no event tells it. */
  nameOf(hsm: number, id: string, time: number): string | undefined {
    const names = this.hsms[hsm]?.get(id);
    if (names === undefined) return this.everywhere.get(id);
    return names.values[Math.max(0, names.indexAt(time))];
  }
}
