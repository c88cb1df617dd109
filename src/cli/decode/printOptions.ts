import * as l10n from '@vscode/l10n';
import { chosenColumns, columnTitle, eventColumns } from '../../log/export/decodedColumns';
import { quoted } from '../../log/text/printable';
import { type CommandArgs, type Option, stringValue } from '../command';
import type { Io } from '../io';
import { validateLocal, localOption } from '../localClock';
import { type Format, ndjsonWhoFormat, ndjsonFormat, csvWhoFormat, csvFormat } from './format';
import { TableFormat } from './tableFormat';

/** The options shared by all commands that print events, except `--format`. */
export const printOptions: Readonly<Record<string, Option>> = {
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

export function validatePrintOptions(words: CommandArgs): string | undefined {
  const { columns, local, utc } = words.values;
  if (utc === true && local === true) return l10n.t('choose one of --utc and --local');
  if (columns !== undefined && (stringValue(words, 'format') ?? 'table') !== 'table') {
    return l10n.t('--columns is for the table; the other formats always include every field');
  }
  return validateLocal(words);
}

export function eventLimit(words: CommandArgs): number {
  return Number(stringValue(words, 'limit') ?? Infinity);
}

/** @param logs how many logs `decode` reads */
export function eventFormat(
  name: string | undefined,
  words: CommandArgs,
  io: Io,
  logs = 0,
): Format {
  switch (name) {
    case 'ndjson':
      return words.values.who === true ? ndjsonWhoFormat : ndjsonFormat;
    case 'csv':
      return words.values.who === true ? csvWhoFormat : csvFormat;
    default: {
      const columns = stringValue(words, 'columns')?.split(',');
      return new TableFormat(io, {
        ...(columns !== undefined && { columns: chosenColumns(columns) }),
        isLocal: words.values.local === true,
        isMerged: logs > 1,
        isStored: logs > 0,
      });
    }
  }
}
