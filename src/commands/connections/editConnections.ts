import * as vscode from 'vscode';
import type { CommandFactory } from '../context';

export const editConnections: CommandFactory = () => () =>
  vscode.commands.executeCommand('workbench.action.openSettings', 'cloudhsm.connections');
