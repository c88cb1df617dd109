import * as l10n from '@vscode/l10n';
import { Has, type Shape, type ShapeFacts } from '../scan/shape';
import type { EventTable } from './eventTable';
import { tallyOf } from './pieceTally';
import { fieldOf, type AuditEvent } from '../syntax/auditEvent';
import type { TimeFault } from '../event/timeFault';

/** A way in which an event differs from what an HSM prints. */
export type Irregularity =
  /** No opcode. */
  | 'no-command'
  /** No opcode, in the first event of a truncated log. */
  | 'cut-beginning'
  /** No response, and an unrecognised line. */
  | 'unread-result'
  /** Nothing ties the response to the command. */
  | 'loose-lines'
  /** The time cannot be parsed. */
  | 'unread-time'
  /** The time has no seconds. */
  | 'short-time'
  /** `usecs` is truncated, so the date text is used. */
  | 'cut-time'
  /** The date text and `usecs` disagree. `usecs` is used. */
  | 'other-time'
  /** A user name is not valid UTF-8. */
  | 'lost-letters'
  /** Text outside any field. */
  | 'other-text'
  /** The code after a name cannot be parsed. */
  | 'odd-name'
  /** A duplicate label. */
  | 'repeated-label'
  /** An unknown label. */
  | 'other-label';

const timeIrregularities: Readonly<Partial<Record<TimeFault, Irregularity>>> = {
  unread: 'unread-time',
  minute: 'short-time',
  cut: 'cut-time',
  different: 'other-time',
};

export function irregularityOf(facts: ShapeFacts | undefined): Irregularity | undefined {
  if (facts === undefined || facts.isCertificate) return undefined;
  if (!/\w/.test(facts.opcode ?? '')) return 'no-command';
  const { timeFault = 'half' } = facts;
  if (timeIrregularities[timeFault] !== undefined) return timeIrregularities[timeFault];
  const hasResult = facts.responseText !== undefined;
  if (!hasResult && (facts.has & Has.otherLabel) !== 0) return 'unread-result';
  if ((facts.has & Has.otherText) !== 0) return 'other-text';
  if ((facts.has & Has.repeated) !== 0) return 'repeated-label';
  if (facts.bare !== 0 && hasOddName(facts)) return 'odd-name';
  if ((facts.has & Has.otherLabel) !== 0) return 'other-label';
  return hasResult && (facts.has & (Has.sequence | Has.session)) === 0 ? 'loose-lines' : undefined;
}

/** Whether a name includes a code that failed to parse: `CN_CRYPTO_USER (1),`. */
function hasOddName({ commandType, opcode, logType, userType }: ShapeFacts): boolean {
  return [commandType, opcode, logType, userType].some((name) => name?.includes('(') === true);
}

const byShape = new WeakMap<Shape, Irregularity | null>();

/** `irregularityOf`, computed once for each shape. */
function cachedIrregularity(shape: Shape): Irregularity | null {
  let doubt = byShape.get(shape);
  if (doubt === undefined) byShape.set(shape, (doubt = irregularityOf(shape.facts) ?? null));
  return doubt;
}

/** Yields the irregular events of a table, in row order. */
export function* findIrregularEvents(
  table: EventTable,
): Generator<{ readonly row: number; readonly doubt: Irregularity }, void, undefined> {
  for (const { piece, rows, first } of table.parts()) {
    const { garbledNames } = piece.vocabulary;
    const hasAny =
      garbledNames.size > 0 ||
      tallyOf(piece, rows).kinds.some(({ shape }) => cachedIrregularity(shape) !== null);
    for (let at = 0; hasAny && at < rows; at++) {
      const shape = piece.vocabulary.shape(piece.shapes[at] ?? 0);
      const doubt = cachedIrregularity(shape);
      // If `grep` kept the Time lines, they still separate the events.
      const isHarmless = doubt === 'loose-lines' && !Number.isNaN(piece.times[at]);
      if (doubt !== null && !isHarmless) yield { row: first + at, doubt };
      if (garbledNames.size === 0) continue;
      const { user, target } = shape;
      const extras = piece.extrasAt[at] ?? 0;
      if (
        [user, target].some((one) => one >= 0 && garbledNames.has(piece.extras[extras + one] ?? 0))
      )
        yield { row: first + at, doubt: 'lost-letters' };
    }
  }
}

/** `{0}` says which events. */
const messages: Readonly<Record<Irregularity, string>> = {
  'no-command':
    '{0} could not be understood: no command is named there. Lines are missing or were changed; get the log again as the HSM wrote it.',
  'cut-beginning':
    'the first event has lost its beginning, with the command. The log was cut there.',
  'unread-result':
    'a line in {0} has an unknown label, and none is a response. Failures among them are not counted.',
  'loose-lines':
    'no time, sequence number or session ties the lines of {0} together. If grep picked them, a response may belong to another command.',
  'unread-time':
    'the time of {0} could not be read. Its date or its zone may be ambiguous, like 12/03/2026 or CST: write it as 2026-03-12 10:00:00+01:00.',
  'short-time': 'the time of {0} has no seconds.',
  'cut-time': 'usecs is cut off in {0}. The date text is used instead.',
  'other-time': 'the two times differ in {0}. usecs is shown there.',
  'lost-letters':
    'characters in a user name are lost in {0}: they are not UTF-8, and “�” is shown there. Save the file as UTF-8 from where it was written.',
  'other-text': 'text in {0} is not part of any field.',
  'odd-name': 'a name in {0} is followed by other text instead of its number.',
  'repeated-label': 'a line occurs twice in {0}. The first one counts.',
  'other-label': 'a line in {0} has a label that hardly any other event has.',
};

/**
 * A warning about the events in a file that share an irregularity.
 * @param line the one-based line of the first; undefined if the file has no lines
 */
export function irregularityMessage(
  doubt: Irregularity,
  count: number,
  line: number | undefined,
): string {
  const events = count === 1 ? l10n.t('1 event') : l10n.t('{0} events', count);
  const where = line === undefined ? events : l10n.t('{0} (from line {1} on)', events, line);
  return l10n.t(messages[doubt], where);
}

/** The ignored time of an event whose date text and `usecs` disagree. */
export function ignoredTime(event: AuditEvent): string | undefined {
  const time = fieldOf(event, 'time');
  if (time?.textUsecs === undefined || time.usecs === time.textUsecs) return undefined;
  if (time.usecs !== undefined) return time.text;
  return /usecs?:\s*\d+/.exec(time.value)?.[0];
}
