import { readPrefix } from '../syntax/linePrefix';
import { decodeCertificate } from '../event/decodeCertificate';
import { skipBlanks, fieldLineValue, visitLines, type FieldLine } from '../syntax/fieldLine';
import { SpanLocator } from '../syntax/textPositions';
import {
  certificateOutcome,
  findResponseFault,
  responseOutcome,
  type ResponseFault,
  OutcomeCode,
} from '../event/outcome';
import { findTimeFault, type TimeFault } from '../event/timeFault';
import type { Segment } from '../syntax/segments';
import { skipFiller } from '../syntax/filler';
import { userTypeDisagrees } from '../reference/userTypes';
import { LacksCode, Has, roleMismatchBit, roundedHandleBit, type DetailField } from './shape';
import { parseNumber, parseHex, parseNamed, parseResponse, parseTime } from '../syntax/values';
import { msToBigUsecs } from '../time/units';

/** The indexed fields of an event; undefined if the event lacks them. */
export interface IndexedFields extends Partial<Record<DetailField, string>> {
  /** The log stream named in the line prefix. */
  stream: string | undefined;
  timeUsecs: bigint | undefined;
  timeFault: TimeFault | undefined;
  sequence: bigint | undefined;
  rebootCounter: bigint | undefined;
  sessionHandle: bigint | undefined;
  privateKey: bigint | undefined;
  publicKey: bigint | undefined;
  key: bigint | undefined;
  commandType: string | undefined;
  opcode: string | undefined;
  opcodeCode: bigint | undefined;
  logType: string | undefined;
  userType: string | undefined;
  userName: string | undefined;
  targetUserName: string | undefined;
  userId: string | undefined;
  responseCode: bigint | undefined;
  responseFault: ResponseFault | undefined;
  responseText: string | undefined;
  /** `Has` flags for repeated, unlabelled or unknown lines. */
  odd: number;
  /** Bits of `LacksCode`. */
  bare: number;
  /** A value of `OutcomeCode`. */
  ended: number;
}

const exponentForm = /^"?\d(?:[.,]\d+)?E\+?\d+"?$/i;

function noFields(): IndexedFields {
  return {
    stream: undefined,
    timeUsecs: undefined,
    timeFault: undefined,
    sequence: undefined,
    rebootCounter: undefined,
    sessionHandle: undefined,
    privateKey: undefined,
    publicKey: undefined,
    key: undefined,
    commandType: undefined,
    opcode: undefined,
    opcodeCode: undefined,
    logType: undefined,
    userType: undefined,
    userName: undefined,
    targetUserName: undefined,
    userId: undefined,
    responseCode: undefined,
    responseFault: undefined,
    responseText: undefined,
    odd: 0,
    bare: 0,
    ended: OutcomeCode.unknown,
  };
}

/**
 * Parses the indexed fields with the full decoder. If a label repeats, the first one wins, as in
 * `fieldOf`.
 */
export function parseIndexedFields(text: string, segment: Segment): IndexedFields {
  const fields = noFields();
  fields.stream = readPrefix(text, skipBlanks(text, segment.start, segment.end))?.stream;
  if (segment.kind === 'certificate') readCertificate(text, segment, fields);
  else readAudit(text, segment, fields);
  return fields;
}

function readAudit(text: string, segment: Segment, fields: IndexedFields): void {
  const seen = new Set<string>();
  visitLines(text, segment.start, segment.end, (line, start, end) => {
    const id = line?.label?.id;
    if (line === undefined) {
      if (skipFiller(text, start, end) < end) fields.odd |= Has.otherText;
      return;
    }
    if (id === undefined || seen.has(id)) {
      fields.odd |= id === undefined ? Has.otherLabel : Has.repeated;
      return;
    }
    seen.add(id);
    readField(text, line, fields);
  });
}

function readField(text: string, line: FieldLine, fields: IndexedFields): void {
  const id = line.label?.id;
  const value = (): string => fieldLineValue(text, line);
  switch (id) {
    case 'time': {
      const printed = value();
      const read = parseTime(printed);
      fields.timeUsecs = read.usecs ?? read.textUsecs;
      fields.timeFault = findTimeFault(printed, read);
      return;
    }
    case 'sequence':
    case 'rebootCounter':
    case 'sessionHandle':
      fields[id] = parseHex(value());
      return;
    case 'privateKey':
    case 'publicKey':
    case 'key':
      fields[id] = parseNumber(value());
      if (fields[id] === undefined && exponentForm.test(value())) fields.bare |= roundedHandleBit;
      return;
    case 'commandType':
    case 'opcode':
    case 'logType':
    case 'userType': {
      const printed = value();
      const { nameEnd, code } = parseNamed(printed);
      fields[id] = printed.slice(0, nameEnd);
      if (code === undefined) fields.bare |= LacksCode[id];
      if (id === 'opcode') fields.opcodeCode = code;
      if (id === 'userType' && userTypeDisagrees({ name: fields[id], code })) {
        fields.bare |= roleMismatchBit;
      }
      return;
    }
    case 'userName':
    case 'targetUserName':
    case 'userId':
    case 'targetUserType':
    case 'targetUserId':
    case 'operation':
    case 'userIds':
      fields[id] = value();
      return;
    case 'response': {
      const printed = value();
      const { code, verdict, textStart } = parseResponse(printed);
      fields.responseCode = code;
      fields.responseText = printed.slice(textStart);
      fields.responseFault = findResponseFault(code, verdict, fields.responseText);
      fields.ended = OutcomeCode[responseOutcome(code, verdict)];
      return;
    }
    default:
      return;
  }
}

function readCertificate(text: string, segment: Segment, fields: IndexedFields): void {
  const event = decodeCertificate(
    text,
    segment,
    new SpanLocator(text, segment.start, { offset: segment.start, line: 0, column: 0 }),
  );
  fields.timeUsecs = event.timestamp === undefined ? undefined : msToBigUsecs(event.timestamp);
  fields.key = event.objectHandle ?? undefined;
  if (event.fields.some(({ id, value }) => id === 'objectHandle' && exponentForm.test(value)))
    fields.bare |= roundedHandleBit;
  fields.opcode = event.opCode;
  fields.responseText = event.response;
  fields.ended = OutcomeCode[certificateOutcome(event.response)];
}
