import { parseTree, type Node, type ParseError } from 'jsonc-parser';
import type { CertificateEvent, CertificateField } from '../syntax/auditEvent';
import { contentStart } from '../syntax/fieldLine';
import type { SpanLocator } from '../syntax/textPositions';
import { parseDecimal } from '../syntax/values';
import type { Segment } from '../syntax/segments';

const fieldIds: ReadonlyMap<string, CertificateField['id']> = new Map([
  ['object_handle', 'objectHandle'],
  ['op_code', 'opCode'],
  ['response', 'response'],
  ['attributes', 'attributes'],
  ['timestamp', 'timestamp'],
]);

/**
 * Decodes a certificate storage event, even a truncated one. Handles exceed 2^53, so numbers are
 * parsed from the raw text.
 */
export function decodeCertificate(
  text: string,
  { start: first, end }: Pick<Segment, 'start' | 'end'>,
  spans: SpanLocator,
): CertificateEvent {
  const start = contentStart(text, first, end); // skips a tool's prefix
  const json = text.slice(start, end);
  const errors: ParseError[] = [];
  const tree = isFlat(json) ? parseTree(json, errors) : undefined;
  const printed = (node: Node): string => json.slice(node.offset, node.offset + node.length);
  const members = new Map<CertificateField['id'], Node>();
  const fields: CertificateField[] = [];
  for (const property of tree?.children ?? []) {
    const [key, value] = property.children ?? [];
    if (key === undefined || value === undefined) continue;
    const label = String(key.value);
    const id = fieldIds.get(label) ?? 'unknown';
    if (!members.has(id)) members.set(id, value);
    fields.push({
      id,
      label,
      labelSpan: spans.span(start + key.offset + 1, start + key.offset + key.length - 1),
      value: printed(value),
      valueSpan: spans.span(start + value.offset, start + value.offset + value.length),
    });
  }
  const number = (id: CertificateField['id']): bigint | undefined => {
    const node = members.get(id);
    return node?.type === 'number' ? parseDecimal(printed(node)) : undefined;
  };
  const string = (id: CertificateField['id']): string | undefined => {
    const node = members.get(id);
    return node?.type === 'string' ? String(node.value) : undefined;
  };
  const attributes = members.get('attributes');
  return {
    kind: 'certificate',
    span: spans.span(first, end),
    fields,
    objectHandle: members.get('objectHandle')?.type === 'null' ? null : number('objectHandle'),
    opCode: string('opCode'),
    response: string('response'),
    attributes: attributes && namesIn(attributes),
    timestamp: number('timestamp'),
    complete: tree !== undefined && errors.length === 0,
  };
}

/** Returns undefined unless the node is null or an array of strings. */
function namesIn({ type, children = [] }: Node): readonly string[] | null | undefined {
  if (type === 'null') return null;
  if (type !== 'array' || children.some((child) => child.type !== 'string')) return undefined;
  return children.map((child) => String(child.value));
}

/** Real events nest only once. Deep nesting would overflow the parser's stack. */
function isFlat(json: string): boolean {
  let depth = 0;
  let quoted = false;
  for (let at = 0; at < json.length; at++) {
    const character = json[at];
    if (character === '\\' && quoted) at++;
    else if (character === '"') quoted = !quoted;
    else if (quoted) continue;
    else if (character === '{' || character === '[') depth++;
    else if (character === '}' || character === ']') depth--;
    if (depth > 8) return false;
  }
  return true;
}
