import * as l10n from '@vscode/l10n';
import type { ExactNumber } from '../text/exactNumber';
import { printable, quoted } from '../text/printable';
import type { UsecsRange } from '../time/units';

/** A key that a listing names. It has its handle during this range, whose ends may be infinite. */
export interface LabelledKey extends UsecsRange {
  readonly handle: ExactNumber;
  /** Untrusted. */
  readonly label: string;
}

/** The raw label of the key that has a handle at a time, Unix µs. */
export type LabelAt = (handle: ExactNumber, timeUsecs: number) => string | undefined;

/** Source: AWS KMS Developer Guide, find-key-material. The label of a KMS key's material is its ARN. */
const kmsArn = /^arn:aws[a-z-]{0,16}:kms:[a-z\d-]{1,32}:\d{12}:key\/([\da-f]{8}-[\da-f-]{27})$/;

/** The characters of a KMS key's id that are shown. */
export const displayedIdLength = 8;

/** The id of the KMS key whose ARN a label is. */
export function kmsKeyId(label: string): string | undefined {
  return kmsArn.exec(label)?.[1];
}

const inferredMark = ' (inferred)';

/** Marks an ARN that comes from CloudTrail, so that it is marked wherever a label is shown. */
export function inferredLabel(arn: string): string {
  return arn + inferredMark;
}

/** The ARN in an `inferredLabel`; undefined for any other label. */
export function inferredArn(label: string): string | undefined {
  const arn = label.endsWith(inferredMark) ? label.slice(0, -inferredMark.length) : '';
  return kmsArn.test(arn) ? arn : undefined;
}

/** A label for people, on one line and without invisible characters. Markdown and HTML must still escape it. */
export function formatKeyLabel(label: string): string {
  const arn = inferredArn(label);
  if (arn !== undefined) return l10n.t('{0} (inferred)', formatKeyLabel(arn));
  const id = kmsKeyId(label);
  return id === undefined
    ? printable(label, 64)
    : l10n.t('KMS key {0}…', id.slice(0, displayedIdLength));
}

/** Like `formatKeyLabel`, in quotes: for text in which a label could pass for something else. */
export function quotedLabel(label: string): string {
  return quoted(
    kmsKeyId(inferredArn(label) ?? label) === undefined ? label : formatKeyLabel(label),
    64,
  );
}

/** `payments-root 262152`, or the handle alone. The handle is always there: a label is an inference. */
export function labelledHandle(handle: ExactNumber | string, label: string | undefined): string {
  return label === undefined ? String(handle) : `${formatKeyLabel(label)} ${String(handle)}`;
}
