import type { AuditLog } from '../../log/table/auditLog';
import { atOnce, type Steps } from '../../log/slices';
import { checkContents } from './checkContents';
import { checkOrder } from './checkOrder';
import { eventKinds } from './eventKinds';
import { Findings, type CheckOptions, type CheckFinding } from './findings';
import { streamRows } from './streamRows';

/**
 * Checks a log's integrity: that its events are all present, unique, ordered, complete and
 * self-consistent. Sequence numbers are checked per log stream and boot (reboot counter), whatever
 * the order of the text. It reads columns and decodes only suspicious events: about 0.25 µs per
 * event.
 * @returns the findings in text order
 */
export function checkLog(log: AuditLog, options: CheckOptions = {}): CheckFinding[] {
  return atOnce(checkSteps(log, options));
}

/** Like `checkLog`, but yields about every millisecond. */
export function* checkSteps(log: AuditLog, options: CheckOptions = {}): Steps<CheckFinding[]> {
  const findings = new Findings(log.length, options);
  const kinds = yield* eventKinds(log.table);
  const streams = yield* streamRows(log.table, kinds, options.oneStream !== undefined);
  yield* checkOrder(log, streams, findings);
  yield* checkContents(log, kinds, streams, findings);
  return findings.sorted();
}
