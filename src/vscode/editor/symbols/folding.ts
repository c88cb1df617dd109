import * as vscode from 'vscode';
import { backgroundSlicing, inSlices, type Steps } from '../../../log/collections/slices';
import type { AuditLog } from '../../../log/table/auditLog';
import type { AuditDocuments } from '../reading/auditDocuments';
import { lastLine } from '../eventRange';

/** About a millisecond of work. */
const rowsPerStep = 2048;

/** Folds each event to its first line. Runs at background priority, after the checks. */
export class EventFolding implements vscode.FoldingRangeProvider {
  constructor(private readonly documents: AuditDocuments) {}

  async provideFoldingRanges(document: vscode.TextDocument): Promise<vscode.FoldingRange[]> {
    const log = await this.documents.read(document);
    return log === undefined ? [] : inSlices(foldingSteps(log), backgroundSlicing);
  }
}

function* foldingSteps(log: AuditLog): Steps<vscode.FoldingRange[]> {
  const ranges: vscode.FoldingRange[] = [];
  for (let row = 0; row < log.length; row++) {
    if ((row + 1) % rowsPerStep === 0) yield;
    const line = log.table.line(row);
    const last = lastLine(log, row);
    if (last > line) ranges.push(new vscode.FoldingRange(line, last));
  }
  return ranges;
}
