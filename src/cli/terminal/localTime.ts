import * as l10n from '@vscode/l10n';
import { minuteMs } from '../../log/time/units';
import { type CommandArgs, type CliOption, stringValue } from '../command';

export const localOption: CliOption = {
  about: () => l10n.t('show times in the local time zone (default: UTC)'),
};

export function validateLocal(args: CommandArgs): string | undefined {
  const format = stringValue(args, 'format');
  return args.values.local !== true || [undefined, 'text', 'table'].includes(format)
    ? undefined
    : l10n.t('--local is for text and tables; other formats always use UTC');
}

/**
 * Formats Unix µs as local time: `2017-12-19T13:01:17.140812-08:00`. Undefined outside the range of
 * `Date`.
 * @param digits the number of fractional digits
 * @param ahead overrides the UTC offset, in minutes
 */
export function formatLocalIso(usecs: number, digits = 6, ahead?: number): string | undefined {
  const micros = ((usecs % 1e6) + 1e6) % 1e6;
  const date = new Date((usecs - micros) / 1000);
  const offset = ahead ?? -date.getTimezoneOffset();
  const shifted = new Date(date.getTime() + offset * minuteMs);
  if (Number.isNaN(shifted.getTime())) return undefined;
  const two = (number: number): string => String(Math.floor(number)).padStart(2, '0');
  const away = Math.abs(offset);
  const zone = `${offset < 0 ? '-' : '+'}${two(away / 60)}:${two(away % 60)}`;
  return `${shifted.toISOString().slice(0, 19)}.${String(micros).padStart(6, '0').slice(0, digits)}${zone}`;
}
