import * as l10n from '@vscode/l10n';
import { quoted } from '../../log/text/printable';
import { type CliCommand, exitCodes } from '../command';
import { completionScripts } from './scripts';
import { buildCompletionLists } from './completionLists';

/** @param commands returns all commands, including this one */
export function createCompletionCommand(commands: () => readonly CliCommand[]): CliCommand {
  const shells = Object.keys(completionScripts).join(', ');
  return {
    name: 'completion',
    operands: Object.keys(completionScripts).join('|'),
    options: {},
    example: 'bash',
    summary: () => l10n.t('print a shell completion script'),
    about: () =>
      l10n.t(
        'Prints a script that completes commands, options and their values. To load it, add a line to your shell’s startup file.\n\n~/.bashrc:\n  eval "$(cloudhsm-logs completion bash)"\n~/.zshrc, after compinit:\n  source <(cloudhsm-logs completion zsh)\n~/.config/fish/config.fish:\n  cloudhsm-logs completion fish | source\nPowerShell’s $PROFILE:\n  cloudhsm-logs completion powershell | Out-String | Invoke-Expression',
      ),
    exits: () => [
      l10n.t('the script was printed'),
      l10n.t('not used'),
      l10n.t('the arguments are invalid'),
    ],
    validate({ operands }) {
      const [shell] = operands;
      if (shell === undefined) return l10n.t('specify a shell: {0}', shells);
      return operands.length === 1 && Object.hasOwn(completionScripts, shell)
        ? undefined
        : l10n.t('the shell must be one of {0}, not {1}', shells, quoted(operands.join(' ')));
    },
    async run({ operands: [shell = ''] }, io) {
      await io.write(completionScripts[shell]?.(buildCompletionLists(commands())) ?? '');
      return exitCodes.done;
    },
  };
}
