import * as l10n from '@vscode/l10n';
import { formatAssumptions } from '../../../cluster/findings/detect/assumptions/assumptions';
import { inGroups } from '../../../cluster/findings/incidentGroups';
import { ruleText } from '../../../cluster/findings/rules/ruleWords';
import { latestChanges, silentRules, type Verdict } from '../../../cluster/findings/verdict';
import type { DescribedFinding } from '../../../cluster/findings/words/describedFinding';
import { isEmptySearch, searchedIncident } from '../../../log/search/search';
import type { Steps } from '../../../log/slices';
import { clientFindings } from '../client/clientFindings';
import type { Clock } from '../clock';
import type { Explored } from '../explored';
import { incidentWith } from '../incidentSearch';
import { touches, type OpenIncident } from '../overview/openIncidents';
import type { Selection } from '../selection';
import {
  hiddenNotes,
  limitNotes,
  rulesFaultNote,
  untestedNotes,
  waitingNote,
  whyNoVerdict,
} from './findingNotes';
import { failureStory, incidentStory } from './incidentStory';
import { LocatedVerdict } from './locatedVerdict';
import { assumptionRow, changeRow, routineRow, untestedRows } from './quietSections';
import type { Listed, ListLengths, ListName, ShownFindings, ShownVerdict } from './shownFindings';

/** How many items a list has at first, and how many each request adds. */
const pageLength = 50;

export interface FindingsRequest {
  readonly lengths?: ListLengths | undefined;
  /** Why the team's rules could not be used. */
  readonly rulesFault?: string | undefined;
  /** Why the logs cannot be judged as one cluster: `LogSet.refusal`. */
  readonly refusal?: string | undefined;
}

/** Presents the verdict for the Findings view. Text is generated only for the listed findings. */
export class FindingsModel {
  private located: LocatedVerdict | undefined;

  *show(
    explored: Explored,
    { search, ofFindings: selection }: Pick<Selection, 'search' | 'ofFindings'>,
    { lengths = {}, rulesFault, refusal }: FindingsRequest = {},
  ): Steps<ShownFindings> {
    const { verdict, clock } = explored;
    const faults = rulesFault === undefined ? [] : [rulesFaultNote(rulesFault)];
    const obstacle = whyNoVerdict(explored, refusal);
    const count = counter(clock);
    const listed = lister(lengths, clock);
    const failed = clientFindings(explored, selection.clientRows, selection.search.text);
    const groupsOf = (open: readonly OpenIncident[], judged?: Verdict) =>
      inGroups([...open.map(({ incident }) => incident), ...failed], judged, (end) =>
        clock.dated(end),
      ).map(({ members: _members, ...heading }) => heading);
    const failures = listed('failures', failed, (one) => failureStory(one, clock));
    const id = searchedIncident(search);
    const chosen = incidentWith(id, explored);
    const common = { failures, chosen: chosen?.incident.id ?? id };
    if (verdict === undefined || obstacle !== undefined) {
      const notes = [...faults, obstacle ?? waitingNote(explored)];
      return { ...common, notes, groups: groupsOf([]), verdict: undefined };
    }
    // The incidents are looked up again whenever the verdict changes or events move.
    if (this.located?.explored.incidents !== explored.incidents)
      this.located = new LocatedVerdict(verdict, explored);
    const { located } = this;
    const { open, reviewed, changes, excepted, routine } = yield* located.searched(selection);
    const stories = (name: ListName, all: readonly OpenIncident[]) =>
      listed(name, all, (one) => incidentStory(one, verdict, clock), chosen);
    const lookedFor = silentRules(verdict).map(({ title }) => ruleText(title));
    return {
      ...common,
      groups: groupsOf(open, verdict),
      notes: [
        ...faults,
        ...untestedNotes(verdict),
        ...limitNotes(verdict, explored),
        ...hiddenNotes(open, explored),
      ],
      verdict: {
        allClear: open.length > 0 ? undefined : allClear(verdict, explored, selection),
        incidents: stories('incidents', open),
        reviewed: stories('reviewed', reviewed),
        changes:
          lengths.changes === undefined
            ? latestList(changes, clock)
            : listed('changes', changes, (one) => changeRow(one, 1, clock)),
        excepted: listed('excepted', excepted, (one) => changeRow(one, 1, clock)),
        routine: listed('routine', routine, (one) => routineRow(one, verdict.facts.record, clock)),
        notTested: {
          total: count.rules(verdict.notTested.length),
          items: untestedRows(verdict.notTested),
          more: undefined,
        },
        lookedFor: { total: count.rules(lookedFor.length), items: lookedFor, more: undefined },
        assumptions: formatAssumptions(verdict.assumptions),
        assumed: verdict.assumptions.map(assumptionRow),
      },
    };
  }
}

/**
 * Counts the unreviewed incidents and the client failures that the search finds. Undefined without
 * such failures until the rules are checked.
 */
export function findingsBadge(
  explored: Explored,
  { ofFindings: { search, found, clientRows } }: Pick<Selection, 'ofFindings'>,
): { readonly count: string; readonly label: string; readonly isAlert: boolean } | undefined {
  const { verdict, incidents, events, record, clock } = explored;
  const isJudged = verdict !== undefined && events.length > 0 && record?.first !== Infinity;
  const failures = clientFindings(explored, clientRows, search.text);
  if (!isJudged && failures.length === 0) return undefined;
  const { length } = incidents.filter((one) => touches(search, found, one));
  const count = counter(clock);
  const all = count.incidents(incidents.length);
  const toReview =
    length === incidents.length
      ? l10n.t('{0} to review', all)
      : l10n.t('{0} of {1} to review', clock.count(length), all);
  const parts = [
    isJudged ? toReview : [],
    failures.length > 0 ? count.failures(failures.length) : [],
  ];
  return {
    count: clock.count(length + failures.length),
    label: parts.flat().join(', '),
    isAlert: length > 0 || failures.some(({ level }) => level !== 'low'),
  };
}

function counter(clock: Clock) {
  const counted = (one: string, many: string) => (count: number) => clock.counted(count, one, many);
  return {
    incidents: counted('1 incident', '{0} incidents'),
    failures: counted('1 client failure', '{0} client failures'),
    excepted: counted('1 finding', '{0} findings'),
    changes: counted('1 low finding', '{0} low findings'),
    routine: counted('1 activity', '{0} activities'),
    rules: counted('1 rule', '{0} rules'),
  };
}

/** Returns a function that cuts a list to its requested length, but always includes the `chosen` item. */
function lister(lengths: ListLengths, clock: Clock) {
  return <Item, Shown>(
    name: ListName,
    all: readonly Item[],
    show: (item: Item) => Shown,
    chosen?: Item,
  ): Listed<Shown> => {
    const asked = lengths[name] ?? (name === 'excepted' ? 5 : pageLength);
    const length = Math.max(asked, all.findIndex((one) => one === chosen) + 1);
    const total = counter(clock)[name === 'reviewed' ? 'incidents' : name](all.length);
    return {
      total,
      items: all.slice(0, length).map(show),
      more: moreOf(all.length, length, clock),
    };
  };
}

function moreOf(total: number, length: number, clock: Clock): Listed<unknown>['more'] {
  const rest = total - length;
  if (rest <= 0) return undefined;
  const label =
    rest <= pageLength
      ? l10n.t('Show all')
      : l10n.t('Show {0} more of {1}', pageLength, clock.count(rest));
  return { label, length: length + pageLength };
}

/** The initial list of minor changes: the latest of each rule, as in `audit`. */
function latestList(changes: readonly DescribedFinding[], clock: Clock): ShownVerdict['changes'] {
  const items = latestChanges(changes).map(({ latest, count }) => changeRow(latest, count, clock));
  const label =
    changes.length <= pageLength ? l10n.t('Show all') : l10n.t('Show the latest {0}', pageLength);
  const more = items.length < changes.length ? { label, length: pageLength } : undefined;
  return { total: counter(clock).changes(changes.length), items, more };
}

function allClear(
  { rules, notTested, isPart, facts: { record } }: Verdict,
  { incidents, clock }: Explored,
  { search, found }: Selection['ofFindings'],
): ShownVerdict['allClear'] {
  const title =
    !isEmptySearch(search) && found.count() === 0 && incidents.length === 0
      ? l10n.t('No event matches the search')
      : !isEmptySearch(search) && incidents.length > 0
        ? l10n.t('No open incident matches the search')
        : isPart
          ? l10n.t('No open incidents in the loaded part')
          : l10n.t('No open incidents');
  const [all, span] = [rules.rules.length, clock.span(record.first, record.last)];
  const tested = all - new Set(notTested.map(({ rule }) => rule.id)).size;
  return {
    title,
    text: l10n.t('Rules tested: {0} of {1}. Period: {2}.', tested, all, span),
  };
}
