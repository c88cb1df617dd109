import { cbor, tag } from '@smithy/core/cbor';

/** A body encoding. Times are `Date` in responses and Unix seconds in requests. */
export interface WireFormat {
  readonly contentType: string | undefined;
  /** Returns undefined for a malformed body, which the operation then rejects. */
  read(body: Buffer): unknown;
  write(value: object): Buffer;
}

export const JSON_FORMAT: WireFormat = {
  contentType: undefined, // set by the service
  read: (body) => tryParse(() => JSON.parse(body.toString()) as unknown),
  write: (value) => Buffer.from(JSON.stringify(withTimes(value, seconds))),
};

/** Smithy RPC v2 CBOR. */
export const CBOR_FORMAT: WireFormat = {
  contentType: 'application/cbor',
  read: (body) =>
    tryParse(() => withoutTags(body.length === 0 ? {} : (cbor.deserialize(body) as unknown))),
  write: (value) =>
    Buffer.from(cbor.serialize(withTimes(value, (time) => tag({ tag: 1, value: seconds(time) })))),
};

/** AWS Query: form requests, XML responses. */
export const QUERY_FORMAT: WireFormat = {
  contentType: undefined, // set by the service
  read: (body) => Object.fromEntries(new URLSearchParams(body.toString())),
  write: (value) => Buffer.from(xml(withTimes(value, (time) => time.toISOString()))),
};

function xml(value: unknown): string {
  if (typeof value !== 'object' || value === null) {
    return String(value).replace(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  }
  return Object.entries(value)
    .map(([name, member]) => `<${name}>${xml(member)}</${name}>`)
    .join('');
}

function tryParse(read: () => unknown): unknown {
  try {
    return read();
  } catch {
    return undefined;
  }
}

function seconds(time: Date): number {
  return time.getTime() / 1000;
}

function withTimes(value: unknown, write: (time: Date) => unknown): unknown {
  if (value instanceof Date) return write(value);
  if (Array.isArray(value)) return value.map((item) => withTimes(item, write));
  if (typeof value !== 'object' || value === null) return value;
  // A plain loop, because answers have tens of thousands of objects.
  const members: Record<string, unknown> = {};
  for (const name of Object.keys(value)) {
    const member = (value as typeof members)[name];
    if (member !== undefined) members[name] = withTimes(member, write);
  }
  return members;
}

/** CBOR times are tagged seconds. */
function withoutTags(value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (Array.isArray(value)) return value.map(withoutTags);
  if (typeof value !== 'object' || value === null) return value;
  const members = value as Readonly<Record<string, unknown>>;
  if (members.tag === 1 && 'value' in members) return withoutTags(members.value);
  return Object.fromEntries(
    Object.entries(members).map(([name, member]) => [name, withoutTags(member)]),
  );
}
