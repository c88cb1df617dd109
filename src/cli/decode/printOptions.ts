import * as l10n from '@vscode/l10n';
import { chosenColumns, columnTitle, eventColumns } from '../../log/export/decodedColumns';
import { quoted } from '../../log/text/printable';
import { type CommandArgs, type CliOption, stringValue } from '../command';
import type { Io } from '../io';
import { validateLocal, localOption } from '../terminal/localTime';
import {
  type OutputFormat,
  ndjsonWhoFormat,
  ndjsonFormat,
  csvWhoFormat,
  csvFormat,
} from './format';
import { TableFormat } from './tableFormat';

/** The options shared by all commands that print events, except `--format`. */
export const printOptions: Readonly<Record<string, CliOption>> = {
  columns: {
    value: 'NAMES',
    about: () => l10n.t('the table columns to show, comma-separated: {0}', eventColumns.join(', ')),
    items: () => Object.fromEntries(eventColumns.map((name) => [name, columnTitle(name)])),
    validate(names) {
      const odd = names.split(',').find((name) => !eventColumns.some((known) => known === name));
      return odd === undefined
        ? undefined
        : l10n.t(
            'has no column {0}. Use a comma-separated list of: {1}',
            quoted(odd),
            eventColumns.join(', '),
          );
    },
  },
  who: {
    about: () =>
      l10n.t('add the sender and the original of each copied event to ndjson (version 2) and csv'),
  },
  local: localOption,
  utc: { about: () => l10n.t('show times in UTC') },
  limit: {
    value: 'COUNT',
    about: () => l10n.t('stop after this many events'),
    validate: (count) =>
      /^[1-9]\d{0,14}$/.test(count)
        ? undefined
        : l10n.t('{0} is not a number of events, such as 100', quoted(count)),
  },
};

export function validatePrintOptions(args: CommandArgs): string | undefined {
  const { columns, local, utc } = args.values;
  if (utc === true && local === true) return l10n.t('choose one of --utc and --local');
  if (columns !== undefined && (stringValue(args, 'format') ?? 'table') !== 'table') {
    return l10n.t('--columns is for the table; the other formats always include every field');
  }
  return validateLocal(args);
}

export function eventLimit(args: CommandArgs): number {
  return Number(stringValue(args, 'limit') ?? Infinity);
}

/** @param logs how many logs `decode` reads */
export function chooseOutputFormat(
  name: string | undefined,
  args: CommandArgs,
  io: Io,
  logs = 0,
): OutputFormat {
  switch (name) {
    case 'ndjson':
      return args.values.who === true ? ndjsonWhoFormat : ndjsonFormat;
    case 'csv':
      return args.values.who === true ? csvWhoFormat : csvFormat;
    default: {
      const columns = stringValue(args, 'columns')?.split(',');
      return new TableFormat(io, {
        ...(columns !== undefined && { columns: chosenColumns(columns) }),
        isLocal: args.values.local === true,
        isMerged: logs > 1,
        isStored: logs > 0,
      });
    }
  }
}
