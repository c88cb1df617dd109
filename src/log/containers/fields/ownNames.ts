import { plainName, type RecordEntry } from './fieldNames';

/** Column names unique to our CSV, in `plainName` form. */
const csvNames: ReadonlySet<string> = new Set(['opcodecode', 'responsecode', 'responsetext']);

/** Names unique to our JSON lines, however another tool flattened them. */
const jsonLineNames: ReadonlySet<string> = new Set([
  'timeusecs',
  'opcodename',
  'opcodeknown',
  'responsesuccess',
  'commandtypename',
  'logtypename',
]);
/** Names that identify our export only when joined with dots. */
const dottedNames: ReadonlySet<string> = new Set([
  'user.name',
  'user.type.name',
  'user.id',
  'targetUser.name',
  'keys.private',
  'keys.key',
]);

const place = 'file|line|offset|length|record';
const sender = String.raw`by(?:name|sure|login\w*)?|sure|login(?:stream|rebootcounter|sequence)`;
/** Metadata that our exports add to an event: its place and who acted. */
const metadataName = new RegExp(
  String.raw`^(?:v|kind|${place}|source(?:${place})|opcodeknown|${sender}|copyof\w*)$`,
);

/** Whether a record comes from one of our exports, even with fields removed. */
export function isOwnExport(values: readonly RecordEntry[]): boolean {
  return values.some(([name]) => {
    const plain = plainName(name);
    return csvNames.has(plain) || jsonLineNames.has(plain) || dottedNames.has(name);
  });
}

/** Whether a record comes from our CSV, which omits parts of some values. */
export function isOwnCsv(values: readonly RecordEntry[]): boolean {
  return values.some(([name]) => !name.includes('.') && csvNames.has(plainName(name)));
}

/** Whether a name in our export is metadata rather than an event field. */
export function isOwnMetadata(name: string): boolean {
  return metadataName.test(plainName(name));
}

/** Whether a name is one of our CSV columns that maps to no single field. */
export function isOwnExtraColumn(name: string): boolean {
  return isOwnMetadata(name) || /^(?:attributes|other|unparsed|warnings)$/i.test(name);
}
