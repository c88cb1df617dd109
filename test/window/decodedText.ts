import { editorAction } from './treeActions';
import { changeSettings } from './userSettings';
import type { VSCodeWindow } from './vscodeWindow';

/** Decodes the active raw log as a user does who prefers text to the explorer. */
export async function openDecodedText(window: VSCodeWindow): Promise<void> {
  const { settings } = window;
  const asText = { 'workbench.editorAssociations': { 'cloudhsm:/**': 'default' } };
  await changeSettings(window, { ...settings, ...asText });
  await editorAction(window, 'Open Log Decoded');
  await window.waitForEditor('.hsmdecoded');
  await changeSettings(window, settings);
}
