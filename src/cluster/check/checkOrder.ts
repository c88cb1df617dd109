import type { AuditLog } from '../../log/table/auditLog';
import type { EventTable } from '../../log/table/eventTable';
import { areOfOneBoot } from '../record/replay/singleHsm';
import { checkGaps, GapCollector } from './checkGaps';
import { eventsContradict } from './contradiction';
import type { CheckFindings } from './checkFindings';
import * as sentences from './orderSentences';
import { TimeReversals, type BootRows, type StreamRows, checkedRowsPerStep } from './streamRows';

/** Checks sequence numbers, reboot counters and times against each other. */
export function* checkOrder(
  log: AuditLog,
  streams: readonly StreamRows[],
  findings: CheckFindings,
): Generator<undefined, void, undefined> {
  const gaps = new GapCollector();
  for (const stream of streams) yield* checkStream(log, stream, gaps, findings);
  gaps.report(log, findings);
}

/** The sequence numbers of one boot. */
interface Numbering {
  readonly boot: BootRows;
  /** Indexes sorted by sequence number, without duplicates. */
  readonly order: Uint32Array;
  /** Maps the index of a duplicate event to that of its first copy. */
  readonly repeated: ReadonlyMap<number, number>;
  /** Maps an event's index to that of a different event with the same number. */
  readonly conflicting: ReadonlyMap<number, number>;
}

function* checkStream(
  log: AuditLog,
  stream: StreamRows,
  gaps: GapCollector,
  findings: CheckFindings,
): Generator<undefined, void, undefined> {
  const numberings: Numbering[] = [];
  for (const boot of stream.boots) numberings.push(yield* readNumbering(log, boot));
  for (const one of numberings) reportRepeated(one, findings);
  const isOneHsm = stream.stream !== undefined || findings.options.oneStream === 'known';
  if (!isOneHsm && looksMixed(numberings)) {
    reportMixed(numberings, findings);
    return;
  }
  const newestFirst = isNewestFirst(stream.boots);
  if (newestFirst) {
    const row = stream.boots.reduce((first, boot) => Math.min(first, boot.row(0)), Infinity);
    findings.add('newest-first', row, sentences.newestFirst());
  }
  for (const one of numberings) {
    reportConflicts(log, one, isOneHsm, findings);
    reportDecreases(one, newestFirst, findings);
    yield* reportTimes(log, one, isOneHsm, findings);
    yield* checkGaps(log, one.boot, one.order, stream, newestFirst, gaps);
  }
  reportReboots(log, numberings, isOneHsm, findings);
}

function* readNumbering(log: AuditLog, boot: BootRows): Generator<undefined, Numbering, undefined> {
  const bySequence = boot.sortBySequence();
  const repeated = new Map<number, number>();
  const conflicting = new Map<number, number>();
  if (boot.isAscending) return { boot, order: bySequence, repeated, conflicting };
  const order = new Uint32Array(bySequence.length);
  let length = 0;
  let first = -1;
  for (const [at, index] of bySequence.entries()) {
    if (at % checkedRowsPerStep === 0) yield;
    if (first < 0 || boot.compare(first, index) !== 0) {
      order[length++] = index;
      first = index;
    } else if (eventsContradict(log, boot.row(first), log, boot.row(index))) {
      conflicting.set(index, first);
    } else {
      repeated.set(index, first);
    }
  }
  return { boot, order: order.subarray(0, length), repeated, conflicting };
}

/** A run of duplicates is one finding: typically a page saved twice. */
function reportRepeated({ boot, repeated }: Numbering, findings: CheckFindings): void {
  const indexes = [...repeated.keys()].sort((a, b) => a - b);
  for (let from = 0; from < indexes.length;) {
    let to = from + 1;
    while (to < indexes.length && indexes[to] === (indexes[from] ?? 0) + to - from) to++;
    const index = indexes[from] ?? 0;
    const related = boot.row(repeated.get(index) ?? 0);
    findings.add('duplicate-event', boot.row(index), sentences.repeated(to - from), {
      field: 'sequence',
      related,
      covers: { rows: indexes.slice(from, to).map((one) => boot.row(one)) },
    });
    from = to;
  }
}

/** An HSM never reuses a number, so many conflicts in an unnamed stream suggest logs from several HSMs. */
function looksMixed(numberings: readonly Numbering[]): boolean {
  return numberings.some(
    ({ boot, conflicting }) => conflicting.size >= 3 && conflicting.size * 20 > boot.length,
  );
}

function reportMixed(numberings: readonly Numbering[], findings: CheckFindings): void {
  const count = numberings.reduce((sum, { conflicting }) => sum + conflicting.size, 0);
  const [first] = numberings.flatMap(({ boot, conflicting }) =>
    Array.from(conflicting, ([index, other]) => [boot.row(index), boot.row(other)] as const),
  );
  if (first === undefined) return;
  findings.add('mixed-streams', first[0], sentences.mixed(count), {
    field: 'sequence',
    related: first[1],
    covers: 'stream',
  });
}

function reportConflicts(
  { table }: AuditLog,
  { boot, conflicting }: Numbering,
  isOneHsm: boolean,
  findings: CheckFindings,
): void {
  for (const [index, other] of conflicting) {
    const [row, related] = [boot.row(index), boot.row(other)];
    const isSure = areOfOneBoot(table, row, related, isOneHsm);
    const sentence = sentences.conflict(boot.sequence(index), table.opcode(related), isSure);
    findings.add('sequence-conflict', row, sentence, {
      field: 'sequence',
      related,
      ...(isSure ? {} : { severity: 'warning' }),
    });
  }
}

/** Requires a clear majority: a shuffled log has about as many falls as rises. */
function isNewestFirst(boots: readonly BootRows[]): boolean {
  const rises = boots.reduce((sum, boot) => sum + boot.rises, 0);
  const falls = boots.reduce((sum, boot) => sum + boot.falls, 0);
  return falls > rises * 2;
}

function reportDecreases(
  { boot, repeated }: Numbering,
  newestFirst: boolean,
  findings: CheckFindings,
): void {
  if ((newestFirst ? boot.rises : boot.falls) === 0) return;
  const indexes: number[] = [];
  const before: number[] = [];
  let previous = -1;
  for (let index = 0; index < boot.length; index++) {
    if (repeated.has(index)) continue;
    const step = previous < 0 ? 0 : boot.compare(index, previous);
    if (newestFirst ? step > 0 : step < 0) {
      indexes.push(index);
      before.push(previous);
    }
    previous = index;
  }
  const related = before.map((index) => boot.row(index));
  const severity = findings.options.lenient === true ? 'information' : 'warning';
  findings.addEach(
    'sequence-decrease',
    indexes.map((index) => boot.row(index)),
    (_, at) => sentences.decrease(boot.sequence(indexes[at] ?? 0), boot.sequence(before[at] ?? 0)),
    sentences.unordered,
    { field: 'sequence', related, severity },
  );
}

function* reportTimes(
  { table }: AuditLog,
  { boot, order }: Numbering,
  isOneHsm: boolean,
  findings: CheckFindings,
): Generator<undefined, void, undefined> {
  const { rows, before } = boot.isAscending
    ? boot.reversals
    : yield* findTimeReversals(table, boot, order);
  const back = (at: number): number =>
    table.timeUsecs(before[at] ?? 0) - table.timeUsecs(rows[at] ?? 0);
  findings.addEach(
    'time-backwards',
    rows,
    (_, at) => sentences.backwards(back(at), isOneHsm),
    sentences.oftenBackwards,
    { field: 'time', related: before },
  );
}

function* findTimeReversals(
  table: EventTable,
  boot: BootRows,
  order: Uint32Array,
): Generator<undefined, TimeReversals, undefined> {
  const reversals = new TimeReversals();
  for (const [at, index] of order.entries()) {
    if (at % checkedRowsPerStep === 0) yield;
    const row = boot.row(index);
    reversals.add(row, table.timeUsecs(row));
  }
  return reversals;
}

function reportReboots(
  { table }: AuditLog,
  numberings: readonly Numbering[],
  isOneHsm: boolean,
  findings: CheckFindings,
): void {
  const counted = numberings.filter(({ boot }) => boot.reboot !== undefined);
  for (let at = 1; at < counted.length; at++) {
    const [before, after] = [counted[at - 1], counted[at]];
    const from = before?.boot.reboot;
    const to = after?.boot.reboot;
    if (before === undefined || after === undefined || from === undefined || to === undefined) {
      continue;
    }
    const last = before.boot.row(before.order.at(-1) ?? 0);
    const first = after.boot.row(after.order[0] ?? 0);
    const falls = table.timeUsecs(first) < table.timeUsecs(last);
    findings.add(
      falls ? 'reboot-decrease' : 'reboot-change',
      first,
      falls ? sentences.rebootDecrease(from, to, isOneHsm) : sentences.rebootChange(from, to),
      { field: 'rebootCounter', related: last },
    );
  }
}
