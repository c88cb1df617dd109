import * as l10n from '@vscode/l10n';
import { findsOnlyLogins, translateToInsights } from '../../log/cloudwatchSearch/searchCommands';
import {
  formatSearchQuery,
  maxFilterPatternLength,
  patternTerm,
  type SearchQuery,
} from '../../log/cloudwatchSearch/searchQuery';
import { auditMetricNamespace } from '../../log/reference/metrics';
import { parseSearch } from '../../log/search/parseSearch';
import {
  usesField,
  type Search,
  type Term,
  decideTerms,
  isFailedWord,
  mapLeaves,
  noSearch,
} from '../../log/search/search';
import { formatTerm } from '../../log/search/searchTerms';
import { clockOfNow } from '../../log/search/searchTimes';
import { printable } from '../../log/text/printable';
import {
  alarmPeriodSeconds,
  describeQueryRole,
  type AlarmTarget,
  type AlarmPlan,
} from './alarmPlan';
import { isContradictory } from './contradictions';

export interface WatchedSearch {
  readonly logGroup: string;
  readonly target: AlarmTarget;
  /** Undefined for all streams of the log group. */
  readonly stream: string | undefined;
  readonly query: SearchQuery;
}

/** How many characters of the search go into the alarm's name. */
const maxNameLength = 40;
/** In characters. Source: CloudWatch Logs API Reference, StartQuery. */
const maxQueryLength = 10_000;

/**
 * An alarm on the events that a search finds. A filter pattern finds text wherever it stands, even
 * in a user name, so it serves only a search for quoted text. Any other needs a query.
 * @returns the reason, as a sentence, if no alarm can count those events
 */
export function planSearchAlarm(watched: WatchedSearch): AlarmPlan | string {
  const { pattern, filter, where } = watched.query;
  const fault = [filter, where].flatMap((one) => one?.faults ?? []).find((one) => one.isLeftOut);
  if (fault !== undefined) return l10n.t('Correct the search first. {0}', fault.sentence);
  const search = combineSearch(watched);
  const { terms } = search;
  if (pattern !== undefined) {
    return terms.length === 0 && !pattern.includes('{{')
      ? planMetricAlarm(watched, search, pattern)
      : l10n.t(
          'An alarm cannot combine this filter pattern with the rest of the search. Search the cluster in the explorer, then try again.',
        );
  }
  if (decideTerms(terms, () => undefined) === true) {
    return l10n.t(
      'This search finds every event. Search by failure, opcode, user, key, session or text, then try again.',
    );
  }
  const exact = toExactPattern(terms);
  const plan =
    exact === undefined ? planLogAlarm(watched, search) : planMetricAlarm(watched, search, exact);
  if (typeof plan === 'string' || !isContradictory(terms)) return plan;
  return l10n.t(
    'This alarm could never fire, because no event can match all of {0}. An event has only one opcode, outcome and HSM: to watch several, put OR between them.',
    printable(search.text, 120),
  );
}

/** All conditions but the time, as one search. The word `failed` becomes `is:failed`. */
function combineSearch({ stream, query: { filter, text, where } }: WatchedSearch): Search {
  const toSearch = (typed: string): Search => parseSearch(typed, clockOfNow(0));
  const typed = mapLeaves(where?.terms ?? [], (term) =>
    isFailedWord(term.wanted)
      ? (toSearch(`${term.isNot ? '-' : ''}is:failed`).terms[0] ?? term)
      : term,
  );
  const parts = [
    filter?.terms ?? [],
    text === undefined ? [] : toSearch(formatTerm('text', text)).terms,
    stream === undefined ? [] : toSearch(formatTerm('hsm', stream)).terms,
    typed,
  ];
  // The text gives the alarm its id, so it must never change for the same search.
  const distinct = new Map(
    parts.map((terms) => [terms.map((term) => term.typed).join(' '), terms]),
  );
  distinct.delete('');
  return {
    ...noSearch,
    text: [...distinct.keys()].join(' '),
    terms: [...distinct.values()].flat(),
  };
}

/** Undefined unless a filter pattern matches exactly what the terms find. */
function toExactPattern(terms: readonly Term[]): string | undefined {
  const parts = terms.map(({ isNot, wanted }) => {
    // CloudFormation would resolve `{{resolve:…}}`, and has no escape for it. A typographic apostrophe also matches a plain one.
    const term =
      wanted.kind === 'text' && !/\{\{|[‘’]/.test(wanted.text) && patternTerm(wanted.text);
    return term ? `${isNot ? '-' : ''}${term}` : undefined;
  });
  if (parts.includes(undefined) || terms.every(({ isNot }) => isNot)) return undefined;
  const pattern = parts.join(' ');
  return pattern.length <= maxFilterPatternLength ? pattern : undefined;
}

function planMetricAlarm(watched: WatchedSearch, search: Search, pattern: string): AlarmPlan {
  const { plan, alarm, cluster } = buildOutline(watched, search);
  const metric = { namespace: auditMetricNamespace(cluster), name: alarm.id };
  return {
    ...plan,
    notes: [l10n.t('AWS charges for each alarm, and for each metric that a filter makes.')],
    filters: [{ id: alarm.id, pattern, metric }],
    alarms: [{ ...alarm, watched: { metric: { ...metric, dimensions: {} } }, statistic: 'Sum' }],
  };
}

function planLogAlarm(watched: WatchedSearch, search: Search): AlarmPlan | string {
  const translated = translateToInsights(search.terms);
  if ('untranslated' in translated) {
    const typed = translated.untranslated.map((term) => term.typed);
    return l10n.t(
      'An alarm cannot test {0}: CloudWatch knows only what each event prints, and not the words that describe it. Use quoted text or a field with its whole value, such as opcode:CN_LOGIN. by: and -user: work only together with opcode:CN_LOGIN.',
      printable(typed.join(' '), 120),
    );
  }
  const { commands } = translated;
  if (commands.length > maxQueryLength) {
    return l10n.t(
      'This search is too long for an alarm. Split it, and write an alarm for each part.',
    );
  }
  const { plan, alarm } = buildOutline(watched, search);
  return {
    ...plan,
    notes: [
      ...listQueryLimits(search),
      l10n.t(
        'A filter pattern cannot express this search exactly, so the alarm runs a Logs Insights query every {0} minutes.',
        alarmPeriodSeconds / 60,
      ),
      l10n.t('It needs {0}.', describeQueryRole()),
      l10n.t(
        'AWS charges for each alarm, and for what its queries scan. A search for quoted text alone becomes a metric filter, which scans nothing.',
      ),
    ],
    filters: [],
    alarms: [{ ...alarm, watched: { query: commands } }],
  };
}

/** Yields a note for each way in which the alarm's query finds less than the explorer's search. */
function* listQueryLimits(search: Search): Generator<string> {
  if (usesField(search, 'user') && !findsOnlyLogins(search.terms)) {
    yield l10n.t(
      'The alarm counts only events that name the user. The explorer also finds the commands that it infers the user sent.',
    );
  }
  if (usesField(search, 'what')) {
    yield l10n.t(
      'The query lists the opcodes that are known in the category today. Add any that later firmware brings.',
    );
  }
}

/** Builds the parts of a plan that metric alarms and log alarms share. */
function buildOutline({ logGroup, target, query: { pattern } }: WatchedSearch, where: Search) {
  const cluster = logGroup.slice(logGroup.lastIndexOf('/') + 1);
  const text = formatSearchQuery({ filter: where, ...(pattern !== undefined && { pattern }) });
  return {
    cluster,
    plan: {
      title: l10n.t('Alarm for the search: {0}', text),
      logGroup,
      prefix: `cloudhsm-${cluster}`,
      target,
    },
    alarm: {
      id: buildAlarmId(text, JSON.stringify([where.text, pattern])),
      comparison: 'GreaterThanOrEqualToThreshold',
      threshold: 1,
      points: 1,
      why: l10n.t('An event matched: {0}.', text),
    },
  } as const;
}

/** A unique alphanumeric id from the search's words and a hash: `SearchIsFailedUserBob1h8k2xq`. */
function buildAlarmId(text: string, whole: string): string {
  const name = (text.match(/[A-Za-z0-9]+/g) ?? [])
    .map((word) => `${word.charAt(0).toUpperCase()}${word.slice(1).toLowerCase()}`)
    .join('')
    .slice(0, maxNameLength);
  return `Search${name}${fingerprint(whole).toString(36)}`;
}

/** 32-bit FNV-1a over UTF-16 code units. */
function fingerprint(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  }
  return hash >>> 0;
}
