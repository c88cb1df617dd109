import { readPrefix } from '../containers/text/linePrefix';
import { decodeCertificate } from '../event/decodeCertificate';
import { skipBlanks, valueOf, visitLines, type FieldLine } from '../text/fieldLine';
import { LinePlaces } from '../text/linePlaces';
import {
  certificateOutcome,
  responseFault,
  responseOutcome,
  type ResponseFault,
  OutcomeCode,
} from '../event/outcome';
import { timeFault, type TimeFault } from '../event/timeFault';
import type { Segment } from '../text/segments';
import { firstWord } from '../text/filler';
import { userTypeDisagrees } from '../reference/userTypes';
import { Bare, Has, otherRole, type Detail } from './shape';
import { parseNumber, parseHex, parseNamed, parseResponse, parseTime } from '../text/values';

/** The indexed fields of an event; undefined if the event lacks them. */
export interface EventFields extends Partial<Record<Detail, string>> {
  /** The log stream named in the line prefix. */
  stream: string | undefined;
  /** Unix µs. */
  time: bigint | undefined;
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
  /** Bits of `Bare`. */
  bare: number;
  /** A value of `OutcomeCode`. */
  ended: number;
}

function noFields(): EventFields {
  return {
    stream: undefined,
    time: undefined,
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
export function eventFields(text: string, segment: Segment): EventFields {
  const fields = noFields();
  fields.stream = readPrefix(text, skipBlanks(text, segment.start, segment.end))?.stream;
  if (segment.kind === 'certificate') readCertificate(text, segment, fields);
  else readAudit(text, segment, fields);
  return fields;
}

function readAudit(text: string, segment: Segment, fields: EventFields): void {
  const seen = new Set<string>();
  visitLines(text, segment.start, segment.end, (line, start, end) => {
    const id = line?.label?.id;
    if (line === undefined) {
      if (firstWord(text, start, end) < end) fields.odd |= Has.otherText;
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

function readField(text: string, line: FieldLine, fields: EventFields): void {
  const id = line.label?.id;
  const value = (): string => valueOf(text, line);
  switch (id) {
    case 'time': {
      const printed = value();
      const read = parseTime(printed);
      fields.time = read.usecs ?? read.textUsecs;
      fields.timeFault = timeFault(printed, read);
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
      return;
    case 'commandType':
    case 'opcode':
    case 'logType':
    case 'userType': {
      const printed = value();
      const { nameEnd, code } = parseNamed(printed);
      fields[id] = printed.slice(0, nameEnd);
      if (code === undefined) fields.bare |= Bare[id];
      if (id === 'opcode') fields.opcodeCode = code;
      if (id === 'userType' && userTypeDisagrees({ name: fields[id], code })) {
        fields.bare |= otherRole;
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
      fields.responseFault = responseFault(code, verdict, fields.responseText);
      fields.ended = OutcomeCode[responseOutcome(code, verdict)];
      return;
    }
    default:
      return;
  }
}

function readCertificate(text: string, segment: Segment, fields: EventFields): void {
  const event = decodeCertificate(
    text,
    segment,
    new LinePlaces(text, segment.start, { offset: segment.start, line: 0, column: 0 }),
  );
  fields.time = event.timestamp === undefined ? undefined : event.timestamp * 1000n;
  fields.key = event.objectHandle ?? undefined;
  fields.opcode = event.opCode;
  fields.responseText = event.response;
  fields.ended = OutcomeCode[certificateOutcome(event.response)];
}
