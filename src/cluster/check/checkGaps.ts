import { firstAtLeast } from '../../log/collections/binarySearch';
import type { AuditLog } from '../../log/table/auditLog';
import { isWidespread } from '../series';
import type { CheckFindings } from './checkFindings';
import * as sentences from './orderSentences';
import { type BootRows, checkedRowsPerStep, type StreamRows } from './streamRows';

/** Missing sequence numbers before the event at `row`. */
interface Gap {
  readonly row: number;
  /** The previous event's row; undefined if the first numbers after a boot are missing. */
  readonly previous: number | undefined;
  readonly missing: bigint;
  readonly isFirstBoot: boolean;
}

interface BootGaps {
  readonly gaps: readonly Gap[];
  readonly looksFiltered: boolean;
}

/** Collects the gaps of all boots. Those that look filtered become a single finding. */
export class GapCollector {
  private readonly boots: BootGaps[] = [];

  add(gaps: BootGaps): void {
    this.boots.push(gaps);
  }

  report(log: AuditLog, findings: CheckFindings): void {
    const known = findings.options.filtered === true;
    const filtered: Gap[] = [];
    for (const { gaps, looksFiltered } of this.boots) {
      if (known || looksFiltered) {
        for (const gap of gaps) filtered.push(gap);
        continue;
      }
      for (const gap of gaps) {
        const { row, previous, missing } = gap;
        const sequence = log.table.sequence(row) ?? 0n;
        if (previous === undefined) reportLateStart(gap, sequence, findings);
        else {
          const before = log.table.sequence(previous) ?? 0n;
          const sentence = sentences.gap(missing, before, sequence);
          findings.add('sequence-gap', row, sentence, { field: 'sequence', related: previous });
        }
      }
    }
    const [first] = filtered;
    if (first === undefined) return;
    const missingIn = (gaps: readonly Gap[]) => gaps.reduce((sum, gap) => sum + gap.missing, 0n);
    const inside = filtered.filter((gap) => gap.previous !== undefined || !gap.isFirstBoot);
    const [all, missing] = [missingIn(filtered), missingIn(inside)];
    const rows = filtered.map(({ row }) => row);
    const covers = { rows, related: filtered.map(({ row, previous = row }) => previous) };
    findings.add(
      'filtered-log',
      first.row,
      known
        ? sentences.knownFiltered(all, filtered.length)
        : sentences.looksFiltered(missing, inside.length, all - missing),
      {
        field: 'sequence',
        related: first.previous,
        covers,
        ...(known && { severity: 'information' }),
      },
    );
  }
}

function reportLateStart(gap: Gap, sequence: bigint, findings: CheckFindings): void {
  const { row, missing, isFirstBoot } = gap;
  const known = findings.options.partial === true;
  const isNote = known || (isFirstBoot && findings.options.lenient === true);
  findings.add(
    'late-start',
    row,
    known ? sentences.knownPart(sequence) : sentences.lateStart(sequence, missing, isFirstBoot),
    { field: 'sequence', ...(isNote ? { severity: 'information' } : {}) },
  );
}

/**
 * Finds the missing sequence numbers of one boot. An unnumbered event between two others accounts
 * for one of them.
 * @param order indexes sorted by sequence number, without duplicates
 */
export function* checkGaps(
  { table }: AuditLog,
  boot: BootRows,
  order: Uint32Array,
  { unnumbered, boots }: StreamRows,
  newestFirst: boolean,
  found: GapCollector,
): Generator<undefined, void, undefined> {
  const gaps: Gap[] = [];
  const isFirstBoot = boot === boots[0];
  // In an ordered log, gaps occur only at jumps.
  for (const at of boot.isAscending ? boot.jumps : order.keys()) {
    if (at % checkedRowsPerStep === 0) yield;
    const index = order[at] ?? 0;
    const previous = order[at - 1] ?? -1;
    const isNext = previous >= 0 && boot.number(index) - boot.number(previous) === 1;
    if (isNext && boot.number(index) < Number.MAX_SAFE_INTEGER) continue;
    const row = boot.row(index);
    const before = previous < 0 ? undefined : boot.row(previous);
    const edge = newestFirst ? table.length : -1;
    const between = countBetween(unnumbered, before ?? edge, row);
    const lowest = before === undefined ? -1n : boot.sequence(previous);
    const missing = boot.sequence(index) - lowest - 1n - BigInt(between);
    if (missing > 0n) gaps.push({ row, previous: before, missing, isFirstBoot });
  }
  found.add({ gaps, looksFiltered: isWidespread(gaps.length, boot.length) });
}

/** Counts the sorted `rows` strictly between two rows, given in either order. */
function countBetween(rows: readonly number[], one: number, other: number): number {
  if (rows.length === 0) return 0;
  return firstAtLeast(rows, Math.max(one, other)) - firstAtLeast(rows, Math.min(one, other) + 1);
}
