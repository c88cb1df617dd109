import * as l10n from '@vscode/l10n';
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
  /** The page of the AWS CloudHSM user guide that the check is based on. */
  readonly link: string;
}

function check<Code extends string>(
  code: Code,
  severity: Severity,
  title: string,
  link = interpretingPage,
): Check<Code> {
  return { code, severity, title, link };
}

export const checks = freezeRows([
  check('sequence-gap', 'warning', 'Events are missing'),
  check('late-start', 'warning', 'The beginning is missing'),
  check('filtered-log', 'warning', 'The log looks filtered'),
  check('duplicate-event', 'warning', 'An event is there twice'),
  check('sequence-conflict', 'error', 'Two different events have one sequence number'),
  check('mixed-streams', 'warning', 'The log looks like several streams in one'),
  check('sequence-decrease', 'warning', 'Events are out of order'),
  check('newest-first', 'information', 'The newest event comes first'),
  check('time-backwards', 'warning', 'Time goes backwards'),
  check('time-mismatch', 'warning', 'The two times of an event disagree'),
  check('reboot-change', 'information', 'The HSM restarted'),
  check('reboot-decrease', 'warning', 'The reboot counter goes down'),
  check('opcode-mismatch', 'warning', 'Name and number of an opcode disagree', opcodePage),
  check('response-mismatch', 'warning', 'Number and words of a response disagree'),
  check('role-mismatch', 'warning', 'Name and number of a user type disagree'),
  check('cut-event', 'warning', 'An event is cut short'),
  check('added-line', 'warning', 'An event has a line that is not its own'),
  check('end-marker', 'information', 'The log is marked as ended', opcodePage),
  check('events-after-end', 'warning', 'Events follow the end marker', opcodePage),
]);

const byCode: ReadonlyMap<string, Check> = new Map(checks.map((one) => [one.code, one]));

export function checkByCode(code: string): Check | undefined {
  return byCode.get(code);
}

/** The localised title. */
export function checkTitle(one: Check): string {
  return l10n.t(one.title);
}
