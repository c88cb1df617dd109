/** Who added and deleted each HSM, according to CloudTrail. */
import * as l10n from '@vscode/l10n';
import { nameInPath } from '../../../log/containers/streamNames';
import { printable } from '../../../log/text/printable';
import { formatCaller } from '../../findings/detect/calls/callWords';
import { formatSome } from '../../findings/phrases';
import type { ClusterCall } from '../../names/clusterCalls';
import { hsmsOf } from '../periodFacts';
import type { Block } from './document';
import type { DocumentFacts } from './documentFacts';
import { column, heading, note, tableOf } from './wording';

export function hsmCallBlocks({ facts, calendar }: DocumentFacts): readonly Block[] {
  const { calls } = facts.record.names;
  if (calls === undefined) return [];
  const cell = (call: ClusterCall | undefined, hasHappened: boolean): string => {
    if (call !== undefined && call.time < facts.to)
      return `${formatCaller(call)}, ${calendar.moment(call.time)}`;
    return hasHappened ? l10n.t('Not in the events that were read') : '–';
  };
  const sources = calls.sources.map(({ file, sha256 }) =>
    sha256 === undefined ? printable(file) : `${printable(nameInPath(file))} (SHA-256 ${sha256})`,
  );
  return [
    heading(l10n.t('Who added and deleted the HSMs')),
    ...tableOf(
      [column(l10n.t('HSM')), column(l10n.t('Added by')), column(l10n.t('Deleted by'))],
      hsmsOf(facts),
      (hsm) => [
        nameInPath(hsm.name),
        cell(calls.on(hsm, 'CreateHsm'), true),
        cell(calls.on(hsm, 'DeleteHsm'), facts.endOf(hsm) <= facts.end),
      ],
    ),
    note(
      l10n.t('From {0}. AWS may replace a failed HSM without a call.', formatSome(sources, String)),
    ),
  ];
}
