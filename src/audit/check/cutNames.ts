import type { FieldId } from '../event/auditEvent';
import { commandTypes } from '../reference/commandTypes';
import { logTypes } from '../reference/logTypes';
import { opcodes } from '../reference/opcodes';
import { userTypes } from '../reference/userTypes';
import { Bare, type ShapeFacts } from '../scan/shape';
import type { EventKind } from './eventKinds';

type NameField = keyof typeof Bare;

const publicNames: Readonly<Record<NameField, readonly { readonly name: string }[]>> = {
  commandType: commandTypes,
  opcode: opcodes,
  logType: logTypes,
  userType: userTypes,
};

const fields = Object.keys(publicNames) as readonly NameField[];

/** How the names under a label are printed in a log. */
interface NamesOfField {
  readonly field: NameField;
  readonly areUsuallyBare: boolean;
  /** Those with a number, and the public ones. */
  readonly whole: () => WholeNames;
}

/** Names that are looked up: a log may have very many of its own, so that each pair would take minutes. */
class WholeNames {
  private readonly sorted: readonly string[];
  private readonly lengths: readonly number[];

  constructor(private readonly names: ReadonlySet<string>) {
    this.sorted = [...names].sort();
    this.lengths = [...new Set(this.sorted.map(({ length }) => length))];
  }

  /** Whether a name is the beginning of one of them, or begins with one. */
  resemble(name: string): boolean {
    let [from, to] = [0, this.sorted.length];
    while (from < to) {
      const middle = (from + to) >> 1;
      if ((this.sorted[middle] ?? '') < name) from = middle + 1;
      else to = middle;
    }
    return (
      this.sorted[from]?.startsWith(name) === true ||
      this.lengths.some((length) => length <= name.length && this.names.has(name.slice(0, length)))
    );
  }
}

/** Tells names that end before their number, or run on into the next line, from those that never had one. */
export class CutNames {
  private readonly names: readonly NamesOfField[];

  constructor(kinds: readonly EventKind[]) {
    this.names = fields.map((field) => namesOf(field, kinds));
  }

  /** Whether a log prints most names under a label without a number. */
  areUsuallyBare(id: FieldId): boolean {
    return this.names.some(({ field, areUsuallyBare }) => field === id && areUsuallyBare);
  }

  /**
   * Whether a name stands without a number, where most of that label have one, and is the beginning of a name
   * that the log or a public source has, or begins with one. What nothing else resembles may have no number.
   */
  isIn(facts: ShapeFacts): boolean {
    if (facts.bare === 0) return false;
    return this.names.some(({ field, areUsuallyBare, whole }) => {
      const name = facts[field];
      if (name === undefined || areUsuallyBare || (facts.bare & Bare[field]) === 0) return false;
      return name.includes('(') || whole().resemble(name);
    });
  }
}

function namesOf(field: NameField, kinds: readonly EventKind[]): NamesOfField {
  let all = 0;
  let bare = 0;
  const numbered: string[] = [];
  for (const { facts, count } of kinds) {
    const name = facts[field];
    if (name === undefined) continue;
    all += count;
    if ((facts.bare & Bare[field]) !== 0) bare += count;
    else if (name !== '') numbered.push(name);
  }
  // Few logs need it, and one file may hold many thousand streams.
  let known: WholeNames | undefined;
  const whole = (): WholeNames =>
    (known ??= new WholeNames(
      new Set([...publicNames[field].map(({ name }) => name), ...numbered]),
    ));
  // A single one may be the only event, cut there.
  return { field, areUsuallyBare: bare > 1 && bare * 2 > all, whole };
}
