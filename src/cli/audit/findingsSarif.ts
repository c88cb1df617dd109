import type { Verdict } from '../../cluster/findings/verdict';
import { rowOf, type Place, logOf } from '../../cluster/record/recordLog';
import type { EventOrigin } from '../../log/export/exportedEvent';
import type { FileResult } from '../../answers/input/inputNotes';
import { sarifParts } from '../sarif';
import { sarifFindings } from './sarifFindings';
import type { LogSet } from '../../answers/logSet';
import { placeIn, streamOfRow } from '../../answers/namedLog';
import { sourceOf } from '../../answers/input/eventBatch';

/** Renders a verdict as SARIF, each result located at its event. */
export function findingsSarif(
  verdict: Verdict,
  { logs }: LogSet,
  files: readonly FileResult[],
): Iterable<string> {
  const { rules, results, notices } = sarifFindings(verdict);
  const originOf = (event: Place): EventOrigin => {
    const [named, row] = [logs[logOf(event)], rowOf(event)];
    if (named?.input?.isFile !== true) return {};
    const source = sourceOf(named.input.name, placeIn(named, row));
    return { stream: streamOfRow(named, row), source };
  };
  const located = results.map(({ event, related, ...result }) => ({
    ...result,
    origin: event === undefined ? {} : originOf(event),
    sequence:
      event === undefined ? undefined : logs[logOf(event)]?.log.table.sequence(rowOf(event)),
    related: related.map(originOf),
  }));
  return sarifParts(rules, located, files, notices);
}
