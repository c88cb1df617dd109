import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../log/collections/maps';
import type { AuditLog } from '../../log/table/auditLog';
import type { EventTable } from '../../log/table/eventTable';
import { printable, quoted } from '../../log/text/printable';
import { opcodeByCode, opcodeByName, opcodeDisagrees } from '../../log/reference/opcodes';
import { findAddedLines } from './addedLines';
import { findCutEvents, findMissingLabels } from './cutEvents';
import { Has, roleMismatchBit, roundedHandleBit } from '../../log/scan/shape';
import { EventPart, type CheckedKinds } from './eventKinds';
import type { CheckFindings } from './checkFindings';
import { LineGroups } from './lineGroups';
import type { AddedLine } from './optionalLines';
import { findShortEvents } from './shortEvents';
import type { StreamRows } from './streamRows';
import { formatHex } from '../../log/text/exactNumber';

/** Checks that each event is complete, self-consistent and in line with the reference tables. */
export function* checkContents(
  log: AuditLog,
  kinds: CheckedKinds,
  streams: readonly StreamRows[],
  findings: CheckFindings,
): Generator<undefined, void, undefined> {
  const joined = checkTimes(kinds, findings);
  checkOpcodes(kinds, findings);
  checkResponses(kinds, findings);
  checkRoles(kinds, findings);
  checkHandles(kinds, findings);
  yield;
  const groups = yield* LineGroups.build(log.table, kinds);
  const short = yield* findShortEvents(log, kinds, groups);
  const cuts = checkCuts(log, kinds, [...joined, ...short], findings);
  yield;
  checkAdditions(yield* findAddedLines(log, kinds, groups, cuts), findings);
  checkEnds(log, kinds, streams, findings);
}

/** @returns the rows whose `Time` line lost its newline and swallowed the next line */
function checkTimes(kinds: CheckedKinds, findings: CheckFindings): readonly number[] {
  const faults = {
    different: new Set<number>(),
    half: new Set<number>(),
    joined: new Set<number>(),
  };
  let timedRows = 0;
  for (const [number, { facts, parts, count }] of kinds.all) {
    // If the event ends after its time, usecs may be truncated.
    if ((parts & EventPart.time) === 0 || parts === EventPart.time) continue;
    timedRows += count;
    const { timeFault } = facts;
    if (timeFault === 'different' || timeFault === 'joined') faults[timeFault].add(number);
    else if (timeFault !== undefined) faults.half.add(number);
  }
  const joined = kinds.rowsOf(faults.joined);
  const halves = kinds.rowsOf(faults.half);
  findings.addEach(
    'time-mismatch',
    kinds.rowsOf(faults.different),
    'The date text and usecs disagree. usecs is the one that counts; as far as is known an HSM prints both from one clock, so most likely one of them was changed.',
    'The date text and usecs disagree in {0} events. That is too many for individual edits: something rewrote the log, into another time zone for example.',
    { field: 'time' },
  );
  // If every event is like this, a tool rewrote the log or the firmware differs.
  if (halves.length === timedRows) return joined;
  findings.addEach(
    'time-mismatch',
    halves,
    'Only one of the two times of this event can be read, so they cannot be compared. An HSM prints both; the other one was damaged or removed.',
    'Only one of the two times of {0} events can be read, so they cannot be compared. An HSM prints both; this many were more likely changed by a tool than by hand.',
    { field: 'time' },
  );
  return joined;
}

/** An opcode is looked up once, however many events print it. */
function checkOpcodes(kinds: CheckedKinds, findings: CheckFindings): void {
  const wrong = new Map<string, { readonly opcode: Opcode; readonly rows: number[] }>();
  const rowsByKind = new Map<number, number[]>();
  for (const [number, { facts }] of kinds.all) {
    const { isCertificate, opcode: name, opcodeCode: code } = facts;
    if (isCertificate || name === undefined || code === undefined) continue;
    if (!opcodeDisagrees({ name, code })) continue;
    const { rows } = getOrAdd(wrong, `${code} ${name}`, () => ({
      opcode: { name, code },
      rows: [],
    }));
    rowsByKind.set(number, rows);
  }
  for (const row of kinds.rowsOf(new Set(rowsByKind.keys())))
    rowsByKind.get(kinds.number(row))?.push(row);
  for (const { opcode, rows } of wrong.values()) {
    const sentence = describeMismatch(opcode, rows.length);
    findings.add('opcode-mismatch', rows[0] ?? 0, sentence, { field: 'opcode', covers: { rows } });
  }
}

interface Opcode {
  readonly name: string;
  readonly code: bigint;
}

function describeMismatch({ name, code }: Opcode, count: number): string {
  const expected = opcodeByName(name)?.code;
  const values = [printable(name, 60), formatHex(code), count] as const;
  if (name === '') {
    return l10n.t(
      'An opcode has no name; its number {0} is published as that of {1} (events affected: {2}). The name was lost or removed.',
      formatHex(code),
      opcodeByCode(code)?.name ?? '',
      count,
    );
  }
  return expected === undefined
    ? l10n.t(
        'The number {1} of {0} is published as that of {3} (events affected: {2}). Firmware may have changed, or the name or number was edited.',
        ...values,
        opcodeByCode(code)?.name ?? '',
      )
    : l10n.t(
        '{0} is printed with {1}, but is published with {3} (events affected: {2}). Firmware may have changed, or the name or number was edited.',
        ...values,
        formatHex(expected),
      );
}

function checkResponses(kinds: CheckedKinds, findings: CheckFindings): void {
  findings.addEach(
    'response-mismatch',
    kinds.rowsWhere(({ responseFault }) => responseFault === 'other-number'),
    'The text of this response is published with a different number. Firmware may have changed, or one of the two was edited.',
    'In {0} events the response text is published with a different number. That is too many for individual edits: firmware may have changed.',
    { field: 'response' },
  );
  findings.addEach(
    'response-mismatch',
    kinds.rowsWhere(({ responseFault }) => responseFault === 'contradiction'),
    'The number and text of this response disagree on whether the command succeeded. As far as is known an HSM prints both from one result, so most likely one of them was changed.',
    'The response number and text contradict each other in {0} events. That is too many for individual edits: a tool or firmware version writes them this way.',
    { field: 'response' },
  );
}

function checkRoles(kinds: CheckedKinds, findings: CheckFindings): void {
  findings.addEach(
    'role-mismatch',
    kinds.rowsWhere(({ bare }) => (bare & roleMismatchBit) !== 0),
    'The name and number of this user type are published for different roles. One of them was changed, or the firmware is newer.',
    'The name and number of the user type are published for different roles in {0} events. That is too many for individual edits: firmware may have changed.',
    { field: 'userType' },
  );
}

function checkHandles(kinds: CheckedKinds, findings: CheckFindings): void {
  findings.addEach(
    'rounded-handle',
    kinds.rowsWhere(({ bare }) => (bare & roundedHandleBit) !== 0),
    'A spreadsheet rounds long numbers like this, so the last digits of this handle are lost. Use the original log.',
    'A spreadsheet rounds long numbers like this, so the last digits of the handles in {0} events are lost. Use the original log.',
  );
}

/**
 * @param others incomplete rows that cannot be detected from their kind
 * @returns all incomplete rows
 */
function checkCuts(
  log: AuditLog,
  kinds: CheckedKinds,
  others: readonly number[],
  findings: CheckFindings,
): ReadonlySet<number> {
  findings.addEach(
    'cut-event',
    kinds.rowsWhere(({ has }) => (has & Has.repeated) !== 0),
    'A label occurs twice in one event. Either the first lines of the next event were lost, merging the two, or a line was added.',
    'A label occurs twice in each of {0} events. This many were more likely written that way by a tool than changed by hand.',
  );
  const missing = findMissingLabels(kinds);
  if (missing.length > 0) {
    findings.add(
      'cut-event',
      0,
      l10n.t(
        'No event here has these lines, which an HSM prints in each: {0}. A tool has left them out, so nothing that depends on them can be checked.',
        missing.join(', '),
      ),
      { covers: 'stream' },
    );
  }
  const cuts = [...new Set([...findCutEvents(log, kinds), ...others])].sort((a, b) => a - b);
  const atStart = (row: number): boolean =>
    row === 0 && ((kinds.all.get(kinds.number(row))?.parts ?? 0) & EventPart.time) === 0;
  findings.addEach(
    'cut-event',
    cuts,
    (row) =>
      atStart(row)
        ? l10n.t(
            'The first event here lacks its beginning. The text was cut or edited here: copy or export it again, from the event’s Time line.',
          )
        : row === log.length - 1
          ? l10n.t(
              'The last event here is incomplete. A copy or download may have ended early, or the log is still being written.',
            )
          : l10n.t(
              'This event is incomplete: a line that the others have is missing or truncated. The text was cut or edited here.',
            ),
    '{0} events are incomplete: lines that the others have are missing or truncated. This many were more likely left out by a tool than cut by hand.',
  );
  return new Set(cuts);
}

function checkAdditions(added: readonly AddedLine[], findings: CheckFindings): void {
  findings.addEach(
    'added-line',
    added.map(({ row }) => row),
    (_, at) =>
      l10n.t(
        'No event of this command has the line {0}. Either it was added, or newer firmware prints it.',
        quoted(added[at]?.text ?? '', 96),
      ),
    '{0} events have lines that no event of their command has. This many were more likely written by a tool than added by hand.',
  );
}

const endMarker = 'END_MARKER_OPCODE';

function checkEnds(
  { table }: AuditLog,
  kinds: CheckedKinds,
  streams: readonly StreamRows[],
  findings: CheckFindings,
): void {
  const ends = kinds.rowsWhere(({ opcode }) => opcode === endMarker);
  if (ends.length === 0) return;
  const lastOf = new Map(streams.map((one) => [one.stream, lastRow(one)]));
  const [first, ...others] = streams;
  for (const row of ends) {
    const last = lastOf.get(others.length === 0 ? first?.stream : table.stream(row));
    if (last === undefined || !isLater(table, last, row)) {
      const sentence = l10n.t(
        'The log of this HSM ends here. It is normal for an HSM that was deleted; CloudTrail (DeleteHsm) shows whether it was deleted or failed.',
      );
      findings.add('end-marker', row, sentence, { field: 'opcode' });
    } else {
      const sentence = l10n.t(
        'Events with a higher number follow this end marker. An HSM is not expected to continue after it. Check whether several logs were joined.',
      );
      findings.add('events-after-end', row, sentence, { field: 'opcode', related: last });
    }
  }
}

/** The row of a stream's latest event, by reboot counter and number. */
function lastRow({ boots }: StreamRows): number | undefined {
  const boot = boots.at(-1);
  return boot?.row(boot.last);
}

function isLater(table: EventTable, one: number, other: number): boolean {
  const counter = table.rebootCounter(one) ?? 0n;
  const otherCounter = table.rebootCounter(other) ?? 0n;
  if (counter !== otherCounter) return counter > otherCounter;
  return (table.sequence(one) ?? -1n) > (table.sequence(other) ?? -1n);
}
