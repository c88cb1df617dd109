import * as l10n from '@vscode/l10n';

/** The presets of the time menu, in the explorer and on the health page. */
export function timePresets() {
  return [
    { span: 'hour', label: l10n.t('Last hour'), term: 'since:1h' },
    { span: 'day', label: l10n.t('Last 24 hours'), term: 'since:24h' },
    { span: 'week', label: l10n.t('Last 7 days'), term: 'since:7d' },
    { span: 'month', label: l10n.t('Last 30 days'), term: 'since:30d' },
  ] as const;
}
