import { statSync } from 'node:fs';
import { text as wholeText } from 'node:stream/consumers';
import type { Archives } from './archives/archives';
import { readStoredChunks } from './fileBytes';

/** Reads a file of at most `most` bytes. Returns nothing for a longer one, or a pipe. */
export async function readShortText(
  file: string,
  most: number,
  archives: Archives,
): Promise<string> {
  const member = archives.at(file)?.member;
  const { size } = member ?? statSync(file);
  return size > 0 && size <= most ? wholeText(readStoredChunks(member ?? file)) : '';
}
