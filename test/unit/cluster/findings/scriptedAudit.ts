/** Audits of logs that are written line by line. See `scriptedTexts` for the form of a line. */
import type { AuditContext } from '../../../../src/cluster/findings/activity/auditContext';
import type { RecordFacts } from '../../../../src/cluster/findings/activity/recordFacts';
import {
  readActionRows,
  actionsIn,
  type ActionRow,
} from '../../../../src/cluster/findings/activity/tables/actionTable';
import type { FactRow, TableRows } from '../../../../src/cluster/findings/activity/tables/factRow';
import type { EventRef } from '../../../../src/cluster/record/recordLog';
import { scriptedLogs } from '../../../fixtures/cluster/scriptedLog';
import { contextOfLogs, secondOf, type Scope } from './detect/contexts';

/** The HSMs that a script calls a, b and c. */
export const [hsmA, hsmB, hsmC] = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb', 'hsm-ccccccccccc'];

/** The lines may be in any order. */
export function contextOfLines(lines: readonly string[], scope?: Scope): AuditContext {
  const sorted = lines.toSorted((one, other) => parseFloat(one) - parseFloat(other));
  return contextOfLogs(scriptedLogs(...sorted), scope);
}

/** A command of the service on each of some HSMs, which shows that they were there at that second. */
export function heartbeat(second: number, hsms = 'a'): readonly string[] {
  return Array.from(hsms, (hsm) => `${second} ${hsm} 0.1 FIPS_RAND`);
}

/** One event of each of these HSMs is missing between two seconds. */
export function gap(from: number, to = from + 2, hsms = 'a'): readonly string[] {
  const missing = Array.from(hsms, (hsm) => `${(from + to) / 2} ${hsm} 0.1 -`);
  return [...heartbeat(from, hsms), ...missing, ...heartbeat(to, hsms)];
}

/** The first event of HSM a is missing, so that its connections may have logged in before the log. */
export const lateStart = '-1 a 0.1 -';

/** The same facts, as if the logs did not say which HSM wrote each event. */
export function withUnclearHsms(facts: RecordFacts): RecordFacts {
  return Object.create(facts, { canCompareHsms: { value: false } }) as RecordFacts;
}

export function secondsOf({ record }: RecordFacts, events: Iterable<EventRef>): readonly number[] {
  return Array.from(events, (event) => secondOf(record.usecsOf(event)));
}

/** The successful commands other than logins and those of `heartbeat`, in time order. */
export function commandsIn({ facts }: AuditContext): readonly ActionRow[] {
  return actionsIn(
    rowsOf(readActionRows(facts, { opcode: { not: ['CN_LOGIN', 'CN_FIPS_RAND'] } })),
  );
}

export function rowsOf(table: TableRows): readonly FactRow[] {
  return [...table].filter((row) => row !== undefined);
}
