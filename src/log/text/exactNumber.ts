/** An exact integer of up to 64 bits: a `bigint` only if a `number` would lose precision. */
export type ExactNumber = number | bigint;

/** Combines two 32-bit halves. Equal values get the same type, so they work as map keys. */
export function joinHalves(high: number, low: number): ExactNumber {
  return high < 0x200000 ? high * 2 ** 32 + low : (BigInt(high) << 32n) | BigInt(low);
}

export function toExactNumber(value: bigint): ExactNumber {
  return value < 1n << 53n ? Number(value) : value;
}

/** `0x1d`, as an HSM prints it. */
export function formatHex(number: ExactNumber): string;
export function formatHex(number: ExactNumber | undefined): string | undefined;
export function formatHex(number: ExactNumber | undefined): string | undefined {
  return number === undefined ? undefined : `0x${number.toString(16)}`;
}

/** Parses a key reference or a handle, in hexadecimal with `0x` or in decimal. */
export function parseKeyHandle(text: string): ExactNumber | undefined {
  if (!/^(?:0x[\da-f]{1,16}|\d{1,20})$/i.test(text)) return undefined;
  const number = Number(text);
  return Number.isSafeInteger(number) ? number : toExactNumber(BigInt(text));
}
