import * as l10n from '@vscode/l10n';
import { describeClockOffset } from '../../../cluster/clientLinks/auditLinks';
import { failureFact, formatFailureTitle } from '../../../log/client/describeClientFailure';
import { isConnecting, describeUnexplained } from '../../../log/client/lines/describeClientLine';
import { incidentTerm } from '../../../log/search/searchTerms';
import { printable } from '../../../log/text/printable';
import { hourUsecs, msToUsecs } from '../../../log/time/units';
import type { TimeFormatter } from '../timeFormatter';
import { type ExplorerFacts, findTimeEnds, findLogsEnd } from '../explorerFacts';
import type { PageNote } from '../viewModel';
import type { FoundClientRows } from './clientSelection';
import type { ExploredClients } from './exploredClients';
import type { ClientTimeline } from './clientTimeline';
import type { FailureGroup } from './failureGroups';
import { withTerm } from '../../../log/search/searchEdits';

/** A failure among the matching client rows, worded for the banner and the Findings view. */
export interface ClientFinding {
  readonly id: string;
  readonly level: 'high' | 'medium' | 'low';
  /** Whether it was still failing at the end of the logs. */
  readonly isOngoing: boolean;
  readonly group: 'now' | 'attention';
  /** `HSM 10.0.1.10 cannot be reached` */
  readonly headline: string;
  /** The time of the first row, Unix µs; not finite if it has none. */
  readonly sinceUsecs: number;
  /** `120 attempts to connect since 08:35.` */
  readonly sentence: string;
  /** Each may be empty. */
  readonly meaning: string;
  readonly cause: string;
  readonly advice: string;
  /** The search for its rows, and the label of the link to that. */
  readonly search: string;
  readonly link: string;
}

/** A failure is not ongoing if it last repeated more than this many µs before the end of all logs. */
const maxAgeUsecs = hourUsecs;

/** Lists the failures among the matching rows: the ongoing ones first, then the most frequent. */
export function listClientFindings(
  facts: ExplorerFacts,
  found: FoundClientRows,
  search: string,
): readonly ClientFinding[] {
  const { clients, format } = facts;
  const [, end = NaN] = findTimeEnds(facts) ?? [];
  return clients.rows.failures
    .flatMap((group) => {
      const { count, since } = countRows(group, clients.rows, found);
      if (count === 0) return [];
      const isOver = group.failures.every(({ connected }) => connected !== undefined);
      const weight = isOver ? 0 : count;
      const isOngoing = end - (group.repeatedUntilUsecs ?? NaN) <= maxAgeUsecs;
      return { group, count, since, weight, isOngoing };
    })
    .sort(
      (one, other) => Number(other.isOngoing) - Number(one.isOngoing) || other.weight - one.weight,
    )
    .map(({ group, count, since, weight, isOngoing }) => ({
      ...{ id: group.id, isOngoing, sinceUsecs: since },
      group: isOngoing ? 'now' : 'attention',
      level: (['low', 'medium'] as const)[weight] ?? 'high',
      headline: formatHeadline(group, isOngoing && findLogsEnd(facts) === 'now'),
      sentence: formatCount(group, count, since, format),
      ...explainFailures(group, format),
      search: withTerm(search, incidentTerm(group.id), 'only'),
      link: format.plural(count, 'Show 1 entry', 'Show {0} entries'),
    }));
}

function countRows(
  group: FailureGroup,
  rows: ClientTimeline,
  { found, leads, firsts }: FoundClientRows,
): { readonly count: number; readonly since: number } {
  const kinds = group.kinds.filter((kind) => leads[kind] !== 0);
  let count = kinds.reduce((sum, kind) => sum + (leads[kind] ?? 0), 0);
  let first = Math.min(...kinds.map((kind) => firsts[kind] ?? 0));
  if (count > 0 && isConnecting(group.line)) {
    count = 0;
    rows.visit(group, (position) => {
      if (found[position] === 1 && count++ === 0) first = position;
    });
  }
  return { count, since: rows.times[first] ?? NaN };
}

function formatHeadline({ title, line }: FailureGroup, isFailingNow: boolean): string {
  if (!isConnecting(line) || line.hsm === undefined) return title;
  const hsm = printable(line.hsm, 64);
  return isFailingNow
    ? l10n.t('HSM {0} cannot be reached', hsm)
    : l10n.t('HSM {0} could not be reached', hsm);
}

function formatCount(
  { line }: FailureGroup,
  count: number,
  since: number,
  format: TimeFormatter,
): string {
  const rows = isConnecting(line)
    ? format.plural(count, '1 attempt to connect', '{0} attempts to connect')
    : format.plural(count, '1 failure', '{0} failures');
  if (!Number.isFinite(since)) return `${rows}.`;
  return count === 1
    ? l10n.t('{0} {1}.', rows, format.at(since))
    : l10n.t('{0} since {1}.', rows, format.moment(since));
}

function explainFailures(
  { line, failures }: FailureGroup,
  format: TimeFormatter,
): Pick<ClientFinding, 'meaning' | 'cause' | 'advice'> {
  const only = (meaning: string) => ({ meaning, cause: '', advice: '' });
  const end = failures.reduce(
    (last, { connected }) => Math.max(last, connected?.line.timeMs ?? NaN),
    0,
  );
  if (!Number.isNaN(end)) return only(l10n.t('It connected {0}.', format.at(msToUsecs(end))));
  const [fact, ...others] = failures.map(failureFact);
  if (fact === undefined) {
    const quotes = failures.slice(0, 3).map((one) => `“${formatFailureTitle(one)}”`);
    return {
      ...only(quotes.join(', ')),
      advice: describeUnexplained(line, failures[0]?.related).facts[0]?.[1] ?? '',
    };
  }
  if (others.some((one) => one?.meaning !== fact.meaning || one.whatToDo !== fact.whatToDo))
    return only(l10n.t('The cause depends on the call: select one of its lines.'));
  return {
    // The reference explains a single attempt to connect, which would play down the retries.
    meaning: isConnecting(line) ? '' : l10n.t(fact.meaning),
    cause: l10n.t(fact.usualCause ?? ''),
    advice: l10n.t(fact.whatToDo ?? ''),
  };
}

/** Warns of each client whose clock is off, because the order of the table then misleads. */
export function clientClockNotes({ rows, links }: ExploredClients): readonly PageNote[] {
  return rows.logs.flatMap(({ log, name }) => {
    const offset = links?.offsetOf(log.mentions);
    if (offset === undefined) return [];
    const text = l10n.t(
      '{0}: {1} Its lines keep their printed times.',
      printable(name, 64),
      describeClockOffset(offset),
    );
    return { content: [{ text }], isWarning: true };
  });
}
