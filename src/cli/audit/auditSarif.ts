import type { Verdict } from '../../cluster/findings/verdict';
import { rowOf, type EventRef, logOf } from '../../cluster/record/recordLog';
import type { EventOrigin } from '../../log/export/exportedEvent';
import type { Disk } from '../../answers/input/disk';
import { renderSarif, type SarifRun } from '../sarif/sarifLog';
import { distinct } from '../../cluster/series';
import { buildAlerts, describeAuditScope, baselineNotes, untestedResults } from './alerts';
import type { Baseline } from './baselineUpgrade';
import { buildSarifFindings } from './sarifFindings';
import type { LogSet } from '../../answers/logSet/logSet';
import { clustersOf, locateInSource, streamOfRow } from '../../answers/input/namedLog';
import { toEventSource } from '../../answers/input/eventBatch';

/** Renders a verdict as SARIF, each result located at its event. */
export function renderAuditSarif(
  verdict: Verdict,
  baseline: Baseline | undefined,
  { logs }: LogSet,
  invocation: Pick<SarifRun, 'files' | 'outcome'>,
  disk: Disk,
): AsyncIterable<string> {
  const clusters = clustersOf(logs);
  const [cluster] = clusters;
  const alerts = buildAlerts(verdict, baseline, clusters);
  const notes = distinct([...verdict.notes, ...baselineNotes(verdict, baseline, alerts, clusters)]);
  const { results, ...run } = buildSarifFindings({ ...verdict, notes }, alerts);
  const { input } = logs[0] ?? {};
  /** The location of a finding without an event. */
  const whole = input?.isFile === true ? { source: { file: input.name } } : { cluster };
  const originOf = (event: EventRef): EventOrigin => {
    const [named, row] = [logs[logOf(event)], rowOf(event)];
    const stream = streamOfRow(named, row);
    if (named?.input?.isFile !== true) return { cluster, stream };
    return { stream, source: toEventSource(named.input.name, locateInSource(named, row)) };
  };
  const located = results.map(({ event, related, ...result }) => ({
    ...result,
    origin: event === undefined ? whole : originOf(event),
    sequence:
      event === undefined ? undefined : logs[logOf(event)]?.log.table.sequence(rowOf(event)),
    related: related.map(originOf),
  }));
  const kept = untestedResults(verdict, baseline, clusters);
  return renderSarif(
    {
      ...run,
      results: located,
      kept,
      ...invocation,
      properties: describeAuditScope(verdict, clusters),
    },
    disk,
  );
}
