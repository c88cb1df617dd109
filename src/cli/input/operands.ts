/** Tells log groups from files and folders, which can have the same names. */
import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import { connectionOptions } from '../connection/connectionOptions';
import { parseGroupOperand } from '../connection/groupOperands';
import { type CommandArgs, stringValue } from '../command';
import type { InputProblems } from './inputProblems';
import type { Io } from '../io';

/**
 * A cluster id, an ARN, `/aws/…`, `/ecs/…` or a centralised `…/aws/cloudhsm/cluster-…`. Any other path is
 * more likely a mistyped file.
 */
export const logGroupPattern =
  /^(?:cluster-[\w-]+|\/(?:aws|ecs)\/.+|arn:.+|[\w/][\w/-]*\/aws\/cloudhsm\/cluster-\w+)$/;
const clusterId = /^cluster-[a-z\d]{11,16}$/;

/** Whether an operand is a log group. A local path of that name wins, unless it contains the `--cache` folder. */
export function isGroupOperand(
  operand: string,
  args: CommandArgs,
  { identify }: Pick<Io, 'identify'>,
): boolean {
  if (!logGroupPattern.test(operand) || identify === undefined) return false;
  return identify(operand) === undefined || holdsCache(operand, args);
}

function holdsCache(operand: string, args: CommandArgs): boolean {
  const cache = stringValue(args, 'cache');
  return (
    cache !== undefined &&
    (path.resolve(cache) + path.sep).startsWith(path.resolve(operand) + path.sep)
  );
}

/** Splits the operands into log groups and files, and prints a note on each ambiguous one. */
export async function splitOperands(
  args: CommandArgs,
  io: Io,
  problems: InputProblems,
): Promise<Record<'groups' | 'files', readonly string[]>> {
  const groups = new Set(args.operands.filter((operand) => isGroupOperand(operand, args, io)));
  const asksAws = ['cache', ...Object.keys(connectionOptions)].some(
    (name) => args.values[name] !== undefined,
  );
  const files: string[] = [];
  for (const operand of args.operands) {
    if (groups.size > 0 && holdsCache(operand, args)) {
      const isOnlyCache = (await io.filesOf(operand)).includes(operand);
      if (isOnlyCache) continue;
      if (groups.has(operand))
        problems.add(
          'skipped',
          operand,
          l10n.t(
            'reading CloudWatch, not the folder of this name, which holds the cache. To read the folder, leave out --cache.',
          ),
        );
    }
    if (groups.has(operand)) continue;
    files.push(operand);
    if ((asksAws ? logGroupPattern : clusterId).test(operand) && io.identify !== undefined)
      problems.add('skipped', operand, localMessage(operand));
  }
  return { groups: [...groups], files };
}

function localMessage(operand: string): string {
  const { logGroup } = parseGroupOperand(operand);
  const remedy =
    logGroup === operand
      ? l10n.t('For the log group, use its ARN.')
      : l10n.t('Use {0} for the log group, or ./{1} to hide this note.', logGroup, operand);
  return l10n.t('reading the local folder or file, not CloudWatch. {0}', remedy);
}
