import { getOrAdd } from '../../log/collections/maps';
import type { AuditField, FieldId, LogEvent } from '../../log/syntax/auditEvent';
import type { OpcodeCategory } from '../../log/reference/opcode';
import { opcodeByName } from '../../log/reference/opcodes';
import { Has } from '../../log/scan/shape';
import type { AuditLog } from '../../log/table/auditLog';
import { isOtherText } from '../../log/syntax/filler';
import { EventPart, type CheckedKind, type CheckedKinds } from './eventKinds';
import type { LineGroups } from './lineGroups';
import { findRareOptionalLines, type AddedLine } from './optionalLines';

/** Fields that only some log types print. */
const partOfField: Readonly<Partial<Record<FieldId, number>>> = {
  userName: EventPart.user,
  userType: EventPart.userType,
  targetUserName: EventPart.targetUser,
  privateKey: EventPart.privateKey,
  publicKey: EventPart.publicKey,
  key: EventPart.key,
};
const keyParts = EventPart.privateKey | EventPart.publicKey | EventPart.key;
const userParts = EventPart.user | EventPart.userType | EventPart.targetUser;

/** Fields that a log type is not known to print in either generation of the format. */
const foreignParts: Readonly<Partial<Record<string, number>>> = {
  MINIMAL_LOG_ENTRY: keyParts | userParts,
  MGMT_KEY_DETAILS_LOG: userParts,
  MGMT_USER_DETAILS_LOG: keyParts,
};

/** The opcode decides what an event is about, even if its log type suggests otherwise. */
const foreignToCommand: Readonly<Partial<Record<OpcodeCategory, number>>> = {
  key: userParts,
  'key deletion': userParts,
  'key export': userParts,
  'key import': userParts,
  login: keyParts,
  user: keyParts,
};

/** If at least this many events of a log type, and most of them, have such a field, assume different firmware. */
const minFirmwareEvents = 3;

/** About a millisecond of decoding. */
const eventsPerStep = 256;

/**
 * Finds events with an unexpected line: unlabelled text, a rare label, a user in a key command.
 * Only events of suspicious kinds are decoded.
 * @param cuts rows of truncated events, whose partial lines do not count as added
 */
export function* findAddedLines(
  log: AuditLog,
  kinds: CheckedKinds,
  groups: LineGroups,
  cuts: ReadonlySet<number>,
): Generator<undefined, readonly AddedLine[], undefined> {
  const foreign = findForeignParts(kinds);
  const odd = new Set(foreign.keys());
  for (const [number, { facts }] of kinds.all) {
    if ((facts.has & (Has.otherText | Has.otherLabel)) !== 0) odd.add(number);
  }
  const rows = kinds.rowsOf(odd);
  const events = new Map<string, number>();
  for (const [at, row] of rows.entries()) {
    if (at % eventsPerStep === 0) yield;
    for (const label of otherLabels(log.event(row)))
      events.set(label, (events.get(label) ?? 0) + 1);
  }
  const isRare = (label: string): boolean => (events.get(label) ?? 0) * 4 <= log.length;
  const added = [...(yield* findRareOptionalLines(log, kinds, groups))].filter(
    ({ row }) => !cuts.has(row),
  );
  const known = new Set(added.map(({ row }) => row));
  for (const [at, row] of rows.entries()) {
    if (at % eventsPerStep === 0) yield;
    const event = log.event(row);
    if (event.kind === 'certificate' || cuts.has(row) || known.has(row)) continue;
    const parts = foreign.get(kinds.number(row)) ?? 0;
    const isAdded = ({ id, label }: AuditField): boolean =>
      id === 'unknown' ? isRare(label) : ((partOfField[id] ?? 0) & parts) !== 0;
    const field = event.fields.find(isAdded);
    const text =
      event.unparsed.find((line) => isOtherText(line.text))?.text ??
      (field && `${field.label}: ${field.value}`);
    if (text !== undefined) added.push({ row, text });
  }
  return added.sort((one, other) => one.row - other.row);
}

function otherLabels({ fields }: LogEvent): ReadonlySet<string> {
  return new Set(fields.filter(({ id }) => id === 'unknown').map(({ label }) => label));
}

/** By kind number, the parts that are unexpected for the log type and unusual in this log. */
function findForeignParts({ all }: CheckedKinds): ReadonlyMap<number, number> {
  const audit = [...all].filter(([, { facts }]) => !facts.isCertificate);
  const foreignOf = ({ facts: { logType = '', opcode = '' }, parts }: CheckedKind): number => {
    const command = opcodeByName(opcode)?.category;
    const ofCommand = command === undefined ? 0 : (foreignToCommand[command] ?? 0);
    return parts & ((foreignParts[logType] ?? 0) | ofCommand);
  };
  const types = new Map<string | undefined, { all: number; odd: number }>();
  for (const [, kind] of audit) {
    const counted = getOrAdd(types, kind.facts.logType, () => ({ all: 0, odd: 0 }));
    counted.all += kind.count;
    if (foreignOf(kind) !== 0) counted.odd += kind.count;
  }
  const isUsual = ({ facts }: CheckedKind): boolean => {
    const { all = 0, odd = 0 } = types.get(facts.logType) ?? {};
    return odd >= minFirmwareEvents && odd * 2 > all;
  };
  return new Map(
    audit.flatMap(([number, kind]) =>
      foreignOf(kind) === 0 || isUsual(kind) ? [] : [[number, foreignOf(kind)] as const],
    ),
  );
}
