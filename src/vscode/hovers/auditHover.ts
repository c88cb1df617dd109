import * as vscode from 'vscode';
import { trimRawEvent } from '../../log/embedded/eventEnd';
import type { TextSpan } from '../../log/syntax/auditEvent';
import type { AuditLog } from '../../log/table/auditLog';
import { describeField } from '../../cluster/describe/describeField';
import { createRawLogContext } from '../../cluster/describe/hoverContext';
import type { Locale } from '../../log/time/moments';
import { rangeOfSpan } from '../editor/eventRange';
import type { AuditDocuments } from '../editor/reading/auditDocuments';
import { renderHover } from './hoverMarkdown';
import type { LabelSource } from '../listings/labelSource';

/** Explains the value under the mouse. An opcode’s hover also says who sent the command. */
export class AuditHover implements vscode.HoverProvider {
  constructor(
    private readonly documents: AuditDocuments,
    private readonly locale: Locale,
    private readonly labels?: LabelSource,
  ) {}

  async provideHover(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): Promise<vscode.Hover | undefined> {
    const log = await this.documents.readRecord(document);
    return log && this.hoverIn(log, document, position);
  }

  hoverIn(
    log: AuditLog,
    document: vscode.TextDocument,
    position: vscode.Position,
  ): vscode.Hover | undefined {
    const offset = document.offsetAt(position);
    const row = log.rowAt(offset);
    if (row === undefined) return undefined;
    const event = trimRawEvent(log.event(row), log.eventText(row));
    if (event === undefined) return undefined;
    const field = event.fields.find(({ labelSpan, valueSpan }) =>
      covers(labelSpan, valueSpan, offset),
    );
    if (field === undefined) return undefined;
    const context = createRawLogContext(log, row, this.labels?.namesOf(document.uri, log));
    return new vscode.Hover(
      renderHover(describeField(field, event, this.locale, context), document.uri),
      rangeOfSpan(field.labelSpan).union(rangeOfSpan(field.valueSpan)),
    );
  }
}

function covers(from: TextSpan, to: TextSpan, offset: number): boolean {
  return offset >= from.offset && offset <= to.offset + to.length;
}
