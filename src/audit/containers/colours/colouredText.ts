import { contentStart, newFieldLine, readLine, visitLines } from '../../text/fieldLine';
import { terminalCodes } from '../../text/printable';
import type { Container } from '../container';
import { ContainerHead } from '../containerHead';
import { labelPlace } from '../lines/repeatedPrefix';
import { TextRecords } from '../text/textRecords';
import { Colourless } from './colourless';

/** Text between a colour and its end. */
const coloured = /\u001b\[[\d;]{1,16}m[^\n]*\u001b\[(?:0{0,2}|[234]9|2[2-9])m/; // eslint-disable-line no-control-regex -- colours are such

/** What `grep --color` has found on a line. */
const foundByGrep = /\u001b\[[\d;]{1,16}m\u001b\[K([^\u001b\n]+)\u001b\[m\u001b\[K/g; // eslint-disable-line no-control-regex -- so too

/** So many lines show it. */
const mostLines = 400;
/** A pattern finds few words in names. */
const mostWords = 16;

/** Codes that are made of others when those are taken out, again and again. */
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
 * Logs in any form that a tool has coloured: `grep --color`, `jq -C`. Behind a known prefix colours are its own. In the
 * name of a user they are text that somebody may have typed: they are a tool's where the same name never stands without
 * them, and what is taken out there is told.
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

/** Whether a line has colours where no HSM prints anything. */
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
