/** An incident as text to paste into a ticket or a chat. */
import * as l10n from '@vscode/l10n';
import type { Verdict } from '../../cluster/findings/verdict';
import type { Incident } from '../../cluster/findings/wording/incident';
import type { Steps } from '../../log/collections/slices';
import { printable } from '../../log/text/printable';
import { defang } from '../../log/text/defangedText';
import { type ClusterIdentity, formatNamedCluster } from '../../sources/model/logGroup';
import { clustersOf } from '../input/namedLog';
import type { LogSet } from '../logSet/logSet';
import { renderAuditHeader, renderIncidentBlocks } from './incidentText';
import { joinBlocks, plainStyle } from './textStyle';

interface TicketContext {
  readonly verdict: Verdict;
  readonly set: LogSet;
  /** Undefined for files, which may still name their cluster. */
  readonly cluster: ClusterIdentity | undefined;
  /** What could not be read or checked. */
  readonly warnings: readonly string[];
}

/** The headline, the cluster, the rest of the incident, and then the caveats. */
export function* renderTicketText(
  incident: Incident,
  { verdict, set, cluster, warnings }: TicketContext,
): Steps<string> {
  const [summary = [], ...details] = yield* renderIncidentBlocks(
    [incident],
    verdict,
    set,
    plainStyle,
  );
  const [id] = clustersOf(set.logs);
  const origin = renderOrigin(cluster ?? (id === undefined ? undefined : { id }));
  const caveats = [
    l10n.t('What was audited'),
    ...renderAuditHeader(verdict, plainStyle),
    ...warnings,
  ];
  const text = joinBlocks([summary.toSpliced(1, 0, ...origin), ...details, caveats]);
  const safe = defang(text);
  if (safe === text) return text;
  return `${safe}${l10n.t('Square brackets were put around characters that could make a link or HTML.')}\n`;
}

function renderOrigin(cluster: ClusterIdentity | undefined): readonly string[] {
  if (cluster === undefined) return [];
  const name = formatNamedCluster(cluster);
  return cluster.region === undefined
    ? [l10n.t('Cluster: {0}', name)]
    : [l10n.t('Cluster: {0} in {1}', name, printable(cluster.region))];
}
