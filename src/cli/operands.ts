/** Tells log groups from files and folders, which can have the same names. */
import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import { connectionOptions } from './cloudwatch/connectionOptions';
import { clusterOf } from './cloudwatch/groupOperands';
import { type CommandArgs, stringValue } from './command';
import type { InputProblems } from './inputProblems';
import type { Io } from './io';

/**
 * A cluster id, an ARN, `/aws/…`, `/ecs/…` or a centralised `…/aws/cloudhsm/cluster-…`. Any other path is
 * more likely a mistyped file.
 */
export const groupName =
  /^(?:cluster-[\w-]+|\/(?:aws|ecs)\/.+|arn:.+|[\w/][\w/-]*\/aws\/cloudhsm\/cluster-\w+)$/;
const clusterId = /^cluster-[a-z\d]{11,16}$/;

/** Whether an operand is a log group. A local path of that name wins, unless it contains the `--cache` folder. */
export function isGroup(
  word: string,
  words: CommandArgs,
  { identify }: Pick<Io, 'identify'>,
): boolean {
  if (!groupName.test(word) || identify === undefined) return false;
  return identify(word) === undefined || holdsCache(word, words);
}

function holdsCache(word: string, words: CommandArgs): boolean {
  const cache = stringValue(words, 'cache');
  return (
    cache !== undefined &&
    (path.resolve(cache) + path.sep).startsWith(path.resolve(word) + path.sep)
  );
}

/** Splits the operands into log groups and files, and prints a note on each ambiguous one. */
export async function groupsAndFiles(
  words: CommandArgs,
  io: Io,
  complaints: InputProblems,
): Promise<Record<'groups' | 'files', readonly string[]>> {
  const groups = new Set(words.words.filter((word) => isGroup(word, words, io)));
  const asksAws = ['cache', ...Object.keys(connectionOptions)].some(
    (name) => words.values[name] !== undefined,
  );
  const files: string[] = [];
  for (const word of words.words) {
    if (groups.size > 0 && holdsCache(word, words)) {
      const isOnlyCache = (await io.filesOf(word)).includes(word);
      if (isOnlyCache) continue;
      if (groups.has(word))
        complaints.add(
          'skipped',
          word,
          l10n.t(
            'reading CloudWatch, not the folder of this name, which holds the cache. To read the folder, leave out --cache.',
          ),
        );
    }
    if (groups.has(word)) continue;
    files.push(word);
    if ((asksAws ? groupName : clusterId).test(word) && io.identify !== undefined)
      complaints.add('skipped', word, localMessage(word));
  }
  return { groups: [...groups], files };
}

function localMessage(word: string): string {
  const { logGroup } = clusterOf(word);
  const remedy =
    logGroup === word
      ? l10n.t('For the log group, use its ARN.')
      : l10n.t('Use {0} for the log group, or ./{1} to hide this note.', logGroup, word);
  return l10n.t('reading the local folder or file, not CloudWatch. {0}', remedy);
}
