import type { EventBatch } from '../../answers/input/eventBatch';
import { indexFetchedEvents } from '../../answers/input/fetchedBatch';
import { hasAuditEvents } from '../../log/client/indexing/clientIndex';
import { isEmptySearch, limitToPeriod, noSearch } from '../../log/search/search';
import { filterEntries, type LastEvents } from '../../sources/fetch/newestEvents';
import type { CommandArgs } from '../command';
import { isGroupOperand } from '../input/operands';
import { resolvePeriod } from '../input/periodOptions';
import type { Io } from '../io';
import { tailCount } from './tailOption';

/**
 * What `decode --tail` needs of a log group. Undefined if there are other inputs: a merge orders events by their
 * printed times, which CloudWatch does not know.
 * @param onRead receives all events that are fetched for a search or a period
 */
export function lastEventsOfGroup(
  args: CommandArgs,
  io: Io,
  onRead: (batch: EventBatch) => void,
): LastEvents | undefined {
  const count = tailCount(args);
  const [operand = '', ...others] = args.operands;
  if (count === undefined || others.length > 0 || !isGroupOperand(operand, args, io))
    return undefined;
  const { search = noSearch, time } = resolvePeriod(args, io);
  const where = limitToPeriod(search, time);
  return {
    count,
    select(entries) {
      const matches = new Set(filterEntries({ where }, entries));
      // Other text is reported or searched later.
      return entries.filter((one) => matches.has(one) || !hasAuditEvents(one.event.message));
    },
    countOf: (entries) => indexFetchedEvents(filterEntries({ where }, entries)).length,
    ...(!isEmptySearch(where) && { onRead: (entries) => onRead(indexFetchedEvents(entries)) }),
  };
}
