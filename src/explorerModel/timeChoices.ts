import * as l10n from '@vscode/l10n';
import type { Clock } from './clock';
import type { Search } from '../audit/search/search';
import type { SearchedTime } from '../audit/search/searchTimes';
import { timeTerms } from './timeTerms';
import { stateOf } from '../audit/search/searchTerms';
import type { Overview } from './shown';

/** The items of the time menu: the presets, plus the searched range if it is a custom one. */
export function timeChoices({ text, time }: Search, clock: Clock): Overview['times'] {
  const choices = [
    [l10n.t('Last hour'), 'since:1h'],
    [l10n.t('Last 24 hours'), 'since:24h'],
    [l10n.t('Last 7 days'), 'since:7d'],
    [l10n.t('Last 30 days'), 'since:30d'],
  ] as const;
  const usual = choices.map(([label, term]) => ({
    label,
    term,
    isChosen: stateOf(text, term) === 'only' && time.to === Infinity,
  }));
  const term = timeTerms(time.from, time.to - 1).join(' ');
  if (term === '' || usual.some(({ isChosen }) => isChosen)) return usual;
  return [...usual, { label: timeWords(time, clock), term, isChosen: true }];
}

function timeWords({ from, to }: SearchedTime, clock: Clock): string {
  if (to === Infinity) return l10n.t('Since {0}', clock.moment(from));
  return from === -Infinity ? l10n.t('Until {0}', clock.moment(to)) : clock.span(from, to - 1);
}
