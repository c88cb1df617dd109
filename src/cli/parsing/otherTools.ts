/** Answers the words of tail, grep, kubectl, journalctl, the AWS CLI and trivy with ours. */
import * as l10n from '@vscode/l10n';
import type { CliCommand } from '../command';
import { commonOptions } from '../options/commonOptions';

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
  ['-e -E -g --grep --regexp --match --search --text', '--text TEXT', '--where TEXT'],
  ['--filter --query', '--where SEARCH'],
  ['--filter-pattern --pattern', '--pattern TEXT', '--text TEXT', '--where TEXT'],
  ['-v --invert-match --exclude', '--where -WORD'],
  ['--count', 'cloudhsm-logs count'],
  ['--severity', '--fail-on LEVEL', 'cloudhsm-logs audit --fail-on LEVEL'],
  ['--exit-code', '--fail-on LEVEL'],
  ['--priority --level --failed --errors', '--failed', '--where is:failed'],
  ['--user', '--where user:NAME'],
  ['--key', '--where key:HANDLE'],
  ['--opcode', '--where opcode:NAME'],
  ['--hsm --container --log-stream-name --log-stream-names', '--stream NAME'],
  ['--log-stream-name-prefix', '--where "hsm:PREFIX*"'],
  ['--cluster --cluster-id --log-group --log-group-name', 'cloudhsm-logs COMMAND GROUP'],
  ['--aws-profile', '--profile NAME'],
  ['--aws-region', '--region REGION'],
  ['--output-format', '--format FORMAT'],
  ['--endpoint-url', '--endpoint URL'],
  ['--ignorefile', '--rules FILE'],
  ['--fields --output-fields', '--columns NAMES'],
  ['--no-color --no-colour', '--color never'],
  ['-A -B -C --context --after-context --before-context'],
  [
    '-c -p -s -q -u -w --unit --quiet --silent --verbose --debug --no-pager --previous --template --top',
  ],
];

/** For options that need a sentence, if no row has an answer. */
const remarks: readonly (readonly [theirs: string, sentence: () => string])[] = [
  [
    '-f -F --follow --watch --live',
    () => l10n.t('Use “cloudhsm-logs tail GROUP”, or “tail -f FILE | cloudhsm-logs decode”.'),
  ],
  ['--reverse --sort', () => l10n.t('The order is fixed.')],
  ['-r', () => l10n.t('Folders are always read in full, and the order of the output is fixed.')],
  ['-R --recursive', () => l10n.t('Folders are always read in full.')],
  ['-i --ignore-case', () => l10n.t('The words of --where match in any case.')],
  ['--timestamps', () => l10n.t('Events are always printed with their times.')],
];

/** Tools differ on what these letters mean, so the word after one decides. The first row that fits counts. */
const letters: readonly (readonly [letter: string, next: RegExp, meant: string])[] = [
  ['-c', /^(?!\+?\d+[a-z]?$)/i, '--count'],
  ['-f', /^(?:table|json|sarif|template)$/, '--output-format'],
  ['-p', /^(?:\d|emerg|alert|crit|err|warning)$/, '--priority'],
  ['-p', /./, '--aws-profile'],
  ['-r', /^[a-z]{2}(?:-[a-z]+)+-\d$/, '--aws-region'],
  ['-s', /^\d/, '--since-time'],
  ['-s', /^(?:low|medium|high|critical)\b/i, '--severity'],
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
  { name, options: own }: CliCommand,
): string | undefined {
  const known = { ...own, ...commonOptions };
  const formats = Object.keys(known.format?.choices?.() ?? {});
  // To trivy, `-f` is the format.
  const wanted = typed === '-f' ? next : typed.slice(2);
  if (typed === '-f' && formats.includes(wanted ?? ''))
    return l10n.t('Use {0}.', `--format ${wanted}`);
  if (wanted === 'json' && formats.includes('ndjson')) return l10n.t('Use {0}.', '--format ndjson');
  if (typed === '--last' && known.since !== undefined && /^\d+[a-z]/.test(next ?? ''))
    return l10n.t('Use {0}.', '--since TIME');
  // `-20` is a count, and in `-C3` the value follows the letter.
  const bare = /^-\d+$/.test(typed) ? '-n' : typed.replace(/^(-[a-z])\d+$/i, '$1');
  const word =
    letters.find(([letter, value]) => letter === bare && value.test(next ?? ''))?.[2] ?? bare;
  const hasWord = ([theirs]: readonly [string, ...unknown[]]): boolean =>
    theirs.split(' ').includes(word);
  const rows = options.filter(hasWord);
  const ours = rows
    .flatMap(([, ...answers]) => answers)
    .find((answer) =>
      answer.startsWith('--')
        ? Object.hasOwn(known, /[a-z][\w-]*/.exec(answer)?.[0] ?? '')
        : answer.split(' ')[1] !== name,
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
