import { type CommandArgs, type SavedScope, stringValues } from '../command';
import { parseGroupOperand } from '../connection/groupOperands';
import { searchOptions } from './searchOptions';

/** What `--format cloudwatch` saves with these arguments. */
export function findSavedScope(args: CommandArgs): SavedScope {
  const isGiven = (option: string): boolean => args.values[option] !== undefined;
  const isSelection = [...Object.keys(searchOptions), 'limit', 'tail'].some(isGiven);
  const period = ['since', 'until'].some(isGiven) ? 'period' : 'all';
  const streams = stringValues(args, 'stream').toSorted().map(encodeURIComponent);
  return {
    saved: isSelection ? 'matches' : [period, ...streams].join(' '),
    logGroupName: parseGroupOperand(args.operands[0] ?? '').logGroup,
  };
}
