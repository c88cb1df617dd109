import * as l10n from '@vscode/l10n';
import { timePresets } from '../../answers/explorerModel/timePresets';
import { explorerStrings } from '../explorer/explorerStrings';

/** The page's localised strings. The extension sends them, because a webview cannot call `l10n`. */
export function healthStrings() {
  const { time, more, utc, local, timeZone, views } = explorerStrings();
  return {
    time,
    more,
    utc,
    local,
    timeZone,
    views,
    spans: timePresets(),
    refresh: l10n.t('Refresh'),
    readAt: l10n.t('Read on {0} at {1}', '{0}', '{1}'),
    trailDelay: l10n.t('CloudTrail runs a few minutes behind.'),
    loading: l10n.t('Reading the health of the cluster…'),
    loadingEvents: l10n.t('Reading the events…'),
    charts: l10n.t('Charts'),
    table: l10n.t('Table'),
    sideBySide: l10n.t('Side by side'),
    column: l10n.t('One column'),
    png: l10n.t('Save as PNG'),
    csv: l10n.t('Save as CSV'),
    openRange: l10n.t('Open events'),
    zoomRange: l10n.t('Zoom in'),
    wholeRange: l10n.t('Show all'),
    timeline: l10n.t('Events'),
    timelineHelp: l10n.t(
      'Left and right go from event to event, Enter opens one, plus and minus zoom, Shift with left and right moves, M marks the time that is shown and Escape unmarks it.',
    ),
    chartHelp: l10n.t('Left and right go from point to point.'),
    hsm: 'HSM',
    newest: l10n.t('newest'),
    lowest: l10n.t('lowest'),
    highest: l10n.t('highest'),
    points: l10n.t('points'),
    allPoints: l10n.t('All points, {0} times', '{0}'),
    alarmTimes: l10n.t('Times of alarms'),
    alarm: l10n.t('alarm {0}', '{0}'),
    alarmName: l10n.t('Alarm'),
    alarms: l10n.t('Alarms'),
    condition: l10n.t('is on at'),
    marked: l10n.t('line in the chart'),
    from: l10n.t('from'),
    to: l10n.t('to'),
    events: l10n.t('{0} events', '{0}'),
    newestEvents: l10n.t('{0} events, the newest {1} of them here', '{0}', '{1}'),
    failed: l10n.t('failed'),
    noEvents: l10n.t('No failures or changes in this time.'),
    yes: l10n.t('yes'),
    healthy: l10n.t('healthy'),
    unhealthy: l10n.t('unhealthy'),
    lane: l10n.t('Lane'),
    event: l10n.t('Event'),
  };
}
