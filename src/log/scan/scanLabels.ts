import type { FieldId } from '../syntax/auditEvent';
import { fieldLabels } from '../syntax/labels';
import type { ScanMemory } from './scanMemory';
import { detailFields } from './shape';

/** Classes of values that the scanner interns. Each is numbered separately. */
export const ValueClass = {
  commandType: 0,
  opcode: 1,
  response: 2,
  logType: 3,
  userType: 4,
  reboot: 5,
  name: 6,
  /** This and `result` belong to certificate events. */
  operation: 7,
  result: 8,
} as const;

/**
 * How the scanner handles a label: action (`for…` in assembly/memory.ts), value class, and bits in
 * the shape key.
 */
interface LabelUse {
  readonly action: number;
  readonly valueClass?: number;
  readonly shift?: number;
  readonly most?: number;
  /** Whether the value varies between events. A memo holds at most one such value. */
  readonly varies?: boolean;
}

const labelUses: Readonly<Partial<Record<FieldId, LabelUse>>> = {
  commandType: { action: 2, valueClass: ValueClass.commandType, shift: 16, most: 0xff },
  opcode: { action: 2, valueClass: ValueClass.opcode, shift: 24, most: 0xfff, varies: true },
  response: { action: 2, valueClass: ValueClass.response, shift: 36, most: 0xfff, varies: true },
  logType: { action: 2, valueClass: ValueClass.logType, shift: 48, most: 0xff, varies: true },
  userType: { action: 2, valueClass: ValueClass.userType, shift: 56, most: 0xff },
  rebootCounter: { action: 3 },
  userName: { action: 4 },
  targetUserName: { action: 5 },
  userId: { action: 6 },
  ...Object.fromEntries(detailFields.map((id, at) => [id, { action: 7 + at }])),
  sequence: { action: 11 },
  sessionHandle: { action: 12 },
  privateKey: { action: 13 },
  publicKey: { action: 14 },
  key: { action: 15 },
  // Not indexed, but they have few enough values to be memoised.
  versionNo: { action: 1 },
  mechanism: { action: 1 },
  mfaEnabled: { action: 1 },
};

const certificateMembers = ['object_handle', 'op_code', 'response', 'attributes', 'timestamp'];

/** Hashes the first six characters of a label. Must match assembly/lines.ts. */
function labelHash(text: string): number {
  let word = 0n;
  for (let index = 5; index >= 0; index--) word = (word << 8n) | BigInt(text.charCodeAt(index));
  return Number(BigInt.asUintN(64, word * 0x9e3779b97f4a7c15n) >> 56n);
}

/** Writes the audit labels and certificate member names into the scanner's memory. */
export function writeLabels(memory: ScanMemory): void {
  const { bytes, words, exports } = memory;
  const { labelSlots, labelRecords, certificateKeys } = exports;
  fieldLabels.forEach(({ text, id }, index) => {
    if (id === 'time') return; // Parsed separately. Its index, 0, means "no label".
    if (text.length < 6) return; // Too short to hash, so its events take the slow path.
    const record = labelRecords.value + 64 * index;
    writeHead(bytes, text, record);
    if (text.length > 16) writeText(bytes, text.slice(-16), record + 32);
    const use = labelUses[id] ?? { action: 0 };
    const { action, valueClass = 0, shift = 0, most = 0, varies = false } = use;
    bytes[record + 48] = text.length;
    bytes[record + 49] = valueClass;
    bytes[record + 50] = shift;
    bytes[record + 51] = varies ? 1 : 0;
    const slot = labelSlots.value + labelHash(text);
    bytes[record + 52] = bytes[slot] ?? 0;
    bytes[slot] = index;
    words[(record + 56) >> 2] = action;
    words[(record + 60) >> 2] = most;
  });
  certificateMembers.forEach((member, index) => {
    const record = certificateKeys.value + 48 * index;
    writeHead(bytes, `"${member}"`, record);
    words[(record + 32) >> 2] = member.length + 2;
  });
}

/** Writes up to 16 characters, followed by a mask of their length. */
function writeHead(bytes: Uint8Array, text: string, at: number): void {
  writeText(bytes, text.slice(0, 16), at);
  bytes.fill(0xff, at + 16, at + 16 + Math.min(text.length, 16));
}

function writeText(bytes: Uint8Array, text: string, at: number): void {
  for (let index = 0; index < text.length; index++) bytes[at + index] = text.charCodeAt(index);
}
