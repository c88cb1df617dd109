import { isUnnumberedRow } from '../../../log/ordering/distinctEvents';
import { maxLateUsecs, type RecordLog } from '../recordLog';

/**
 * Finds the boot of events that have neither a sequence number nor a reboot counter. They belong to a boot if, in their
 * file and in time, they lie between two of its numbers.
 */
export class BootAnchors {
  /** By row: its anchor plus one, or 0 if that is not known yet. */
  private anchors: Uint32Array | undefined;

  constructor(private readonly log: RecordLog) {}

  /** The row whose boot an event has: its own, or that of a number beside it. */
  anchorOf(row: number): number {
    const { table } = this.log;
    if (!this.lacksBoot(row)) return row;
    if (this.anchors?.length !== table.length) this.anchors = new Uint32Array(table.length);
    if (this.anchors[row] === 0) this.settleRun(row, this.anchors);
    return (this.anchors[row] ?? 0) - 1;
  }

  private lacksBoot(row: number): boolean {
    const { table } = this.log;
    return table.rebootCounter(row) === undefined && isUnnumberedRow(table, row);
  }

  /** Sets the anchors of all such events between the two numbers of an HSM around a row. */
  private settleRun(row: number, anchors: Uint32Array): void {
    const { table, streamOf } = this.log;
    const streamAt = (at: number): string | undefined => streamOf?.(at) ?? table.stream(at);
    const stream = streamAt(row);
    const run = [row];
    const findNumber = (step: number): number | undefined => {
      for (let at = row + step; at >= 0 && at < table.length; at += step) {
        if (streamAt(at) !== stream) continue;
        if (table.exactSequence(at) !== undefined) return at;
        if (this.lacksBoot(at)) run.push(at);
      }
      return undefined;
    };
    const [before, after] = [findNumber(-1), findNumber(1)];
    for (const at of run) anchors[at] = at + 1;
    if (before === undefined || after === undefined) return;
    if (table.bootKey(before) !== table.bootKey(after)) return;
    const times = [table.timeUsecs(before), table.timeUsecs(after)];
    const [from, to] = [Math.min(...times) - maxLateUsecs, Math.max(...times) + maxLateUsecs];
    for (const at of run)
      if (table.timeUsecs(at) >= from && table.timeUsecs(at) <= to) anchors[at] = before + 1;
  }
}
