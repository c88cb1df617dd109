/** Rebuilds faults as earlier versions reported them, so that their reviews and baselines still match. */
import { formerNamings } from '../../../log/search/formerNames';
import { maxPrefixLength, readPrefix } from '../../../log/syntax/linePrefix';
import type { ClusterRecord } from '../../record/clusterRecord';
import { logOf, type RecordLog, rowOf } from '../../record/recordLog';
import type { Fault } from '../activity/faults';

export interface ArchiveFault extends Fault {
  /** The damaged archive in a folder that the file is, or is in. */
  readonly archive?: string;
  /** The undamaged archives that were read with it. */
  readonly soundArchives?: readonly string[];
}

/** The fault as version 0.4.0 reported it. An archive was one fault, and only gzip had damage. */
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

/** A fault under a former name of its HSM. */
export interface RenamedFault extends Fault {
  readonly present?: Fault;
}

/** The lists of faults that earlier versions may have had, under other names of their HSMs. */
export function listRenamedFaults(
  faults: readonly Fault[],
  record: ClusterRecord,
): readonly (readonly RenamedFault[])[] {
  return [...listUnnamedFaults(faults, record), ...listMisnamedFaults(faults, record)];
}

/** The faults as version 0.15.2 had them, if it took words in their events' prefixes for HSMs. */
function listMisnamedFaults(
  faults: readonly Fault[],
  { logs, formerNames }: ClusterRecord,
): readonly (readonly RenamedFault[])[] {
  const renamed = faults.map((present): RenamedFault => {
    const { event, hsm } = present;
    if (hsm === undefined) return present;
    const word =
      event === undefined
        ? formerNames.wordsOf(hsm)[0]
        : findFalseName(logs[logOf(event)], rowOf(event));
    return word === undefined ? present : { ...present, hsm: word, present };
  });
  return renamed.some(({ present }) => present) ? [renamed] : [];
}

/** An event that is read in place, as in an export that was appended to a raw log, still has its prefix. */
function findFalseName(source: RecordLog | undefined, row: number): string | undefined {
  const former = source?.formerOf?.(row);
  if (former !== undefined || source?.log === undefined) return former?.stream;
  const start = source.table.start(row);
  const prefix = readPrefix(source.log.content.slice(start, start + maxPrefixLength), 0);
  return prefix?.stream === undefined ? prefix?.word : undefined;
}

/** The lists of faults that version 0.5.0 may have had, when it did not recognise the ids of their HSMs. */
function listUnnamedFaults(
  faults: readonly Fault[],
  record: ClusterRecord,
): readonly (readonly RenamedFault[])[] {
  const sourceOf = ({ hsm }: Fault) =>
    hsm === undefined ? undefined : record.formerNames.sourcesOf(hsm)[0];
  if (!faults.some(sourceOf)) return [];
  const ownFile = ({ event, file }: Fault) =>
    event === undefined ? file : record.logs[logOf(event)]?.fileName;
  // `undefined` stands for a file that no other file continued: its HSM was named after the file.
  return [...formerNamings, undefined].map((naming) =>
    faults.map((present) => {
      const source = sourceOf(present);
      if (source === undefined) return present;
      // Faults from the reader of a file had no HSM, because only the replay guessed names.
      const hsm =
        present.file === undefined
          ? (naming?.(source, present.hsm ?? '') ?? ownFile(present))
          : undefined;
      return { ...present, hsm, present };
    }),
  );
}
