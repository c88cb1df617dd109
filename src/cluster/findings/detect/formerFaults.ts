/** Version 0.4.0 read no archives: each one in a folder was a single fault, by which its reviews know it. */
import type { Fault } from '../activity/faults';

export interface ArchiveFault extends Fault {
  /** The damaged archive in a folder that the file is, or is in. */
  readonly archive?: string;
  /** The sound archives that were read with it. */
  readonly soundArchives?: readonly string[];
}

/** The fault as version 0.4.0 reported it. It saw damage only in gzip. */
export function toFormerFault(fault: ArchiveFault): Fault {
  const { archive: file } = fault;
  if (file === undefined) return fault;
  return { kind: /gz$/i.test(file) ? 'damaged-file' : 'unknown-file', file };
}

/**
 * The lists of faults that version 0.4.0 may have had: with the sound archives, or from before they came.
 * There are none if no archive is damaged.
 */
export function listFormerFaults(faults: readonly ArchiveFault[]): readonly (readonly Fault[])[] {
  const { soundArchives } = faults.find(({ archive }) => archive !== undefined) ?? {};
  if (soundArchives === undefined) return [];
  const byArchive = new Map(faults.map((one) => [one.archive ?? one, toFormerFault(one)]));
  const sound = soundArchives.map((file): Fault => ({ kind: 'unknown-file', file }));
  return [[...byArchive.values()], [...byArchive.values(), ...sound]];
}
