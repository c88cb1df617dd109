import { firstAtLeast } from '../../log/collections/binarySearch';
import type { FieldId } from '../../log/syntax/auditEvent';
import { commandTypes } from '../../log/reference/commandTypes';
import { logTypes } from '../../log/reference/logTypes';
import { opcodes } from '../../log/reference/opcodes';
import { userTypes } from '../../log/reference/userTypes';
import { LacksCode, type ShapeFacts } from '../../log/scan/shape';
import type { CheckedKind } from './eventKinds';

type NameField = keyof typeof LacksCode;

const publicNames: Readonly<Record<NameField, readonly { readonly name: string }[]>> = {
  commandType: commandTypes,
  opcode: opcodes,
  logType: logTypes,
  userType: userTypes,
};

const fields = Object.keys(publicNames) as readonly NameField[];

/** How a log prints the names in one field. A bare name has no number after it. */
interface NamesOfField {
  readonly field: NameField;
  readonly areUsuallyBare: boolean;
  /** Names known to be complete: published, or seen with a number. */
  readonly whole: () => WholeNames;
}

/** Prefix lookup for names. A log can have so many that comparing all pairs would take minutes. */
class WholeNames {
  private readonly sorted: readonly string[];
  private readonly lengths: readonly number[];

  constructor(private readonly names: ReadonlySet<string>) {
    this.sorted = [...names].sort();
    this.lengths = [...new Set(this.sorted.map(({ length }) => length))];
  }

  /** Whether `name` is a prefix of a known name, or the reverse. */
  resemble(name: string): boolean {
    const from = firstAtLeast(this.sorted, name);
    return (
      this.sorted[from]?.startsWith(name) === true ||
      this.lengths.some((length) => length <= name.length && this.names.has(name.slice(0, length)))
    );
  }
}

/** Distinguishes names that were truncated or joined to the next line from names that never had a number. */
export class CutNames {
  private readonly names: readonly NamesOfField[];

  constructor(kinds: readonly CheckedKind[]) {
    this.names = fields.map((field) => collectNames(field, kinds));
  }

  /** Whether most names in this field have no number. */
  areUsuallyBare(id: FieldId): boolean {
    return this.names.some(({ field, areUsuallyBare }) => field === id && areUsuallyBare);
  }

  /**
   * Whether a shape has a cut name: bare in a field that usually has numbers, and resembling a
   * known name. An unfamiliar name may simply have no number.
   */
  hasCutName(facts: ShapeFacts): boolean {
    if (facts.bare === 0) return false;
    return this.names.some(({ field, areUsuallyBare, whole }) => {
      const name = facts[field];
      if (name === undefined || areUsuallyBare || (facts.bare & LacksCode[field]) === 0)
        return false;
      return name.includes('(') || whole().resemble(name);
    });
  }
}

function collectNames(field: NameField, kinds: readonly CheckedKind[]): NamesOfField {
  let all = 0;
  let bare = 0;
  const numbered: string[] = [];
  for (const { facts, count } of kinds) {
    const name = facts[field];
    if (name === undefined) continue;
    all += count;
    if ((facts.bare & LacksCode[field]) !== 0) bare += count;
    else if (name !== '') numbered.push(name);
  }
  // Lazy: few logs need it, and a file can hold thousands of streams.
  let known: WholeNames | undefined;
  const whole = (): WholeNames =>
    (known ??= new WholeNames(
      new Set([...publicNames[field].map(({ name }) => name), ...numbered]),
    ));
  // A single bare name may be the log's only event, truncated.
  return { field, areUsuallyBare: bare > 1 && bare * 2 > all, whole };
}
