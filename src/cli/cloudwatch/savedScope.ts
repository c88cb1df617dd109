import { type CommandArgs, type SavedScope, stringValues } from '../command';
import { parseGroupOperand } from '../connection/groupOperands';
import { searchOptions } from './searchOptions';

/** What `--format cloudwatch` saves with these arguments. */
export function findSavedScope(args: CommandArgs): SavedScope {
  const isSearch = Object.keys(searchOptions).some((option) => args.values[option] !== undefined);
  const selection = ['since', 'until', 'stream', 'limit', 'tail'].flatMap((option) =>
    stringValues(args, option).map((value) => `${option}=${encodeURIComponent(value)}`),
  );
  return {
    saved: isSearch ? 'matches' : selection.toSorted().join(' ') || 'all',
    logGroupName: parseGroupOperand(args.operands[0] ?? '').logGroup,
  };
}
