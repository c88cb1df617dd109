/** Who added and deleted each HSM, according to CloudTrail. */
import * as l10n from '@vscode/l10n';
import { lastPathPart } from '../../../log/syntax/streamNames';
import { printable } from '../../../log/text/printable';
import { formatCaller } from '../../findings/detect/calls/callWording';
import { formatSome } from '../../phrases';
import type { ClusterCall } from '../../record/names/clusterCalls';
import { hsmsInPeriod } from '../periodFacts';
import type { DocBlock } from './document';
import type { DocumentFacts } from './documentFacts';
import { column, heading, note, buildDocTable } from './wording';

export function buildHsmCallBlocks({ facts, calendar }: DocumentFacts): readonly DocBlock[] {
  const { calls } = facts.record.names;
  if (calls === undefined) return [];
  const cell = (call: ClusterCall | undefined, hasHappened: boolean): string => {
    if (call !== undefined && call.timeUsecs < facts.toUsecs)
      return `${formatCaller(call)}, ${calendar.moment(call.timeUsecs)}`;
    return hasHappened ? l10n.t('Not in the events that were read') : '–';
  };
  const sources = calls.sources.map(({ file, sha256 }) =>
    sha256 === undefined ? printable(file) : `${printable(lastPathPart(file))} (SHA-256 ${sha256})`,
  );
  return [
    heading(l10n.t('Who added and deleted the HSMs')),
    ...buildDocTable(
      [column(l10n.t('HSM')), column(l10n.t('Added by')), column(l10n.t('Deleted by'))],
      hsmsInPeriod(facts),
      (hsm) => [
        lastPathPart(hsm.name),
        cell(calls.findCall(hsm, 'CreateHsm'), true),
        cell(calls.findCall(hsm, 'DeleteHsm'), facts.endUsecsOf(hsm) <= facts.endUsecs),
      ],
    ),
    note(
      l10n.t('From {0}. AWS may replace a failed HSM without a call.', formatSome(sources, String)),
    ),
  ];
}
