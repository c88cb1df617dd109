import * as vscode from 'vscode';
import { searchOfTime } from '../../../log/search/searchText';
import { hourMs, type MsRange, usecsToMs } from '../../../log/time/units';
import { clusterUri } from '../../addresses/explorerAddress';
import { AuditLog } from '../../../log/table/auditLog';
import { trailEventOffset, type TrailText } from '../../../log/trail/trailText';
import { baseName } from '../../addresses/tabName';
import { eventGoneError } from '../../streams/fetchedLog';
import { streamUri } from '../../addresses/streamAddress';
import { trailUri } from '../../addresses/trailAddress';
import { writeFileAtomically } from '../../files/atomicFiles';
import type { HealthExport, HealthActions, ViewedCluster } from '../../health/healthView';
import type { TimelineEventLocation, EventSources } from '../../health/timelineEvents';
import { clusterId } from '../../../sources/model/healthSource';
import { HumanError } from '../../../sources/humanError';
import { rangeAround, toUsecsRange } from '../../../sources/model/timeRange';
import { connectionNodeOf, type ClusterNode, type HealthNode } from '../../tree/nodes';
import type { CommandFactory, CommandContext } from '../context';
import { askForTarget, proposeFolder, offerToOpen } from '../export/exportTarget';
import { withCancellableProgress } from '../../ui/progress';
import { withErrorReporting } from '../errorReporting';
import { showInText } from '../goTo/showAt';
import { chooseClusterRow } from '../pickers/rowPick';

/** Shows the metrics of a cluster as charts, under one timeline of audit and CloudTrail events. */
export const showHealth: CommandFactory =
  (context) => async (chosen?: ClusterNode | HealthNode) => {
    const title = vscode.l10n.t('Show the health of which cluster?');
    const node = chosen ?? (await chooseClusterRow(context, title, true));
    if (node === undefined) return;
    const { cluster } = node.kind === 'cluster' ? node : node.parent;
    const connection = connectionNodeOf(node)?.name ?? '';
    // The tree has usually listed the tags already, so this needs no request.
    const nameTag =
      context.connections.byName(connection) &&
      context.sourceOf(connection).identify?.(cluster).nameTag;
    const views = await context.healthViews();
    await views.show({ connection, cluster }, nameTag, viewActions(context));
  };

/** Restores a health view after a window reload. */
export const restoreHealth: CommandFactory =
  (context) => async (panel: vscode.WebviewPanel, state: unknown) =>
    (await context.healthViews()).restore(panel, state, viewActions(context));

function viewActions(context: CommandContext): HealthActions {
  const withReporting = <Args extends unknown[]>(act: (...args: Args) => Promise<void>) =>
    withErrorReporting(act, (error) => context.log.error(error as Error));
  return {
    openEvent: withReporting((viewed, location) =>
      location.kind === 'audit'
        ? openAuditEvent(context, viewed, location)
        : openTrailEvent(context, viewed, location),
    ),
    openRange: withReporting((viewed, range, sources) =>
      openEvents(context, viewed, range, sources),
    ),
    save: withReporting(saveExport),
    globalState: context.globalState,
    connections: context.connections,
  };
}

/** Opens a time range beside the health view: CloudTrail first, then the explorer on top. */
async function openEvents(
  context: CommandContext,
  { connection, cluster }: ViewedCluster,
  range: MsRange,
  { streams, hasTrail }: EventSources,
): Promise<void> {
  const { logGroup } = cluster;
  const trail = trailUri({ kind: 'connection', connection, logGroup, range });
  if (streams.length === 0 && !hasTrail) {
    throw new HumanError(
      vscode.l10n.t('There are no events in the selected time range. Select another one.'),
    );
  }
  let viewColumn: vscode.ViewColumn | undefined = vscode.ViewColumn.Beside;
  if (hasTrail) {
    await fetchTrail(context, cluster, trail);
    ({ viewColumn } = await vscode.window.showTextDocument(trail, { viewColumn, preview: false }));
  }
  if (streams.length === 0) return;
  const search = searchOfTime(toUsecsRange(range));
  await (await context.explorers()).show(clusterUri(connection, logGroup), { search }, viewColumn);
}

/** Opens a stream at an event. Tries the newest events first, then the time around the event. */
async function openAuditEvent(
  context: CommandContext,
  { connection, cluster }: ViewedCluster,
  { stream, timeUsecs, sequence }: TimelineEventLocation & { readonly kind: 'audit' },
): Promise<void> {
  const address = { connection, logGroup: cluster.logGroup, stream };
  const range = rangeAround(Math.floor(usecsToMs(timeUsecs)));
  const { streams } = context;
  const showIfFound = async (uri: vscode.Uri): Promise<boolean> => {
    const { text, missing } = await withCancellableProgress(
      vscode.l10n.t('Fetching log stream {0}', stream),
      (signal) => streams.open(uri, signal),
    );
    const { table } = AuditLog.of(text);
    for (let row = table.length - 1; row >= 0; row--) {
      if (table.timeUsecs(row) !== timeUsecs || table.sequence(row) !== sequence) continue;
      await showInText(uri, text, table.start(row));
      return true;
    }
    if (missing !== undefined) throw new HumanError(missing);
    return false;
  };
  for (const uri of [streamUri(address), streamUri({ ...address, range })])
    if (await streams.owners.during([uri], () => showIfFound(uri))) return;
  throw eventGoneError();
}

/** Shows a CloudTrail event in the open document if it is there, or else fetches its hour. */
async function openTrailEvent(
  context: CommandContext,
  { connection, cluster }: ViewedCluster,
  { id, timeMs }: TimelineEventLocation & { readonly kind: 'trail' },
): Promise<void> {
  const address = { kind: 'connection', connection, logGroup: cluster.logGroup } as const;
  const whole = trailUri(address);
  const from = Math.floor(timeMs / hourMs) * hourMs;
  const hour = trailUri({ ...address, range: { from, to: from + hourMs } });
  const open = context.trail.get(whole);
  const isOpen = open !== undefined && trailEventOffset(open, id) !== undefined;
  const uri = isOpen ? whole : hour;
  let trailText = await fetchTrail(context, cluster, uri);
  // The cached text may predate the event's delivery.
  if (trailEventOffset(trailText, id) === undefined)
    trailText = await fetchTrail(context, cluster, uri, true);
  const offset = trailEventOffset(trailText, id);
  if (offset === undefined) {
    throw new HumanError(
      vscode.l10n.t(
        'CloudTrail no longer returns this event. Its event history goes back 90 days.',
      ),
    );
  }
  await showInText(uri, trailText.text, offset);
}

function fetchTrail(
  { trail }: CommandContext,
  { name }: ViewedCluster['cluster'],
  uri: vscode.Uri,
  reload = false,
): Promise<TrailText> {
  return withCancellableProgress(
    vscode.l10n.t('Fetching the CloudTrail events of {0}', name),
    (signal) => (reload ? trail.reload(uri, signal) : trail.open(uri, signal)),
  );
}

async function saveExport(
  { cluster }: ViewedCluster,
  { extension, bytes }: HealthExport,
): Promise<void> {
  const name = `${clusterId(cluster)}-health.${extension}`;
  const target = await askForTarget(
    vscode.l10n.t('Save the health of {0}', cluster.name),
    proposeFolder(undefined),
    name,
    { [extension.toUpperCase()]: [extension] },
  );
  if (target === undefined) return;
  await writeFileAtomically(target, bytes);
  await offerToOpen(target, vscode.l10n.t('Saved the health export to {0}.', baseName(target)));
}
