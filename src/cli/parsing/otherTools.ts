/** Answers the words of tail, grep, kubectl, journalctl, the AWS CLI and trivy with ours. */
import * as l10n from '@vscode/l10n';
import type { CliCommand } from '../command';

/**
 * Their options, and ours that do the same. The first that the command has is offered; one that begins with
 * `cloudhsm-logs` is another command. A row without any keeps a word from being taken for a typo.
 */
const options: readonly (readonly [theirs: string, ...ours: string[]])[] = [
  ['-F --watch --live', '--follow'],
  [
    '-n --tail --last --lines --newest --latest',
    '--tail COUNT',
    'cloudhsm-logs decode --tail COUNT',
  ],
  ['-m --head --first --max-count --max-items', '--limit COUNT'],
  ['-S --since-time --start --start-time --from --after', '--since TIME'],
  ['-U --end --end-time --to --before', '--until TIME'],
  ['-e -g --grep --regexp --match --search --text', '--text TEXT', '--where TEXT'],
  ['--filter --query', '--where SEARCH'],
  ['--filter-pattern --pattern', '--pattern TEXT', '--text TEXT', '--where TEXT'],
  ['-v --invert-match --exclude', '--where -WORD'],
  ['-c --count', 'cloudhsm-logs count'],
  ['-s --severity', '--fail-on LEVEL', 'cloudhsm-logs audit --fail-on LEVEL'],
  ['--exit-code', '--fail-on LEVEL'],
  ['-p --priority --level --failed --errors', '--failed', '--where is:failed'],
  ['--user', '--where user:NAME'],
  ['--key', '--where key:HANDLE'],
  ['--opcode', '--where opcode:NAME'],
  ['--hsm --container --log-stream-name --log-stream-names', '--stream NAME'],
  ['--log-stream-name-prefix', '--where "hsm:PREFIX*"'],
  ['--cluster --cluster-id --log-group --log-group-name', 'cloudhsm-logs COMMAND GROUP'],
  ['--endpoint-url', '--endpoint URL'],
  ['--ignorefile', '--rules FILE'],
  ['--fields --output-fields', '--columns NAMES'],
  ['--no-color --no-colour', '--color never'],
  ['-A -B -C --context --after-context --before-context'],
  ['-q -u -w --unit --quiet --silent --verbose --debug --no-pager --previous --template --top'],
];

/** For options that need a sentence, if no row has an answer. */
const remarks: readonly (readonly [theirs: string, sentence: () => string])[] = [
  [
    '-f -F --follow --watch --live',
    () => l10n.t('Use “cloudhsm-logs tail GROUP”, or “tail -f FILE | cloudhsm-logs decode”.'),
  ],
  ['-r --reverse --sort', () => l10n.t('The order is fixed: events are printed oldest first.')],
  ['-i --ignore-case', () => l10n.t('The words of --where match in any case.')],
  ['--timestamps', () => l10n.t('Events are always printed with their times.')],
];

const commands: Readonly<Record<string, string>> = {
  cat: 'decode',
  grep: 'decode FILE --where TEXT',
  head: 'decode FILE --limit COUNT',
  logs: 'fetch GROUP',
  follow: 'tail GROUP',
  list: 'clusters',
  ls: 'clusters',
  scan: 'audit',
};

/**
 * Says what to use in place of another tool's option. Undefined if it is none of theirs.
 * @param typed with its dashes
 * @param next the word after it
 */
export function answerOtherOption(
  typed: string,
  next: string | undefined,
  known: CliCommand['options'],
): string | undefined {
  const formats = Object.keys(known.format?.choices?.() ?? {});
  // To trivy, `-f` is the format.
  const wanted = typed === '-f' ? next : typed.slice(2);
  if (typed === '-f' && formats.includes(wanted ?? ''))
    return l10n.t('Use {0}.', `--format ${wanted}`);
  if (wanted === 'json' && formats.includes('ndjson')) return l10n.t('Use {0}.', '--format ndjson');
  if (typed === '--last' && known.since !== undefined && /^\d+[a-z]/.test(next ?? ''))
    return l10n.t('Use {0}.', '--since TIME');
  // `-20` is a count, and in `-C3` the value follows the letter.
  const word = /^-\d+$/.test(typed) ? '-n' : typed.replace(/^(-[a-z])\d+$/i, '$1');
  const hasWord = ([theirs]: readonly [string, ...unknown[]]): boolean =>
    theirs.split(' ').includes(word);
  const rows = options.filter(hasWord);
  const ours = rows
    .flatMap(([, ...answers]) => answers)
    .find(
      (answer) =>
        !answer.startsWith('--') || Object.hasOwn(known, /[a-z][\w-]*/.exec(answer)?.[0] ?? ''),
    );
  if (ours !== undefined) return l10n.t('Use {0}.', ours.startsWith('--') ? ours : `“${ours}”`);
  const remark = remarks.find(hasWord)?.[1]();
  return remark ?? (rows.length > 0 ? l10n.t('This command has nothing like it.') : undefined);
}

/** Likewise for a command. */
export function answerOtherCommand(typed: string): string | undefined {
  return Object.hasOwn(commands, typed)
    ? l10n.t('Use {0}.', `“cloudhsm-logs ${commands[typed]}”`)
    : undefined;
}
