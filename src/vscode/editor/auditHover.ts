import * as vscode from 'vscode';
import type { Span } from '../../log/event/auditEvent';
import type { AuditLog } from '../../log/table/auditLog';
import { describeField } from '../../cluster/describe/describeField';
import { withSender } from '../../cluster/describe/describeWho';
import type { Locale } from '../../log/time/moments';
import { rangeOf } from './eventRange';
import type { AuditDocuments } from './reading/auditDocuments';
import { descriptionMarkdown } from './descriptionMarkdown';
import type { LabelSource } from './reading/labelSource';
import { describeLabel } from '../../cluster/describe/describeLabel';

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
    const event = log.event(row);
    const field = event.fields.find(({ labelSpan, valueSpan }) =>
      covers(labelSpan, valueSpan, offset),
    );
    if (field === undefined) return undefined;
    const label = describeLabel(
      field,
      log.table.time(row),
      this.labels?.namesOf(document.uri, log),
    );
    const own = describeField(field, event, this.locale, { log, row });
    const descriptions = [...label, field.id === 'opcode' ? withSender(own, log, row) : own];
    return new vscode.Hover(
      descriptions.map((one) => descriptionMarkdown(one, document.uri)),
      rangeOf(field.labelSpan).union(rangeOf(field.valueSpan)),
    );
  }
}

function covers(from: Span, to: Span, offset: number): boolean {
  return offset >= from.offset && offset <= to.offset + to.length;
}
