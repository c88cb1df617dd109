import * as l10n from '@vscode/l10n';
import {
  inferredArn,
  kmsKeyId,
  labelledHandle,
  quotedLabel,
  shownLabel,
} from '../../../log/listings/keyLabel';
import { formatInteger } from '../../../log/text/quantities';
import { formatSome } from '../phrases';
import { firstOfEach } from '../series';

/** A key as a sentence names it. */
export interface MentionedKey {
  /** In decimal. */
  readonly handle: string;
  /** Untrusted. */
  readonly label: string | undefined;
}

/** A label that needs no quotes: one word, which cannot pass for a handle or end a sentence. */
const plainLabel = /^(?!0x)(?=.*[a-z])\w(?:[\w./@:-]{0,62}\w)?$/i;

function isKmsKey({ label }: MentionedKey): boolean {
  return label !== undefined && kmsKeyId(label) !== undefined;
}

/** `7`, `tls-root 7`, `"ledger master" 7` */
export function nameOf(key: MentionedKey): string {
  const { handle, label } = key;
  const arn = inferredArn(label ?? '');
  if (arn !== undefined) return l10n.t('{0} (inferred to be {1})', handle, shownLabel(arn));
  return label === undefined || isKmsKey(key) || plainLabel.test(label)
    ? labelledHandle(handle, label)
    : `${quotedLabel(label)} ${handle}`;
}

function formatKey(key: MentionedKey): string {
  return isKmsKey(key) ? nameOf(key) : l10n.t('key {0}', nameOf(key));
}

/** A short phrase only counts more keys than this. */
export const maxNamedKeys = 2;

/**
 * `key tls-root 7`, `keys 7 and 8`, `12 keys (7, 8, …)`. A handle counts once.
 * @param isShort whether more than two keys are only counted
 */
export function formatKeys(all: readonly MentionedKey[], isShort = false): string {
  const keys = firstOfEach(all, ({ handle }) => handle);
  const [first, second] = keys;
  if (first === undefined) return l10n.t('a key');
  if (second === undefined) return formatKey(first);
  if (keys.length === maxNamedKeys)
    return keys.some(isKmsKey)
      ? l10n.t('{0} and {1}', formatKey(first), formatKey(second))
      : l10n.t('keys {0} and {1}', nameOf(first), nameOf(second));
  const count = l10n.t('{0} keys', formatInteger(keys.length));
  if (isShort) return count;
  // Keys with a label come first, because only some are named.
  const named = keys.sort(
    (one, other) => Number(one.label === undefined) - Number(other.label === undefined),
  );
  return `${count} (${formatSome(named, nameOf)})`;
}
