import { categoryOf } from '../event/category';
import type { Outcome } from '../event/outcome';
import { sessionBits } from '../event/sessionHandle';
import { opcodeByCode } from '../reference/opcodes';
import { type Term, type TermCondition, isGroup, type LeafCondition } from '../search/search';
import type { TypedValue } from '../search/searchTokens';
import { splitAtWildcards } from '../search/valueMatching';
import { auditParseCommands } from './auditParse';
import { opcodeNames, wholeOpcodeName } from '../search/opcodeInput';

/** Only a certificate event is a JSON object, so a user name cannot pose as one of its members. */
const certificateParse = [
  String.raw`parse @message /^\s*\{[^}]*"op_code"\s*:\s*"(?<certificateOperation>[^"]*)"/`,
  String.raw`parse @message /^\s*\{[\s\S]*"response"\s*:\s*"(?<certificateResponse>[^"]*)"/`,
  String.raw`parse @message /^\s*\{[\s\S]*"object_handle"\s*:\s*(?<certificate>\d+)/`,
].join('\n| ');

/** A translated search, or the terms that a query cannot express. */
export type SearchCommands =
  | { readonly commands: string }
  | { readonly untranslated: readonly Term[] };

/**
 * Translates terms to Logs Insights commands that leave the same events. A query sees one event at
 * a time, so it cannot infer who sent a command: `user:` leaves the events that name the user.
 */
export function translateToInsights(terms: readonly Term[]): SearchCommands {
  const untranslated: Term[] = [];
  /** @param isExcluded whether the groups around the term negate it */
  const translate = (term: Term, onLogins: boolean, isExcluded?: boolean): string => {
    const { wanted, isNot } = term;
    const isNegated = isNot !== (isExcluded ?? false);
    let filter: string | undefined;
    if (!isGroup(wanted)) {
      const needsSender = wanted.kind === 'by' || (wanted.kind === 'user' && isNegated);
      if (!needsSender || onLogins)
        filter = translateCondition(wanted, isExcluded !== undefined)?.join(' or ');
    } else if (wanted.terms.every(({ typed }) => typed !== '')) {
      // Parts that nobody typed are the meanings of a pasted line or time, and include its words.
      const isAll = wanted.kind === 'all';
      const areLogins = onLogins || (isAll && findsOnlyLogins(wanted.terms));
      const parts = wanted.terms.map((part) => `(${translate(part, areLogins, isNegated)})`);
      filter = parts.length === 0 ? undefined : parts.join(isAll ? ' and ' : ' or ');
    }
    if (filter === undefined) untranslated.push(term);
    return isNot ? `not (${filter ?? ''})` : (filter ?? '');
  };
  const filters = terms.map((term) => `filter ${translate(term, findsOnlyLogins(terms))}`);
  if (untranslated.length > 0) return { untranslated };
  const isEvent = 'filter ispresent(opcode) or ispresent(certificateOperation)';
  return { commands: [auditParseCommands, certificateParse, isEvent, ...filters].join('\n| ') };
}

/** Whether the terms find only logins, which always name their sender. */
export function findsOnlyLogins(terms: readonly Term[]): boolean {
  return terms.some(
    ({ isNot, wanted }) =>
      !isNot &&
      wanted.kind === 'opcode' &&
      opcodesOf(wanted)?.every((name) => name === 'CN_LOGIN') === true,
  );
}

/**
 * The conditions of which one must hold. Each is defined for an absent field too, so it can be negated.
 * @param isInGroup outside a group, quoted text keeps its blanks, so that deployed alarms stay the same
 */
function translateCondition(
  wanted: LeafCondition,
  isInGroup: boolean,
): readonly string[] | undefined {
  switch (wanted.kind) {
    case 'text': {
      const exact = wanted.text.split(/[‘’]/).map(escapeRegex).join("('|‘|’)");
      const text = isInGroup ? exact.replace(/(?: |\\x09)+/g, String.raw`[ \t]+`) : exact;
      return [`@message like /${text}/`];
    }
    case 'is':
      return wanted.outcomes.map((outcome) => outcomeFilters[outcome]);
    case 'user':
      return isOneOf(['userName', 'targetUserName'], wanted.values.map(expression), '(?i)');
    case 'by':
      return isOneOf(['userName'], wanted.values.map(expression), '(?i)');
    case 'opcode':
      return isOperation(opcodesOf(wanted));
    case 'what':
      return isOperation(categoryOpcodes(wanted.values));
    case 'response':
      return wanted.values.length > 0
        ? undefined
        : wanted.numbers.map(
            (code) =>
              String.raw`@message like /\n[ \t]*Response[ \t]*:[ \t]*(?:0*${code}|0x0*${code.toString(16)})[ \t]*:/`,
          );
    case 'key':
      if (wanted.labels !== undefined) return undefined;
      return isOneOf(
        keyFields,
        wanted.numbers.map((key) => `0*${key}`),
      );
    case 'anyKey':
      return isOneOf(keyFields, ['0*[1-9][0-9]*']);
    case 'session':
      return isOneOf(['sessionHandle'], wanted.numbers.map(hex));
    case 'connection':
      return isOneOf(['sessionHandle'], wanted.numbers.flatMap(handlesOf));
    case 'seq':
      return isOneOf(['sequence'], wanted.numbers.map(hex));
    case 'start':
      return isOneOf(['rebootCounter'], wanted.numbers.map(hex));
    case 'hsm':
      return wanted.values.map((value) =>
        value.isQuoted
          ? `@logStream like /^${escapeRegex(value.text)}$/`
          : `@logStream like /(?i)^(hsm-)?${expression(value)}/`,
      );
    // A word is also looked for in descriptions, which the log does not have.
    case 'word':
    case 'time':
    case 'incident':
      return undefined;
  }
}

const keyFields = ['privateKey', 'publicKey', 'key', 'certificate'];

const certificateIs = (comparison: '=' | '!='): string =>
  `(ispresent(certificateResponse) and certificateResponse ${comparison} "OK")`;

const outcomeFilters: Readonly<Record<Outcome, string>> = {
  success: `(ispresent(responseText) and not ispresent(failure)) or ${certificateIs('=')}`,
  failure: `ispresent(failure) or ${certificateIs('!=')}`,
  unknown: '(not ispresent(responseText) and not ispresent(certificateResponse))',
};

function isOperation(names: readonly string[] | undefined): readonly string[] | undefined {
  return names && isOneOf(['opcode', 'certificateOperation'], names.map(escapeRegex));
}

/** Undefined if a value is a fragment of a name or an unknown number. */
export function opcodesOf({
  numbers,
  values,
}: Extract<TermCondition, { kind: 'opcode' | 'response' }>): readonly string[] | undefined {
  const names = [
    ...numbers.map((code) => opcodeByCode(code)?.name),
    ...values.map(wholeOpcodeName),
  ];
  return names.every((name) => name !== undefined) ? names : undefined;
}

/** The known opcodes of categories; undefined if a value is not a category. */
export function categoryOpcodes(values: readonly TypedValue[]): readonly string[] | undefined {
  const lists = values.map(({ text }) =>
    opcodeNames.filter((name) => categoryOf(name) === text.toLowerCase()),
  );
  return lists.every((names) => names.length > 0) ? lists.flat() : undefined;
}

/** @param values regular expressions. `in` would compare digits as rounded numbers. */
function isOneOf(
  fields: readonly string[],
  values: readonly string[],
  flags = '',
): readonly string[] {
  return fields.map(
    (field) => `(ispresent(${field}) and ${field} like /${flags}^(${values.join('|')})$/)`,
  );
}

/** A regular expression for exactly this text, without a slash, a brace or a control character. */
function escapeRegex(text: string): string {
  return text.replace(
    /[^\w \u00a0-\uffff-]/g,
    (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
}

/** A regular expression for a value with its wildcards. */
function expression(value: TypedValue): string {
  return splitAtWildcards(value)
    .map(escapeRegex)
    .join(String.raw`[\s\S]*`);
}

function hex(number: bigint): string {
  return `0x0*${number.toString(16)}`;
}

/** The session handles of a session's connection: their low 14 bits vary. */
function handlesOf(session: bigint): readonly string[] {
  const first = ((session >> sessionBits) << sessionBits) >> 12n;
  const low = '[0-9a-f]'.repeat(3);
  const handles = [0n, 1n, 2n, 3n].map((more) => `${hex(first + more)}${low}`);
  // Handles below 0x1000 have fewer digits.
  return first === 0n ? [...handles, '0x[0-9a-f][0-9a-f]?[0-9a-f]?'] : handles;
}
