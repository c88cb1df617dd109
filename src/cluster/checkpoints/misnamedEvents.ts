/**
 * In an export of over 4 MiB with an id below each event, version 0.16.1 gave one event no HSM, and the next event the
 * HSM of that one. Its checkpoints have a mark: a block of one event without an HSM. Only then is an event compared
 * under another HSM's name, and each block must still match its hash.
 */
import { type CheckpointBoot, type HashedBlock, isInRuns, listKeyRuns } from './checkpoint';
import { DayEvents } from './dayEvents';
import type { BootDays } from './eventsByBoot';
import { selectEvents } from './unnamedEvents';

/** An event in the logs. */
interface FoundEvent {
  readonly boot: BootDays;
  readonly day: number;
  readonly sequence: number;
  readonly usecs: number;
}

/** Returns the blocks of a boot that are such marks. */
export function listMarks({ kind, hsm, blocks }: CheckpointBoot): readonly HashedBlock[] {
  return kind === 'numbered' && hsm === undefined
    ? blocks.filter(({ events }) => events === 1)
    : [];
}

/** Gives the two misread events of each mark the names under which the checkpoint has them. */
export function withMisreadNames(
  present: readonly BootDays[],
  references: readonly CheckpointBoot[],
): readonly BootDays[] {
  const stored = references.filter(({ kind }) => kind === 'numbered');
  let found = present;
  for (const marked of stored)
    for (const mark of listMarks(marked)) {
      const nameless = listEvents(found, marked.rebootCounter, mark).find(
        ({ usecs }) => usecs === mark.from,
      );
      // If the nameless event is gone, any HSM may have written it.
      const holders = stored.filter(({ hsm }) => hsm && hsm === (nameless?.boot.hsm ?? hsm));
      for (const holder of holders) {
        const own = holder.rebootCounter === marked.rebootCounter ? [mark] : [];
        const next = findMisnamed(
          { ...holder, blocks: [...holder.blocks, ...own] },
          mark,
          stored,
          found,
        );
        if (next === undefined) continue;
        found = renameEvent(found, next, holder.hsm);
        if (nameless !== undefined) found = renameEvent(found, nameless, undefined);
        break;
      }
    }
  return found;
}

/**
 * Finds the event of another HSM that a boot of the checkpoint holds. Its block must lack an event, and the event's number
 * must fit that other HSM best. Otherwise an event that somebody has relabelled would pass.
 */
function findMisnamed(
  holder: CheckpointBoot,
  mark: HashedBlock,
  stored: readonly CheckpointBoot[],
  found: readonly BootDays[],
): FoundEvent | undefined {
  const peers = stored.filter(
    ({ hsm, rebootCounter }) => rebootCounter === holder.rebootCounter && hsm && hsm !== holder.hsm,
  );
  for (const block of holder.blocks) {
    // The two events are neighbours, perhaps across midnight.
    if (block === mark || Math.abs(block.day - mark.day) > 1) continue;
    const events = listEvents(found, holder.rebootCounter, block);
    const own = events.filter(({ boot, usecs }) => boot.hsm === holder.hsm && usecs !== mark.from);
    if (own.length >= block.events) continue;
    const taken = new Set(own.map(({ sequence }) => sequence));
    const misnamed = events.find(({ boot, sequence }) => {
      const peer = peers.find(({ hsm }) => hsm === boot.hsm);
      if (peer === undefined || countBlocks(peer, sequence) > 0) return false;
      const others = peers.filter((one) => countBlocks(one, sequence) === 0);
      const fit = countNeighbours(peer, sequence);
      const isTaken = taken.has(sequence) || countBlocks(holder, sequence) > 1;
      return (
        fit > (isTaken ? 0 : countNeighbours(holder, sequence)) &&
        others.every((one) => countNeighbours(one, sequence) <= fit)
      );
    });
    if (misnamed !== undefined) return misnamed;
  }
  return undefined;
}

/** How many blocks of a boot have a sequence number. */
function countBlocks({ blocks }: CheckpointBoot, sequence: number): number {
  return blocks.filter(({ runs }) => isInRuns(runs, sequence)).length;
}

/** How many of the two numbers beside a sequence number a boot has. */
function countNeighbours(boot: CheckpointBoot, sequence: number): number {
  return [sequence - 1, sequence + 1].filter((one) => countBlocks(boot, one) > 0).length;
}

/** The events of all named HSMs with a reboot counter that lie within a block's numbers and times. */
function listEvents(
  found: readonly BootDays[],
  rebootCounter: string | undefined,
  block: HashedBlock,
): readonly FoundEvent[] {
  const { day, from, to } = block;
  return found
    .filter((boot) => boot.kind === 'numbered' && boot.hsm && boot.rebootCounter === rebootCounter)
    .flatMap((boot) => {
      const events = new DayEvents(boot.kind, day, [boot]);
      return listKeyRuns(block)
        .flatMap((run) => events.between(...run))
        .map((row) => ({ boot, day, sequence: events.key(row), usecs: events.timeUsecs(row) }));
    })
    .filter(({ usecs }) => from <= usecs && usecs <= to);
}

/** Moves an event to a boot of its own, with another name. */
function renameEvent(
  found: readonly BootDays[],
  { boot, day, sequence, usecs }: FoundEvent,
  hsm: string | undefined,
): readonly BootDays[] {
  const chunks = boot.days.get(day) ?? [];
  const isMoved = (key: number, time: number): boolean => key === sequence && time === usecs;
  const kept = selectEvents(chunks, (key, time) => !isMoved(key, time));
  return [
    ...found.with(found.indexOf(boot), { ...boot, days: new Map(boot.days).set(day, kept) }),
    { ...boot, hsm, days: new Map([[day, selectEvents(chunks, isMoved)]]) },
  ];
}
