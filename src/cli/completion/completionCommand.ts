import * as l10n from '@vscode/l10n';
import { quoted } from '../../log/text/printable';
import { type Command, exitCodes } from '../command';
import { scripts } from './scripts';
import { wordLists } from './wordLists';

/** @param commands returns all commands, including this one */
export function completion(commands: () => readonly Command[]): Command {
  const shells = Object.keys(scripts).join(', ');
  return {
    name: 'completion',
    operands: Object.keys(scripts).join('|'),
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
    validate({ words }) {
      const [shell] = words;
      if (shell === undefined) return l10n.t('specify a shell: {0}', shells);
      return words.length === 1 && Object.hasOwn(scripts, shell)
        ? undefined
        : l10n.t('the shell must be one of {0}, not {1}', shells, quoted(words.join(' ')));
    },
    async run({ words: [shell = ''] }, io) {
      await io.write(scripts[shell]?.(wordLists(commands())) ?? '');
      return exitCodes.done;
    },
  };
}
