import * as vscode from 'vscode';
import type titles from '../../../package.nls.json';

type IdOfTitleKey<Key> = Key extends `command.${infer Name}` ? `cloudhsm.${Name}` : never;

/**
 * The id of a command in package.json. TypeScript knows the keys of a JSON file but not its values, so the ids
 * come from the keys of their titles: `command.refresh` gives `cloudhsm.refresh`.
 */
export type CommandId = IdOfTitleKey<keyof typeof titles>;

/** Adds the handlers that only `extension.ts` runs. They are not registered with VS Code. */
export type HandlerId = CommandId | 'offerExplorer' | 'openLink' | 'restoreHealth' | 'saveAs';

export function executeCommand(id: CommandId, ...args: unknown[]): Thenable<unknown> {
  return vscode.commands.executeCommand(id, ...args);
}

/** What a click on a tree row, a CodeLens or a quick fix runs. */
export function commandLink(title: string, id: CommandId, ...args: unknown[]): vscode.Command {
  return { title, command: id, arguments: args };
}
