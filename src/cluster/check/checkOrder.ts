import type { AuditLog } from '../../log/table/auditLog';
import type { EventTable } from '../../log/table/eventTable';
import { areOfOneStart } from '../subjects/hsmStarts';
import { checkGaps, Gaps } from './checkGaps';
import { contradict } from './contradiction';
import type { Findings } from './findings';
import * as sentences from './orderSentences';
import { TimeReversals, type BootRows, type StreamRows, rowsPerStep } from './streamRows';

/** Checks sequence numbers, reboot counters and times against each other. */
export function* checkOrder(
  log: AuditLog,
  streams: readonly StreamRows[],
  findings: Findings,
): Generator<undefined, void, undefined> {
  const gaps = new Gaps();
  for (const stream of streams) yield* checkStream(log, stream, gaps, findings);
  gaps.report(log, findings);
}

/** The sequence numbers of one boot. */
interface Numbering {
  readonly start: BootRows;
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
  gaps: Gaps,
  findings: Findings,
): Generator<undefined, void, undefined> {
  const numberings: Numbering[] = [];
  for (const start of stream.starts) numberings.push(yield* numbering(log, start));
  for (const one of numberings) reportRepeated(one, findings);
  const isOneHsm = stream.stream !== undefined || findings.options.oneStream === 'known';
  if (!isOneHsm && looksMixed(numberings)) {
    reportMixed(numberings, findings);
    return;
  }
  const newestFirst = isNewestFirst(stream.starts);
  if (newestFirst) {
    const row = stream.starts.reduce((first, start) => Math.min(first, start.row(0)), Infinity);
    findings.add('newest-first', row, sentences.newestFirst());
  }
  for (const one of numberings) {
    reportConflicts(log, one, isOneHsm, findings);
    reportDecreases(one, newestFirst, findings);
    yield* reportTimes(log, one, isOneHsm, findings);
    yield* checkGaps(log, one.start, one.order, stream, newestFirst, gaps);
  }
  reportReboots(log, numberings, isOneHsm, findings);
}

function* numbering(log: AuditLog, start: BootRows): Generator<undefined, Numbering, undefined> {
  const bySequence = start.bySequence();
  const repeated = new Map<number, number>();
  const conflicting = new Map<number, number>();
  if (start.isAscending) return { start, order: bySequence, repeated, conflicting };
  const order = new Uint32Array(bySequence.length);
  let length = 0;
  let first = -1;
  for (const [at, index] of bySequence.entries()) {
    if (at % rowsPerStep === 0) yield;
    if (first < 0 || start.compare(first, index) !== 0) {
      order[length++] = index;
      first = index;
    } else if (contradict(log, start.row(first), log, start.row(index))) {
      conflicting.set(index, first);
    } else {
      repeated.set(index, first);
    }
  }
  return { start, order: order.subarray(0, length), repeated, conflicting };
}

/** A run of duplicates is one finding: typically a page saved twice. */
function reportRepeated({ start, repeated }: Numbering, findings: Findings): void {
  const indexes = [...repeated.keys()].sort((a, b) => a - b);
  for (let from = 0; from < indexes.length;) {
    let to = from + 1;
    while (to < indexes.length && indexes[to] === (indexes[from] ?? 0) + to - from) to++;
    const index = indexes[from] ?? 0;
    const related = start.row(repeated.get(index) ?? 0);
    findings.add('duplicate-event', start.row(index), sentences.repeated(to - from), {
      field: 'sequence',
      related,
    });
    from = to;
  }
}

/** An HSM never reuses a number, so many conflicts in an unnamed stream suggest logs from several HSMs. */
function looksMixed(numberings: readonly Numbering[]): boolean {
  return numberings.some(
    ({ start, conflicting }) => conflicting.size >= 3 && conflicting.size * 20 > start.length,
  );
}

function reportMixed(numberings: readonly Numbering[], findings: Findings): void {
  const count = numberings.reduce((sum, { conflicting }) => sum + conflicting.size, 0);
  const [first] = numberings.flatMap(({ start, conflicting }) =>
    Array.from(conflicting, ([index, other]) => [start.row(index), start.row(other)] as const),
  );
  if (first === undefined) return;
  findings.add('mixed-streams', first[0], sentences.mixed(count), {
    field: 'sequence',
    related: first[1],
  });
}

function reportConflicts(
  { table }: AuditLog,
  { start, conflicting }: Numbering,
  isOneHsm: boolean,
  findings: Findings,
): void {
  for (const [index, other] of conflicting) {
    const [row, related] = [start.row(index), start.row(other)];
    const isSure = areOfOneStart(table, row, related, isOneHsm);
    const sentence = sentences.conflict(start.sequence(index), table.opcode(related), isSure);
    findings.add('sequence-conflict', row, sentence, {
      field: 'sequence',
      related,
      ...(isSure ? {} : { severity: 'warning' }),
    });
  }
}

/** Requires a clear majority: a shuffled log has about as many falls as rises. */
function isNewestFirst(starts: readonly BootRows[]): boolean {
  const rises = starts.reduce((sum, start) => sum + start.rises, 0);
  const falls = starts.reduce((sum, start) => sum + start.falls, 0);
  return falls > rises * 2;
}

function reportDecreases(
  { start, repeated }: Numbering,
  newestFirst: boolean,
  findings: Findings,
): void {
  if ((newestFirst ? start.rises : start.falls) === 0) return;
  const indexes: number[] = [];
  const before: number[] = [];
  let previous = -1;
  for (let index = 0; index < start.length; index++) {
    if (repeated.has(index)) continue;
    const step = previous < 0 ? 0 : start.compare(index, previous);
    if (newestFirst ? step > 0 : step < 0) {
      indexes.push(index);
      before.push(previous);
    }
    previous = index;
  }
  const related = before.map((index) => start.row(index));
  const severity = findings.options.lenient === true ? 'information' : 'warning';
  findings.addEach(
    'sequence-decrease',
    indexes.map((index) => start.row(index)),
    (_, at) =>
      sentences.decrease(start.sequence(indexes[at] ?? 0), start.sequence(before[at] ?? 0)),
    sentences.unordered,
    { field: 'sequence', related, severity },
  );
}

function* reportTimes(
  { table }: AuditLog,
  { start, order }: Numbering,
  isOneHsm: boolean,
  findings: Findings,
): Generator<undefined, void, undefined> {
  const { rows, before } = start.isAscending
    ? start.reversals
    : yield* timesBackBySequence(table, start, order);
  const back = (at: number): number => table.time(before[at] ?? 0) - table.time(rows[at] ?? 0);
  findings.addEach(
    'time-backwards',
    rows,
    (_, at) => sentences.backwards(back(at), isOneHsm),
    sentences.oftenBackwards,
    { field: 'time', related: before },
  );
}

function* timesBackBySequence(
  table: EventTable,
  start: BootRows,
  order: Uint32Array,
): Generator<undefined, TimeReversals, undefined> {
  const backs = new TimeReversals();
  for (const [at, index] of order.entries()) {
    if (at % rowsPerStep === 0) yield;
    const row = start.row(index);
    backs.add(row, table.time(row));
  }
  return backs;
}

function reportReboots(
  { table }: AuditLog,
  numberings: readonly Numbering[],
  isOneHsm: boolean,
  findings: Findings,
): void {
  const counted = numberings.filter(({ start }) => start.reboot !== undefined);
  for (let at = 1; at < counted.length; at++) {
    const [before, after] = [counted[at - 1], counted[at]];
    const from = before?.start.reboot;
    const to = after?.start.reboot;
    if (before === undefined || after === undefined || from === undefined || to === undefined) {
      continue;
    }
    const last = before.start.row(before.order.at(-1) ?? 0);
    const first = after.start.row(after.order[0] ?? 0);
    const falls = table.time(first) < table.time(last);
    findings.add(
      falls ? 'reboot-decrease' : 'reboot-change',
      first,
      falls ? sentences.rebootDecrease(from, to, isOneHsm) : sentences.rebootChange(from, to),
      { field: 'rebootCounter', related: last },
    );
  }
}
