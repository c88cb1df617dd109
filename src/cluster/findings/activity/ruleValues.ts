import * as l10n from '@vscode/l10n';
import { distance as editDistance } from 'fastest-levenshtein';
import { normaliseOpcode, opcodeNames } from '../../../log/search/opcodeInput';
import { isGuessedName } from '../../../log/syntax/hsmId';
import { userTypes } from '../../../log/reference/userTypes';
import { parseTypedNumber, hsmTest, mayBeGuessedName } from '../../../log/search/valueMatching';
import { quoted } from '../../../log/text/printable';
import { roleOfUserType } from '../../record/clusterState';
import { documentedName } from '../../record/commands';
import { tableSchemas } from '../rules/tableSchemas';
import {
  isList,
  escapeWildcards,
  compileCondition,
  type ColumnKind,
  type Condition,
  type Where,
} from '../rules/values';
import { distinct } from '../../series';
import type { RecordFacts } from './recordFacts';

/** Conditions with their values spelt as in the tables, and a message for each value that can never match. */
export interface ResolvedWhere {
  readonly where: Where;
  readonly mistakes: readonly string[];
}

type Typed = string | number;

/** Accepts the same spellings as a search: `cn_wrap_key`, `0x1a`, `crypto-user`, `0x40008`. */
export function resolveWhere(written: Where, table: string, facts: RecordFacts): ResolvedWhere {
  const mistakes: string[] = [];
  const where: Record<string, Condition> = {};
  for (const [column, condition] of Object.entries(written)) {
    const kind = tableSchemas[table]?.columns[column]?.[0];
    const resolve = (typed: Typed): readonly Typed[] => {
      const values = resolveValue(String(typed), kind, facts);
      const mistake = values && findMistake(String(typed), values, kind, facts);
      if (mistake !== undefined) mistakes.push(`${column}: ${mistake}`);
      return values ?? [typed];
    };
    const resolveAll = (all: Typed | readonly Typed[]): readonly Typed[] =>
      [all].flat().flatMap(resolve);
    if (typeof condition === 'boolean') where[column] = condition;
    else if (typeof condition !== 'object' || isList(condition))
      where[column] = resolveAll(condition);
    else
      where[column] =
        condition.not === undefined ? condition : { ...condition, not: resolveAll(condition.not) };
  }
  return { where, mistakes };
}

/** Converts a value from a rules file to its spellings in the tables; undefined if it is compared as written. */
function resolveValue(
  text: string,
  kind: ColumnKind | undefined,
  facts: RecordFacts,
): readonly string[] | undefined {
  const number = parseTypedNumber(text.trim());
  switch (kind) {
    case 'key':
      return [number?.toString() ?? text];
    case 'opcode': {
      if (text.includes('*')) return [text];
      const printed = [...facts.events.opcodes].filter(
        ([, code]) => number !== undefined && code === number,
      );
      const name = normaliseOpcode(text);
      const isKnown = opcodeNames.includes(name);
      return printed.length > 0
        ? printed.map(([own]) => own)
        : [number === undefined || isKnown ? documentedName(name) : name];
    }
    case 'role': {
      const bare = (name = ''): string => name.toLowerCase().replace(/[\s_-]+/g, ' ');
      const type = userTypes.find(({ name, role, cliRole }) =>
        [name, role, cliRole ?? name].map(bare).includes(bare(text)),
      );
      return [type?.role ?? text];
    }
    case 'keyKind':
      return [text.toLowerCase() === 'persistent' ? 'token' : text];
    case 'origin':
      return [text];
    case 'hsm':
      return resolveHsmName(text, facts);
    default:
      return undefined;
  }
}

/** Adds the present names of the HSMs that a value means, which it may give by a name from an earlier version. */
function resolveHsmName(text: string, { record }: RecordFacts): readonly string[] | undefined {
  const names = record.hsms.map(({ name }) => name);
  if (text === '' || names.includes(text)) return undefined;
  const term = { text, isQuoted: false };
  const isMeant = text.includes('*') ? compileCondition(text) : hsmTest([term]);
  const aliasesOf = (name: string): string[] => {
    const takesAll = isGuessedName(name) || mayBeGuessedName(term);
    const former = record.formerNames.of(name).filter((one) => takesAll || one === text);
    // A pattern matches the present names by itself.
    return text.includes('*') ? former : [name, ...former];
  };
  const exact = names.filter((name) => aliasesOf(name).includes(text));
  const meant = exact.length > 0 ? exact : names.filter((name) => aliasesOf(name).some(isMeant));
  return [text, ...meant.map(escapeWildcards)];
}

/** Every value that a column can have; undefined if there is no such list. */
function listKnownValues(
  kind: ColumnKind | undefined,
  { events, record }: RecordFacts,
): readonly string[] | undefined {
  switch (kind) {
    case 'opcode':
      return distinct([...opcodeNames.map(documentedName), ...events.opcodes.keys()]);
    case 'role':
      return distinct([
        ...userTypes.map(({ role }) => role),
        ...record.users.map(({ type }) => roleOfUserType(type) ?? undefined),
      ]);
    case 'keyKind':
      return ['token', 'session'];
    case 'origin':
      return ['generated', 'imported', 'derived'];
    default:
      return undefined;
  }
}

/** Only the start of a long value is compared. */
const maxCompared = 64;

function findMistake(
  typed: string,
  values: readonly string[],
  kind: ColumnKind | undefined,
  facts: RecordFacts,
): string | undefined {
  if (kind === 'key') {
    if (/^[\d*]+$/.test(values.join())) return undefined;
    return l10n.t('{0} is not a key handle. Write it as 262152 or 0x40008.', quoted(typed));
  }
  const known = listKnownValues(kind, facts);
  if (known === undefined || known.some(compileCondition(values))) return undefined;
  const bare = (name: string): string =>
    name.slice(0, maxCompared).toLowerCase().replace(/^cn_/, '');
  const [closest] = known
    .map((name) => ({ name, distance: editDistance(bare(typed), bare(name)) }))
    .sort((one, other) => one.distance - other.distance);
  return l10n.t(
    '{0} is not a known value. The closest is {1}.',
    quoted(typed),
    quoted(closest?.name ?? ''),
  );
}
