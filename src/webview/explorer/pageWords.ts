import * as l10n from '@vscode/l10n';

/** The page's labels. The extension sends them, because a webview has no access to translations. */
export function pageWords() {
  return {
    searchHint: l10n.t('Search: payments_app, failed, key:262152, since:03:05'),
    search: l10n.t('Search'),
    clearSearch: l10n.t('Clear the Search'),
    saveSearch: l10n.t('Save This Search…'),
    suggestions: l10n.t('Suggestions'),
    filters: l10n.t('Filters'),
    filterHelp: l10n.t('Click: only these. Alt+click: all others.'),
    more: l10n.t('{0} more', '{0}'),
    time: l10n.t('Time'),
    anyTime: l10n.t('Any time'),
    otherTime: l10n.t('Other Time…'),
    live: l10n.t('Live'),
    livePaused: l10n.t('Paused'),
    matters: l10n.t('What matters'),
    chart: l10n.t('Events over time'),
    chartHelp: l10n.t(
      'Left and Right move between bars. Hold Shift to select several, and press Enter to show only those.',
    ),
    views: l10n.t('Views'),
    events: l10n.t('Events'),
    findings: l10n.t('Findings'),
    users: l10n.t('Users'),
    keys: l10n.t('Keys'),
    who: l10n.t('Who'),
    inferred: l10n.t('Dotted names are inferred'),
    unread: l10n.t('not read'),
    what: l10n.t('What happened'),
    newestFirst: l10n.t('Newest first'),
    oldestFirst: l10n.t('Oldest first'),
    newEvents: l10n.t('{0} new', '{0}'),
    utc: l10n.t('UTC'),
    local: l10n.t('Local'),
    timeZone: l10n.t('Time zone'),
    closeDetails: l10n.t('Close the Details'),
    resizeDetails: l10n.t('Size of the details'),
    details: l10n.t('The selected event'),
  };
}
