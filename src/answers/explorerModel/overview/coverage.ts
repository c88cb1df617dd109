import * as l10n from '@vscode/l10n';
import type { NotTested } from '../../../cluster/findings/detect/needs';
import type { Verdict } from '../../../cluster/findings/verdict';
import type { BlindCause } from '../../../cluster/record/blindStretches';
import type { Search } from '../../../log/search/search';
import { printable, capitalised } from '../../../log/text/printable';
import type { UsecsRange } from '../../../log/time/units';
import { clientClockNotes } from '../client/clientFindings';
import { plainNote, warningNote } from '../pageNotes';
import type { TimeFormatter } from '../timeFormatter';
import { spanSeveralClusters } from '../exploredLog';
import { fetchGapsAction, type MissingEvents, filterGaps } from '../missingEvents';
import type { Coverage, PageNote } from '../viewModel';
import { type ExplorerFacts, type SearchExpiry, unreadTimesOfSearch } from '../explorerFacts';
import type { SearchSelection } from '../selection';
import { leaveScopeAction } from '../streamScope';
import { isHsmName } from '../../../log/syntax/hsmId';

/** A date or a time of day that names no zone. */
const timeWithoutZone =
  /\b(?:since|until):(?:today|yesterday|[\d-]{10}|(?:[\d-]{10}T)?\d+:[\d:.]+)(?!\S)/i;

/** Describes which events are shown and which are missing. */
export function describeCoverage(
  facts: ExplorerFacts,
  { search, counts, clientRows, hsms, outOfScope }: SearchSelection,
): Coverage {
  const {
    events,
    scopeCounts,
    clients,
    logs,
    record,
    verdict,
    missing,
    state: reading,
    format,
  } = facts;
  const hasEvents = scopeCounts.kinds.some((count) => count > 0);
  const eventCount = counts.kinds.reduce((sum, count) => sum + count, 0);
  const clientRowCount = clientRows.counts.reduce((sum, count) => sum + count, 0);
  const notes: PageNote[] = [];
  const addBrief = (text: string): void => {
    notes.push({ ...plainNote(text), isBrief: true, mayBeCut: true });
  };
  const span = hasEvents ? formatSpan(facts, hsms, search.time) : '';
  if (span !== '') addBrief(span);
  if (format.zone !== undefined)
    notes.push({ ...plainNote(l10n.t('{0} time', format.zone)), isBrief: true });
  if (hasEvents && !reading.isReading) {
    if (record === undefined) addBrief(l10n.t('Looking for missing events…'));
    else if (!record.isMixed)
      notes.push({
        ...missingNote(filterGaps(missing, search), search, hsms, facts),
        isBrief: true,
      });
    const isJudging = record !== undefined && verdict === undefined && !spanSeveralClusters(logs);
    if (isJudging) addBrief(l10n.t('Checking the rules…'));
  }
  if (outOfScope > 0) {
    const text = format.plural(
      outOfScope,
      'Another stream has 1 matching event.',
      'Other streams have {0} matching events.',
    );
    notes.push(plainNote(text, leaveScopeAction()));
  }
  if (events.length > 0 && verdict !== undefined) notes.push(...verdictNotes(verdict, format));
  if (record?.isMixed === true) {
    notes.push(
      warningNote(l10n.t('Missing events cannot be counted: a log mixes HSMs without naming them')),
    );
  }
  if (events.repeats > 0) {
    notes.push(plainNote(l10n.t('Duplicates left out: {0}', format.count(events.repeats))));
  }
  if (spanSeveralClusters(logs)) {
    const text = l10n.t(
      'These logs are from several clusters. Explore one to see its findings, keys and users',
    );
    notes.push(warningNote(text));
  }
  if (format.zone !== undefined && timeWithoutZone.test(search.text))
    notes.push(plainNote(l10n.t('The times in the search are UTC. The rows show local time.')));
  notes.push(...clientClockNotes(clients));
  return {
    count: formatCount(facts, eventCount, clientRowCount),
    shown: eventCount + clientRowCount,
    notes,
    // A note has the time of old rows, with its date.
    progressText: reading.isOld === true && !reading.isReading ? '' : reading.progressText,
    isReading: reading.isReading,
  };
}

/** Says why the banners may lack an incident. */
function verdictNotes({ isPart, notTested }: Verdict, format: TimeFormatter): readonly PageNote[] {
  const note = (text: string, rules: readonly NotTested[]): PageNote => ({
    ...warningNote(text),
    isOnFindings: true,
    title: rules.map(({ rule, reason }) => `${printable(rule.id, 64)}: ${reason}`).join('\n'),
  });
  const own = notTested.filter(({ rule }) => rule.method === undefined);
  const [first] = own;
  const notes: PageNote[] = [];
  if (isPart)
    notes.push(
      note(l10n.t('Incidents may be missing: only part of the logs is loaded'), notTested),
    );
  if (first === undefined) return notes;
  const id = printable(first.rule.id, 64);
  const text =
    own.length === 1
      ? l10n.t('Your rule {0} was not tested. {1}', id, first.reason)
      : l10n.t(
          '{0} of your rules were not tested. The first is {1}. {2}',
          format.count(own.length),
          id,
          first.reason,
        );
  return [...notes, note(text, own)];
}

/** `79 of 96 events, 412 client lines` */
function formatCount(
  { scopeCounts, scope, clients, format }: ExplorerFacts,
  eventCount: number,
  clientRowCount: number,
): string {
  const all = scopeCounts.kinds.reduce((sum, count) => sum + count, 0);
  const rows = clients.rows.logs
    .filter(({ name }) => scope?.streams.includes(name) !== false)
    .reduce((sum, { log }) => sum + log.length, 0);
  const events = format.share(eventCount, all);
  const lines = format.share(clientRowCount, rows);
  const ofAudit = all === 1 ? l10n.t('{0} event', events) : l10n.t('{0} events', events);
  if (rows === 0) return ofAudit;
  const ofClients =
    rows === 1 ? l10n.t('{0} client line', lines) : l10n.t('{0} client lines', lines);
  return all === 0 ? ofClients : `${ofAudit}, ${ofClients}`;
}

/** `All 3 HSMs (1 deleted), 2 March – 17 April` */
function formatSpan(
  facts: ExplorerFacts,
  searched: SearchSelection['hsms'],
  { from, to }: UsecsRange,
): string {
  const { events, format } = facts;
  const { times } = events.columns;
  const [start = NaN, end = NaN] = searched?.ends ?? [times[0], times[events.length - 1]];
  const first = Math.max(start, from);
  const last = Math.min(end, to - 1);
  const which = formatHsms(facts, searched);
  if (!Number.isFinite(last))
    return which === '' ? l10n.t('Without times') : l10n.t('{0}, without times', which);
  if (first > last) return which;
  const span = format.span(first, last);
  return which === '' ? capitalised(span) : l10n.t('{0}, {1}', which, span);
}

/** Empty if the tab's chip or title has the only name that there is. */
function formatHsms(
  { events, record, scope, format }: ExplorerFacts,
  searched: SearchSelection['hsms'],
): string {
  if (scope !== undefined) return '';
  const isSearched = (hsm: string): boolean => searched?.names.has(hsm) !== false;
  const all = new Set(
    events.kinds.all.flatMap(({ facts, hsm }) => (facts.isCertificate ? [] : hsm)),
  );
  const hsms = [...all].filter(isSearched);
  const replayed = record?.hsms.filter(({ name }) => isSearched(name)) ?? [];
  const deleted = replayed.filter(({ endedUsecs }) => endedUsecs !== undefined).length;
  let which = l10n.t('All {0} HSMs', format.count(hsms.length));
  if (replayed.length > 1 && replayed.some(({ name }) => record?.isGuessed(name)))
    which = l10n.t('Probably {0} HSMs', format.count(replayed.length));
  else if (hsms.length === 0) return l10n.t('Certificate storage');
  else if (hsms.length === 1)
    return all.size > 1 || hsms.every(isHsmName) ? printable(hsms.join(), 64) : '';
  else if (hsms.length < all.size) which = l10n.t('{0} HSMs', format.count(hsms.length));
  else if (hsms.length === 2) which = l10n.t('Both HSMs');
  // The sidebar counts only the HSMs that the cluster has now.
  return deleted === 0 ? which : l10n.t('{0} ({1} deleted)', which, format.count(deleted));
}

/** One click fetches at most this many gaps, the newest ones. */
const maxFetched = 200;

/** Without a warning, the note speaks only of what was read. */
const blindWarnings: Readonly<Record<BlindCause, string | undefined>> = {
  'no-sequence': 'Missing events cannot be counted without sequence numbers',
  'unread-file': 'Not everything could be read',
  part: undefined,
  unread: undefined,
  unfetched: undefined,
  lapse: 'Not everything could be audited',
};

function missingNote(
  missing: readonly MissingEvents[],
  search: Search,
  searched: SearchSelection['hsms'],
  facts: ExplorerFacts,
): PageNote {
  const { events, logs, record, verdict, state, format } = facts;
  const count = missing.reduce((sum, one) => sum + one.count, 0);
  if (count === 0) {
    if (logs.some(({ input }) => input !== undefined && input.unread.length > 0))
      return warningNote(l10n.t('Not everything could be read'));
    const cause = record?.blind.whyUncounted();
    const warning = cause && blindWarnings[cause];
    if (warning !== undefined) return warningNote(l10n.t(warning));
    const isGuessed = !searched || [...searched.names].some((hsm) => record?.isGuessed(hsm));
    if (isGuessed && record?.mayBeExcerpt === true) return excerptNote();
    if (verdict?.facts.faults.some(({ kind }) => kind !== 'copied-group'))
      return warningNote(l10n.t('Not everything could be audited'));
    // Certificate storage events have no sequence numbers.
    if (events.kinds.all.every(({ facts }) => facts.isCertificate))
      return plainNote(l10n.t('Missing events cannot be counted'));
    const expiry = state.findExpiry?.(search);
    if (expiry !== undefined) return expiryNote(expiry);
    const unread = unreadTimesOfSearch(facts, search);
    const isWhole = unread.length === 0 && logs.every((log) => log.missing === undefined);
    const text = isWhole ? l10n.t('None missing') : l10n.t('None missing in what was read');
    return plainNote(text);
  }
  const action = { kind: 'showGap' } as const;
  const content = [{ text: l10n.t('{0} missing', format.count(count)), action }];
  const note = { content, isWarning: true, title: l10n.t('Go to the gap') };
  return state.canFetch
    ? { ...note, action: fetchGapsAction(...missing.slice(-maxFetched)) }
    : note;
}

function expiryNote({ sentence, isWhole }: SearchExpiry): PageNote {
  const text = isWhole ? l10n.t('Events have expired') : l10n.t('Older events have expired');
  return { ...plainNote(text), title: sentence };
}

function excerptNote(): PageNote {
  const title = l10n.t(
    'The log skips sequence numbers, and its HSMs are guessed from session handles. To find missing events, open the log stream of each HSM.',
  );
  return { ...plainNote(l10n.t('May be an excerpt')), title };
}
