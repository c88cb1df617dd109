import { memoize } from '../../collections/maps';
import { freezeRows } from '../../reference/table';
import { escapePattern } from '../../text/wildcard';
import { listSpellings } from './spellings';
import { callMessages } from './callMessages';
import type { ClientMessage } from './clientMessage';
import { connectionMessages } from './connectionMessages';
import { infoMessages } from './infoMessages';
import { javaMessages } from './javaMessages';
import { keyMessages } from './keyMessages';
import { keyStoreMessages, kmsUser } from './keyStoreMessages';
import { loadMessages } from './loadMessages';
import { loginMessages, refusalMessages } from './loginMessages';
import { pkcs11Advice } from './pkcs11Advice';
import { serviceMessages } from './serviceMessages';
import { signingMessages } from './signingMessages';
import { synchronisationMessages } from './synchronisationMessages';

/** All client messages that a public source explains. Of two that match a line, the first wins. */
export const clientMessages: readonly ClientMessage[] = freezeRows([
  ...connectionMessages,
  ...keyMessages,
  kmsUser,
  ...loginMessages,
  ...synchronisationMessages,
  ...callMessages,
  ...loadMessages,
  ...javaMessages,
  ...signingMessages,
  ...keyStoreMessages,
  ...serviceMessages,
  ...refusalMessages,
  ...infoMessages,
]);

/** The fixed parts of each wording. Common messages come last, so that a specific match wins. */
const wordings = clientMessages
  .flatMap((message) =>
    [message.name, ...(message.also ?? [])]
      .flatMap(listSpellings)
      // A first word may have a capital or not.
      .map((text) => ({ message, parts: text.replace(/^[A-Za-z](?=[a-z]+ [^…])/, '').split('…') })),
  )
  .map((wording) => ({ ...wording, clue: longest(wording.parts) }))
  .sort((one, other) => Number(isCommon(one.message)) - Number(isCommon(other.message)));

function isCommon({ tells, only }: ClientMessage): boolean {
  return tells === 'common' && only === undefined;
}

function longest(parts: readonly string[]): string {
  return parts.reduce((one, other) => (other.length > one.length ? other : one));
}

/** The longest fixed part of each wording. */
export const messageClues = [...new Set(wordings.map(({ clue }) => clue))];

/** Matches any clue, and the longest if several begin at the same position. */
const anyClue = new RegExp(
  messageClues
    .toSorted((one, other) => other.length - one.length)
    .map(escapePattern)
    .join('|'),
  'g',
);

/** The indexes of the wordings that a matched clue may belong to. */
const candidatesFor = memoize((found: string) =>
  wordings.flatMap(({ clue }, index) => (found.startsWith(clue) ? index : [])),
);

/** Finds a known message anywhere in a line. */
export function findClientMessage(line: string): ClientMessage | undefined {
  return findWording(line)?.message;
}

/** Where in a line its known message begins; -1 if it has none. */
export function findMessageStart(line: string): number {
  const [first] = findWording(line)?.parts ?? [];
  return first === undefined ? -1 : line.indexOf(first);
}

function findWording(line: string): (typeof wordings)[number] | undefined {
  // JSON may be printed without spaces.
  const text = line.replaceAll('":"inconsistent', '": "inconsistent');
  const tried = new Set<string>();
  let first = wordings.length;
  for (let found = anyClue.exec(text); found !== null; found = anyClue.exec(text)) {
    // Clues may overlap.
    anyClue.lastIndex = found.index + 1;
    if (tried.has(found[0])) continue;
    tried.add(found[0]);
    const holds = (index: number): boolean =>
      includesInOrder(text, wordings[index]?.parts ?? []) &&
      wordings[index]?.message.only?.test(text) !== false;
    first = Math.min(first, candidatesFor(found[0]).find(holds) ?? first);
  }
  return wordings[first];
}

function includesInOrder(line: string, parts: readonly string[]): boolean {
  let from = 0;
  return parts.every((part) => {
    const at = line.indexOf(part, from);
    from = at + part.length;
    return at >= 0;
  });
}

/** Codes that get no paraphrase: their words are everyday ones, or mean something else in another order. */
const vagueCode = /_(?:ERROR|FAILED|MEMORY|COUNT|ACTIVE)$|^CKR_(?:DATA|SIGNATURE|ATTRIBUTE_SENS)/;

/** A code's name as words: `TemplateIncomplete`, `the PIN is incorrect`, `invalid session handle`. */
function buildParaphrase(code: string): RegExp {
  const parts = code.split('_').slice(1);
  const orders = [parts, [...parts.slice(-1), ...parts.slice(0, -1)]];
  const gap = String.raw`(?:eters?)?(?: \d+)?(?: is| are|:)?[ _]?`;
  return new RegExp(orders.map((words) => words.join(gap)).join('|'), 'i');
}

/** Longer names first: `invalid mechanism parameter` is not `invalid mechanism`. */
const paraphrased = [
  ...clientMessages.filter(({ words }) => words !== undefined),
  ...pkcs11Advice
    .filter(({ name, calls, isUsual }) => (calls === undefined || isUsual) && !vagueCode.test(name))
    .sort((one, other) => other.name.length - one.name.length)
    .map((fact): ClientMessage => ({
      words: buildParaphrase(fact.name),
      ...fact,
      tells: 'common',
    })),
];

/** Finds the entry that a failure paraphrases. */
export function findParaphrasedMessage(line: string): ClientMessage | undefined {
  const head = line.slice(0, 1024);
  return paraphrased.find(({ words }) => words?.test(head));
}

/** The entry whose name ends with a text, such as `USER_NOT_FOUND`, or whose paraphrase matches all of it. */
export function findMessageByName(text: string): ClientMessage | undefined {
  const ending = clientMessages.find(({ name }) => name.endsWith(`…${text}`));
  return ending ?? paraphrased.find(({ words }) => words?.exec(text)?.[0] === text);
}

function buildFailurePattern(isShared: true | undefined): RegExp {
  return new RegExp(
    wordings
      .filter(({ message }) => message.tells === undefined && message.isShared === isShared)
      .map(({ parts }) => parts.map(escapePattern).join('.{0,200}?'))
      .join('|'),
  );
}

/** The failures whose wording only the users of an HSM print. */
export const hsmFailurePattern = buildFailurePattern(undefined);
/** The known failures that software without an HSM prints too. */
export const sharedFailurePattern = buildFailurePattern(true);
