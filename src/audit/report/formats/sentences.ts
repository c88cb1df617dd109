import * as l10n from '@vscode/l10n';
import { printable } from '../../text/printable';
import type { EvidenceEvent } from '../report';

export function reportTitle(): string {
  return l10n.t('Audit report of an AWS CloudHSM cluster');
}

export function moreRows(count: number): string {
  return l10n.t(
    '{0} more rows are left out here. The JSON and CSV forms of this report have all.',
    count.toLocaleString('en-US'),
  );
}

export function eventTitle(number: number): string {
  return l10n.t('Event {0}', number);
}

/** An event's HSM, file and line. */
export function sourceWords({ hsm, file, line, record }: EvidenceEvent): string {
  const name = printable(hsm);
  if (file === null) return name;
  if (line !== null) return l10n.t('{0}, {1}, line {2}', name, printable(file), line);
  return record === null
    ? l10n.t('{0}, {1}', name, printable(file))
    : l10n.t('{0}, {1}, record {2}', name, printable(file), record);
}
