import { systemClock } from '../../sources/clock';
import { type Absence, type AbsenceRequest, explainAbsence } from '../../sources/noLogs/absence';
import { type Io, printNote } from '../io';

/** Asks why a command has read no event, or none at the start of its period. */
export function findAbsence(request: Omit<AbsenceRequest, 'nowMs'>): Promise<Absence | undefined> {
  return explainAbsence({ ...request, nowMs: systemClock.nowMs() });
}

interface SearchedStreams extends Pick<AbsenceRequest, 'source' | 'cluster' | 'range'> {
  /** Their names; undefined means all. */
  readonly streams: readonly string[] | undefined;
}

/** Like `findAbsence`, after a reading that has seen only its matches. */
export function findAbsenceOfSearch(
  { source, cluster, streams: names, range }: SearchedStreams,
  firstMs: number,
  signal: AbortSignal,
): Promise<Absence | undefined> {
  const streams = names?.map((name) => ({ cluster, name }));
  return findAbsence({ source, cluster, streams, range, firstMs, isPartial: true, signal });
}

export function printAbsence(io: Pick<Io, 'complain'>, absence: Absence | undefined): void {
  if (absence?.sentence !== undefined) printNote(io, absence.sentence);
}
