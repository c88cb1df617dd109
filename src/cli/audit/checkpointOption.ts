import * as l10n from '@vscode/l10n';
import { readCheckpoint } from '../../answers/questions/references';
import { CheckpointTester } from '../../answers/questions/checkpointTester';
import { type CheckpointTest, uncomparedReason } from '../../cluster/checkpoints/checkpointTest';
import { isOpen } from '../../cluster/findings/detect/finding';
import type { Verdict } from '../../cluster/findings/verdict';
import { HumanError } from '../../sources/humanError';
import { isGroup } from '../operands';
import { type CommandArgs, exitCodes, type Option, stringValue } from '../command';
import { type Io, tell } from '../io';

export const checkpointOption: Option = {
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
  words: CommandArgs,
  io: Io,
): Promise<CheckpointRequest | undefined> {
  const name = stringValue(words, 'checkpoint');
  if (name === undefined) return { tester: undefined };
  const hasGroup = words.words.some((word) => isGroup(word, words, io));
  if (hasGroup && words.values.stream !== undefined) {
    tell(io, l10n.t('--checkpoint needs all streams of the log group. Leave out --stream.'));
    return undefined;
  }
  try {
    const tester = new CheckpointTester(name, await readCheckpoint(name, io), words.words);
    if (hasGroup && words.values.cache !== undefined)
      tell(io, l10n.t('--checkpoint verifies the log group itself, so the cache is not used.'));
    return { tester };
  } catch (error) {
    if (!(error instanceof HumanError)) throw error;
    tell(io, error.message);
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
    tell(io, l10n.t('the log could not be verified. {0}', reason));
    return exitCodes.failed;
  }
  const hasChanged = findings.some((one) => one.rule.id === 'log-changed' && isOpen(one));
  return hasChanged && !hasGate ? exitCodes.found : exitCodes.done;
}
