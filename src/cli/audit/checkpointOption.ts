import * as l10n from '@vscode/l10n';
import { readCheckpoint } from '../../answers/questions/references';
import { CheckpointTester } from '../../answers/questions/checkpointTester';
import { type CheckpointTest, uncomparedReason } from '../../cluster/checkpoints/checkpointTest';
import { isOpen } from '../../cluster/findings/detect/finding';
import type { Verdict } from '../../cluster/findings/verdict';
import { HumanError } from '../../sources/humanError';
import { isGroupOperand } from '../input/operands';
import { type CommandArgs, exitCodes, type CliOption, stringValue } from '../command';
import { type Io, printNote } from '../io';

export const checkpointOption: CliOption = {
  value: 'FILE',
  about: () =>
    l10n.t('also verify the logs against this checkpoint; a change is a critical finding'),
  selects: true,
};

interface CheckpointRequest {
  /** Undefined without `--checkpoint`. */
  readonly tester: CheckpointTester | undefined;
}

/** Reads `--checkpoint`. Returns undefined after printing an error. */
export async function readCheckpointOption(
  args: CommandArgs,
  io: Io,
): Promise<CheckpointRequest | undefined> {
  const name = stringValue(args, 'checkpoint');
  if (name === undefined) return { tester: undefined };
  const hasGroup = args.operands.some((word) => isGroupOperand(word, args, io));
  if (hasGroup && args.values.stream !== undefined) {
    printNote(io, l10n.t('--checkpoint needs all streams of the log group. Leave out --stream.'));
    return undefined;
  }
  try {
    return { tester: new CheckpointTester(name, await readCheckpoint(name, io), args.operands) };
  } catch (error) {
    if (!(error instanceof HumanError)) throw error;
    printNote(io, error.message);
    return undefined;
  }
}

/**
 * Returns the exit code for `--checkpoint`. A failed comparison counts even without `--fail-on`.
 * @param hasGate whether `--fail-on` decides about findings
 */
export function checkpointExitCode(
  test: CheckpointTest | undefined,
  { findings }: Verdict,
  hasGate: boolean,
  io: Io,
): number {
  const reason = test && uncomparedReason(test);
  if (reason !== undefined) {
    printNote(io, l10n.t('the log could not be verified. {0}', reason));
    return exitCodes.failed;
  }
  const hasChanged = findings.some((one) => one.rule.id === 'log-changed' && isOpen(one));
  return hasChanged && !hasGate ? exitCodes.found : exitCodes.done;
}
