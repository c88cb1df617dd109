/**
 * An event whose HSM's id was not read is in an unnamed boot of the checkpoint, apart from its neighbours. If the logs now
 * name it, it is still compared there. Version 0.16.1 lost the name of one event in each long export.
 */
import { type HashedBlock, isInRuns } from './checkpoint';
import { DayEvents } from './dayEvents';
import type { BootDays, DayChunk } from './eventsByBoot';

/**
 * Splits off the events of a named boot that only the checkpoint's unnamed boot has, unless another log may hold them.
 * @param unnamed the blocks of the unnamed boot with the same reboot counter
 * @param own the blocks of the boot itself
 * @param peers the boots of the logs with that counter: how many there are, and those that the checkpoint does not name
 */
export function splitOffUnnamed(
  boot: BootDays,
  unnamed: readonly HashedBlock[],
  own: readonly HashedBlock[],
  peers: { readonly count: number; readonly unnamed: readonly BootDays[] },
): readonly BootDays[] {
  // Each HSM lost single events, so a run has at most one for each. A longer one is from a log without names.
  const lost = unnamed.map((block) => ({
    ...block,
    runs: block.runs.filter(([first, last]) => last - first < peers.count),
  }));
  const kept: BootDays = { ...boot, days: new Map(boot.days) };
  const moved: BootDays = { ...boot, hsm: undefined, days: new Map() };
  for (const day of new Set(unnamed.map((block) => block.day))) {
    const chunks = boot.days.get(day) ?? [];
    const [isLost, isOwn] = [createCoverTest(lost, day), createCoverTest(own, day)];
    const stillUnnamed = new DayEvents(boot.kind, day, peers.unnamed);
    const isMoved: EventTest = (key, usecs) =>
      isLost(key, usecs) && !isOwn(key, usecs) && stillUnnamed.between(key, key).length === 0;
    const split = selectEvents(chunks, isMoved);
    if (split.length === 0) continue;
    moved.days.set(day, split);
    kept.days.set(
      day,
      selectEvents(chunks, (key, usecs) => !isMoved(key, usecs)),
    );
  }
  return moved.days.size === 0 ? [boot] : [kept, moved];
}

type EventTest = (key: number, usecs: number) => boolean;

function createCoverTest(blocks: readonly HashedBlock[], day: number): EventTest {
  const ofDay = blocks.filter((block) => block.day === day);
  return (key, usecs) =>
    ofDay.some((one) => one.from <= usecs && usecs <= one.to && isInRuns(one.runs, key));
}

export function selectEvents(chunks: readonly DayChunk[], isWanted: EventTest): DayChunk[] {
  return chunks.flatMap(({ text, numbers, offsets }) => {
    const isKept = (_: number, at: number): boolean => {
      const first = at - (at % 2);
      return isWanted(numbers[first] ?? NaN, numbers[first + 1] ?? NaN);
    };
    const chunk = { text, numbers: numbers.filter(isKept), offsets: offsets.filter(isKept) };
    return chunk.numbers.length === 0 ? [] : chunk;
  });
}
