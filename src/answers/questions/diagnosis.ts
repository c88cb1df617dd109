import type { ClusterNames } from '../../cluster/record/names/clusterNames';
import type { Steps } from '../../log/collections/slices';
import type { EventTable } from '../../log/table/eventTable';
import type { Search } from '../../log/search/search';
import {
  diagnoseSearch,
  type Diagnosis,
  type Matches,
  addMatches,
} from '../../log/search/searchDiagnosis';
import { ValueTally } from '../../log/search/valueTally';
import type { ClientBatch } from '../input/clientBatch';
import { listedLabels, withLabels } from '../logSet/labelSearch';
import type { LogSet } from '../logSet/logSet';

export interface DiagnosisRequest {
  readonly isScript: boolean;
  /** For logs whose sets lack the listings. */
  readonly names?: ClusterNames | undefined;
  /** The client logs that were searched too. */
  readonly clients?:
    | { readonly batches: readonly ClientBatch[]; readonly isWhole: boolean }
    | undefined;
}

/** Says why a search may not find what was meant in logs that are held whole. */
export function* diagnoseLogs(
  sets: readonly LogSet[],
  search: Search,
  {
    isScript,
    names,
    clients: { batches, isWhole } = { batches: [], isWhole: true },
  }: DiagnosisRequest,
): Steps<Diagnosis> {
  function* count(asked: Search): Steps<Matches> {
    let labelled = names === undefined ? asked : withLabels(asked, names);
    let matches: Matches = { count: 0 };
    for (const set of sets) {
      labelled = yield* set.withLabels(labelled);
      const found = yield* set.findRows({ search: labelled, duplicates: 'keep' });
      for (const [index, { log }] of set.logs.entries())
        matches = addMatches(matches, matchesOfRows(log.table, found[index] ?? []));
    }
    return batches.reduce(
      (sum, batch) => addMatches(sum, { count: batch.select(labelled).length }),
      matches,
    );
  }
  const logs = sets.flatMap((set) => set.logs);
  const values = () => {
    const tally = new ValueTally();
    for (const { log, name } of logs) tally.add({ table: log.table, name });
    return [
      ...tally.values,
      ...listedLabels(names?.listings ?? sets.flatMap((set) => set.listings)),
    ];
  };
  const hasEvents = logs.some(({ log }) => log.length > 0);
  const isPart = sets.some((set) => set.isPart);
  return yield* diagnoseSearch(search, (yield* count(search)).count, count, values, {
    isScript,
    tested: !isWhole ? 'too little' : isPart ? 'fetched' : 'all',
    content: batches.length === 0 ? 'events' : hasEvents ? 'both' : 'client lines',
  });
}

export function matchesOfRows(table: EventTable, rows: Iterable<number>): Matches {
  let [count, last] = [0, -Infinity];
  for (const row of rows) {
    count++;
    if (table.timeUsecs(row) > last) last = table.timeUsecs(row);
  }
  return { count, lastUsecs: Number.isFinite(last) ? last : undefined };
}
