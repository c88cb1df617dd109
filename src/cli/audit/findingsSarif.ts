import type { Verdict } from '../../cluster/findings/verdict';
import { rowOf, type Place, logOf } from '../../cluster/record/recordLog';
import type { EventOrigin } from '../../log/export/exportedEvent';
import type { Disk } from '../../answers/input/disk';
import { sarifParts, type SarifRun } from '../sarif/sarifLog';
import { distinct } from '../../cluster/findings/series';
import { alertsOf, auditedOf, baselineNotes, untestedResults } from './alerts';
import type { Baseline } from './sarifBaseline';
import { sarifFindings } from './sarifFindings';
import type { LogSet } from '../../answers/logSet';
import { clustersOf, placeIn, streamOfRow } from '../../answers/namedLog';
import { sourceOf } from '../../answers/input/eventBatch';

/** Renders a verdict as SARIF, each result located at its event. */
export function findingsSarif(
  verdict: Verdict,
  baseline: Baseline | undefined,
  { logs }: LogSet,
  invocation: Pick<SarifRun, 'files' | 'outcome'>,
  disk: Disk,
): AsyncIterable<string> {
  const clusters = clustersOf(logs);
  const [cluster] = clusters;
  const alerts = alertsOf(verdict, baseline, clusters);
  const notes = distinct([...verdict.notes, ...baselineNotes(verdict, baseline, alerts, clusters)]);
  const { results, ...run } = sarifFindings({ ...verdict, notes }, alerts);
  const { input } = logs[0] ?? {};
  /** The place of a finding without an event. */
  const whole = input?.isFile === true ? { source: { file: input.name } } : { cluster };
  const originOf = (event: Place): EventOrigin => {
    const [named, row] = [logs[logOf(event)], rowOf(event)];
    const stream = streamOfRow(named, row);
    if (named?.input?.isFile !== true) return { cluster, stream };
    return { stream, source: sourceOf(named.input.name, placeIn(named, row)) };
  };
  const located = results.map(({ event, related, ...result }) => ({
    ...result,
    origin: event === undefined ? whole : originOf(event),
    sequence:
      event === undefined ? undefined : logs[logOf(event)]?.log.table.sequence(rowOf(event)),
    related: related.map(originOf),
  }));
  const kept = untestedResults(verdict, baseline, clusters);
  return sarifParts(
    { ...run, results: located, kept, ...invocation, properties: auditedOf(verdict, clusters) },
    disk,
  );
}
