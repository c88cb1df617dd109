import * as l10n from '@vscode/l10n';
import { countFields, countOf, type CountField, periods } from '../../answers/questions/count';
import { quoted } from '../../log/text/printable';
import { type Command, type CommandArgs, stringValue } from '../command';
import { formatOption } from '../inputOptions';
import { InputProblems } from '../inputProblems';
import { tell, writeAll } from '../io';
import { watched } from '../progress';
import {
  clusterOperands,
  clusterOptions,
  readLogSet,
  validateReading,
} from '../record/readCluster';
import { whereOption, checkedSearch } from '../where/whereOption';
import { countCsv, countJson, countTable } from './countFormats';
import { periodOptions, toldPeriod } from '../where/periodOptions';
import { needsLabels, noSearch, within } from '../../log/search/search';
import { joinedNames } from '../listings';
import { withLogEnd } from '../../log/search/nothingFound';

const fields = (): Readonly<Record<CountField, string>> => ({
  who: l10n.t('who sent the command, recorded or inferred'),
  user: l10n.t('the user that the event names'),
  opcode: l10n.t('the command, such as CN_LOGIN'),
  what: l10n.t('the category, such as “key export”'),
  key: l10n.t('the key handle, and its label if there is a key list'),
  hsm: l10n.t('the HSM'),
  response: l10n.t('the response code and text'),
  outcome: l10n.t('ok, failed or unknown'),
});

export const count: Command = {
  name: 'count',
  operands: clusterOperands,
  options: {
    by: {
      value: 'FIELD,…',
      about: () => l10n.t('the fields to count by: {0}', countFields.join(', ')),
      items: fields,
      selects: true,
      validate(text) {
        const unknown = namesIn(text).find((name) => !countFields.some((field) => field === name));
        return unknown === undefined
          ? undefined
          : l10n.t('has no field {0}. Choose from {1}', quoted(unknown), countFields.join(', '));
      },
    },
    per: {
      about: () => l10n.t('count each period separately, in UTC; weeks begin on Monday'),
      choices: () => Object.fromEntries(periods.map((one) => [one, l10n.t('count per {0}', one)])),
    },
    where: whereOption,
    ...periodOptions,
    format: formatOption('table', 'csv', 'json'),
    ...clusterOptions,
  },
  example: '--sample --by who --per month',
  summary: () => l10n.t('count events by user, opcode, key or HSM, and by period'),
  about: () =>
    l10n.t(
      'Counts events by one or more fields, and optionally by hour, day, week or month. A command that several HSMs record is one command and several events.',
    ),
  exits: () => [
    l10n.t('all files were read'),
    l10n.t('a file has no audit events'),
    l10n.t('a file could not be read completely, or the arguments are invalid'),
  ],
  validate: (words) =>
    words.values.by === undefined && words.values.per === undefined
      ? l10n.t('specify --by FIELD, such as --by who,what')
      : validateReading(words),
  async run(words, io) {
    const complaints = new InputProblems(io);
    const set = await readLogSet(words, io, complaints);
    const by = fieldsOf(words);
    const per = periods.find((period) => period === words.values.per);
    try {
      const { search: asked, given, time } = toldPeriod(words, io, set.times);
      const needsNames = by.includes('key') || (asked !== undefined && needsLabels(asked));
      const names = needsNames ? joinedNames(set, io, complaints) : undefined;
      const search = checkedSearch(asked, names, io);
      const where = given === undefined ? search : within(search ?? noSearch, given);
      const rows = watched(countOf(set, { by, per, where }), l10n.t('Counting the events'), io);
      const format = stringValue(words, 'format');
      const counted = { by, per, rows, hasLabels: names !== undefined && by.includes('key') };
      if (format === 'json') await writeAll(io, countJson(counted));
      else await writeAll(io, format === 'csv' ? countCsv(counted) : countTable(counted, io));
      if (rows.length === 0 && complaints.events > 0)
        tell(io, withLogEnd(l10n.t('No event matches.'), time, set.times.last));
    } catch (error) {
      complaints.changed(error);
    }
    complaints.reportIrregularities();
    complaints.end(false);
    return complaints.exitCode;
  },
};

function namesIn(text: string): readonly string[] {
  return text.split(',').map((name) => name.trim().toLowerCase());
}

function fieldsOf(words: CommandArgs): readonly CountField[] {
  const names = new Set(namesIn(stringValue(words, 'by') ?? ''));
  return [...names].flatMap((name) => countFields.find((field) => field === name) ?? []);
}
