import * as vscode from 'vscode';
import { writeFileAtomically } from '../../files/atomicFiles';
import { baseName } from '../../addresses/tabName';
import { findOpenDocument } from '../../platform/openTexts';
import { refuseDeadExplorer } from '../activeLog';
import type { CommandFactory } from '../context';
import { exportEvents } from './exportEvents';
import { askForTarget, proposeFolder, offerToOpen } from './exportTarget';

/** Exports the events of an explorer, or saves a copy of a virtual text. */
export const saveAs: CommandFactory = (context) => async (uri: vscode.Uri) => {
  if (context.activeExplorer() !== undefined) return exportEvents(context)();
  refuseDeadExplorer();
  // The folder of a scratch text is deleted with its tab.
  const folder = proposeFolder(uri.scheme === 'file' ? undefined : uri);
  const target = await askForTarget(vscode.l10n.t('Save a copy'), folder, baseName(uri));
  if (target === undefined) return undefined;
  const stream = context.streams.get(uri);
  // A stream's document may lack its last byte (see `OlderPages`). A text over 50 MB has no document.
  const text = stream?.isLoaded === true ? stream.text : findOpenDocument(uri)?.getText();
  const bytes = text === undefined ? await vscode.workspace.fs.readFile(uri) : Buffer.from(text);
  await writeFileAtomically(target, bytes);
  const name = baseName(target);
  return offerToOpen(
    target,
    stream?.hasOlder === true
      ? vscode.l10n.t(
          '{0} has only the loaded events. For all events, right-click the stream in the sidebar and choose Download Stream.',
          name,
        )
      : vscode.l10n.t('A copy is in {0}.', name),
  );
};
