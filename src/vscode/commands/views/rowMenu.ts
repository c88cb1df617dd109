import type { ExplorerTab } from '../../explorer/explorerTab';
import type { CommandFactory } from '../context';
import type { CommandId } from '../../platform/commandIds';

function item(chosen: Parameters<ExplorerTab['runMenuItem']>[0]): CommandFactory {
  return (context) => () => context.activeExplorer()?.runMenuItem(chosen);
}

/** The context menu of a row in the explorer. The page knows which row was clicked. */
export const rowMenuCommands = {
  'cloudhsm.row.onlyUser': item({ kind: 'only', field: 'user' }),
  'cloudhsm.row.onlyKey': item({ kind: 'only', field: 'key' }),
  'cloudhsm.row.onlyHsm': item({ kind: 'only', field: 'hsm' }),
  'cloudhsm.row.onlyOpcode': item({ kind: 'only', field: 'opcode' }),
  'cloudhsm.row.excludeUser': item({ kind: 'not', field: 'user' }),
  'cloudhsm.row.excludeKey': item({ kind: 'not', field: 'key' }),
  'cloudhsm.row.excludeHsm': item({ kind: 'not', field: 'hsm' }),
  'cloudhsm.row.excludeOpcode': item({ kind: 'not', field: 'opcode' }),
  'cloudhsm.row.showSurrounding': item({ kind: 'around' }),
  'cloudhsm.row.copy': item({ kind: 'copy' }),
  'cloudhsm.row.copyLink': item({ kind: 'copyLink' }),
} satisfies Partial<Record<CommandId, CommandFactory>>;
