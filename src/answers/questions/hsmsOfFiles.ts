/** Tells the HSMs of several files apart by their reboot counters and by the first byte of their session handles. */
import { getOrAdd } from '../../log/collections/maps';
import { partitionOf } from '../../log/event/sessionHandle';
import { CheckedStream } from './checkedStream';

/** The events that have one reboot counter and one partition. */
interface Boot {
  readonly counter: bigint;
  readonly partition: number;
  readonly files: Set<CheckedStream>;
  lowest: number;
  highest: number;
  fromUsecs: number;
  toUsecs: number;
  hasEndMarker: boolean;
}

/** Every boot is compared with every other, and only damaged logs have more. */
const maxBoots = 1000;

/**
 * Returns one stream for each HSM, and whether any file has events of several.
 * @param areParts whether the files are evidently parts of longer logs, and not unrelated excerpts
 */
export function sortIntoHsms(
  files: readonly CheckedStream[],
  areParts: boolean,
): { readonly hsms: readonly CheckedStream[]; readonly splitsFiles: boolean } | undefined {
  const boots = new Map<string, Boot>();
  const latest = new Map<number, number>();
  const bootsOfRows = files.map((file) => findBoots(file, boots, latest));
  if (boots.size > maxBoots) return undefined;
  const firstBoots = findFirstBoots([...boots.values()], areParts);
  const hsms = new Map<Boot | CheckedStream, CheckedStream>();
  let splitsFiles = false;
  for (const [number, file] of files.entries()) {
    let at = 0;
    let previous: CheckedStream | undefined;
    file.forEachRow((batch, row) => {
      const key = firstBoots.get(bootsOfRows[number]?.[at++]) ?? file;
      const hsm = getOrAdd(hsms, key, () => CheckedStream.combine([], file.run));
      hsm.addRow(batch, row);
      splitsFiles ||= hsm !== (previous ?? hsm);
      previous = hsm;
    });
  }
  return { hsms: [...hsms.values()], splitsFiles };
}

/**
 * Returns the boot of each event of a file, and adds new ones to `boots`. An event without numbers joins its neighbour.
 * @param latest the sequence number that each partition had last, which it updates
 */
function findBoots(
  file: CheckedStream,
  boots: Map<string, Boot>,
  latest: Map<number, number>,
): readonly (Boot | undefined)[] {
  let partition = 0;
  file.forEachRow(({ log }, row) => (partition ||= partitionOf(log.table.exactSession(row) ?? 0)));
  const ofRows: (Boot | undefined)[] = [];
  let boot: Boot | undefined;
  file.forEachRow(({ log: { table } }, row) => {
    const sequence = Number(table.exactSequence(row));
    // An event that is cut before its opcode may have lost digits.
    if (!Number.isNaN(sequence) && table.opcode(row) !== undefined) {
      const isNext = (one: number): boolean => Math.abs(sequence - (latest.get(one) ?? NaN)) === 1;
      // An end marker has no session handle, and belongs to the HSM whose numbers it continues.
      partition =
        partitionOf(table.exactSession(row) ?? 0) ||
        ([partition, ...latest.keys()].find(isNext) ?? partition);
      latest.set(partition, sequence);
      const counter = table.rebootCounter(row) ?? -1n;
      if (boot?.counter !== counter || boot.partition !== partition) {
        boot = getOrAdd(boots, `${counter} ${partition}`, () => createBoot(counter, partition));
        boot.files.add(file);
      }
      addEvent(boot, sequence, table.timeUsecs(row));
      boot.hasEndMarker ||= table.opcode(row) === 'END_MARKER_OPCODE';
    }
    ofRows.push(boot);
  });
  const first = ofRows.findIndex((one) => one !== undefined);
  return ofRows.fill(ofRows[first], 0, first);
}

function createBoot(counter: bigint, partition: number): Boot {
  const spans = { lowest: Infinity, highest: -1, fromUsecs: Infinity, toUsecs: -Infinity };
  return { counter, partition, files: new Set(), hasEndMarker: false, ...spans };
}

function addEvent(boot: Boot, sequence: number, timeUsecs: number): void {
  boot.lowest = Math.min(boot.lowest, sequence);
  boot.highest = Math.max(boot.highest, sequence);
  if (timeUsecs < boot.fromUsecs) boot.fromUsecs = timeUsecs;
  if (timeUsecs > boot.toUsecs) boot.toUsecs = timeUsecs;
}

/** Maps each boot to the first one of its HSM. */
function findFirstBoots(boots: readonly Boot[], areParts: boolean): ReadonlyMap<unknown, Boot> {
  const firstBoots = new Map<Boot, Boot>();
  /** The last boot of each HSM so far. */
  const lasts = new Set<Boot>();
  for (const boot of boots.toSorted((one, other) => one.fromUsecs - other.fromUsecs)) {
    const [before = boot] = [...lasts]
      .filter((last) => continues(boot, last, areParts))
      .sort((one, other) => other.toUsecs - one.toUsecs);
    lasts.delete(before);
    lasts.add(boot);
    firstBoots.set(boot, firstBoots.get(before) ?? boot);
  }
  return firstBoots;
}

/** Whether the HSM that wrote `last` goes on with `boot`. */
function continues(boot: Boot, last: Boot, areParts: boolean): boolean {
  if (boot.fromUsecs < last.toUsecs) return false;
  // The successor of a deleted HSM may have any counter, but it starts at 0x0.
  if (boot.lowest === 0 && (last.hasEndMarker || boot.counter < last.counter)) return false;
  if (boot.counter < last.counter) return areParts && boot.partition === last.partition;
  const isSameLog =
    boot.partition === last.partition ||
    boot.partition === 0 ||
    last.partition === 0 ||
    [...boot.files].some((file) => last.files.has(file));
  if (boot.counter > last.counter) return isSameLog;
  // Otherwise, whoever removes a day could make the rest pass for a new HSM by rewriting its handles.
  return boot.lowest > last.highest && (isSameLog || areParts);
}
