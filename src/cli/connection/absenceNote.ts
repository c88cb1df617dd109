import { systemClock } from '../../sources/clock';
import { type Absence, type AbsenceRequest, explainAbsence } from '../../sources/noLogs/absence';
import { type Io, printNote } from '../io';

/** Asks why a command has read no event, or none at the start of its period. */
export function findAbsence(request: Omit<AbsenceRequest, 'nowMs'>): Promise<Absence | undefined> {
  return explainAbsence({ ...request, nowMs: systemClock.nowMs() });
}

export function printAbsence(io: Pick<Io, 'complain'>, absence: Absence | undefined): void {
  if (absence?.sentence !== undefined) printNote(io, absence.sentence);
}
