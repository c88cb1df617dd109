/** Undoes the escapes and colour codes that a document put into the text of an event. */
import { ContainerHead } from '../containers/containerHead';
import { colouredTexts } from '../containers/lines/colouredText';
import { terminalCodes } from '../text/printable';
import { joinParts, type MappedPart, type MappedText } from './mappedText';

/** How a document quotes and escapes a text. */
interface Wrapping {
  /** Matches an escape, as its first group, or else the end of the text. */
  readonly token: RegExp;
  readonly plain: (escape: string) => string;
}

const controls: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f' };

/** A string of JSON or Python, or a line with the same escapes. */
const escaped: Wrapping = {
  token: /(\\(?:u[\da-fA-F]{4}|.))|["\r\n]|'[,}](?!.{0,64}User Type)/g,
  plain: (escape) =>
    escape.length > 2
      ? String.fromCharCode(parseInt(escape.slice(2), 16))
      : (controls[escape.charAt(1)] ?? escape.charAt(1)),
};

/** `jq @tsv` escapes line ends and tabs, but not quotes. */
const tsvCell: Wrapping = { token: /(\\.)|[\t\r\n]/g, plain: escaped.plain };

/** YAML folds a long string at a space, and writes a line end as an empty line. */
function unfold(lineEnds: string): string {
  return lineEnds.replace(/[^\n]/g, '').slice(1) || ' ';
}

const yamlDoubleQuoted: Wrapping = {
  token: /(\\\r?\n *|\\(?:u[\da-fA-F]{4}|x[\da-fA-F]{2}|.)|(?:\r?\n *)+)|"/g,
  plain: (escape) => {
    if (!escape.startsWith('\\')) return unfold(escape);
    return escape.includes('\n') ? '' : escaped.plain(escape);
  },
};

const yamlSingleQuoted: Wrapping = {
  token: /(''|(?:\r?\n *)+)|'/g,
  plain: (escape) => (escape === "''" ? "'" : unfold(escape)),
};

/** A key or a list item of YAML, up to the text of its string. */
const yamlOpening = /(?:^|\n)[- ]*(?:- | \w+: )(["'])(?:\s|\\[nr])*$/;

const rsyslogLine: Wrapping = {
  token: /(#01[125])|[\r\n]/g,
  plain: (escape) => String.fromCharCode(parseInt(escape.slice(1), 8)),
};

const csvCell: Wrapping = { token: /("")|"/g, plain: () => '"' };

/** A Markdown cell or code span. A delimiter shortly before `User Type` is part of the user name. */
const tableCellOrCode: Wrapping = {
  token: /(<br ?\/?>(?:\r?\n)?|\\[|_])|[|`](?!.{0,64}User Type\s*:)/g,
  plain: (escape) => (escape.startsWith('<') ? '\n' : escape.charAt(1)),
};

const terminalOutput: Wrapping = {
  token: new RegExp(`(${terminalCodes.source})`, 'g'),
  plain: () => '',
};

/** An event's first line break or quote comes within this length, and before any text that a user chose. */
const headLength = 80;

/** A string in a string in a string, as in a queued record of a collector. */
const maxDepth = 3;

/** Removes a terminal's colour codes, unless a user may have typed them into a name. */
export function stripColourCodes(piece: MappedText): MappedText {
  if (!piece.text.includes('\u001b')) return piece;
  const isInName = piece.text.match(/User Name.{0,40}/g)?.some((name) => name.includes('\u001b'));
  const head = new ContainerHead(piece.text);
  const mayBeTyped = isInName === true && !colouredTexts.some((form) => form.recognises(head));
  return mayBeTyped ? piece : unwrap(piece, terminalOutput);
}

/**
 * Unescapes a text up to the end of the string or cell in which it starts.
 * @param before the text that precedes it
 * @returns undefined if it stands in neither
 */
export function unescapeEnclosed(rest: MappedText, before: string): MappedText | undefined {
  const [, quote] = yamlOpening.exec(before) ?? [];
  // A note may quote an event in a list too, but does not indent its lines.
  if (quote !== undefined && !/^[^'"\n]*\n\S/.test(rest.text))
    return unwrap(rest, quote === '"' ? yamlDoubleQuoted : yamlSingleQuoted);
  let wrapping = before.endsWith('""') ? csvCell : wrappingOfHead(rest.text);
  wrapping ??= wrappingAround(before, rest.text);
  let inner: MappedText | undefined;
  for (let depth = 0; wrapping !== undefined && depth < maxDepth; depth++) {
    inner = unwrap(inner ?? rest, wrapping);
    wrapping = wrappingOfHead(inner.text);
  }
  return inner;
}

/** Detects the wrapping from the first escape. */
function wrappingOfHead(text: string): Wrapping | undefined {
  const [first = ''] =
    /\\+[nrtu"]|#01[125]|^\{\s*""|<br|["\n]|Name\s*:/.exec(text.slice(0, headLength)) ?? [];
  if (/^\{(?:\\[nrt]| )+"/.test(text) && first.startsWith('\\')) return tsvCell;
  if (first.startsWith('\\')) return escaped;
  if (first.startsWith('#')) return rsyslogLine;
  if (first === '<br') return /^.*<br ?\/?> ?\S/.test(text) ? tableCellOrCode : undefined;
  return first.startsWith('{') ? csvCell : undefined;
}

/** The wrapping that was opened last before a text, on its line. */
function wrappingAround(before: string, text: string): Wrapping | undefined {
  // An object whose quotes are not escaped stands in no string.
  if (text.startsWith('{')) return undefined;
  if (/[,;\t]"\r?\n\s*$/.test(before)) return csvCell;
  const line = before.slice(before.lastIndexOf('\n') + 1);
  // A spreadsheet quotes the first line of an event, because of its comma.
  if (line === '"' && /^.{1,64}",*\r?\n\w/.test(text)) return undefined;
  const [, beforeQuote] = /(^|[,;\t:[ =(])"(?!,)[^"|`]*$/.exec(line) ?? [];
  if (beforeQuote !== undefined)
    return /[:[ =(]/.test(beforeQuote) && /^.*"|^.*$/.test(text) ? escaped : csvCell;
  const isOneLine = /^.{1,64}usecs:\s*\d+[^\S\n]+[A-Z]/.test(text);
  return isOneLine && /[|`]/.test(line) ? tableCellOrCode : undefined;
}

function unwrap(outer: MappedText, { token, plain }: Wrapping): MappedText {
  const parts: MappedPart[] = [];
  let start = 0;
  token.lastIndex = 0;
  let found = token.exec(outer.text);
  for (; found?.[1] !== undefined; found = token.exec(outer.text)) {
    parts.push({ start, end: found.index });
    start = token.lastIndex;
    parts.push({ start: found.index, end: start, text: plain(found[1]) });
  }
  parts.push({ start, end: found?.index ?? outer.text.length });
  return joinParts(outer, parts);
}
