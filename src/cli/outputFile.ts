import { accessSync, appendFileSync, constants } from 'node:fs';
import { dirname } from 'node:path';
import * as l10n from '@vscode/l10n';
import { skipCheckpoint, skipReport } from '../answers/input/folderFiles';
import { SkippedFile } from '../answers/input/inputErrors';
import { replaceFile, writeError } from '../sources/files/replaceFile';
import { ScratchFile } from '../sources/files/scratchFile';
import { HumanError } from '../sources/humanError';
import { type Command, type CommandArgs, exitCodes, stringValues } from './command';
import { type Io, tell } from './io';

/**
 * Runs a command whose output goes to a file. The output is collected without a name, and replaces the
 * file only once it is complete, so that not even a killed command leaves a part of it.
 * @returns the exit code
 */
export async function writingTo(
  file: string,
  { command, words }: { readonly command: Command; readonly words: CommandArgs },
  io: Io,
  run: (io: Io) => Promise<number>,
): Promise<number> {
  const output = new ScratchFile();
  const state: { isComplete: boolean; failure?: Error } = { isComplete: true };
  try {
    await checkTarget(file, inputsOf(command, words), io);
    const code = await run({
      ...io,
      isTerminal: false,
      width: undefined,
      hasColours: false,
      markIncomplete: () => (state.isComplete = false),
      write(text) {
        try {
          if (!state.failure) output.append(typeof text === 'string' ? Buffer.from(text) : text);
        } catch (error) {
          // A command would blame the log that it is reading.
          state.failure = error as Error;
        }
        return Promise.resolve();
      },
    });
    if (state.failure) throw state.failure;
    const isNoMatch = code === exitCodes.found && words.values['exit-code'] === true;
    if (state.isComplete && (output.size > 0 || code === exitCodes.done || isNoMatch)) {
      await replaceFile(file, (temporary) => copy(output, temporary));
      return code;
    }
    tell(io, l10n.t('{0} was not written, because it would be incomplete.', file));
    return code === exitCodes.done ? exitCodes.failed : code;
  } catch (error) {
    if (!(error instanceof HumanError)) throw error;
    tell(io, `${file}: ${error.message}`);
    return exitCodes.failed;
  } finally {
    output.close();
  }
}

function inputsOf({ operands = '', options }: Command, args: CommandArgs): readonly string[] {
  const named = Object.entries(options).flatMap(([name, { value }]) =>
    value === 'FILE' ? stringValues(args, name) : [],
  );
  return operands.startsWith('FILE…') ? [...args.words, ...named] : named;
}

/** @throws HumanError if the file cannot or must not be replaced, before any time is spent */
async function checkTarget(file: string, inputs: readonly string[], io: Io): Promise<void> {
  const target = io.identify?.(file);
  if (target === undefined ? /[/\\]$/.test(file) : target.id === undefined)
    throw new HumanError(l10n.t('it is a folder or a device. Give --output the name of a file.'));
  try {
    accessSync(target === undefined ? dirname(file) : file, constants.W_OK);
  } catch (error) {
    throw writeError(error);
  }
  if (target === undefined) return;
  const isTarget = (path: string): boolean => io.identify?.(path)?.id === target.id;
  if ([...inputs, '/dev/stdin'].some(isTarget))
    throw new HumanError(l10n.t('this command reads it. Choose another file for --output.'));
  if (await isOurDocument(file, io)) return;
  for (const input of inputs) {
    const files = await io.filesOf(input, inputs);
    if (!files.some((one) => isTarget(io.identify?.(one)?.archive ?? one))) continue;
    const sentence = 'this command reads it as part of {0}. Choose another file for --output.';
    throw new HumanError(l10n.t(sentence, input));
  }
}

/** A folder's reports and checkpoints are not read, so the next run may replace them. */
async function isOurDocument(file: string, io: Io): Promise<boolean> {
  try {
    const opened = await io.open(file);
    await opened.close();
    skipReport(opened.head);
    skipCheckpoint(opened.head);
    return false;
  } catch (error) {
    return error instanceof SkippedFile;
  }
}

function copy(output: ScratchFile, file: string): void {
  const buffer = Buffer.allocUnsafe(Math.min(output.size, 1 << 24));
  for (let at = 0; at < output.size; at += buffer.length) {
    const part = buffer.subarray(0, output.size - at);
    output.bytes.fill(part, at);
    appendFileSync(file, part, { flush: true });
  }
}
