import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { type Cluster, clusterLabel } from '../../sources/model/logGroup';
import { clusterTitle } from '../ui/clusterTitle';

/** `Health of production (cluster-likphkxygsn)`, or only with the id. */
export function healthTitle(cluster: Cluster, nameTag: string | undefined): string {
  return l10n.t('Health of {0}', clusterTitle(clusterLabel(cluster), nameTag));
}

/** Goes by the id alone, because the tag may have changed. Up to version 0.9.0, no title had one. */
export function isHealthTitleOf(title: string, cluster: Cluster): boolean {
  const id = printable(clusterLabel(cluster));
  return title === healthTitle(cluster, undefined) || title.endsWith(` (${id})`);
}
