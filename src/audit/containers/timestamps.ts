const iso = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d{1,9})?)(Z|[+-]\d\d:?\d\d)$/;

/** Appends `Z` to an ISO time without a zone, as Logs Insights writes it. */
export function utcTime(text: string): string {
  return /^[-\d]{10}[T ][\d:.]+$/.test(text) ? `${text}Z` : text;
}

/** Parses `2021-05-06T07:08:10.123456Z` to Unix µs; undefined if invalid or without a zone. */
export function isoMicroseconds(text: string): bigint | undefined {
  const parts = iso.exec(text);
  if (parts === null) return undefined;
  const [, date = '', time = '', zone = ''] = parts;
  const ms = Date.parse(
    `${date}T${time.slice(0, 12)}${zone.replace(/^([+-]\d\d)(\d\d)$/, '$1:$2')}`,
  );
  if (Number.isNaN(ms)) return undefined;
  const fraction = time.slice(9);
  return BigInt(Math.floor(ms / 1000)) * 1_000_000n + BigInt(fraction.padEnd(6, '0').slice(0, 6));
}
