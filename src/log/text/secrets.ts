import { base64, noIdentifier } from './encodedSecrets';
import { errorAfterName, failureAfterName, failureName } from './failureWords';
import { pinShape } from './pinShape';
import { withoutColours } from './printable';
import { addMasks, findMaskedRanges, mask, maskQuotedStrings } from './quotedSecrets';
import { keyAttribute, name, wholeName } from './secretName';
import {
  afterPrefix,
  blockMark,
  clue,
  continuation,
  emptyTokenName,
  harmlessValues,
  loginCall,
  loginOption,
  openClue,
  quote,
  secretAfter,
  secretPatterns,
  tracedPin,
  valueMember,
} from './secretPatterns';

const { token, ...laterPatterns } = secretPatterns;
const secrets = Object.values(laterPatterns);

/**
 * Masks passwords, PINs, keys, tokens and cookies in text from a command, an environment, a configuration or a
 * tool transcript, and in the strings that it quotes. Such text also loses its colours, which can stand between a
 * command's words.
 * @param above the `nextMaskContext` of the line before the text
 */
export function maskSecrets(text: string, above = ''): string {
  const plain = withoutColours(text);
  const result = maskLines(plain, above, 0);
  return result === plain ? text : result;
}

/** Whether a text has a secret whose mask could run on into what is appended to it. That of a token ends with the token. */
export function hasOpenSecret(text: string): boolean {
  const rest = maskMatches(withoutEmptyTokens(text), token);
  return maskSecrets(rest) !== rest || announcesSecret(text);
}

/** @param depth how many quoted strings enclose the text */
function maskLines(text: string, first: string, depth: number): string {
  if (!text.includes('\n')) return maskWithStrings(text, first, depth);
  let above: string | undefined = first;
  return text
    .split('\n')
    .map((line) => {
      const result = maskWithStrings(line, above ?? '', depth);
      above = nextMaskContext(line, above);
      return result;
    })
    .join('\n');
}

/** A string that is nested deeper is masked whole, which keeps the time linear. */
const maxQuoteDepth = 8;
/** A string without escapes matters only to the patterns that need the start or end of a line. */
const nameInText = new RegExp(String.raw`${name}[\s:=]`, 'i');

const secretsInErrors = secrets.filter(
  (one) => one !== secretPatterns.configurationLine && one !== secretPatterns.settingWithoutEquals,
);

/** The escapes that can hide a `clue` or a `library`. */
const escapedClue = /\\(?:u00|[nrt](?:-l?p|hsm1|cavium))/i;

function hasClue(text: string): boolean {
  return clue.test(text) || library.test(text) || (text.includes('\\') && escapedClue.test(text));
}

function maskWithStrings(line: string, above: string, depth: number): string {
  if (above === '' && !hasClue(line)) return line;
  const isError = depth > 0 && (errorAfterName.test(line) || failureAfterName.test(line));
  const masked = maskInContext(line, above, isError ? secretsInErrors : secrets);
  if (!line.includes('\\') && !(line.includes('"') && nameInText.test(line))) return masked;
  return maskQuotedStrings(line, masked, (text, hadEscapes) => {
    // Text that begins with one space is taken to lie between two strings, so it is not the start of a line.
    const isSuspect = hadEscapes ? hasClue(text) : !/^ \S/.test(text) && nameInText.test(text);
    if (!isSuspect) return text;
    return depth < maxQuoteDepth ? maskLines(text, '', depth + 1) : mask;
  });
}

function maskInContext(line: string, above: string, patterns = secrets): string {
  if (!above.startsWith(inKey)) return maskLine(maskAnnounced(above, line), patterns);
  const announced = maskAnnounced(above.slice(inKey.length + 1), line);
  return maskLine(announced, patterns).replace(keyLine, mask);
}

/** A PKCS #11 library, or the label of CloudHSM's token. */
export const library =
  /(?:pkcs11|hsm)[\w-]{0,32}\.(?:so|dll|dylib)\b|pkcs ?#?11 (?:lib|module|token)|(?<![\w/.-]|::)(?:hsm1|cavium)(?![\w/.:-])/i;
/** Harmless text with several colons: an ARN, module, URL, position, address, version, time or OpenSSL error. */
const colonName =
  /^[au]rn:|^jdbc:|::|:\/|\.[a-z]\w*:\d|^[\w-]+:[\da-f]{1,4}:[\da-f:]+$|:\d+\.\d+\.|\d:\d\d:\d\d|^[^@]*:$|^(?:routines|module|library):/i;

const namedCause = new RegExp(String.raw`:(?:${failureName})[.:)]?(?:\\[^:]*)?$`);
const credentials = /(?<![a-z])credentials?\b/i;

/**
 * Masks the password of each `user:password` from an offset on, and what `maskOthers` masks. Either can take the clue of the
 * other, as in `env:HSM_PASSWORD …`, so both read the original text.
 */
export function maskWithPins(text: string, maskOthers: (text: string) => string, from = 0): string {
  const withoutPins = text.replace(pinShape, (found: string, user: string, at: number) => {
    const cause = namedCause.exec(found)?.[0] ?? '';
    const isName = found.includes(':', user.length) && colonName.test(found);
    const isOnlyCause = user.length + cause.length > found.length;
    return at < from || isName || isOnlyCause ? found : user + mask + cause;
  });
  const masked = maskOthers(text);
  if (withoutPins === text) return masked;
  return addMasks(text, masked, findMaskedRanges(text, maskOthers(withoutPins)));
}

function maskLine(text: string, patterns = secrets): string {
  const maskOthers = (line: string): string => {
    const result = /loginHSM|pkpspeed/.test(line) ? line.replace(loginOption, `$1${mask}`) : line;
    if (!clue.test(line)) return result;
    const masked = maskByPatterns(result, patterns);
    // The mask of an empty token takes the next word, which may name another secret. So read the line without that token too.
    const other = withoutEmptyTokens(result);
    if (other === result) return masked;
    return addMasks(result, masked, findMaskedRanges(other, maskByPatterns(other, patterns)));
  };
  const from = library.test(text) ? 0 : text.search(credentials);
  return from < 0 ? maskOthers(text) : maskWithPins(text, maskOthers, from);
}

/** Overwrites the name of each token that may be empty, so that all offsets stay. */
function withoutEmptyTokens(text: string): string {
  return text.replace(emptyTokenName, (found) => '~'.repeat(found.length));
}

function maskByPatterns(line: string, patterns: readonly RegExp[]): string {
  const rest = maskMatches(line, token);
  return openClue.test(rest) ? patterns.reduce(maskMatches, rest) : rest;
}

function maskMatches(line: string, pattern: RegExp): string {
  const harmless = harmlessValues.get(pattern);
  if (harmless === undefined) return line.replace(pattern, `$1${mask}`);
  return line.replace(pattern, (found: string, kept: string) =>
    harmless.test(found.slice(kept.length)) ? found : kept + mask,
  );
}

/** How a line announces a secret on the next one. */
type Announcement = 'argument' | 'entry' | 'block' | 'indented' | 'folded' | 'dump' | 'label';

/** Longer than any option or name with the command before it. */
const tailLength = 256;
const continued = new RegExp(String.raw`${continuation}$`);
const openArgument = new RegExp(
  String.raw`(?:^|[\s"'])(?:--?${wholeName}|-p)(?:${quote},?)?$|\bidentified\s+by$`,
  'i',
);
const openEntry = new RegExp(
  String.raw`(?:name|key)(?:${quote})?\s*[:=>]\s*(?:${quote})?[\w./-]{0,128}?${name}(?:${quote})?(?:,|<\/[\w-]+>)?$`,
  'i',
);
const openLabel = new RegExp(String.raw`${name}(?:${quote})?(?:\s*[:=]|>)$`, 'i');
const betweenNameAndValue = /\b(?:type|description)\\?"?: /i;
const openBlock = new RegExp(String.raw`${name}["']?: *${blockMark}$`, 'i');
const openCall = new RegExp(`${loginCall}$`, 'i');
const openDump = new RegExp(
  String.raw`(?:${tracedPin} |${keyAttribute} +)(?:\S+ \/ \d+|\[size[^\]]*\])$`,
);
/** Passed on in place of the lines of a secret YAML block, indented like the block's name. */
const inBlock = '(password block)';
/** Likewise for a value without quotes, which may go on in indented lines that are no `name: value`. */
const inValue = '(password value)';
/** A setting with a value that is not closed by a quote, up to its name and to its value. */
const openValue = new RegExp(
  String.raw`(${afterPrefix}\s{0,64}(?:- )?)(?:${wholeName}|value)(?::| ?=) +(?:[^\s"'|>{[]|(["'])(?!.*\2))`,
  'i',
);

function findAnnouncement(line: string): Announcement | undefined {
  if (line === '') return undefined;
  const tail = withoutColours(line).trimEnd().slice(-tailLength);
  if (!clue.test(`${tail} `)) return undefined;
  if (continued.test(tail))
    return maskLine(`${tail.slice(0, -1)}word`).endsWith('word') ? undefined : 'argument';
  if (tail.endsWith('-hpswd')) return undefined; // a prompt follows
  if (openArgument.test(tail)) return 'argument';
  if (openEntry.test(tail)) return 'entry';
  if (openBlock.test(tail) || openCall.test(tail)) return 'block';
  if (tail.endsWith(inBlock)) return 'indented';
  if (tail.endsWith(inValue)) return 'folded';
  if (openDump.test(tail)) return 'dump';
  return openLabel.test(tail) && !/<\/[^<]*$/.test(tail) ? 'label' : undefined;
}

/** Begins the context of a line of a private key. One digit follows, the result of `countKeyLines`. */
const inKey = '(private key)';
/** The headers of an encrypted key, a blank line, or the lines of another thread. */
const maxLinesInKeyGap = 4;
const keyBoundary = /-----(BEGIN|END) [A-Z ]{0,20}PRIVATE KEY-----(?!.*?-----[BE])/;
/** Base64 that ends a line or string: long and in both cases, or padded, or alone on its line. */
const keyLine = new RegExp(
  String.raw`(?<![^\s"'])(?:${noIdentifier}(?![\da-fx]+\b(?![+/\\]))(?![A-Za-z]+(?:Exception|Error)\b)(?=\S{1,64}[A-Z])${base64}{16,}|${base64}{2,14}=|(?<=${afterPrefix}\s{0,64})(?![A-Z]?[a-z]+\s*$)(?:${base64}{4})+)(?=\s*(?:$|-----)|\.{3}|\\[nr]|["'](?![:\w]))`,
  'g',
);

/**
 * Within how many lines a private key may go on.
 * @param before the result for the line before
 */
function countKeyLines(line: string, before: number): number {
  const boundary = keyBoundary.exec(line)?.[1];
  // In a log that is newest first, a key begins with its end.
  const isReversed = boundary === 'END' && before === 0 && !line.includes('-----BEGIN');
  if (boundary === 'BEGIN' || isReversed) return maxLinesInKeyGap + 1;
  if (before === 0 || /-----(?:BEGIN|END) /.test(line)) return 0;
  return withoutColours(line).search(keyLine) < 0 ? before - 1 : maxLinesInKeyGap + 1;
}

/** Whether a line begins a private key, or ends with an option or name whose secret value may be on the next line. */
export function announcesSecret(line: string): boolean {
  return findAnnouncement(line) !== undefined || keyBoundary.test(line);
}

/**
 * The context that masking the next line needs, which is not for display; undefined if no secret can follow.
 * @param above the result for the line before
 */
export function nextMaskContext(line: string, above: string | undefined): string | undefined {
  if (above === undefined && !clue.test(`${withoutColours(line).trimEnd()} `)) return undefined;
  const isInKey = above?.startsWith(inKey) === true;
  const keyLines = countKeyLines(line, isInKey ? Number(above.charAt(inKey.length)) : 0);
  const context = nextPasswordContext(line, isInKey ? above.slice(inKey.length + 1) : above);
  return keyLines > 0 ? `${inKey}${keyLines}${context ?? ''}` : context;
}

function nextPasswordContext(line: string, above: string | undefined): string | undefined {
  const goingOn = above === undefined ? undefined : stillAnnounced(line, above);
  if (goingOn !== undefined || findAnnouncement(line) === undefined)
    return goingOn ?? openedValue(line, above);
  const result = maskInContext(withoutColours(line), above ?? '');
  if (findAnnouncement(result) !== undefined) return result;
  // A mask has taken the name of the block, or the backslash.
  return findAnnouncement(line) === 'block' ? line : `${result} --password`;
}

/** The `nextMaskContext` after `password: …`, or after the `value: …` of such an entry. */
function openedValue(line: string, above: string | undefined): string | undefined {
  const plain = withoutColours(line);
  const found = clue.test(line) ? openValue.exec(plain) : null;
  if (found === null || maskInContext(plain, above ?? '') === plain) return undefined;
  const [, before = '', openQuote] = found;
  return ' '.repeat(found.index + before.length) + (openQuote === undefined ? inValue : inBlock);
}

/** The `nextMaskContext` after a line that does not end what the line above has announced. */
function stillAnnounced(line: string, above: string): string | undefined {
  const announced = announcementFor(line, above);
  const isOpen = announced === 'indented' || announced === 'folded';
  if (isOpen && continuesValue(line, above, announced)) return above;
  if (valueBlock.test(line)) return line.replace('value:', 'password:');
  if (announced === 'entry') return betweenNameAndValue.test(line) ? above : undefined;
  if (announced === 'dump') return announcedPatterns.dump.test(line) ? above : undefined;
  const column = announced === 'block' ? withoutColours(above).search(blockName) : -1;
  return column < 0 ? undefined : ' '.repeat(column) + inBlock;
}

const valueBlock = new RegExp(String.raw`\bvalue: *${blockMark}\s*$`);
const blockName = new RegExp(String.raw`(?<!\S)\S+: *(?:${blockMark})?\s*$`);

/** In YAML, text that is indented below a bare name is a block too, unless it is a map or a list. */
function announcementFor(line: string, above: string): Announcement | undefined {
  const announced = findAnnouncement(above);
  const column = announced === 'label' ? withoutColours(above).search(blockName) : -1;
  const isText = column >= 0 && /^\s+(?![\s{[]|- |\S+:(?!\S))/.test(line.slice(column));
  return isText && isIndented(line, column) ? 'block' : announced;
}

/** Whether a line begins to the right of a block's name, whatever a log puts before both. */
function isIndented(line: string, column: number): boolean {
  return line.slice(Math.max(0, column - 1), column + 1).trim() === '';
}

/** Whether a line belongs to the block or value that `above` stands for. */
function continuesValue(line: string, above: string, announced: 'indented' | 'folded'): boolean {
  const column = above.lastIndexOf('(');
  const isOther = announced === 'folded' && /^\t|:(?!\S)/.test(line.slice(column));
  return !isOther && isIndented(line, column);
}

/** A shell's or SQL*Plus's second prompt, or the dash of a YAML list. A code after it is no secret. */
const lineStart = String.raw`^\s*(?:(?:>{1,2}|More\?|\d{1,2}|-)\s+)?(?!CKR_)`;
const announcedPatterns: Readonly<Record<Exclude<Announcement, 'indented' | 'folded'>, RegExp>> = {
  // Not an error or a record that follows a command without its argument.
  argument: secretAfter(String.raw`${lineStart}(?!--[a-z]|\{|\d{4}-\d\d-\d\dT)`, ''),
  entry: new RegExp(
    String.raw`((?:${valueMember})|<[\w-]{0,32}value>)(?!${blockMark}\s*$)\S.*`,
    'i',
  ),
  block: /^(\s*)\S.*/,
  // An offset and bytes with their letters, or words of four bytes.
  dump: /((?:^|\s) {2})(?:[\dA-F]{8}(?= |\r?$)|(?:[\dA-F]{2}){1,3} ?\r?$).*/i,
  // A prompt does not echo the password, and is followed by the answer or another prompt.
  label: new RegExp(String.raw`(${lineStart})(?:["'].*|[^\s{[]\S*(?<!:)\s*$)`),
};

function maskAnnounced(above: string, line: string): string {
  const announced = announcementFor(line, above);
  if (announced === undefined) return line;
  if (announced === 'indented' || announced === 'folded') {
    if (!continuesValue(line, above, announced)) return line;
    const column = above.lastIndexOf('(');
    return line.slice(0, column) + line.slice(column).replace(/\S.*/, mask);
  }
  const isWhole = announced === 'entry' || announced === 'dump';
  const prefix = isWhole ? 0 : sharedPrefix(withoutColours(above), line);
  return (
    line.slice(0, prefix) + line.slice(prefix).replace(announcedPatterns[announced], `$1${mask}`)
  );
}

/** The length of what a log puts before both lines: the same words, apart from their digits. */
function sharedPrefix(one: string, other: string): number {
  const isDigit = (letter = ''): boolean => letter >= '0' && letter <= '9';
  let at = 0;
  while (at < other.length && (one[at] === other[at] || (isDigit(one[at]) && isDigit(other[at]))))
    at++;
  while (at > 0 && !/\s/.test(other.charAt(at - 1))) at--;
  return at;
}
