import * as l10n from '@vscode/l10n';
import { distance as editDistance } from 'fastest-levenshtein';
import { certificateOperations } from '../reference/certificateEvents';
import { opcodeByCode, opcodes, opcodeDisagrees } from '../reference/opcodes';
import type { TypedValue } from './searchTokens';
import { quoted } from '../text/printable';
import { formatHex } from '../text/exactNumber';

/** Every opcode whose name is known, as logs print it. */
export const opcodeNames = [...opcodes, ...certificateOperations].map(({ name }) => name);

/**
 * Normalises a typed opcode (`LOGIN`, `cn_login`, `13`, `0xd`, `Opcode : CN_LOGIN (0xd)`) to its
 * printed name. Unknown names are kept, because newer firmware may print them.
 */
export function normaliseOpcode(word: string): string {
  const { name, code } = parseOpcode(word);
  if (name === undefined) return opcodeByCode(code)?.name ?? word;
  const upper = name.toUpperCase().replace(/[\s-]+/g, '_');
  const names = [upper, `CN_${upper}`];
  return opcodeNames.find((known) => names.includes(known.toUpperCase())) ?? name;
}

/** The one printed name that a value of `opcode:` matches; undefined for a fragment of a name. */
export function wholeOpcodeName({ text, isQuoted }: TypedValue): string | undefined {
  if (isQuoted) return text;
  const name = normaliseOpcode(text);
  return opcodeNames.includes(name) ? name : undefined;
}

/** An error message if the typed opcode cannot be searched for. */
export function invalidOpcodeMessage(word: string): string | undefined {
  const { name, code } = parseOpcode(word);
  if (name === undefined) {
    if (opcodeByCode(code) !== undefined) return undefined;
    return l10n.t(
      '{0} is not a known opcode number. Search for it as it is printed: --text "({1})"',
      quoted(word),
      formatHex(code),
    );
  }
  return opcodeDisagrees({ name: normaliseOpcode(word), code })
    ? l10n.t(
        '{0} has the number of another opcode. Give the name or the number alone.',
        quoted(word),
      )
    : undefined;
}

/** A warning with a suggestion if the name is unknown. */
export function unknownOpcodeMessage(name: string): string | undefined {
  if (opcodeNames.includes(name)) return undefined;
  return l10n.t(
    'No opcode {0} is known here; it is searched for as it is written. The nearest name is {1}.',
    quoted(name),
    findNearestName(name),
  );
}

type OpcodeParts =
  | { readonly name: string; readonly code: bigint | undefined }
  | { readonly name: undefined; readonly code: bigint };

function parseOpcode(word: string): OpcodeParts {
  const typed = word.replace(/^[\s"'“”]+|[\s"'“”]+$/g, '').replace(/^opcode\s*:\s*/i, '');
  const [, name = '', bracketed, alone] =
    /^(?:(.*?)\s*\((0x[\da-f]{1,16}|\d{1,19})\)|(0x[\da-f]{1,16}|\d{1,19}))$/i.exec(typed) ?? [];
  const code = bracketed ?? alone;
  if (code === undefined) return { name: typed, code };
  return name === '' ? { name: undefined, code: BigInt(code) } : { name, code: BigInt(code) };
}

/** The known name with the smallest edit distance relative to its length. */
function findNearestName(name: string): string {
  const bare = (one: string): string => one.toUpperCase().replace(/^CN_/, '');
  const rated = opcodeNames.map((one) => ({
    one,
    difference: editDistance(bare(name), bare(one)) / Math.max(bare(name).length, bare(one).length),
  }));
  return rated.reduce((least, next) => (next.difference < least.difference ? next : least)).one;
}
