import { realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import * as l10n from '@vscode/l10n';
import { probeFile } from '../../answers/input/logOperands';
import { findEnclosingArchive } from '../../sources/files/archives/archives';
import { listEvidenceFiles } from '../../sources/files/evidenceFolder';
import { HumanError } from '../../sources/humanError';
import { type CliCommand, type CommandArgs, stringValues } from '../command';
import type { Io } from '../io';
import { beginsAnswer, beginsExport, readHead } from './outputHeads';
import { repeatExport } from './repeatedExport';

export interface EarlierOutput {
  /** The paths by which a folder or a pattern such as `*` makes the output file an input. */
  readonly paths: readonly string[];
  /** Whether it is an export of `decode`, whose events the other inputs hold too. */
  readonly isExport: boolean;
}

/**
 * Finds the output file among the inputs. It is not read, so that a second run gives the same result as the first.
 * @throws HumanError if the command needs the file, or it is among the inputs and may hold what they lack
 */
export async function findEarlierOutput(
  file: string,
  command: CliCommand,
  args: CommandArgs,
  io: Io,
): Promise<EarlierOutput> {
  const id = io.identify?.(file)?.id;
  if (id === undefined) return { paths: [], isExport: false };
  const isTarget = (path: string): boolean =>
    io.identify?.(findEnclosingArchive(path) ?? path)?.id === id;
  const refusal = (input: string): HumanError =>
    new HumanError(
      isTarget(input)
        ? l10n.t(
            'this command reads it, and it may hold what the other inputs lack. Give --output a file outside the folder of the logs.',
          )
        : l10n.t(
            'this command reads it as part of {0}, and it may hold what the other inputs lack. Give --output a file outside that folder.',
            input,
          ),
    );
  const operands = command.operands?.startsWith('FILE…') === true ? args.operands : [];
  const ofOptions = Object.entries(command.options).flatMap(([name, { value }]) =>
    value === 'FILE' ? stringValues(args, name) : [],
  );
  const isOnlyOperand = operands.length > 0 && operands.every(isTarget);
  if (isOnlyOperand || [...ofOptions, '/dev/stdin'].some(isTarget)) throw refusal(file);
  const inputs = [...operands, ...ofOptions];
  const paths: string[] = [];
  const others: Io = {
    ...io,
    filesOf: async (...all) => (await io.filesOf(...all)).filter((one) => !isTarget(one)),
  };
  // With `--format`, an export that is read as a log counts as an input.
  const mayBeExport = async (path: string): Promise<boolean> =>
    command.name === 'decode' &&
    (args.values.format === undefined || (await probeFile(path, io)) !== 'audit-log');
  const checkedFolders = new Set<string>();
  let isExport = false;
  for (const input of inputs) {
    const files = await io.filesOf(input, inputs);
    const found = files.filter(isTarget);
    const [path] = found;
    // A link may lead into an evidence export from elsewhere.
    for (const one of path === undefined ? files : [...files, realpathSync(file)]) {
      if (one === '-' || checkedFolders.has(dirname(one))) continue;
      checkedFolders.add(dirname(one));
      if ((await listEvidenceFiles(dirname(one))).some(isTarget)) throw evidenceError();
    }
    if (path === undefined) continue;
    if (findEnclosingArchive(path) !== undefined) throw refusal(input);
    if (!isExport && (await mayBeExport(path))) {
      const outcome = await repeatExport(path, command, args, others);
      if (outcome === 'differs') throw changedExportError();
      isExport = outcome === 'repeated';
    }
    if (!isExport && !(await isReplaceable(path, command, io))) throw refusal(input);
    // A folder with nothing else in it must still be reported as having no logs.
    if (found.length < files.length || path === input) paths.push(...found);
  }
  return { paths, isExport };
}

function evidenceError(): HumanError {
  return new HumanError(
    l10n.t(
      'it belongs to an evidence export that this command reads, whose checksums would no longer match. Give --output a file outside that folder.',
    ),
  );
}

function changedExportError(): HumanError {
  return new HumanError(
    l10n.t(
      'this command reads it, and it has a line that no other input holds any longer: a log was removed or shortened, the line was edited, or an upgrade has changed how a log is read. Replacing it would lose that line. Move this export out of the folder of the logs, and run the command again.',
    ),
  );
}

/** Whether the file has nothing that could be lost. */
async function isReplaceable(file: string, { name }: CliCommand, io: Io): Promise<boolean> {
  if (io.identify?.(file)?.size === 0) return true;
  const head = await readHead(file, io);
  // An export of `decode` is not read back if it has only client lines, yet may be their only copy.
  if (head === undefined || beginsExport(head)) return false;
  if (beginsAnswer(head)) return true;
  // Once its columns are edited, an export is no longer recognised as a log.
  if (name === 'decode' && /\.(?:csv|ndjson|jsonl)$/i.test(file)) return false;
  return (await probeFile(file, io)) === 'other';
}
