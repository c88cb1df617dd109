import type { Container } from '../container';
import { ContainerHead } from '../containerHead';
import { labelPlace, RepeatedPrefix } from '../lines/repeatedPrefix';
import { TextRecords } from '../text/textRecords';
import { jsonPlace, Prefixless } from './prefixless';

/** Lines sampled for detection. */
const mostLines = 100;
/** The JSON must start within this many bytes. */
const mostText = 4096;

/** Prefixes can nest, as when `grep` runs on container output. */
const deepest = 3;

/**
 * JSON of any form with a prefix on every line: a file name (`grep`), a service (`docker compose`),
 * a syslog header, a `>` quote.
 */
export const prefixedJson: Container = {
  name: 'prefixed-json',
  isText: false,
  recognises: ({ text, isJson }) => !isJson && isPrefixed(text),
  unwrap: (sink, options) => {
    const { inside, depth = 0 } = options;
    return inside === undefined || depth === deepest
      ? new TextRecords(sink, options)
      : new Prefixless(sink, options, inside);
  },
};

function isPrefixed(text: string): boolean {
  const lines = text.split('\n', mostLines);
  const index = text
    .slice(0, mostText)
    .split('\n')
    .findIndex((line) => (jsonPlace(line)?.at ?? 0) > 0);
  if (index < 0 || index >= mostLines) return false;
  // JSON inside an event's value is just text: user names are attacker-controlled.
  if (lines.slice(0, index + 1).some(hasLabelBefore)) return false;
  const prefix = new RepeatedPrefix(jsonPlace);
  const inside = lines.slice(index).map((line) => line.slice(prefix.read(line).at));
  const { firstForm } = new ContainerHead(inside.join('\n'));
  return firstForm !== undefined && firstForm !== 'certificates'; // those are read in place
}

function hasLabelBefore(line: string): boolean {
  return labelPlace(line.slice(0, jsonPlace(line)?.at)) !== undefined;
}
