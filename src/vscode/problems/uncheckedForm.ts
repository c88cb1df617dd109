import * as vscode from 'vscode';
import type { ChangedForm } from '../../log/containers/changedForm';

/** Says why a text is not checked, and what to do instead. */
export function uncheckedFormMessage(form: ChangedForm): string {
  const { t } = vscode.l10n;
  const reasons: Readonly<Record<ChangedForm, string>> = {
    coloured: t('it has the colour codes of a terminal'),
    columns: t('its events have other columns beside them'),
    escaped: t('the line ends of its events are escaped'),
    joined: t('it joins parts of different events'),
    prefixed: t('its lines have a prefix, such as “>”, a number or a name'),
    quoted: t('some of its lines are in quotes'),
    records: t('its events are in a table, JSON or YAML'),
    reversed: t('its lines are in reverse order'),
    sorted: t('its lines are sorted'),
    suffixed: t('its lines have a mark at the end'),
    wrapped: t('its long lines are wrapped'),
  };
  const advice =
    form === 'sorted'
      ? t('Its events cannot be put together again, so open the original log.')
      : t('Run “Open Log Decoded” to read it, or check the file on the command line.');
  return t('This text is not checked in this form: {0}. {1}', reasons[form], advice);
}
