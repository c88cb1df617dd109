import * as vscode from 'vscode';
import { clusterUri } from '../../documents/explorerAddress';
import { sampleConnectionName } from '../../sources/connections/connection';
import type { CommandFactory } from '../context';

/** Shows the bundled sample in the sidebar and the explorer, turning its setting on if needed. */
export const showSample: CommandFactory =
  ({ sample, sourceOf }) =>
  async () => {
    if (!sample.value) await sample.write(true);
    await vscode.commands.executeCommand('cloudhsm.clusters.focus');
    for await (const { items } of sourceOf(sampleConnectionName).clusters()) {
      for (const { logGroup } of items) {
        await vscode.commands.executeCommand(
          'cloudhsm.explore',
          clusterUri(sampleConnectionName, logGroup),
        );
      }
    }
  };
