import { gunzipSync } from 'node:zlib';

/** Output limit. A subscription record is at most 1 MiB, including its base64 and JSON. */
const largestRecord = 256 << 20;

/**
 * Decompresses gzip embedded in a record.
 * @throws RangeError above the limit, or zlib's error for invalid data
 */
export function recordGunzip(bytes: Uint8Array): Uint8Array {
  return gunzipSync(bytes, { maxOutputLength: largestRecord });
}
