import * as l10n from '@vscode/l10n';
import { termOf, withTerm } from '../../audit/search/searchTerms';
import { printable } from '../../audit/text/printable';
import { clockSentence } from '../../client/auditLinks';
import { clientOutcome } from '../../client/clientFailures';
import type { ClientLine } from '../../client/clientLine';
import { explanationOf } from '../../client/describeClientLine';
import type { Finding, Note } from '../shown';
import type { Explored } from '../explored';
import type { FoundClientRows, ExploredClients } from './clientSelection';

/** What failed in the client rows that a search finds, the most frequent first. */
export function clientFindings(
  { clients: { rows }, clock }: Explored,
  { counts, firsts }: FoundClientRows,
  search: string,
): readonly Finding[] {
  // Leaves out a call's return code where the line above has the cause, and a single attempt to connect.
  const failures = new Set(
    rows.logs.flatMap(({ log }) => log.failures.map(({ first }) => titleOf(first.line))),
  );
  const groups = new Map<string, { line: ClientLine; count: number; first: number }>();
  for (const [kind, line] of rows.samples.entries()) {
    const [count = 0, first = 0] = [counts[kind], firsts[kind]];
    const title = count === 0 ? undefined : titleOf(line);
    if (title === undefined || !failures.has(title)) continue;
    const known = groups.get(title) ?? { count: 0, first };
    groups.set(title, { line, count: known.count + count, first: Math.min(known.first, first) });
  }
  return [...groups]
    .sort(([, one], [, other]) => other.count - one.count)
    .map(([title, { line, count, first }]) => {
      const time = rows.times[first] ?? NaN;
      const fact = explanationOf(line)?.fact;
      const when =
        count === 1
          ? l10n.t('1 client line {0}.', clock.at(time))
          : l10n.t('{0} client lines since {1}.', clock.count(count), clock.moment(time));
      const terms = [
        termOf('what', 'client'),
        ...(fact?.name.toLowerCase().match(/\w{3,}/g) ?? [termOf('is', 'failed')]),
        ...(line.hsm === undefined ? [] : [termOf('hsm', line.hsm)]),
      ];
      return {
        words: [
          { text: `${title}: `, look: 'strong' },
          { text: fact === undefined ? when : `${when} ${l10n.t(fact.meaning)}` },
        ],
        level: count === 1 ? 'medium' : 'high',
        search: terms.reduce((text, term) => withTerm(text, term, 'only'), search),
        link: l10n.t('Show only these'),
      };
    });
}

function titleOf(line: ClientLine): string | undefined {
  const unknown = clientOutcome(line) === 'failure' ? l10n.t('Unknown failure') : undefined;
  const name = explanationOf(line)?.fact.name ?? unknown;
  if (name === undefined || line.hsm === undefined) return name;
  const hsm = `HSM ${printable(line.hsm, 64)}`;
  return name.includes('HSM …') ? name.replace('HSM …', () => hsm) : `${name} (${hsm})`;
}

/** Warns of each client whose clock is off, because the order of the table then misleads. */
export function clockNotes({ rows, links }: ExploredClients): readonly Note[] {
  return rows.logs.flatMap(({ log, name }) => {
    const offset = links?.offsetOf(log.mentions);
    if (offset === undefined) return [];
    const text = l10n.t(
      '{0}: {1} Its lines keep their printed times.',
      printable(name, 64),
      clockSentence(offset),
    );
    return { words: [{ text }], isWarning: true };
  });
}
