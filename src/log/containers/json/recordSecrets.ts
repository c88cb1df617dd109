import { addMasks, findMaskedRanges, mask, maskQuotedStrings } from '../../text/quotedSecrets';
import { name, tokenClue } from '../../text/secretName';
import { clue } from '../../text/secretPatterns';
import { library, maskSecrets, maskWithPins, nextMaskContext } from '../../text/secrets';
import { parseJsonTree, type JsonNode } from './jsonTree';

export interface UnmaskedLine {
  text: string;
  /** Whether its record names a PKCS #11 library, which makes `user:password` a secret in each member. */
  isBesideLibrary?: boolean | undefined;
}

/** A line that a JSON record has in one of its strings. */
export interface QuotedLine extends UnmaskedLine {
  /** The `nextMaskContext` of the line above it, which may be in another record. */
  readonly above: string | undefined;
}

/** A sentence such as “Invalid password” is no name. */
const secretName = new RegExp(
  `(?<!(?:invalid|incorrect|wrong|bad) )(?:${name}|token(?:_?value)?)$`,
  'i',
);
/** Whether a token's name counts depends on its value. This matches where the name ends, with the value after it. */
const nameBeforeValue = new RegExp(`(?<=${name})`, 'iy');
/** Enough of a value to tell a token from an error. */
const maxValueStart = 128;
const word = /[^\s"]+/g;
const lineBreak = /[\r\n]\s*/g;
const nameEnd = /(?<=\w)" ?: +/g;
const memberEnd = /,(?="[^"]{1,64}":)/g;
/** How many wrappers' escapes are read. A limit keeps the time linear. */
const maxDepth = 4;

/** Masks a JSON record. A word that is masked in one of its lines is masked in it too, although it may lack the clue. */
export function maskRecord(saved: string, lines: readonly QuotedLine[]): string {
  // A mask runs up to the next space, so there is one after each member and none within it.
  const json = saved.replace(lineBreak, '');
  const spaced = json.replace(nameEnd, '":').replace(memberEnd, '$& ');
  const asText = library.test(saved) ? maskWithPins(spaced, maskSecrets) : maskSecrets(spaced);
  const result = addMasks(spaced, asText, findMaskedRanges(spaced, maskNested(spaced, maskValues)));
  const masked = result === spaced ? json : result;
  const hidden = new Set(lines.flatMap(findMaskedWords));
  const maskWords = (text: string) => text.replace(word, (one) => (hidden.has(one) ? mask : one));
  return hidden.size === 0 ? masked : maskNested(masked, maskWords);
}

/** `"cookie":"…"`, `"set-cookie":["…"]` */
const tokenMember = new RegExp(
  String.raw`"[\w-]{0,32}(?:${tokenClue.source})[\w-]{0,32}": ?(?:"[^"\\]*"|\[(?:"[^"\\]*",? ?)*\])`,
  'gi',
);

/** A record without its tokens, which is far quicker to make than its masked form; empty if the rest may have a secret. */
export function withoutTokens(json: string): string {
  const rest = json.replace(tokenMember, '');
  return clue.test(rest) || library.test(json) || rest.includes('\\') ? '' : rest;
}

/** The values that are secret by their place: under a secret's name, in its entry, or in a list after an option or a key's first line. */
export function findSecretValues(json: string, tree?: JsonNode): readonly JsonNode[] {
  const textOf = (one?: JsonNode) => (one?.kind === 'string' ? json.slice(one.start, one.end) : '');

  function holdsSecret(name: string, { start, end }: JsonNode): boolean {
    if (!secretName.test(name)) return false;
    const value = json.slice(start, Math.min(end, start + maxValueStart));
    nameBeforeValue.lastIndex = name.length;
    return nameBeforeValue.test(`${name}":"${value}"`);
  }

  function find(node: JsonNode, isSecret: boolean): readonly JsonNode[] {
    if (node.children.length === 0) return isSecret ? [node] : [];
    const entry = node.children.find(
      (one) => /(?:name|key)$/i.test(one.name ?? '') && secretName.test(textOf(one)),
    );
    let above: string | undefined;
    return node.children.flatMap((child, at, all) => {
      // A list of two may be a name and its value, unless both are sentences.
      const before = all.length === 2 ? textOf(all[at - 1]) : '';
      const name = child.name ?? (/ .* /.test(before) && textOf(child).includes(' ') ? '' : before);
      const line = child.name === undefined ? textOf(child) : '';
      const isAnnounced = above !== undefined && maskSecrets(line, above) !== maskSecrets(line);
      // What follows `-p` may be a port.
      above = line === '-p' ? undefined : nextMaskContext(line, above);
      const isNamed =
        holdsSecret(name, child) || (/value$/i.test(name) && holdsSecret(textOf(entry), child));
      // The `error` within a token's member says why the token could not be used.
      const isCause = /^err(?:or)?$/.test(name) && tokenClue.test(node.name ?? '');
      return find(child, (isSecret && !isCause) || isNamed || isAnnounced);
    });
  }

  return clue.test(json) ? find(tree ?? parseJsonTree(json), false) : [];
}

export function maskRecordLine({ text, isBesideLibrary }: UnmaskedLine, above?: string): string {
  const maskOthers = (line: string): string => maskSecrets(line, above);
  return isBesideLibrary === true ? maskWithPins(text, maskOthers) : maskOthers(text);
}

function findMaskedWords(line: QuotedLine): readonly string[] {
  const masked = maskRecordLine(line, line.above);
  if (masked === line.text) return [];
  const kept = new Set(masked.match(word));
  return line.text.match(word)?.filter((one) => !kept.has(one)) ?? [];
}

function maskValues(json: string): string {
  const ranges = findSecretValues(json).map(({ start, end }) => [start, end] as const);
  return addMasks(json, json, ranges);
}

/** Applies a mask to JSON, and to the JSON that it quotes. */
function maskNested(json: string, maskText: (text: string) => string, depth = 0): string {
  return maskQuotedStrings(json, maskText(json), (inner, hadEscapes) =>
    hadEscapes && depth < maxDepth ? maskNested(inner, maskText, depth + 1) : inner,
  );
}
