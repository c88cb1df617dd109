import type { AuditLog } from '../../log/table/auditLog';
import { atOnce, type Steps } from '../../log/collections/slices';
import { checkContents } from './checkContents';
import { checkOrder } from './checkOrder';
import { groupEventsByKind } from './eventKinds';
import { CheckFindings, type CheckOptions, type CheckFinding } from './checkFindings';
import { groupRowsByStream } from './streamRows';

/**
 * Checks a log's integrity: that its events are all present, unique, ordered, complete and
 * self-consistent. Sequence numbers are checked per log stream and boot (reboot counter), whatever
 * the order of the text. It reads columns and decodes only suspicious events: about 0.25 µs per
 * event.
 * @returns the findings in text order
 */
export function checkLog(log: AuditLog, options: CheckOptions = {}): CheckFinding[] {
  return atOnce(checkLogInSteps(log, options));
}

/** Like `checkLog`, but yields about every millisecond. */
export function* checkLogInSteps(log: AuditLog, options: CheckOptions = {}): Steps<CheckFinding[]> {
  const findings = new CheckFindings(log.length, options);
  const kinds = yield* groupEventsByKind(log.table);
  const streams = yield* groupRowsByStream(log.table, kinds, options.oneStream !== undefined);
  yield* checkOrder(log, streams, findings);
  yield* checkContents(log, kinds, streams, findings);
  return findings.sorted();
}
