import * as l10n from '@vscode/l10n';
import type { TimeFormatter } from '../timeFormatter';
import { type EventLineView, toPlainText, toQualifiedText } from '../viewModel';

/** More HSMs than this are counted instead of named, to keep the label short. */
const maxNamedHsms = 3;

/** What a screen reader says for a row: its cells, and what the screen shows by a heading or a style. */
export function formatRowLabel(
  {
    who,
    what,
    repeated,
    hsms,
    missing = [],
    cells = [],
  }: Pick<EventLineView, 'who' | 'what' | 'repeated' | 'hsms' | 'missing' | 'cells'>,
  usecs: number,
  format: TimeFormatter,
): string {
  const parts = [
    format.date(usecs),
    format.time(usecs),
    toQualifiedText(who, l10n.t('(inferred)')),
    toPlainText(what),
    repeated?.times,
    repeated?.content,
    hsms.length === 0 ? '' : l10n.t('on {0}', nameHsms(hsms)),
    missing.length === 0 ? '' : l10n.t('events of {0} are missing here', nameHsms(missing)),
    ...cells,
  ];
  return parts.filter(Boolean).join(', ');
}

function nameHsms(hsms: EventLineView['hsms']): string {
  return hsms.length > maxNamedHsms
    ? l10n.t('{0} HSMs', hsms.length)
    : hsms.map(({ name }) => name).join(', ');
}
