import {
  type AuditEvent,
  type AuditField,
  type CertificateEvent,
  type FieldId,
  type LogEvent,
} from '../syntax/auditEvent';
import { eventUsecs } from '../event/eventTime';
import { isoMicroseconds } from '../time/moments';
import { responseOutcome } from '../event/outcome';
import { opcodeByName } from '../reference/opcodes';
import { formatHex } from '../text/exactNumber';
import {
  certificateRemainder,
  EventRemainder,
  isExactNumber,
  isStandardField,
} from './eventRemainder';
import type { EventName, SenderView } from '../table/sender';
import { type EventOrigin, sourceObject } from './exportedEvent';
import { indentedJson, jsonString } from './jsonText';

/**
 * Formats an event as one line of JSON, without a newline. Keys have a fixed order and are omitted
 * if the event lacks the field.
 * @param text the text that the event's spans refer to
 */
export function formatNdjsonEvent(event: LogEvent, text: string, origin: EventOrigin): string {
  return jsonString(eventObject(event, text, origin));
}

/** Like `formatNdjsonEvent`, pretty-printed. */
export function formatEventJson(event: LogEvent, text: string, origin: EventOrigin): string {
  return indentedJson(eventObject(event, text, origin));
}

/**
 * The format is public (docs/output.md), so any change that could break a consumer needs a
 * new version. Version 2 adds `who`.
 */
function eventObject(
  event: LogEvent,
  text: string,
  { cluster, stream, source, who }: EventOrigin,
): object {
  const { members, remainder } =
    event.kind === 'audit' ? new AuditMembers(event, text) : certificateMembers(event, text);
  const time = isoMicroseconds(eventUsecs(event));
  const { other, unparsed, warnings } = remainder;
  // Spreading the members is slower.
  return Object.assign(
    { v: who === undefined ? 1 : 2, kind: event.kind, cluster, stream, time },
    members,
    { other, unparsed, warnings, source: sourceObject(source) },
    who && senderObject(who),
  );
}

/** The members that version 2 appends, without braces. */
export function formatSenderMembers(who: SenderView): string {
  return jsonString(senderObject(who)).slice(1, -1);
}

/** Unknown values are null. */
function senderObject({ name, sure, login, copyOf }: SenderView): object {
  return { by: { name: name ?? null, sure, login: eventName(login) }, copyOf: eventName(copyOf) };
}

function eventName(event: EventName | undefined): object | null {
  if (event === undefined) return null;
  const { stream = null, rebootCounter = null, sequence = null } = event;
  return { stream, rebootCounter, sequence };
}

/** An event's own members, and what has no key among them. */
interface Members {
  readonly members: object;
  readonly remainder: EventRemainder;
}

/** Maps an audit event's fields to JSON members. */
class AuditMembers implements Members {
  readonly members: object;
  readonly remainder: EventRemainder;
  private readonly fields: Partial<Record<FieldId, AuditField>> = {};

  constructor(event: AuditEvent, text: string) {
    this.remainder = new EventRemainder(text);
    for (const field of event.fields) {
      const { id } = field;
      if (!isStandardField(id)) this.remainder.addOther(field);
      else if (this.fields[id] === undefined) this.fields[id] = field;
      else this.remainder.addRepeated(field);
    }
    this.remainder.addUnparsed(event);
    const user = this.user('userName', 'userType', 'userId');
    const targetUser = this.user('targetUserName', 'targetUserType', 'targetUserId');
    const time = this.field('time');
    this.members = {
      timeUsecs: time?.form === 'time' ? time.usecs?.toString() : undefined,
      sequence: this.printed('sequence'),
      rebootCounter: this.printed('rebootCounter'),
      commandType: this.named('commandType', formatHex),
      opcode: this.opcode(),
      sessionHandle: this.printed('sessionHandle'),
      response: this.response(),
      logType: this.named('logType', numberCode),
      user,
      targetUser,
      keys: unlessEmpty({
        private: this.handle('privateKey'),
        public: this.handle('publicKey'),
        key: this.handle('key'),
      }),
    };
  }

  /** Gets a field, and adds to the remainder whatever its JSON member cannot hold. */
  private field(id: FieldId): AuditField | undefined {
    const field = this.fields[id];
    if (field !== undefined) this.remainder.checkField(field);
    return field;
  }

  /** A number as it is printed. */
  private printed(id: FieldId): string | undefined {
    const field = this.field(id);
    return field?.form === 'number' && field.number !== undefined ? field.value : undefined;
  }

  /** A key handle in decimal, however it is printed. */
  private handle(id: FieldId): string | undefined {
    const printed = this.printed(id);
    return printed?.startsWith('0x') === true ? BigInt(printed).toString() : printed;
  }

  private named(id: FieldId, codeOf: (code: bigint | undefined) => unknown): Named | undefined {
    const field = this.field(id);
    return field?.form === 'named' ? { name: field.name, code: codeOf(field.code) } : undefined;
  }

  private opcode(): object | undefined {
    const opcode = this.named('opcode', formatHex);
    return (
      opcode && {
        name: opcode.name,
        code: opcode.code,
        known: opcodeByName(opcode.name) !== undefined,
      }
    );
  }

  private response(): object | undefined {
    const field = this.field('response');
    if (field?.form !== 'response') return undefined;
    const { code, codeSpan, verdict, value } = field;
    const outcome = responseOutcome(code, verdict);
    return {
      code: numberCode(code),
      text: value.slice(codeSpan?.length).replace(/^[ \t]*:[ \t]*/, ''),
      success: outcome === 'unknown' ? undefined : outcome === 'success',
    };
  }

  private user(name: FieldId, type: FieldId, id: FieldId): object | undefined {
    return unlessEmpty({
      name: this.fields[name]?.value,
      type: this.named(type, numberCode),
      id: this.fields[id]?.value,
    });
  }
}

interface Named {
  readonly name: string;
  readonly code: unknown;
}

function unlessEmpty(members: object): object | undefined {
  return Object.values(members).some((value) => value !== undefined) ? members : undefined;
}

/** Returns undefined if a JSON number would lose precision. */
function numberCode(code: bigint | undefined): number | undefined {
  return code !== undefined && isExactNumber(code) ? Number(code) : undefined;
}

function certificateMembers(event: CertificateEvent, text: string): Members {
  const { timestamp, objectHandle, opCode, response, attributes } = event;
  const members = {
    timeMs: timestamp?.toString(),
    objectHandle: objectHandle === null ? null : objectHandle?.toString(),
    opCode,
    response,
    attributes,
  };
  return { members, remainder: certificateRemainder(event, text) };
}
