/** Finds the events that the replay could not make sense of. */
import { OutcomeCode } from '../../../log/event/outcome';
import { hsmIdIn } from '../../../log/syntax/hsmId';
import { getOrAdd } from '../../../log/collections/maps';
import { isUnnumberedRow } from '../../../log/ordering/distinctEvents';
import { opcodeByCode } from '../../../log/reference/opcodes';
import { LacksCode, Has, type Shape, type ShapeFacts } from '../../../log/scan/shape';
import type { Steps } from '../../../log/collections/slices';
import { tallyOf } from '../../../log/table/pieceTally';
import type { ClusterRecord } from '../../record/clusterRecord';
import { commandOf, isUnknownOpcode, verbOf } from '../../record/commands';
import { logOf, toEventRef, rowOf, type RecordLog } from '../../record/recordLog';
import { hsmOfRow } from '../../record/replay/bootEvents';
import { dayOf } from '../../series';
import type { Fault } from './faults';

type Defect = Pick<Fault, 'kind' | 'label'>;

/** Whether events are commands: neither certificates, which no HSM writes, nor an HSM's own record of its clock. */
function isCommand({ isCertificate, logType, commandType, opcode = '' }: ShapeFacts): boolean {
  const isClock = logType === 'TIME_INFO_LOG' || commandType === 'TIME_INFO_CMD';
  return !isCertificate && !(isClock && /\w/.test(opcode) && verbOf(opcode) === undefined);
}

/** What keeps the rules from judging the events of a shape. */
function findDefect(facts: ShapeFacts): Defect | undefined {
  const { opcode = '', opcodeCode, commandType, bare, has, ended, responseFault } = facts;
  const hasCodes = commandType !== undefined && (bare & LacksCode.commandType) === 0;
  const isCut = isUnknownOpcode(opcode) && hasCodes && (bare & LacksCode.opcode) !== 0;
  if (!/\w/.test(opcode) || isCut) return { kind: 'no-command', label: 'Opcode' };
  if (ended === OutcomeCode.unknown) return { kind: 'no-result', label: 'Response' };
  if (responseFault === 'contradiction') return { kind: 'contradiction', label: 'Response' };
  const verb = opcodeCode === undefined ? undefined : opcodeByCode(opcodeCode)?.verb;
  if (verb !== undefined && verb !== verbOf(opcode))
    return { kind: 'contradiction', label: 'Opcode' };
  if ((has & Has.repeated) !== 0) return { kind: 'contradiction' };
  const label = findMissingLabel(facts);
  return label === undefined ? undefined : { kind: 'no-name', label };
}

/** Returns the label of the missing line, if a login or a successful command does not name its user or key. */
function findMissingLabel({
  opcode = '',
  logType = '',
  has,
  ended,
}: ShapeFacts): string | undefined {
  const hasUser = (has & (Has.user | Has.target)) !== 0;
  if (commandOf({ opcode }) === 'login') return hasUser ? undefined : 'User Name';
  if (hasUser || verbOf(opcode) === undefined || ended !== OutcomeCode.success) return undefined;
  if ((has & (Has.privateKey | Has.key)) !== 0) return undefined;
  if (logType.includes('USER_DETAILS')) return 'User Name';
  if (logType.includes('KEY_DETAILS') || (has & Has.publicKey) !== 0) return 'Key Handle';
  // The event has lost all that follows its response.
  return logType === '' ? 'Log type' : undefined;
}

/** Counts the faults of a record's events, for each HSM, opcode and day. */
export function* findEventFaults(record: ClusterRecord): Steps<readonly Fault[]> {
  const faults = new Map<string, Fault & { count: number }>();
  const add = (fault: Fault): void => {
    const { kind, label, hsm, opcode, timeUsecs = NaN } = fault;
    const key = [kind, label, hsm, opcode, dayOf(timeUsecs)].join('\n');
    getOrAdd(faults, key, () => ({ ...fault, count: 0 })).count++;
  };
  for (const [logIndex, log] of record.logs.entries()) yield* scanLog(record, log, logIndex, add);
  for (const { name: hsm, renumbered, isMixed, numbers, unnumbered } of record.hsms) {
    for (const { ref: event, timeUsecs } of renumbered)
      add({ kind: 'renumbered', hsm, event, timeUsecs });
    if (isMixed) add({ kind: hsmIdIn(hsm) === hsm ? 'renumbered' : 'mixed-hsms', hsm });
    if (numbers === 'none') add({ kind: 'no-sequence', hsm });
    else
      for (const { ref: event, timeUsecs } of unnumbered.uncounted.flatMap(({ days }) => days))
        add({ kind: 'no-sequence', hsm, event, timeUsecs });
  }
  for (const hsm of findUnreadableHsms(record)) add({ kind: 'unknown-opcodes', hsm });
  return [...faults.values()];
}

/** Reports each event of a log that has a defect or no time. Pieces whose tally shows neither are skipped. */
function* scanLog(
  record: ClusterRecord,
  log: RecordLog,
  logIndex: number,
  add: (fault: Fault) => void,
): Steps<void> {
  /** Has an entry for every shape that is a command, also if it has no defect. */
  const defects = new Map<Shape, Defect | undefined>();
  const { table } = log;
  for (const { piece, rows, first } of table.parts()) {
    const { kinds, times } = tallyOf(piece, rows);
    for (const { shape } of kinds)
      if (!defects.has(shape) && isCommand(shape.facts))
        defects.set(shape, findDefect(shape.facts));
    const hasAny = times.withoutTime > 0 || kinds.some(({ shape }) => defects.get(shape));
    for (let at = 0, row = first; hasAny && at < rows; at++, row++) {
      const shape = piece.vocabulary.shape(piece.shapes[at] ?? 0);
      const isUntimed = Number.isNaN(piece.times[at]) && defects.has(shape);
      if (isUntimed ? row === 0 && isCutHarmless(log, record) : !defects.get(shape)) continue;
      // Another log has the event, with all that this row says.
      if (isUnnumberedRow(table, row) ? log.repeats?.has(row) : log.isCopy) continue;
      const defect = defects.get(shape) ?? { kind: 'no-time', label: 'Time' };
      const timed = table.timedRow(row);
      const time = record.usecsOf(toEventRef(logIndex, timed < 0 ? row + 1 : timed));
      const { opcode } = shape.facts;
      const event = toEventRef(logIndex, row);
      add({ ...defect, hsm: hsmOfRow(log, row), opcode, event, timeUsecs: time || undefined });
    }
    yield;
  }
}

/** Whether a log's cut first event hides nothing: its HSM has no earlier event, or another log spans it. */
function isCutHarmless(log: RecordLog, { hsms, logs }: ClusterRecord): boolean {
  if (log.table.length < 2) return false;
  const [time, hsm] = [log.table.timeUsecs(1), hsmOfRow(log, 1)];
  const spans = (other: RecordLog): boolean =>
    other.table.timeUsecs(0) < time &&
    time <= other.table.timeUsecs(other.table.length - 1) &&
    hsmOfRow(other, 0) === hsm;
  return (
    hsms.some(({ name, firstUsecs }) => name === hsm && time <= firstUsecs) || logs.some(spans)
  );
}

/** Finds the HSMs with only unknown opcodes, to which no rule applies. Unknown ones among known ones are normal. */
function findUnreadableHsms({ logs, events }: ClusterRecord): ReadonlySet<string> {
  const hsms = new Set<string>();
  function* hsmsWith(isUnknown: boolean): Iterable<string> {
    for (const [opcode, list] of events.lists) {
      if (typeof opcode !== 'string' || isUnknownOpcode(opcode) !== isUnknown) continue;
      for (const event of list.values()) {
        const log = logs[logOf(event)];
        if (log !== undefined) yield hsmOfRow(log, rowOf(event));
      }
    }
  }
  for (const hsm of hsmsWith(true)) hsms.add(hsm);
  for (const hsm of hsmsWith(false)) {
    if (hsms.size === 0) break;
    hsms.delete(hsm);
  }
  return hsms;
}
