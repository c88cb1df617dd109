import type { FieldId } from '../syntax/auditEvent';
import { type FieldLabel, fieldLabels, type ValueForm } from '../syntax/labels';

/** The field names match the columns of the CSV export. */
const parsed: readonly (readonly [name: string, field: FieldId])[] = [
  ['sequence', 'sequence'],
  ['rebootCounter', 'rebootCounter'],
  ['opcode', 'opcode'],
  ['sessionHandle', 'sessionHandle'],
  ['responseText', 'response'],
  ['userName', 'userName'],
  ['userType', 'userType'],
  ['targetUserName', 'targetUserName'],
  ['targetUserType', 'targetUserType'],
  ['privateKey', 'privateKey'],
  ['publicKey', 'publicKey'],
  ['key', 'key'],
];

const blanks = '[ \\t]*';
/** Up to the last non-blank character of the current line. */
const restOfLine = '[^\\r\\n]*[^ \\t\\r\\n]';
const optionalCode = `(?:(?:0x[0-9a-fA-F]+|\\d+)${blanks}:${blanks})?`;

/** Capture patterns. They exclude a name's code, and a response's code and verdict. */
const values: Readonly<Record<ValueForm, (name: string) => string>> = {
  time: (name) => `(?<${name}>${restOfLine})`,
  hex: (name) => `(?<${name}>0x[0-9a-fA-F]+)`,
  decimal: (name) => `(?<${name}>\\d+)`,
  named: (name) => `(?<${name}>[^\\s(]+)`,
  response: (name) =>
    `${optionalCode}(?:HSM (?:Return|Error)${blanks}:${blanks})?(?<${name}>${restOfLine})`,
  text: (name) => `(?<${name}>${restOfLine})`,
};

/** Sets `failure` only if the code or verdict indicates one. */
const failure = parseCommand(
  labelFor('response'),
  `(?<failure>0*[1-9]\\d*|${optionalCode}HSM Error)`,
);

/**
 * Logs Insights commands that parse an audit event, as the start of a query. Lines are matched by
 * label, regardless of order and spacing, so both format generations and future additions work. A
 * field is absent if the event lacks its line.
 */
export const auditParseCommands: string = [
  ...parsed.map(([name, field]) => {
    const label = labelFor(field);
    return parseCommand(label, values[label.form](name));
  }),
  failure,
].join('\n| ');

/** Anchors on the preceding newline. No parsed field is on an event's first line. */
function parseCommand({ text }: FieldLabel, value: string): string {
  // A slash would end the expression.
  const label = text.replaceAll(/[()]/g, '\\$&').replaceAll('/', '.');
  return `parse @message /\\n${blanks}${label}${blanks}:${blanks}${value}/`;
}

function labelFor(field: FieldId): FieldLabel {
  const label = fieldLabels.find(({ id }) => id === field);
  if (label === undefined) throw new Error(`no label for ${field}`);
  return label;
}
