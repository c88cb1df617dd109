import { getOrAdd } from '../../log/collections/maps';
import type { AuditEvent, AuditField } from '../../log/syntax/auditEvent';
import { OutcomeCode } from '../../log/event/outcome';
import { detailFields, Has } from '../../log/scan/shape';
import type { AuditLog } from '../../log/table/auditLog';
import { fieldLabels } from '../../log/syntax/labels';
import { CutNames } from './cutNames';
import {
  commandKeyOf,
  commonParts,
  optionalParts,
  EventPart,
  partCount,
  type CheckedKind,
  type CheckedKinds,
} from './eventKinds';

/** Events needed to learn what is usual. With fewer, the documented parts are expected. */
const enoughEvents = 8;

/**
 * Finds the rows that lack parts the other events have. Firmware versions print different lines, so
 * the log itself sets the baseline. The last event is decoded too, as the text may end mid-line.
 */
export function findCutEvents(log: AuditLog, kinds: CheckedKinds): readonly number[] {
  const audit = [...kinds.all.values()].filter(({ facts }) => !facts.isCertificate);
  const common = usualParts(audit);
  const detailed = usualDetails(audit);
  const areResponsesWhole = responsesAreWhole(audit);
  const cutNames = new CutNames(audit);
  const cut = new Set<number>();
  const certificates = new Set<number>();
  for (const [number, { facts, parts }] of kinds.all) {
    const details =
      detailed.get(commandKeyOf(facts)) ?? documentedDetails[facts.logType ?? ''] ?? 0;
    const expected = common | (hasNoSender(facts, parts) ? details & ~userLines : details);
    if (facts.isCertificate) certificates.add(number);
    else if ((parts & expected) !== expected) cut.add(number);
    else if (facts.responseFault === 'cut' && areResponsesWhole) cut.add(number);
    else if (cutNames.hasCutName(facts)) cut.add(number);
    else if (lacksKey(facts, parts) && detailed.get(commandKeyOf(facts)) === undefined)
      cut.add(number);
  }
  const rows = kinds
    .rowsOf(cut)
    .concat(kinds.rowsOf(certificates).filter((row) => !log.eventText(row).endsWith('}')));
  const last = log.length - 1;
  if (last >= 0 && !rows.includes(last) && endsEarly(log, last, cutNames)) return [...rows, last];
  return certificates.size === 0 ? rows : [...rows].sort((a, b) => a - b);
}

/**
 * Mandatory labels that no event has, presumably dropped by a tool. In a very short log, each event
 * is reported as cut instead.
 */
export function findMissingLabels(kinds: CheckedKinds): readonly string[] {
  let events = 0;
  let seen = 0;
  for (const { facts, parts, count } of kinds.all.values()) {
    if (facts.isCertificate) continue;
    events += count;
    seen |= parts;
  }
  if (events < enoughEvents) return [];
  return commonLabels.flatMap(([part, label]) => ((seen & part) === 0 ? [label] : []));
}

const commonLabels = [
  [EventPart.time, 'Time'],
  [EventPart.sequence, 'Sequence No'],
  [EventPart.reboot, 'Reboot counter'],
  [EventPart.commandType, 'Command Type(hex)'],
  [EventPart.opcode, 'Opcode'],
  [EventPart.session, 'Session Handle'],
  [EventPart.response, 'Response'],
  [EventPart.logType, 'Log type'],
] as const;

const hasTargetType = Has.detail << detailFields.indexOf('targetUserType');
const userLines = EventPart.user | EventPart.userType;

/** Expected parts by log type, if the log gives no baseline. Key events vary too much to list. */
const documentedDetails: Readonly<Partial<Record<string, number>>> = {
  MGMT_USER_DETAILS_LOG: userLines,
};

/**
 * Whether an event creates the appliance user, and names only that target. Nobody is logged in then.
 * Other commands on users need a login, so the same layout there could hide who sent them.
 */
function hasNoSender({ opcode, has }: CheckedKind['facts'], parts: number): boolean {
  const targetLines = Has.target | hasTargetType;
  const namesOnlyTarget = (parts & userLines) === 0 && (has & targetLines) === targetLines;
  return namesOnlyTarget && opcode === 'CN_CREATE_APPLIANCE_USER';
}

/** Whether a successful key command names no key. Firmware versions differ only in the label they use. */
function lacksKey({ logType, ended }: CheckedKind['facts'], parts: number): boolean {
  const isOnKeys = logType === 'MGMT_KEY_DETAILS_LOG' && ended === OutcomeCode.success;
  return isOnKeys && (parts & (EventPart.privateKey | EventPart.publicKey | EventPart.key)) === 0;
}

/** Whether most responses have text after their code. */
function responsesAreWhole(kinds: readonly CheckedKind[]): boolean {
  let all = 0;
  let cut = 0;
  for (const { facts, parts, count } of kinds) {
    if ((parts & EventPart.response) !== 0) all += count;
    if (facts.responseFault === 'cut') cut += count;
  }
  return cut * 2 < all;
}

/** Counts how often each part occurs. */
class PartCounts {
  events = 0;
  /** Keyed by bit mask; there are few distinct ones. */
  private readonly counts = new Map<number, number>();

  add({ parts, count }: CheckedKind): void {
    this.events += count;
    this.counts.set(parts, (this.counts.get(parts) ?? 0) + count);
  }

  /** The parts present in at least `share` of the events. */
  usual(share: number): number {
    let usual = 0;
    for (let bit = 1; bit < 1 << partCount; bit <<= 1) {
      let events = 0;
      for (const [parts, count] of this.counts) if ((parts & bit) !== 0) events += count;
      if (events >= this.events * share) usual |= bit;
    }
    return usual;
  }
}

/** The common parts that at least half of the audit events have. */
function usualParts(kinds: readonly CheckedKind[]): number {
  const counts = new PartCounts();
  for (const kind of kinds) counts.add(kind);
  return counts.events < enoughEvents ? commonParts : commonParts & counts.usual(0.5);
}

/** By command, the parts that 90% of its events have; undefined if there are too few events. */
function usualDetails(
  kinds: readonly CheckedKind[],
): ReadonlyMap<string | undefined, number | undefined> {
  const seen = new Map<string, PartCounts>();
  for (const kind of kinds) {
    const command = commandKeyOf(kind.facts);
    if (command === undefined) continue;
    const counts = getOrAdd(seen, command, () => new PartCounts());
    counts.add(kind);
  }
  return new Map(
    Array.from(seen, ([command, counts]) => [
      command,
      counts.events < enoughEvents ? undefined : counts.usual(0.9) & ~commonParts & ~optionalParts,
    ]),
  );
}

/** Whether the text ends within the last value of its last event. */
function endsEarly(log: AuditLog, row: number, cutNames: CutNames): boolean {
  const event = log.event(row);
  if (event.kind === 'certificate') return false;
  if (log.content.slice(log.table.end(row)).trim() !== '') return false;
  const rest = event.unparsed.at(-1)?.text.trim();
  if (rest !== undefined) return fieldLabels.some(({ text }) => text.startsWith(rest));
  return isTruncated(event.fields.at(-1), event, cutNames);
}

/** Whether a field's value is truncated. */
function isTruncated(
  field: AuditField | undefined,
  { fields }: AuditEvent,
  cutNames: CutNames,
): boolean {
  switch (field?.form) {
    case 'named':
      return field.code === undefined && !cutNames.areUsuallyBare(field.id);
    case 'number':
      return field.number === undefined;
    case 'time':
      return fields.length > 1 ? field.usecs === undefined : true;
    case 'response':
      return field.verdict === undefined;
    case 'text':
      // A user-added column may be empty.
      return field.value === '' && field.id !== 'unknown';
    case undefined:
      return false;
  }
}
