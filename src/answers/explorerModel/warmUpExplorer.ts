import type { Steps } from '../../log/collections/slices';
import { formatTerm } from '../../log/search/searchTerms';
import type { AuditLog } from '../../log/table/auditLog';
import { toExploredLog } from './exploredLog';
import { ExplorerModel } from './explorerModel';

/** Does what a stream's tab does for its first rows, in a model that is then dropped. See `warmUpWhile`. */
export function* warmUpExplorer(log: AuditLog): Steps<void> {
  const name = 'hsm-aaaaaaaaaaa';
  const model = new ExplorerModel({ nowMs: () => 0, locale: 'en' });
  yield* model.setLogs([toExploredLog({ log, name }, 0)]);
  yield* model.search(formatTerm('hsm', name));
  model.lines(0, log.length);
}
