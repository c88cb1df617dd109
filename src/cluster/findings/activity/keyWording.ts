import * as l10n from '@vscode/l10n';
import {
  inferredArn,
  kmsKeyId,
  labelledHandle,
  quotedLabel,
  formatKeyLabel,
} from '../../../log/event/keyLabel';
import { formatInteger } from '../../../log/text/quantities';
import { formatSome } from '../../phrases';
import { firstOfEach } from '../../series';

/** A key as a sentence names it. */
export interface MentionedKey {
  /** In decimal. */
  readonly handle: string;
  /** Untrusted. */
  readonly label: string | undefined;
  /** The key's index in the record, which tells apart the keys that have had this handle. */
  readonly keyIndex?: number;
  /** A second key in the event, if the event does not show which of the two is meant. */
  readonly or?: MentionedKey;
}

/** Identifies a key, so that sentences can count keys. A handle alone would not, because HSMs reuse handles. */
export function mentionId({ handle, keyIndex, or }: MentionedKey): string {
  return [handle, keyIndex, or?.handle, or?.keyIndex].join('/');
}

export function handleOfId(id: string): string {
  return id.split('/')[0] ?? '';
}

/** A label that needs no quotes: one word, which cannot pass for a handle or end a sentence. */
const plainLabel = /^(?!0x)(?=.*[a-z])\w(?:[\w./@:-]{0,62}\w)?$/i;

function isKmsKey({ label }: MentionedKey): boolean {
  return label !== undefined && kmsKeyId(label) !== undefined;
}

/** `7`, `tls-root 7`, `"ledger master" 7` */
export function formatKeyName(key: MentionedKey): string {
  const { handle, label, or } = key;
  if (or !== undefined)
    return l10n.t('{0} or {1}', formatKeyName({ handle, label }), formatKeyName(or));
  const arn = inferredArn(label ?? '');
  if (arn !== undefined) return l10n.t('{0} (inferred to be {1})', handle, formatKeyLabel(arn));
  return label === undefined || isKmsKey(key) || plainLabel.test(label)
    ? labelledHandle(handle, label)
    : `${quotedLabel(label)} ${handle}`;
}

function formatKey(key: MentionedKey): string {
  return isKmsKey(key) ? formatKeyName(key) : l10n.t('key {0}', formatKeyName(key));
}

/** Whether a short phrase names these keys. It gives only a count for more than two, or for two with one handle. */
export function areNamed(keys: readonly MentionedKey[]): boolean {
  return keys.length <= 2 && new Set(keys.map(formatKeyName)).size === keys.length;
}

/**
 * `key tls-root 7`, `keys 7 and 8`, `12 keys (7, 8, …)`, `12 keys (all with handle 6)`
 * @param isShort whether more than two keys are only counted
 */
export function formatKeys(all: readonly MentionedKey[], isShort = false): string {
  const keys = firstOfEach(all, mentionId);
  const named = firstOfEach(keys, formatKeyName);
  const [first, second] = keys;
  if (first === undefined) return l10n.t('a key');
  if (second === undefined) return formatKey(first);
  if (areNamed(keys))
    return keys.some((key) => isKmsKey(key) || key.or !== undefined)
      ? l10n.t('{0} and {1}', formatKey(first), formatKey(second))
      : l10n.t('keys {0} and {1}', formatKeyName(first), formatKeyName(second));
  const count = l10n.t('{0} keys', formatInteger(keys.length));
  if (isShort) return count;
  // Keys with a label come first, because only some are named.
  named.sort((one, other) => Number(one.label === undefined) - Number(other.label === undefined));
  const some = formatSome(named, formatKeyName);
  const reused = named.length === 1 ? '{0} (all with handle {1})' : '{0} (with the handles {1})';
  return l10n.t(named.length < keys.length ? reused : '{0} ({1})', count, some);
}
