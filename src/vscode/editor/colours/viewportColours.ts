import * as vscode from 'vscode';
import type {
  AuditEvent,
  AuditField,
  CertificateEvent,
  ResponseField,
  TextSpan,
  NumberField,
} from '../../../log/syntax/auditEvent';
import type { AuditLog } from '../../../log/table/auditLog';
import { responseOutcome } from '../../../log/event/outcome';
import type { AuditDocuments } from '../reading/auditDocuments';

/** Must match `semanticTokenTypes` and `semanticTokenScopes` in package.json. */
const types = [
  'cloudhsmEventStart',
  'cloudhsmLabel',
  'cloudhsmUnknownLabel',
  'cloudhsmText',
  'cloudhsmUserType',
  'cloudhsmOpcode',
  'cloudhsmName',
  'cloudhsmNumber',
  'cloudhsmSuccess',
  'cloudhsmFailure',
  'cloudhsmAside',
  'cloudhsmNoKey',
] as const;
export type ColourType = (typeof types)[number];

export const colourLegend = new vscode.SemanticTokensLegend([...types]);

/** VS Code stops tokenising above either limit. */
const maxCharacters = 20 * 1024 * 1024;
const maxLines = 300_000;

/** Far more than any viewport shows. */
const maxEvents = 2000;

/**
 * Colours the visible lines, with the grammar's scopes, in documents too large for VS Code to
 * tokenise.
 */
export class ViewportColours implements vscode.DocumentRangeSemanticTokensProvider {
  constructor(private readonly documents: AuditDocuments) {}

  async provideDocumentRangeSemanticTokens(
    document: vscode.TextDocument,
    { start, end }: vscode.Range,
  ): Promise<vscode.SemanticTokens | undefined> {
    if (!isTooLargeToTokenise(document)) return undefined;
    const log = await this.documents.read(document);
    if (log === undefined) return undefined;
    const builder = new vscode.SemanticTokensBuilder(colourLegend);
    const first = Math.max(0, log.table.rowAtLine(start.line));
    const last = Math.min(log.length, first + maxEvents);
    for (let row = first; row < last && log.table.line(row) <= end.line; row++) {
      for (const [{ line, column, length }, type] of tokens(log, row)) {
        if (length > 0) builder.push(line, column, length, types.indexOf(type));
      }
    }
    return builder.build();
  }
}

/** Whether VS Code skips tokenising the document. */
export function isTooLargeToTokenise(document: vscode.TextDocument): boolean {
  if (document.lineCount > maxLines) return true;
  return document.offsetAt(new vscode.Position(document.lineCount, 0)) > maxCharacters;
}

type Token = readonly [span: TextSpan, type: ColourType];

function tokens(log: AuditLog, row: number): Iterable<Token> {
  const event = log.event(row);
  return event.kind === 'audit' ? auditTokens(event) : certificateTokens(event);
}

function* auditTokens({ fields }: AuditEvent): Generator<Token> {
  for (const field of fields) {
    yield [field.labelSpan, labelType(field)];
    yield* valueTokens(field);
  }
}

function labelType({ id }: AuditField): ColourType {
  if (id === 'time') return 'cloudhsmEventStart';
  return id === 'unknown' ? 'cloudhsmUnknownLabel' : 'cloudhsmLabel';
}

function* valueTokens(field: AuditField): Generator<Token> {
  switch (field.form) {
    case 'time':
      yield [field.textSpan, 'cloudhsmNumber'];
      if (field.usecsSpan !== undefined) {
        yield [after(field.textSpan, ', '.length, field.valueSpan), 'cloudhsmAside'];
      }
      break;
    case 'number':
      yield [field.valueSpan, numberType(field)];
      break;
    case 'named':
      yield [field.nameSpan, nameType(field)];
      if (field.codeSpan !== undefined) {
        yield [after(field.nameSpan, ' '.length, field.valueSpan), 'cloudhsmNumber'];
      }
      break;
    case 'response': {
      const outcome = responseOutcome(field.code, field.verdict);
      if (outcome !== 'unknown') {
        const type = outcome === 'failure' ? 'cloudhsmFailure' : 'cloudhsmSuccess';
        for (const span of responseParts(field)) yield [span, type];
      }
      break;
    }
    case 'text':
      yield [field.valueSpan, textType(field)];
  }
}

/** `163` and `HSM Error: RET_USER_LOGIN_FAILURE`, without the colon between them. */
function responseParts({ codeSpan, value, valueSpan }: ResponseField): readonly TextSpan[] {
  if (codeSpan === undefined) return [valueSpan];
  const behind = codeSpan.offset + codeSpan.length - valueSpan.offset;
  const gap = /^[\s:]*/.exec(value.slice(behind))?.[0].length ?? 0;
  return [codeSpan, after(codeSpan, gap, valueSpan)];
}

function numberType({ id, number }: NumberField): ColourType {
  if (number === undefined) return 'cloudhsmText';
  const isKey = id === 'privateKey' || id === 'publicKey' || id === 'key';
  return isKey && number === 0n ? 'cloudhsmNoKey' : 'cloudhsmNumber';
}

function nameType({ id }: AuditField): ColourType {
  if (id === 'opcode') return 'cloudhsmOpcode';
  return id === 'userType' || id === 'targetUserType' ? 'cloudhsmUserType' : 'cloudhsmName';
}

/** Colours numeric details from newer firmware as numbers, but never names. */
function textType({ id, value }: AuditField): ColourType {
  const isName = id === 'userName' || id === 'targetUserName' || id === 'unknown';
  return !isName && /^(?:0x[0-9a-f]+|\d+)$/i.test(value) ? 'cloudhsmNumber' : 'cloudhsmText';
}

/** The rest of a value, from `gap` characters after its first part: `usecs:…` or `(0xd)`. */
function after(first: TextSpan, gap: number, whole: TextSpan): TextSpan {
  const end = whole.offset + whole.length;
  const offset = Math.min(first.offset + first.length + gap, end);
  return { ...whole, offset, length: end - offset, column: whole.column + offset - whole.offset };
}

function* certificateTokens({ fields }: CertificateEvent): Generator<Token> {
  for (const { labelSpan, valueSpan, value, id } of fields) {
    yield [labelSpan, 'cloudhsmLabel'];
    if (id === 'opCode') yield [valueSpan, 'cloudhsmOpcode'];
    else if (id === 'response') {
      yield [valueSpan, value === '"OK"' ? 'cloudhsmSuccess' : 'cloudhsmFailure'];
    } else if (value === 'null') yield [valueSpan, 'cloudhsmAside'];
    else yield [valueSpan, /^\d+$/.test(value) ? 'cloudhsmNumber' : 'cloudhsmText'];
  }
}
