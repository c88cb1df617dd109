/** Chooses `--format` by the name of the file that `--output` writes. */
import { existsSync, realpathSync } from 'node:fs';
import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import type { CliCommand, CommandArgs } from '../command';

const formatsByEnding: readonly (readonly [RegExp, string])[] = [
  [/\.sarif(?:\.json)?$/i, 'sarif'],
  [/\.(?:ndjson|jsonl)$/i, 'ndjson'],
  [/\.json$/i, 'json'],
  [/\.csv$/i, 'csv'],
  [/\.html?$/i, 'html'],
  [/\.(?:md|markdown)$/i, 'md'],
  [/\.pdf$/i, 'pdf'],
  [/\.xlsx?$/i, 'xlsx'],
];

interface OutputChoice {
  /** With the format that the name asks for, if that can be used. */
  readonly args: CommandArgs;
  /** Otherwise, how to get it. */
  readonly note?: string;
}

export function chooseFormatByName(
  file: string,
  command: CliCommand,
  args: CommandArgs,
): OutputChoice {
  const named = formatsByEnding.find(([ending]) => ending.test(file))?.[1];
  const formats = Object.keys(command.options.format?.choices?.() ?? {});
  const [usual] = formats;
  if (named === undefined || usual === undefined || args.values.format !== undefined)
    return { args };
  const { columns, local, utc } = args.values;
  const written = (columns ?? local ?? utc) === undefined && usual === 'raw' ? 'raw' : 'text';
  const keep = (advice: string): OutputChoice => {
    const fact =
      written === 'raw' ? '{0} is written as raw events.' : '{0} is written as plain text.';
    return { args, note: `${l10n.t(fact, file)} ${advice}` };
  };
  if (!formats.includes(named)) return keep(adviseOtherFormat(named, formats));
  const chosen = { ...args, values: { ...args.values, format: named } };
  const conflict = command.validate(chosen);
  if (conflict !== undefined) return keep(l10n.t('It cannot be {0}: {1}.', named, conflict));
  // Scripts read the raw text, whatever they call its file.
  if (usual === 'raw') return keep(l10n.t('For {0}, add --format {0}.', named));
  // Of all output, only decoded events are read back from a folder.
  if (command.name === 'decode' && isAmongOperands(file, args))
    return keep(
      l10n.t(
        'As {0}, the next run would read it as a log. For {0}, choose another folder, or add --format {0}.',
        named,
      ),
    );
  return { args: chosen };
}

function adviseOtherFormat(named: string, formats: readonly string[]): string {
  if (named === 'pdf' && formats.includes('html'))
    return l10n.t('For a PDF, write a file that ends in .html, and print it from a browser.');
  if (named === 'xlsx' && formats.includes('csv'))
    return l10n.t('For a spreadsheet, use --format csv and a file that ends in .csv.');
  if (named === 'json' && formats.includes('ndjson'))
    return l10n.t('For one JSON object per line, add --format ndjson.');
  return l10n.t('This command writes no {0}; --format is one of: {1}.', named, formats.join(', '));
}

/** Whether the file is an operand, or lies in a folder that is one. */
function isAmongOperands(file: string, { operands }: CommandArgs): boolean {
  const resolve = (name: string): string =>
    existsSync(name) ? realpathSync(name) : path.resolve(name);
  const target = path.join(resolve(path.dirname(file)), path.basename(file), path.sep);
  return operands.some((operand) => target.startsWith(path.join(resolve(operand), path.sep)));
}
