/** Undoes what a document did to the text of an event, and remembers where each character stood. */

export interface MappedText {
  readonly text: string;
  /** Converts an offset in `text` to one in the document's piece. */
  readonly outerOffset: (offset: number) => number;
}

/** A way in which a document holds a text. */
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

const rsyslogLine: Wrapping = {
  token: /(#01[125])|[\r\n]/g,
  plain: (escape) => String.fromCharCode(parseInt(escape.slice(1), 8)),
};

const csvCell: Wrapping = { token: /("")|"/g, plain: () => '"' };

/** Nobody escapes a delimiter in a user's name, but the user's type always follows. */
const tableCellOrCode: Wrapping = {
  token: /(<br ?\/?>|\\[|_])|[|`](?!.{0,64}User Type\s*:)/g,
  plain: (escape) => (escape.startsWith('<') ? '\n' : escape.charAt(1)),
};

/** A cell without quotes. The tabs around a label's colon do not end it, and the next row does. */
const bareCell: Wrapping = {
  token: /;(?!.{0,64}User Type\s*:)|(?<![\t :])\t(?![ \t]*:)|\n(?=.*[\t;]Time\s*:)/g,
  plain: String,
};

/** Lines of Markdown, which may be quoted or listed, up to the end of a fence. */
const lines: Wrapping = {
  token: /\n[ \t>]*(?:```|~~~)|((?:<br ?\/?>)?\r?\n[ \t>]*(?:[-*+] )?|<br ?\/?>)/g,
  plain: () => '\n',
};

/** An event's first line break or quote comes within this length, and before any text that a user chose. */
const headLength = 80;

/** A string in a string in a string, as in a queued record of a collector. */
const maxDepth = 3;

/** The text from `start` to the end of the string, cell or fence in which it stands. */
export function unescapedText(piece: string, start: number): MappedText {
  let cut: MappedText = { text: piece.slice(start), outerOffset: (offset) => start + offset };
  const isStringInCell = piece.endsWith('""', start);
  let wrapping = isStringInCell ? csvCell : wrappingOfHead(cut.text);
  wrapping ??= wrappingAround(piece, start);
  for (let depth = 0; wrapping !== undefined && depth < maxDepth; depth++) {
    cut = unwrapped(cut, wrapping);
    wrapping = wrappingOfHead(cut.text);
  }
  return cut;
}

/** The wrapping that the first escape gives away. */
function wrappingOfHead(text: string): Wrapping | undefined {
  const [first = ''] = /\\+[nrtu"]|#01[125]|^\{\s*""|["\n]/.exec(text.slice(0, headLength)) ?? [];
  if (first.startsWith('\\')) return escaped;
  if (first.startsWith('#')) return rsyslogLine;
  return first.startsWith('{') ? csvCell : undefined;
}

/** The wrapping that was opened last on the line before `start`. */
function wrappingAround(piece: string, start: number): Wrapping {
  const before = piece.slice(Math.max(0, start - 8), start);
  if (/[\w"][\t;]$/.test(before)) return bareCell;
  if (/[,;\t]"\r?\n\s*$/.test(before)) return csvCell;
  const opener = Math.max(...Array.from('"|`\n', (mark) => piece.lastIndexOf(mark, start)));
  const mark = piece.charAt(opener);
  if (mark === '|' || mark === '`') return tableCellOrCode;
  // An object whose quotes are not escaped stands in no string.
  if (mark !== '"' || piece.charAt(start) === '{') return lines;
  const isOneLine = !piece.slice(start, start + headLength).includes('\n');
  return isOneLine && /[:[ ]/.test(piece.charAt(opener - 1)) ? escaped : csvCell;
}

function unwrapped(outer: MappedText, { token, plain }: Wrapping): MappedText {
  /** From each of these offsets on, the outer text is ahead by so much. */
  const shifts: { readonly from: number; readonly by: number }[] = [];
  let text = '';
  let read = 0;
  token.lastIndex = 0;
  let found = token.exec(outer.text);
  for (; found?.[1] !== undefined; found = token.exec(outer.text)) {
    text += outer.text.slice(read, found.index) + plain(found[1]);
    read = token.lastIndex;
    shifts.push({ from: text.length, by: read - text.length });
  }
  return {
    text: text + outer.text.slice(read, found?.index),
    outerOffset: (offset) =>
      outer.outerOffset(offset + (shifts.findLast(({ from }) => from <= offset)?.by ?? 0)),
  };
}
