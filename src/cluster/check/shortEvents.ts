import { getOrAdd } from '../../log/collections/maps';
import type { LogEvent } from '../../log/syntax/auditEvent';
import type { AuditLog } from '../../log/table/auditLog';
import { commandKeyOf, optionalParts, type CheckedKinds } from './eventKinds';
import type { LineGroup, LineGroups } from './lineGroups';

/** Events of a command needed to tell mandatory lines from occasional ones. */
const enoughEvents = 50;

/** A line still counts as mandatory if at most this share of events lacks it. */
const maxShortShare = 0.02;

/** A command's events with the same number of lines up to the next event. */
interface LineCount {
  readonly lines: number;
  readonly firstRow: number;
  events: number;
}

/** A histogram of line counts for one command. */
class LineCounts {
  private readonly all: LineCount[] = [];

  add({ lines, firstRow, count }: LineGroup): void {
    const known = this.all.find((one) => one.lines === lines);
    if (known === undefined) this.all.push({ lines, firstRow, events: count });
    else known.events += count;
  }

  /** The most common distance, but only if a few events fall short of it. */
  get usual(): LineCount | undefined {
    const sum = (some: readonly LineCount[]): number =>
      some.reduce((events, one) => events + one.events, 0);
    const events = sum(this.all);
    if (events < enoughEvents) return undefined;
    const usual = this.all.reduce((one, other) => (other.events > one.events ? other : one));
    const short = sum(this.all.filter(({ lines }) => lines < usual.lines));
    return short === 0 || short > events * maxShortShare ? undefined : usual;
  }
}

/**
 * Finds events missing a firmware-specific or unindexed line: they are shorter than nearly all
 * others of their command and lack one of their labels. Each boot is checked separately, as its
 * firmware may differ.
 */
export function* findShortEvents(
  log: AuditLog,
  kinds: CheckedKinds,
  groups: LineGroups,
): Generator<undefined, readonly number[], undefined> {
  const commands = commandNumbers(kinds);
  const boots = new Map<string, LineCounts[]>();
  for (const group of groups.all) {
    const { boot, kind, lines } = group;
    const command = commands[kind];
    if (command === undefined || lines < 0) continue;
    const ofBoot = getOrAdd(boots, boot, () => []);
    (ofBoot[command] ??= new LineCounts()).add(group);
  }
  const found: number[] = [];
  const usual = new Map(
    Array.from(boots, ([boot, all]) => [boot, all.map((distances) => distances.usual)]),
  );
  if (![...usual.values()].some((all) => all.some((one) => one !== undefined))) return found;
  yield* groups.visit(({ boot, kind, lines }, row) => {
    const other = usual.get(boot)?.[commands[kind] ?? -1];
    if (other === undefined || lines < 0 || lines >= other.lines) return;
    const labels = new Set(labelsOf(log.event(row)));
    if (!labelsOf(log.event(other.firstRow)).every((label) => labels.has(label))) found.push(row);
  });
  return found;
}

/** Maps each audit kind to an id shared by kinds with the same command and parts. */
function commandNumbers(kinds: CheckedKinds): readonly (number | undefined)[] {
  const known = new Map<string, number>();
  const numbers: (number | undefined)[] = [];
  for (const [kind, { facts, parts }] of kinds.all) {
    const command = commandKeyOf(facts);
    if (facts.isCertificate || command === undefined) continue;
    const key = `${parts & ~optionalParts} ${command}`;
    numbers[kind] = getOrAdd(known, key, () => known.size);
  }
  return numbers;
}

function labelsOf({ fields }: LogEvent): readonly string[] {
  return fields.map(({ label }) => label);
}
