import * as assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import * as vscode from 'vscode';
import { activateExtension } from '../openDocuments';

describe('the sign-in command that an error suggests', () => {
  const { createTerminal } = vscode.window;
  const { executeCommand } = vscode.commands;
  const command = 'aws sso login --profile audit';
  const node = { error: { terminal: command } };
  before(activateExtension);
  afterEach(() => {
    Object.assign(vscode.window, { createTerminal });
    Object.assign(vscode.commands, { executeCommand });
  });

  it('is typed into a terminal, but not run', async () => {
    const calls: unknown[] = [];
    Object.assign(vscode.window, {
      createTerminal: ({ name }: vscode.TerminalOptions) => ({
        show: () => calls.push(['shown', name]),
        sendText: (text: string, runs = true) => calls.push(['typed', text, runs]),
      }),
    });
    await vscode.commands.executeCommand('cloudhsm.signIn', node);
    assert.deepEqual(calls, [
      ['shown', 'AWS sign-in'],
      ['typed', command, false],
    ]);
  });

  it('refreshes the tree when it succeeds, and not before', async () => {
    // Emits the shell integration sequences around a command.
    const terminalOutput = new vscode.EventEmitter<string>();
    const typed = new EventEmitter();
    const pty: vscode.Pseudoterminal = {
      onDidWrite: terminalOutput.event,
      open: () => terminalOutput.fire('\u001b]633;A\u0007$ \u001b]633;B\u0007'),
      close: () => undefined,
      handleInput: (text) => typed.emit('text', text),
    };
    const run = (exitCode: number): void =>
      terminalOutput.fire(
        `\r\n\u001b]633;C\u0007\u001b]633;D;${exitCode}\u0007\u001b]633;A\u0007$ \u001b]633;B\u0007`,
      );
    let terminal: vscode.Terminal | undefined;
    Object.assign(vscode.window, {
      createTerminal: ({ name = '' }: vscode.TerminalOptions) =>
        (terminal = createTerminal({ name, pty })),
    });
    const ended = new EventEmitter();
    const watch = vscode.window.onDidEndTerminalShellExecution(({ exitCode }) =>
      ended.emit('command', exitCode),
    );
    const executedCommands: string[] = [];
    const isTyped = once(typed, 'text');
    await executeCommand('cloudhsm.signIn', node);
    Object.assign(vscode.commands, {
      executeCommand: (name: string) => Promise.resolve(executedCommands.push(name)),
    });
    try {
      assert.deepEqual(await isTyped, [command]);
      for (const [exitCode, commands] of [
        [1, []],
        [0, ['cloudhsm.refresh']],
      ] as const) {
        const isEnded = once(ended, 'command');
        run(exitCode);
        assert.deepEqual(await isEnded, [exitCode]);
        assert.deepEqual(executedCommands, commands);
      }
    } finally {
      watch.dispose();
      terminal?.dispose();
    }
  });
});
