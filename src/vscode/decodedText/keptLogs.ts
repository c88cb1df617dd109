/** The logs that a decoded view shows when a fetch fails or is cancelled. */
import type * as vscode from 'vscode';
import { AuditLog } from '../../log/table/auditLog';
import { printable } from '../../log/text/printable';
import type { HumanError } from '../../sources/humanError';
import { formatFailureNotice } from '../streams/fetchedLog';
import type { SourceLog } from './sourceLogs';

/** Adds to the logs of a view's last text the reason why they could not be read again. */
export function addFailureNotice(
  logs: readonly SourceLog[],
  error: HumanError,
): readonly SourceLog[] {
  const reason = printable(error.message, 1024);
  // Evidence and reports ask AWS about the log, and the answer could be about another account.
  const contiguousPart = (): never => {
    throw error;
  };
  return logs.map((log) => {
    const lastRead = log.lastRead ?? log;
    const earlier = lastRead.missing ?? '';
    const notice = formatFailureNotice(reason, log.isPlaceholder === true);
    const missing = earlier.includes(reason) ? earlier : `${notice} ${earlier}`.trim();
    return { ...lastRead, lastRead, missing, contiguousPart };
  });
}

/** Stands in for the logs of a source, so that its tab can open and say why it has no events. */
export function createPlaceholderLog(source: vscode.Uri): SourceLog {
  const log = AuditLog.of('');
  return {
    source,
    log,
    name: undefined,
    isExplored: true,
    isPlaceholder: true,
    hasFetchFailed: true,
  };
}

/** Whether a fetch, which goes back in time, has stopped before the oldest shown event of a stream. */
export function lacksShownEvents(
  fetched: readonly SourceLog[],
  shown: readonly SourceLog[],
): boolean {
  const starts = new Map(fetched.map((one) => [one.name, firstUsecs(one)]));
  return shown.some((one) => (starts.get(one.name) ?? Infinity) > firstUsecs(one));
}

function firstUsecs({ log }: SourceLog): number {
  return log.length === 0 ? Infinity : log.table.timeUsecs(0);
}
