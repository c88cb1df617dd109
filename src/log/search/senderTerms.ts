/** The terms of a search whose result depends on who sent a command. */
import { certificateOperations } from '../reference/certificateEvents';
import { commandTypes } from '../reference/commandTypes';
import { logTypes } from '../reference/logTypes';
import { opcodes } from '../reference/opcodes';
import { responses } from '../reference/responses';
import { isGroup, leavesOf, type Search, type Term, type TermCondition } from './search';
import { outcomeNamed, parseTypedNumber } from './valueMatching';

/** A user name has at most 31 letters, digits and underscores. These prefixes are the HSM's own. */
const partOfName = /^(?!CN_|RET_)[\w*]{1,31}$/i;
/** These describe commands too, but many users are named with them. */
const commonInNames = /^(?:admin|app|crypto|user)$/i;
/** People describe commands and failures with these words too, although the reference may not. */
const everydayWords =
  'del deletion gen creation remove cert attr err error fail failure refuse deny denied reject wrong invalid lock lockout';

/** Whether an inferred sender can match. A number, an outcome or a word that only describes commands is not taken for a name. */
export function asksForSender(wanted: TermCondition): boolean {
  if (wanted.kind !== 'word') return wanted.kind === 'by' || wanted.kind === 'user';
  const word = wanted.word.replace(/^\*|\*$/g, '');
  if (!partOfName.test(word) || (parseTypedNumber(word) ?? outcomeNamed(word)) !== undefined)
    return false;
  return commonInNames.test(word) || word.includes('*') || !describesCommands(word);
}

/** Only whole words, their stems and their inflections count: `delet` and `deletes` describe a deletion, but `tom` is no tombstone. */
function describesCommands(word: string): boolean {
  const stem = word.replace(/(?<=\w{3})(?:e?s|ed|ing)$/i, '');
  // An ending can double a consonant, as in `wrapped`.
  const forms = stem === word ? [word] : [word, stem, stem.replace(/(\w)\1$/, '$1')];
  const asWord = new RegExp(
    String.raw`(?<![a-z\d])(?:${forms.join('|')})(?:e|e?d)?(?![a-z\d])`,
    'i',
  );
  const texts = [
    everydayWords,
    ...opcodes.flatMap((one) => [one.name, one.category, one.short, one.done, one.failed]),
    ...opcodes.map(({ formerly }) => formerly),
    ...certificateOperations.flatMap(({ name, short, done }) => [name, short, done]),
    ...responses.flatMap(({ name, short }) => [name, short]),
    ...[...commandTypes, ...logTypes].map(({ name }) => name),
  ];
  return asWord.test(texts.join('\n'));
}

/** Whether the result of a search depends on who sent a command. */
export function dependsOnSenders({ terms }: Pick<Search, 'terms'>): boolean {
  return leavesOf(terms).some(({ wanted }) => asksForSender(wanted));
}

/** Whether a search asks for what someone sent. A term that excludes a sender does not count. */
export function searchesForSender({ terms }: Search): boolean {
  return leavesOf(terms).some(({ isNot, wanted }) => !isNot && asksForSender(wanted));
}

/** Widens a search, so that it finds each event without a sender that it would find with some sender. */
export function withAnySender(search: Search): Search {
  const widen = (term: Term, isExcluded: boolean): Term => {
    const { wanted } = term;
    const isNot = term.isNot !== isExcluded;
    if (isGroup(wanted)) {
      const terms = wanted.terms.map((one) => widen(one, isNot));
      return { ...term, wanted: { ...wanted, terms } };
    }
    // An empty group matches every event.
    return !isNot && asksForSender(wanted) ? { ...term, wanted: { kind: 'all', terms: [] } } : term;
  };
  return { ...search, terms: search.terms.map((term) => widen(term, false)) };
}
