import type { Node } from '../../sidebar/nodes';
import type { CommandFactory } from '../context';

/** Reloads a node's list, or the whole tree. */
export const refresh: CommandFactory =
  ({ tree }) =>
  (node?: Node) =>
    tree.refresh(node);
