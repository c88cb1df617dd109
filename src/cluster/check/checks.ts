import * as l10n from '@vscode/l10n';
import type { Description } from '../../log/reference/description';
import { interpretingPage, opcodePage } from '../../log/reference/userGuide';
import { freezeRows } from '../../log/reference/table';

/** `information` is no reason to doubt a log. */
export type Severity = 'error' | 'warning' | 'information';

/** The codes are public and stable; docs/checks.md explains each. */
export type CheckCode = (typeof checks)[number]['code'];

export interface Check<Code = CheckCode> {
  readonly code: Code;
  /** The default; `CheckOptions` may lower it. */
  readonly severity: Severity;
  /** A few words. Shown through `checkTitle`. */
  readonly title: string;
  /** When what it finds is no sign of tampering. No full stop. */
  readonly harmless: string;
  /** The page of the AWS CloudHSM user guide that the check is based on. */
  readonly link: string;
}

function check<Code extends string>(
  code: Code,
  severity: Severity,
  title: string,
  harmless: string,
  link = interpretingPage,
): Check<Code> {
  return { code, severity, title, harmless, link };
}

export const checks = freezeRows([
  check(
    'sequence-gap',
    'warning',
    'Events are missing',
    'The log is the result of a search or a filter',
  ),
  check(
    'late-start',
    'warning',
    'The beginning is missing',
    'The log is part of a stream, or its oldest events have expired',
  ),
  check('filtered-log', 'warning', 'The log looks filtered', 'The log was filtered on purpose'),
  check('duplicate-event', 'warning', 'An event is there twice', 'Exports overlap'),
  check(
    'sequence-conflict',
    'error',
    'Two different events have one sequence number',
    'The events are from two HSMs',
  ),
  check(
    'mixed-streams',
    'warning',
    'The log looks like several streams in one',
    'The log covers several HSMs. Check each separately',
  ),
  check(
    'sequence-decrease',
    'warning',
    'Events are out of order',
    'The export does not keep the order of events',
  ),
  check(
    'newest-first',
    'information',
    'The newest event comes first',
    'Always. Consoles and tools offer this order',
  ),
  check(
    'time-backwards',
    'warning',
    'Time goes backwards',
    'The clock was set back, or the events are from two HSMs',
  ),
  check(
    'time-mismatch',
    'warning',
    'The two times of an event disagree',
    'Rarely, because both times come from one clock',
  ),
  check(
    'reboot-change',
    'information',
    'The HSM restarted',
    'Always. The numbers start again at 0x0',
  ),
  check(
    'reboot-decrease',
    'warning',
    'The reboot counter goes down',
    'The events are from several HSMs',
  ),
  check(
    'opcode-mismatch',
    'warning',
    'Name and number of an opcode disagree',
    'The firmware is newer than the documentation',
    opcodePage,
  ),
  check(
    'response-mismatch',
    'warning',
    'Number and words of a response disagree',
    'Rarely, because both come from one result',
  ),
  check(
    'role-mismatch',
    'warning',
    'Name and number of a user type disagree',
    'The firmware is newer than the documentation',
  ),
  check(
    'rounded-handle',
    'warning',
    'A handle is in exponent form',
    'A spreadsheet saved the file. Use the original log',
  ),
  check('cut-event', 'warning', 'An event is cut short', 'The log is still being written'),
  check(
    'added-line',
    'warning',
    'An event has a line that is not its own',
    'Newer firmware prints the line',
  ),
  check(
    'end-marker',
    'information',
    'The log is marked as ended',
    'The HSM was deleted on purpose. Look for DeleteHsm in CloudTrail',
    opcodePage,
  ),
  check(
    'events-after-end',
    'warning',
    'Events follow the end marker',
    'Several logs are in one file',
    opcodePage,
  ),
]);

const byCode: ReadonlyMap<string, Check> = new Map(checks.map((one) => [one.code, one]));

export function checkByCode(code: string): Check | undefined {
  return byCode.get(code);
}

/** The localised title. */
export function checkTitle(one: Check): string {
  return l10n.t(one.title);
}

/** Explains a check, or returns undefined if no check has this code. */
export function describeCheck(code: string): Description | undefined {
  const one = checkByCode(code.toLowerCase());
  if (one === undefined) return undefined;
  return {
    title: l10n.t('Check {0}', one.code),
    sentences: [`${checkTitle(one)}.`],
    facts: [[l10n.t('When it is harmless'), `${l10n.t(one.harmless)}.`]],
    link: one.link,
  };
}
