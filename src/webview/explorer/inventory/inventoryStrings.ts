import * as l10n from '@vscode/l10n';

/** The fixed strings of the Users and Keys views. The extension localises them. */
export function inventoryStrings() {
  return {
    asOf: l10n.t('As of'),
    now: l10n.t('Now'),
    lastEvent: l10n.t('Last event'),
    nowTitle: l10n.t('The end of the log'),
    chooseTime: l10n.t('A time…'),
    copy: l10n.t('Copy'),
    copyTitle: l10n.t('Copy the command'),
    dotted: l10n.t('Dotted names are inferred'),
    warning: l10n.t('Warning'),
    incident: l10n.t('Incident'),
    showEvents: l10n.t('Show events'),
    help: l10n.t('Press Enter to open the history of a row.'),
  };
}
