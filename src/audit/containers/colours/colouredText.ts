import { contentStart, newFieldLine, readLine, visitLines } from '../../text/fieldLine';
import { terminalCodes } from '../../text/printable';
import type { Container } from '../container';
import { ContainerHead } from '../containerHead';
import { labelPlace } from '../lines/repeatedPrefix';
import { TextRecords } from '../text/textRecords';
import { Colourless } from './colourless';

/** Text between a colour code and its reset. */
const coloured = /\u001b\[[\d;]{1,16}m[^\n]*\u001b\[(?:0{0,2}|[234]9|2[2-9])m/; // eslint-disable-line no-control-regex -- ESC is intended

/** A match highlighted by `grep --color`. */
const foundByGrep = /\u001b\[[\d;]{1,16}m\u001b\[K([^\u001b\n]+)\u001b\[m\u001b\[K/g; // eslint-disable-line no-control-regex -- ESC is intended

/** Lines sampled for detection. */
const mostLines = 400;
/** A grep pattern matches only a few distinct words in names. */
const mostWords = 16;

/** Limits recursion: removing codes can form new ones. */
const deepest = 2;

function container(recognises: (text: string) => boolean, tells: boolean): Container {
  return {
    name: 'coloured',
    isText: false,
    recognises: ({ text }) => coloured.test(text) && recognises(text),
    unwrap: (sink, options) => {
      const { inside, depth = 0 } = options;
      return inside === undefined || depth === deepest
        ? new TextRecords(sink, options)
        : new Colourless(sink, options, inside, tells);
    },
  };
}

/**
 * Logs in any form coloured by a tool such as `grep --color` or `jq -C`. Known prefixes handle
 * their own colours. Codes in a user name may have been typed, so they are removed only if that
 * name never appears without them, and each removal is reported.
 */
export const colouredTexts: readonly Container[] = [
  container((text) => isColouredJson(text) || hasColouredLines(text), false),
  container(areAllColoured, true),
];

function isColouredJson(text: string): boolean {
  return new ContainerHead(text.replace(terminalCodes, '')).isJson;
}

function hasColouredLines(text: string): boolean {
  return text.split('\n', mostLines).some(isColouredLine);
}

/** Whether a line has colour codes outside free-text values. */
function isColouredLine(line: string): boolean {
  const own = line.slice(contentStart(line, 0, line.length));
  if (!coloured.test(own)) return false;
  if (!readLine(own, 0, own.length, newFieldLine())) {
    return labelPlace(own.replace(terminalCodes, '')) !== undefined;
  }
  let isOfTool = false;
  visitLines(own, 0, own.length, (field) => {
    if (field?.label === undefined || field.label.form === 'text') return;
    isOfTool ||= coloured.test(own.slice(field.valueStart, field.valueEnd));
  });
  return isOfTool;
}

function areAllColoured(text: string): boolean {
  const words = new Set<string>();
  const others = text.replace(foundByGrep, (_, word: string) => {
    words.add(word);
    return '\u001b';
  });
  const isAny = words.size > 0 && words.size <= mostWords;
  return isAny && [...words].every((word) => !others.includes(word));
}
