import type { ExplorerTab } from '../../explorer/explorerTab';
import type { CommandFactory } from '../context';

function item(chosen: Parameters<ExplorerTab['runMenuItem']>[0]): CommandFactory {
  return (context) => () => context.activeExplorer()?.runMenuItem(chosen);
}

/** The context menu of a row in the explorer. The page knows which row was clicked. */
export const rowMenuCommands = {
  'row.onlyUser': item({ kind: 'only', field: 'user' }),
  'row.onlyKey': item({ kind: 'only', field: 'key' }),
  'row.onlyHsm': item({ kind: 'only', field: 'hsm' }),
  'row.onlyOpcode': item({ kind: 'only', field: 'opcode' }),
  'row.excludeUser': item({ kind: 'not', field: 'user' }),
  'row.excludeKey': item({ kind: 'not', field: 'key' }),
  'row.excludeHsm': item({ kind: 'not', field: 'hsm' }),
  'row.excludeOpcode': item({ kind: 'not', field: 'opcode' }),
  'row.showSurrounding': item({ kind: 'around' }),
  'row.copy': item({ kind: 'copy' }),
  'row.copyLink': item({ kind: 'copyLink' }),
};
