/** What a fetch or a cache lacks, in the form that a record takes. */
import type { LeftOutTime } from '../../cluster/record/recordLog';
import { type MsRange, msToUsecs } from '../../log/time/units';
import type { ArchiveReport } from '../../sources/archive/archiveReport';
import type { Lapse } from '../../sources/fetch/lapses';
import { toUsecsRange } from '../../sources/model/timeRange';

export function toLapsedTime({ stream: hsm, gap, lastSequence, ...range }: Lapse): LeftOutTime {
  const inGapUsecs = gap && msToUsecs((gap.from + gap.to) / 2);
  return { cause: 'lapse', hsm, ...toUsecsRange(range), inGapUsecs, lastSequence };
}

export function toUnfetchedTime(stream: string, range: MsRange): LeftOutTime {
  return { cause: 'unfetched', hsm: stream, ...toUsecsRange(range) };
}

export function toCacheEnd(stream: string, readAtMs: number): LeftOutTime {
  return { cause: 'cache-end', hsm: stream, from: msToUsecs(readAtMs), to: Infinity };
}

/** The times whose events were gone before `--cache` could fetch them. */
export function listLostTimes({ lapses, deleted }: ArchiveReport): readonly LeftOutTime[] {
  const deletions = deleted.map(({ stream, lastEventTime, seenAtMs }): LeftOutTime => ({
    cause: 'deleted-stream',
    hsm: stream,
    ...toUsecsRange({ from: lastEventTime, to: seenAtMs }),
  }));
  return [...lapses.map(toLapsedTime), ...deletions];
}
