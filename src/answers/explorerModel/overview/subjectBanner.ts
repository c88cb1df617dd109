import * as l10n from '@vscode/l10n';
import { categoryOf } from '../../../log/event/category';
import { OutcomeCode } from '../../../log/event/outcome';
import { type Certainty, isSameUser } from '../../../log/table/sender';
import { Completeness } from '../../../cluster/findings/activity/completeness';
import type { Verdict } from '../../../cluster/findings/verdict';
import { findUserLoss } from '../../../cluster/record/lostUsers';
import type { ClusterRecord } from '../../../cluster/record/clusterRecord';
import { summariseLifetimes, type LifetimeSummary } from '../../../cluster/record/subjectHistory';
import { termName } from '../../../log/reference/terms';
import { toExactNumber, type ExactNumber } from '../../../log/text/exactNumber';
import { printable } from '../../../log/text/printable';
import type { TimeFormatter } from '../timeFormatter';
import type { EventColumns } from '../columns/eventColumns';
import type { EventKind } from '../columns/eventKinds';
import type { Search } from '../../../log/search/search';
import { hasWildcard } from '../../../log/search/searchTokens';
import { fillSentence } from '../../../log/text/phrase';
import type { Banner, RichTextPart, RichText } from '../viewModel';
import { labelledHandle, type LabelledKey } from '../../../log/event/keyLabel';
import { lastLabelOf, keysWithHandle } from '../columns/keyLabels';
import type { ExplorerFacts } from '../explorerFacts';

/** The single key or user that a search is about. */
export type SearchSubject =
  /** `only` is set if a label selects one of the keys that have had the handle. */
  | { readonly key: ExactNumber; readonly only?: LabelledKey; readonly user?: never }
  | { readonly user: string; readonly key?: never; readonly only?: never };

export function searchSubjectOf(search: Search): SearchSubject | undefined {
  const subjects = searchSubjectsOf(search);
  return subjects.length === 1 ? subjects[0] : undefined;
}

/** The keys and users that a search names, with undefined for each name that has a wildcard. */
export function searchSubjectsOf({ terms }: Search): readonly (SearchSubject | undefined)[] {
  return terms.flatMap(({ wanted, isNot }): (SearchSubject | undefined)[] => {
    if (isNot) return [];
    if (wanted.kind === 'user')
      return wanted.values.map((value) => (hasWildcard(value) ? undefined : { user: value.text }));
    if (wanted.kind !== 'key') return [];
    return [
      ...wanted.numbers.map((key) => ({ key: toExactNumber(key) })),
      ...(wanted.labelled ?? []).map((only) => ({ key: only.handle, only })),
    ];
  });
}

/** Up to this many exports are listed by date. */
const maxNamed = 2;

/** Summarises the history of a key or user; undefined if the record does not have it. */
export function buildSubjectBanner(
  subject: SearchSubject,
  record: ClusterRecord,
  facts: Pick<ExplorerFacts, 'events' | 'format' | 'names' | 'verdict'> &
    Partial<Pick<ExplorerFacts, 'state'>>,
): Banner | undefined {
  const { events, format, verdict } = facts;
  const keys = keysWithHandle(facts, subject.key ?? 0, subject.only).slice(-1);
  const history = summariseLifetimes(record, subject, keys).at(-1);
  if (history === undefined) return undefined;
  const exports =
    subject.key === undefined
      ? []
      : findExportTimes(subject.key, history, events, subject.only?.to);
  const { type, owner } = (keys[0] && facts.names?.keyOf(keys[0])) ?? {};
  const user = record.users.findLast(
    (one) => subject.user !== undefined && isSameUser(one.name, subject.user),
  );
  const unread = record.blind.holes;
  const mayBeUnread = unread.overlaps(
    -Infinity,
    (user ?? keys[0])?.marks[0]?.timeUsecs ?? Infinity,
  );
  const sentences: RichText[] = [
    [...describeType(type, owner), ...describeCreation(history, mayBeUnread, format)],
  ];
  const isWhole = showsAllHsms(subject, history, verdict);
  if (exports.length > 0) {
    const when = exports.slice(0, maxNamed).map((time) => format.date(time));
    const mayHaveOthers = unread.overlaps(history.made ?? -Infinity, history.deleted ?? Infinity);
    const onDays = mayHaveOthers ? 'exported at least on {0}' : 'exported on {0}';
    const text =
      exports.length > maxNamed
        ? l10n.t(isWhole ? 'exported {0} times' : 'exported at least {0} times', exports.length)
        : l10n.t(onDays, [...new Set(when)].join(', '));
    sentences.push([{ text }]);
  }
  const { ended } = user ?? keys[0] ?? {};
  if (history.deleted !== null)
    sentences.push(describeDeletion(history, ended && record.senderOf(ended.event).sure, format));
  const loss = user && findUserLoss(record, user, record.lastUsecs);
  if (loss !== undefined)
    sentences.push([
      {
        text: l10n.t(
          'unknown on every HSM since {0}',
          unread.atLeast(format.date(loss.timeUsecs), -Infinity, loss.timeUsecs),
        ),
      },
    ]);
  const name: RichTextPart = {
    text:
      subject.key === undefined
        ? printable(subject.user, 64)
        : labelledHandle(subject.key, keys[0] && lastLabelOf(facts, keys[0])),
    look: 'strong',
  };
  const where = isWhole
    ? format.plural(history.on.length, 'It is on 1 HSM', 'It is on {0} HSMs')
    : format.plural(history.on.length, 'It is on at least 1 HSM', 'It is on at least {0} HSMs');
  const on = history.deleted !== null || history.on.length === 0 ? [] : [{ text: `. ${where}` }];
  const about = subject.key === undefined ? l10n.t('User {0}: ') : l10n.t('Key {0}: ');
  const parts = sentences.flatMap((words, index) =>
    index === 0 ? words : [{ text: ', ' }, ...words],
  );
  return {
    content: [...fillSentence(about, name), ...parts, ...on, { text: '.' }],
    level: 'low',
    search: '',
    link: '',
  };
}

function showsAllHsms(
  subject: SearchSubject,
  history: LifetimeSummary,
  verdict: Verdict | undefined,
): boolean {
  // A session key is never copied.
  if (history.kind === 'session') return true;
  if (verdict === undefined) return false;
  const completeness = new Completeness(verdict.facts, verdict.history.unseenCopiesUsecs);
  return subject.user === undefined
    ? completeness.isFullyLogged(history)
    : completeness.showsAllHsmsOfUser(history);
}

export function isExport({ facts }: EventKind): boolean {
  return facts.ended === OutcomeCode.success && categoryOf(facts.opcode ?? '') === 'key export';
}

/** The times of a key's exports, Unix µs, regardless of the search. */
function findExportTimes(
  key: ExactNumber,
  { made }: LifetimeSummary,
  events: EventColumns,
  end = Infinity,
): readonly number[] {
  const { keys, rootDistance } = events.columns;
  return [...events.findByKind(isExport, made ?? -Infinity)]
    .filter(
      (position) =>
        rootDistance[position] === 0 &&
        events.keyHandles.handles(keys[position] ?? 0).includes(key),
    )
    .map((position) => events.usecsAt(position))
    .filter((time) => !(time >= end));
}

/** What a key list says of a key. */
function describeType(type: string | undefined, owner: string | undefined): RichText {
  if (type === undefined) return [];
  const text =
    owner === undefined
      ? l10n.t('{0} key', printable(type, 64))
      : l10n.t('{0} key of {1}', printable(type, 64), printable(owner, 64));
  return [{ text: `${text}, ` }];
}

function describeCreation(
  { made, madeBy, hasAppeared, role, origin, sure }: LifetimeSummary,
  mayBeUnread: boolean,
  format: TimeFormatter,
): RichText {
  const kind: RichText = role === null ? [] : [{ text: `${termName(role)}, ` }];
  if (made === null && mayBeUnread) return [...kind, { text: l10n.t('creation not read') }];
  if (made === null) {
    const text = hasAppeared ? l10n.t('creation not in this log') : l10n.t('older than this log');
    return [...kind, { text }];
  }
  const date = format.date(made);
  const isImported = origin === 'imported';
  if (madeBy === null) {
    const text = isImported ? l10n.t('imported on {0}', date) : l10n.t('created on {0}', date);
    return [...kind, { text }];
  }
  const sentence = isImported ? l10n.t('imported on {0} by {1}') : l10n.t('created on {0} by {1}');
  return [...kind, ...fillSentence(sentence, date, senderPart(madeBy, sure))];
}

function describeDeletion(
  { deleted, deletedBy }: LifetimeSummary,
  sure: Certainty | undefined,
  format: TimeFormatter,
): RichText {
  const date = format.date(deleted ?? NaN);
  if (deletedBy === null) return [{ text: l10n.t('deleted on {0}', date) }];
  return fillSentence(l10n.t('deleted on {0} by {1}'), date, senderPart(deletedBy, sure));
}

function senderPart(name: string, sure: Certainty | undefined): RichTextPart {
  return { text: printable(name, 64), look: sure === 'recorded' ? 'strong' : 'inferred' };
}
