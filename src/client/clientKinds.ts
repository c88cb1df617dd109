import { perMessage } from './clientDecoder';
import { clientOutcome } from './clientFailures';
import type { ClientLine } from './clientLine';
import { explanationOf } from './describeClientLine';

/** Beyond these numbers, in all and of one level, outcome and explanation, new lines share a mixed kind. */
const mostKinds = 8192;
const mostOfGroup = 512;

interface Group {
  readonly kinds: Map<string, number>;
  mixed?: number;
}

/** Numbers the kinds of line of a whole log. */
export class ClientKinds {
  readonly samples: ClientLine[] = [];
  readonly mixed = new Set<number>();
  private readonly groups = new Map<string, Group>();

  of(line: ClientLine): number {
    const name = explanationOf(line)?.fact.name;
    const groupKey = `${line.kind} ${line.level} ${clientOutcome(line)} ${name}`;
    const group = this.groups.get(groupKey) ?? { kinds: new Map<string, number>() };
    this.groups.set(groupKey, group);
    const key = kindKey(line);
    const known = group.kinds.get(key);
    if (known !== undefined) return known;
    if (group.kinds.size < mostOfGroup && this.samples.length < mostKinds) {
      group.kinds.set(key, this.samples.length);
      return this.add(line);
    }
    group.mixed ??= this.add({ ...line, hsm: undefined, key: undefined });
    this.mixed.add(group.mixed);
    return group.mixed;
  }

  private add(line: ClientLine): number {
    // A copy: its strings may be slices of a very long line.
    return this.samples.push(structuredClone({ ...line, repeats: undefined })) - 1;
  }
}

const kindKey = perMessage((line) =>
  JSON.stringify([line.hsm, line.key, line.codes, explanationOf(line) && line.message]),
);
