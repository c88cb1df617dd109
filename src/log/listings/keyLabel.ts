import * as l10n from '@vscode/l10n';
import type { ExactNumber } from '../text/exactNumber';
import { printable } from '../text/printable';

/** Source: AWS KMS Developer Guide, find-key-material. The label of a KMS key's material is its ARN. */
const kmsArn = /^arn:aws[a-z-]{0,16}:kms:[a-z\d-]{1,32}:\d{12}:key\/([\da-f]{8}-[\da-f-]{27})$/;

/** The characters of a KMS key's id that are shown. */
export const shownIdLength = 8;

/** The id of the KMS key whose ARN a label is. */
export function kmsKeyId(label: string): string | undefined {
  return kmsArn.exec(label)?.[1];
}

/** A label for people, on one line and without invisible characters. Markdown and HTML must still escape it. */
export function shownLabel(label: string): string {
  const id = kmsKeyId(label);
  return id === undefined
    ? printable(label, 64)
    : l10n.t('KMS key {0}…', id.slice(0, shownIdLength));
}

/** `payments-root 262152`, or the handle alone. The handle is always there: a label is an inference. */
export function labelledHandle(handle: ExactNumber | string, label: string | undefined): string {
  return label === undefined ? String(handle) : `${shownLabel(label)} ${String(handle)}`;
}
