import { getOrAdd } from '../../collections/maps';
import { clientOutcome, errorKey, isBareAnswer } from '../lineRoles';
import type { MixedValues } from '../clientLog';
import { memoizeByLine, type ClientLine } from '../lines/clientLine';
import type { ClientPiece } from './clientPiece';
import { explanationOf } from '../lines/describeClientLine';

/** Limits on kinds, in total and per group (level, outcome and explanation). Further lines share a mixed kind. */
const maxKinds = 8192;
const maxOfGroup = 512;

interface Group {
  readonly kinds: Map<string, number>;
  mixed?: number;
}

/** Assigns kind numbers across a whole log. */
export class ClientKinds {
  readonly samples: ClientLine[] = [];
  readonly mixed = new Set<number>();
  readonly mixedValues: MixedValues = {
    key: { rows: [], values: [] },
    hsm: { rows: [], values: [] },
  };
  private readonly groups = new Map<string, Group>();

  /** The kind of each row of a piece. */
  assignKinds(piece: ClientPiece, firstRow: number): Uint32Array {
    const kinds = new Uint32Array(piece.length);
    const known = new Int32Array(piece.samples.length).fill(-1);
    for (let row = 0; row < piece.length; row++) {
      const own = piece.kinds[row] ?? 0;
      let kind = known[own] ?? -1;
      if (kind < 0) {
        const [key, sample] = [piece.key(row), piece.sampleWithErrorText(row)];
        kind = this.assignKind(piece, row, sample, key);
        if (this.mixed.has(kind) && (key ?? sample.hsm) !== undefined) {
          this.keep('key', firstRow + row, key);
          this.keep('hsm', firstRow + row, sample.hsm);
        } else if (!piece.isMixed(own) && sample === piece.sample(row)) known[own] = kind;
      }
      kinds[row] = kind;
    }
    return kinds;
  }

  private keep(field: keyof MixedValues, row: number, value: string | undefined): void {
    if (value === undefined) return;
    this.mixedValues[field].rows.push(row);
    this.mixedValues[field].values.push(value);
  }

  private assignKind(piece: ClientPiece, row: number, line: ClientLine, handle?: string): number {
    const keys = keysOf(line);
    const group = getOrAdd(this.groups, keys.group, () => ({ kinds: new Map() }));
    const key = `${handle}${keys.kind}`;
    const known = group.kinds.get(key);
    if (known !== undefined) return known;
    if (group.kinds.size < maxOfGroup && this.samples.length < maxKinds) {
      group.kinds.set(key, this.samples.length);
      return this.add(piece.line(row));
    }
    group.mixed ??= this.add({ ...piece.line(row), hsm: undefined, key: undefined });
    this.mixed.add(group.mixed);
    return group.mixed;
  }

  private add(line: ClientLine): number {
    // Cloned, because its strings may be slices that keep a very long line in memory.
    return this.samples.push(structuredClone({ ...line, isSample: true })) - 1;
  }
}

const keysOf = memoizeByLine((line) => {
  const name = explanationOf(line)?.fact.name;
  const error = errorKey(line);
  const text = name === undefined ? error : line.message.replace(/\b\d+\b/g, '#');
  return {
    group: `${line.kind} ${line.level} ${clientOutcome(line)} ${isBareAnswer(line)} ${name} ${error !== undefined}`,
    kind: JSON.stringify([line.hsm, line.codes, text]),
  };
});
