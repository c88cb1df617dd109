import * as l10n from '@vscode/l10n';
import { formatHex } from '../log/text/exactNumber';
import { formatList } from '../log/text/lists';
import { quoted } from '../log/text/printable';
import { formatInteger } from '../log/text/quantities';
import { daySeconds, hourSeconds, usecsToSeconds } from '../log/time/units';
import { isHsmName } from '../log/syntax/hsmId';
import type { BlindCause, BlindStretches } from './record/blindStretches';

/** Quotes a name from a log if it could be mistaken for part of the sentence. */
export function formatName(name: string): string {
  return /^[\w.@:-]{1,64}$/.test(name) ? name : quoted(name, 64);
}

/** `hsm-a4tzqk7wnme`; `the HSM of a.log` if it is known only by its log. */
export function formatHsm(name: string): string {
  return isHsmName(name) ? formatName(name) : l10n.t('the HSM of {0}', formatName(name));
}

export function formatHsmNames(names: readonly string[]): string {
  return formatSome(names, formatHsm);
}

/** Names the HSMs whose events lack sequence numbers; undefined if there are none. */
export function formatUnnumbered(blind: BlindStretches): string | undefined {
  const stretches = blind.causedBy('no-sequence');
  const names = [...new Set(stretches.flatMap(({ hsm }) => hsm ?? []))];
  if (names.length === 0) return undefined;
  const sentence = stretches.every(({ from, to }) => from === -Infinity && to === Infinity)
    ? 'Missing events cannot be counted for {0}: no event has a sequence number.'
    : 'Missing events cannot be counted for {0}: some events have no sequence number.';
  return l10n.t(sentence, formatHsmNames(names));
}

const blindClauses: Readonly<Record<BlindCause, string>> = {
  'no-sequence': 'Events without sequence numbers cannot show that something did not happen',
  'unread-file': 'A file could not be read',
  part: 'Only a part of the logs is loaded',
  unread: 'Some of the time was not read',
  unfetched: 'Some of the time was not fetched',
  lapse: 'Some events expired before they were cached',
};

export function formatBlindCause(cause: BlindCause): string {
  return l10n.t('{0}.', l10n.t(blindClauses[cause]));
}

/** Says why an answer about an inclusive time range may lack events; undefined if the log is not blind then. */
export function formatBlindCaveat(
  blind: BlindStretches,
  fromUsecs: number,
  toUsecs: number,
): string | undefined {
  const cause = blind.whyUnproven(fromUsecs, toUsecs);
  return cause && l10n.t('{0}, so this may be incomplete.', l10n.t(blindClauses[cause]));
}

/** Names who sent a command, at the start of a sentence. */
export function formatSender(name: string | undefined): string {
  return name === undefined ? l10n.t('Someone') : formatName(name);
}

const maxNamed = 5;

/** `a, b and 3 more` */
export function formatNames(names: readonly string[]): string {
  return formatSome(names, formatName);
}

/** `a and b`, for the middle of a sentence. */
export function joinNames(names: readonly string[]): string {
  return names.length > maxNamed ? formatNames(names) : formatList(names.map(formatName));
}

/** Formats the first few items, and counts the rest. */
export function formatSome<Item>(
  items: readonly Item[],
  format: (item: Item) => string,
  most = maxNamed,
): string {
  const some = items.slice(0, most).map(format).join(', ');
  return items.length > most
    ? l10n.t('{0} and {1} more', some, formatInteger(items.length - most))
    : some;
}

const roundings = { nearest: Math.round, down: Math.floor, up: Math.ceil };

/**
 * A rounded duration for a sentence: `40 seconds`, `8 minutes`, `6 days`.
 * @param rounding `down` keeps “at least” true, and `up` “at most” and “within”
 */
export function formatLength(usecs: number, rounding: keyof typeof roundings = 'nearest'): string {
  const round = roundings[rounding];
  const seconds = round(usecsToSeconds(usecs));
  if (seconds <= 1) return l10n.t('1 second');
  const minutes = round(seconds / 60);
  if (seconds < 90 || minutes < 2) return l10n.t('{0} seconds', seconds);
  if (minutes === 60) return l10n.t('1 hour');
  if (minutes < 120) return l10n.t('{0} minutes', minutes);
  const hours = round(seconds / hourSeconds);
  return hours < 48 ? l10n.t('{0} hours', hours) : l10n.t('{0} days', round(seconds / daySeconds));
}

/** A duration that falls short of another, and so must not be rounded up to it. */
export function formatShortLength(usecs: number, neededUsecs: number): string {
  const length = formatLength(usecs);
  return length === formatLength(neededUsecs) ? formatLength(usecs, 'down') : length;
}

/** `once`, `twice`, `1,200 times` */
export function formatTimes(count: number): string {
  if (count === 1) return l10n.t('once');
  return count === 2 ? l10n.t('twice') : l10n.t('{0} times', formatInteger(count));
}

/** `0x1a–0x2f`, or one number if both are the same. */
export function formatHexRange(...ends: readonly (number | bigint | undefined)[]): string {
  return [...new Set(ends.map((end) => formatHex(end) ?? ''))].join('–');
}

/** Joins the sentences that apply. */
export function joinSentences(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join(' ');
}

export function formatLostUsers(names: readonly string[]): string {
  return l10n.t('No HSM has {0} any more, although the log shows no deletion.', joinNames(names));
}
