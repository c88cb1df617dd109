import { fieldLabels, type FieldLabel } from '../../syntax/labels';

/** A JSON member or CSV cell. Nested members have dotted names; `null` becomes undefined. */
export type RecordEntry = readonly [name: string, text: string | undefined];

/** The part of a field's value that a column or member holds. */
export type ValuePart = 'value' | 'code' | 'text' | 'usecs' | 'success';

/** A field's value, whole or in parts. */
export type ValueParts = Partial<Record<ValuePart, string | undefined>>;

export interface FieldPart {
  readonly label: FieldLabel;
  readonly part: ValuePart;
}

/** Aliases for labels, in `plainName` form. */
const otherNames: Readonly<Partial<Record<FieldLabel['id'], readonly string[]>>> = {
  time: ['timestamp', 'eventtime', 'datetime'],
  versionNo: ['version'],
  sequence: ['sequencenumber', 'sequence'],
  commandType: ['commandtype', 'command'],
  userName: ['user'],
  privateKey: ['privatekeyhandle', 'privatekey', 'keysprivate'],
  publicKey: ['publickey', 'keyspublic'],
  key: ['key', 'keyskey'],
};

/** Name suffixes that select a part of the value. */
const partNames: Readonly<
  Partial<Record<FieldLabel['form'], Readonly<Record<string, ValuePart>>>>
> = {
  time: { usecs: 'usecs' },
  named: { name: 'value', code: 'code' },
  response: { code: 'code', text: 'text', success: 'success' },
};

const partsByName: ReadonlyMap<string, FieldPart> = new Map(
  fieldLabels.flatMap((label) => [
    ...[plainName(label.text), ...(otherNames[label.id] ?? [])].flatMap((name) => [
      [name, { label, part: 'value' }] as const,
      ...Object.entries(partNames[label.form] ?? {}).map(
        ([end, part]) => [`${name}${end}`, { label, part }] as const,
      ),
    ]),
    ...(label.form === 'response' ? [['success', { label, part: 'success' }] as const] : []),
  ]),
);

/** Drops case and punctuation, which vary between forwarders. */
export function plainName(name: string): string {
  return name.toLowerCase().replace(/[^a-z0-9]/g, '');
}

/** Maps a column or member name to an event field, if it is one. */
export function fieldForName(name: string): FieldPart | undefined {
  // `@version` is Logstash's own.
  return name === '@version' ? undefined : partsByName.get(plainName(name));
}
