import * as l10n from '@vscode/l10n';
import { quoted } from '../../log/text/printable';
import { type CliOption, type CommandArgs, stringValue } from '../command';

export const tailOption: CliOption = {
  short: 'n',
  value: 'COUNT',
  about: () => l10n.t('only the last COUNT events that match, oldest first'),
  validate: (count) =>
    /^(?:0|[1-9]\d{0,14})$/.test(count)
      ? undefined
      : l10n.t('{0} is not a number of events, such as 20', quoted(count)),
};

export function tailCount(args: CommandArgs): number | undefined {
  const count = stringValue(args, 'tail');
  return count === undefined ? undefined : Number(count);
}

/** For a command whose output ends with the last events. */
export function validateTail(args: CommandArgs): string | undefined {
  const count = tailCount(args);
  if (count === 0)
    return l10n.t('--tail 0 would print nothing. “cloudhsm-logs tail -n 0” waits for new events.');
  return count !== undefined && args.values.limit !== undefined
    ? l10n.t('choose one of --limit, for the first events, and --tail, for the last')
    : undefined;
}
