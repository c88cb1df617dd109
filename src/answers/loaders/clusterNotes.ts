import * as l10n from '@vscode/l10n';
import { plainNote, readRestAction, warningNote } from '../explorerModel/pageNotes';
import type { PageAction, PageNote } from '../explorerModel/viewModel';
import { type Search, searchesForUser } from '../../log/search/search';
import { formatList } from '../../log/text/lists';
import { printable } from '../../log/text/printable';
import { formatInteger } from '../../log/text/quantities';
import { formatUtc } from '../../log/time/moments';
import { maxSearchResults } from '../../sources/search/logSearch';
import { liveCost } from '../../sources/tail/livePolicy';
import type { TailState } from '../../sources/tail/tail';
import { endOfTimeMs, formatMoreParts } from '../../sources/model/timeRange';
import { type MsRange, msToUsecs } from '../../log/time/units';
import type { ClusterStreams } from './clusterStreams';
import type { ReadTime, TailViewer } from './logLoader';

/** The status of a running tail. */
export interface TailStatus {
  readonly viewer: TailViewer;
  state?: TailState;
  /** When the tail was last reported to have caught up, by CloudWatch's clock. Unix ms. */
  readAtMs?: number;
  /** When it last caught up, which is more often than it is reported. */
  lastPoll?: ReadTime;
  /** The number of late events and the time of the last, Unix ms. They sort among older rows and are easy to miss. */
  late?: { readonly count: number; readonly lastMs: number };
}

/** Notes on a tail's cost, errors and late events. */
export function tailNotes({ viewer, state, late }: TailStatus): readonly PageNote[] {
  const notes: PageNote[] = [];
  if (state?.trouble !== undefined) {
    notes.push(warningNote(retryingSentence(state.trouble)));
  } else if (state?.way === 'polling' && viewer.isPaused?.() !== true) {
    const resume: PageAction | undefined = viewer.wantsLive()
      ? undefined
      : { kind: 'resumeLive', label: l10n.t('Resume') };
    const text = l10n.t(
      'Polling. {0} For events that are over an hour late, click Reload Events.',
      printable(state.reason ?? '', 400),
    );
    notes.push({ ...plainNote(text, resume), isAboutLive: true });
  } else if (state?.way === 'live') notes.push({ ...plainNote(liveCost()), isAboutLive: true });
  if (state?.unasked !== undefined) notes.push(warningNote(state.unasked));
  if (state?.tooBusy !== undefined) notes.push(warningNote(state.tooBusy));
  if (state?.isSampled === true) {
    notes.push(
      warningNote(
        l10n.t(
          'Above 500 events a second CloudWatch sends only some live. The others follow within half a minute.',
        ),
      ),
    );
  } else if (late !== undefined) {
    const time = formatUtc(msToUsecs(late.lastMs));
    notes.push(
      warningNote(
        late.count === 1
          ? l10n.t('An event arrived late and is listed at its original time, {0}.', time)
          : l10n.t(
              '{0} events arrived late and are listed at their original times, the last at {1}.',
              formatInteger(late.count),
              time,
            ),
      ),
    );
  }
  return notes;
}

export function retryingSentence({ message }: Error): string {
  return l10n.t('{0} Retrying; missed events will be fetched.', printable(message, 400));
}

/** How far CloudWatch has searched the unread ranges. */
export type UnreadSearchState = 'no terms' | 'not yet' | 'capped' | 'all';

/** Lists the unread ranges of a search and offers to read them. */
export function unreadNotes(
  unread: readonly MsRange[],
  searched: UnreadSearchState,
  search: Search,
): readonly PageNote[] {
  const more = readMore();
  const lacksCommands = searchesForUser(search);
  const onlyNamed = l10n.t(
    'In that time, only events that name the user are found, not the other commands that they sent.',
  );
  const notRead = warningNote(unreadSentence(unread), more);
  switch (searched) {
    case 'no terms':
      return [notRead];
    case 'not yet':
      return [notRead, plainNote('', { kind: 'searchUnread', label: l10n.t('Search that time') })];
    case 'capped':
      return [
        notRead,
        warningNote(
          l10n.t(
            'The search of that time stopped at {0} events. Narrow it.',
            formatInteger(maxSearchResults),
          ),
        ),
        ...(lacksCommands ? [warningNote(onlyNamed)] : []),
      ];
    case 'all': {
      const text = l10n.t(
        'Searched by event text only, not fully read: {0}.',
        formatRanges(unread),
      );
      if (!lacksCommands) return [plainNote(text, more)];
      // The logins may be older than the searched time.
      return [warningNote(`${text} ${onlyNamed}`, readRestAction('readRest')), plainNote('', more)];
    }
  }
}

/** Lists the unread ranges of a search that CloudWatch cannot filter. */
export function readRestNotes(unread: readonly MsRange[]): readonly PageNote[] {
  const rest = readRestAction('readRestOfSearch');
  return [warningNote(unreadSentence(unread), rest), plainNote('', readMore())];
}

/** For a search by user whose own time is read. @param unread the unread ranges before that time */
export function unreadLoginNotes(unread: readonly MsRange[]): readonly PageNote[] {
  if (unread.length === 0) return [];
  const text = l10n.t(
    'Not read: {0}. If the user logged in then, the commands on that connection are not found.',
    formatRanges(unread),
  );
  return [warningNote(text, readRestAction('readRest'))];
}

/** Notes the unread times of streams that the search does not show. Those only add senders and findings. */
export function otherStreamNotes(unread: readonly MsRange[]): readonly PageNote[] {
  if (unread.length === 0) return [];
  return [
    plainNote(l10n.t('Not read in the other streams: {0}.', formatRanges(unread)), readMore()),
  ];
}

/** Says how the cached events differ from those in CloudWatch. */
export function cacheNotes({ deleted, hasExpired }: ClusterStreams): readonly PageNote[] {
  const notes: PageNote[] = [];
  const [first] = deleted;
  if (first !== undefined) {
    const text =
      deleted.length === 1
        ? l10n.t(
            'The stream {0} was deleted. Its old events are left out.',
            printable(first.stream, 64),
          )
        : l10n.t('{0} streams were deleted. Their old events are left out.', deleted.length);
    const details = deleted.slice(0, maxNamed).map(({ sentence }) => sentence);
    notes.push({ ...warningNote(text), title: details.join('\n') });
  }
  if (hasExpired)
    notes.push(
      plainNote(l10n.t('The oldest events have expired in CloudWatch. They come from the cache.')),
    );
  return notes;
}

export function cachedUntilNote(untilMs: number): PageNote {
  const text = 'The cached events were fetched up to {0} UTC. Later deliveries are absent.';
  const title = l10n.t('An event can arrive an hour late, so some from before then may be absent.');
  return { ...warningNote(l10n.t(text, formatMinute(untilMs))), title };
}

export function unfetchedSentence(lastReadMs: number): string {
  const time = formatMinute(lastReadMs);
  return l10n.t('Events that arrived after {0} UTC may be missing, because a fetch failed.', time);
}

export function failedStreamsSentence(names: readonly string[]): string {
  const named = names.slice(0, maxNamed).map((name) => printable(name, 64));
  if (names.length > maxNamed) named.push(l10n.t('{0} more', names.length - maxNamed));
  return l10n.t('The log of {0} could not be read.', formatList(named));
}

function formatMinute(ms: number): string {
  return formatUtc(msToUsecs(ms)).slice(0, 16);
}

function readMore(): PageAction {
  return { kind: 'readMore', label: l10n.t('Read more') };
}

export function unreadSentence(unread: readonly MsRange[]): string {
  return l10n.t('Not read: {0}.', formatRanges(unread));
}

const maxNamed = 3;

function formatRanges(ranges: readonly MsRange[]): string {
  const time = (ms: number): string => new Date(ms).toISOString().slice(0, 16).replace('T', ' ');
  const named = ranges.slice(-maxNamed).map(({ from, to }) => {
    if (to === endOfTimeMs)
      return from === 0 ? l10n.t('all times') : l10n.t('since {0}', time(from));
    return from === 0 ? l10n.t('before {0}', time(to)) : l10n.t('{0} to {1}', time(from), time(to));
  });
  if (ranges.length > maxNamed) named.push(formatMoreParts(ranges.length - maxNamed));
  return named.join('; ');
}
