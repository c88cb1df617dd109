import { lineEnd } from '../../syntax/fieldLine';
import type { Container } from '../container';
import { ContainerHead } from '../containerHead';
import { maxPrefixLength } from '../../syntax/linePrefix';
import { findLabelInLine, RepeatedPrefix } from './repeatedPrefix';
import { Stripper, unwrapWithStripper, type Remove } from './stripper';

/** Lines sampled for detection. */
const maxLines = 100;
/** The JSON must start within this many bytes. */
const maxText = 4096;

class PrefixStripper extends Stripper {
  private readonly prefix = new RepeatedPrefix(findJsonStart);
  /** Whether the window starts after the prefix of its first line. */
  private isInLine = false;

  protected override strip(remove: Remove, ended: boolean): number {
    const { text } = this.window;
    for (let at = 0, end; at < text.length; at = end + 1) {
      end = lineEnd(text, at);
      if (!this.isInLine) {
        if (end === text.length && !ended && end - at < maxPrefixLength) return at;
        const length = this.readPrefix(text.slice(at, Math.min(end, at + maxPrefixLength)), at);
        if (length > 0) remove(at, at + length);
      }
      this.isInLine = end === text.length;
    }
    return text.length;
  }

  /** @returns the length of the prefix */
  private readPrefix(line: string, start: number): number {
    const { at, stream, isGuess, cluster } = this.prefix.read(line);
    const last = this.origins.at(-1);
    if (stream !== last?.stream || cluster !== last?.cluster)
      this.origins.push({ line: this.lineAt(start), stream, isGuess, cluster });
    // This is the tail of a truncated record, not a prefix.
    if (findLabelInLine(line.slice(0, at).replace(/\\[nrt]/g, ' ')) !== undefined)
      this.output.foreign(line.slice(0, at), at, this.locate(start, start + at));
    return at;
  }
}

/**
 * JSON of any form with a prefix on every line: a file name (`grep`), a service (`docker compose`),
 * a syslog header, a `>` quote.
 */
export const prefixedJson: Container = {
  name: 'prefixed-json',
  isText: false,
  recognises: ({ text, isJson }) => !isJson && isPrefixed(text),
  unwrap: unwrapWithStripper(PrefixStripper),
};

function isPrefixed(text: string): boolean {
  if (!/[[{"]/.test(text.slice(0, maxText))) return false;
  const lines = text.split('\n', maxLines);
  const index = text
    .slice(0, maxText)
    .split('\n')
    .findIndex((line) => (findJsonStart(line)?.at ?? 0) > 0);
  if (index < 0 || index >= maxLines) return false;
  // JSON inside an event's value is just text: user names are attacker-controlled.
  if (lines.slice(0, index + 1).some(hasLabelBefore)) return false;
  const { firstPayload } = new ContainerHead(stripLinePrefixes(lines.slice(index), findJsonStart));
  return firstPayload !== undefined && firstPayload !== 'certificate'; // those are read in place
}

/** Joins the lines without their prefixes, which by default end where indented JSON begins. */
export function stripLinePrefixes(
  lines: readonly string[],
  findTextStart = findIndentedStart,
): string {
  const prefix = new RepeatedPrefix(findTextStart);
  return lines.map((line) => line.slice(prefix.read(line).at)).join('\n');
}

/** Finds where indented JSON starts on a line, by a key or a final bracket. A string may hold any other sign. */
function findIndentedStart(line: string): ReturnType<typeof findJsonStart> {
  const at = /^[^"{]{0,400}\s(?="[\w-]+" ?:)/.exec(line)?.[0].length;
  if (at !== undefined) return { at };
  return /(?<!\}, ?)[{[]\s*$/.test(line) ? findJsonStart(line) : undefined;
}

function hasLabelBefore(line: string): boolean {
  return findLabelInLine(line.slice(0, findJsonStart(line)?.at)) !== undefined;
}

const jsonStart = /\{\s*(?:"(?!")|\}|$)|\[\s*(?:"(?!")|[{[\]]|$)|"(?:Time[ \t]*:|\{\\")/;

/** Finds where JSON starts on a line; undefined if the line continues an earlier value. */
function findJsonStart(line: string): { readonly at: number } | undefined {
  const text = line.slice(0, maxPrefixLength);
  const at = text.search(jsonStart);
  // After a key or another value, this is nested JSON.
  return at < 0 || /"\s*[:,]\s*$/.test(text.slice(0, at)) ? undefined : { at };
}
