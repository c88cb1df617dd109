import * as l10n from '@vscode/l10n';
import { ownRecord } from '../subjects/ownRecord';
import { outcomeOf } from '../../log/event/outcome';
import { fieldFacts } from '../../log/reference/fields';
import { fieldOf, type AuditEvent, type NumberField } from '../../log/event/auditEvent';
import type { AuditLog } from '../../log/table/auditLog';
import { printable, quoted } from '../../log/text/printable';
import { opcodeByName } from '../../log/reference/opcodes';
import { HsmStarts } from '../subjects/hsmStarts';
import { loginOfSession } from '../subjects/relations';
import { type ValueWords, formatEventPlace } from '../../log/reference/description';
import { nearestRows } from '../subjects/subjectRows';
import type { LogRow } from './logRow';
import { formatHex } from '../../log/text/exactNumber';

/** Explains a session handle, with its inferred login if the log has one. */
export function describeSession(
  { number = 0n }: Pick<NumberField, 'number'>,
  place?: LogRow,
): ValueWords {
  const handle = formatHex(number);
  const meaning = l10n.t(fieldFacts.sessionHandle.meaning, handle);
  if (place === undefined) return { sentences: [meaning] };
  const { log, row } = place;
  const login = loginOfSession(log, row);
  if (login === undefined) {
    const why =
      ownRecord(log).sessionOf(0, row) === undefined
        ? unknownSessionMessage()
        : l10n.t('This log has no login for it.');
    return { sentences: [`${meaning} ${why}`] };
  }
  const user = quoted(log.table.user(login) ?? '');
  if (login === row)
    return { sentences: [l10n.t('User {0} logged in on session {1}.', user, handle)] };
  return {
    sentences: [
      l10n.t(
        'Session {0} probably belongs to user {1}, who was the last to log in on its client connection.',
        handle,
        user,
      ),
    ],
    facts: [[l10n.t('Login (inferred)'), formatEventPlace(log, login)]],
  };
}

/** Explains why the events of a session cannot be identified. */
export function unknownSessionMessage(): string {
  return l10n.t(
    'The user of this session cannot be determined: the log mixes several HSMs or is incomplete, and does not say which HSM wrote which event. Open the log of each HSM separately.',
  );
}

/** Further events on the key are only counted. */
const maxListed = 8;

/** Says which key of its event a handle is, and lists the other events on that key. */
export function describeKey(field: NumberField, event: AuditEvent, place?: LogRow): ValueWords {
  const { number = 0n } = field;
  if (number === 0n)
    return { sentences: [l10n.t('This event does not use the field: 0 means no key.')] };
  const inHex = [l10n.t('Hex'), formatHex(number)] as const;
  if (place === undefined) return { sentences: [keyRole(field, event)], facts: [inHex] };
  const { log, row } = place;
  const others = log.lookups.onKey(number).filter((other) => other !== row);
  return {
    sentences: [`${keyRole(field, event)} ${otherEvents(others.length, log, row)}`],
    facts: [
      ...nearestRows(Array.from(others), row, maxListed).map(
        (other) => [formatOpcode(log, other), formatEventPlace(log, other)] as const,
      ),
      inHex,
    ],
  };
}

/** The keys that an event names, in the order of its lines. */
export function keysOf(event: AuditEvent): readonly NumberField[] {
  return (['privateKey', 'publicKey', 'key'] as const)
    .flatMap((id) => fieldOf(event, id) ?? [])
    .filter(({ number = 0n }) => number !== 0n);
}

/** `7 or 6`, if `Key Handle` differs from the older lines. No source says which is meant. */
export function eitherKey(event: AuditEvent): string | undefined {
  const handles = keysOf(event).map(({ number }) => String(number));
  const key = fieldOf(event, 'key')?.number ? handles.pop() : undefined;
  if (key === undefined || handles.length === 0 || handles.includes(key)) return undefined;
  return l10n.t('{0} or {1}', handles.join('/'), key);
}

function keyRole({ id, number }: NumberField, event: AuditEvent): string {
  const handle = String(number);
  const either = eitherKey(event);
  if (either !== undefined)
    return l10n.t('The command was on key {0}: no source says which.', either);
  const outcome = outcomeOf(event);
  if (outcome === 'failure') return l10n.t('The command failed for key {0}.', handle);
  const opcode = opcodeByName(fieldOf(event, 'opcode')?.name ?? '');
  const main = keysOf(event)[0]?.number === number ? opcode?.key : undefined;
  const role = id === 'publicKey' ? (opcode?.publicKey ?? main) : main;
  return role !== undefined && outcome === 'success'
    ? l10n.t('Key {0} is {1}.', handle, l10n.t(role))
    : l10n.t(fieldFacts[id].meaning, handle);
}

function otherEvents(count: number, log: AuditLog, row: number): string {
  if (count === 0) return l10n.t('No other event in this log names it.');
  const starts = log.lookups.once(
    'hsmStarts',
    () => new HsmStarts(log.table, log.lookups.starts()),
  );
  if (!starts.isOfOneHsm(row))
    return l10n.t(
      'Other events with this handle: {0}. They may not all be on the same key, because the log does not say which HSM wrote which.',
      count,
    );
  if (count === 1) return l10n.t('1 other event names it:');
  return count > maxListed
    ? l10n.t('{0} other events name it. These are the nearest {1}:', count, maxListed)
    : l10n.t('{0} other events name it:', count);
}

function formatOpcode(log: AuditLog, row: number): string {
  const name = log.table.opcode(row);
  return name === undefined ? '-' : (opcodeByName(name)?.short ?? printable(name, 64));
}
