import * as vscode from 'vscode';
import { describeShapes } from '../../../answers/questions/shapes';
import { hostSlicing, inSlices } from '../../../log/collections/slices';
import type { CommandFactory } from '../context';
import { withCancellableProgress } from '../../ui/progress';
import { replayActiveLogs } from './activeRecord';

/** Copies what `check --shapes` prints. */
export const copyShapes: CommandFactory = (context) => async () => {
  const { set } = await replayActiveLogs(context);
  const text = await withCancellableProgress(vscode.l10n.t('Reading the logs'), (signal) =>
    inSlices(describeShapes(set, context.version), hostSlicing, signal),
  );
  await vscode.env.clipboard.writeText(text);
  void vscode.window.showInformationMessage(
    vscode.l10n.t('Copied the shapes of the events. They have no name, handle, id or time.'),
  );
};
