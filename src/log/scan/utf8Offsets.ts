/** The valid range of the second byte of a UTF-8 sequence. */
function secondByte(first: number): readonly [lowest: number, highest: number] {
  if (first === 0xe0) return [0xa0, 0xbf];
  if (first === 0xed) return [0x80, 0x9f];
  if (first === 0xf0) return [0x90, 0xbf];
  if (first === 0xf4) return [0x80, 0x8f];
  return [0x80, 0xbf];
}

function lengthOf(first: number): number {
  if (first >= 0xc2 && first <= 0xdf) return 2;
  if (first >= 0xe0 && first <= 0xef) return 3;
  return first >= 0xf0 && first <= 0xf4 ? 4 : 1;
}

/**
 * Maps each UTF-16 code unit of the decoded text, and its end, to a byte offset. Invalid bytes are
 * grouped into replacement characters as `TextDecoder` does (Encoding Standard, "UTF-8 decoder").
 * @param units the length of the decoded text
 */
export function mapUtf8Offsets(bytes: Uint8Array, units: number): Uint32Array {
  const offsets = new Uint32Array(units + 1);
  let unit = 0;
  for (let at = 0; at < bytes.length;) {
    const first = bytes[at] ?? 0;
    if (first < 0x80) {
      offsets[unit++] = at++;
      continue;
    }
    const length = lengthOf(first);
    let taken = 1;
    let [lowest, highest] = secondByte(first);
    while (taken < length) {
      const next = bytes[at + taken] ?? 0;
      if (next < lowest || next > highest) break;
      taken++;
      [lowest, highest] = [0x80, 0xbf];
    }
    offsets[unit++] = at;
    if (taken === 4) offsets[unit++] = at;
    at += taken;
  }
  offsets[units] = bytes.length;
  return offsets;
}
