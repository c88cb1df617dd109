import * as l10n from '@vscode/l10n';
import {
  countFields,
  countEventsBy,
  type CountField,
  countPeriods,
} from '../../answers/questions/count';
import { describeUnknownSenders } from '../../answers/logSet/unknownSenders';
import { atOnce } from '../../log/collections/slices';
import { quoted } from '../../log/text/printable';
import { type CliCommand, type CommandArgs, stringValue } from '../command';
import { formatOption } from '../options/inputOptions';
import { InputProblems } from '../input/inputProblems';
import { printNote, writeAll } from '../io';
import { runWithStatus } from '../terminal/progress';
import { clusterOperands, clusterOptions, readLogSet, validateReading } from '../input/readCluster';
import { whereOption, resolveSearch, diagnoseWhere } from '../options/whereOption';
import { renderCountCsv, renderCountJson, renderCountTable } from './countFormats';
import { periodOptions, resolveAndPrintPeriod } from '../input/periodOptions';
import { needsLabels, noSearch, limitToPeriod } from '../../log/search/search';
import { joinListings } from '../input/listings';
import { withLogEnd } from '../../log/search/noMatchExplainer';
import { explainHiddenNames, hasStandIn } from '../../log/table/hiddenNames';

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

export const countCommand: CliCommand = {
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
      choices: () =>
        Object.fromEntries(countPeriods.map((one) => [one, l10n.t('count per {0}', one)])),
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
  validate: (args) =>
    args.values.by === undefined && args.values.per === undefined
      ? l10n.t('specify --by FIELD, such as --by who,what')
      : validateReading(args),
  async run(args, io) {
    const problems = new InputProblems(io);
    const set = await readLogSet(args, io, problems, { notesExpiry: true });
    const by = fieldsOf(args);
    const per = countPeriods.find((period) => period === args.values.per);
    try {
      const { search: asked, given, time } = resolveAndPrintPeriod(args, io, set.times);
      const needsNames = by.includes('key') || (asked !== undefined && needsLabels(asked));
      const names = needsNames ? joinListings(set, io, problems) : undefined;
      const search = resolveSearch(asked, names, io);
      const where = given === undefined ? search : limitToPeriod(search ?? noSearch, given);
      const rows = runWithStatus(
        countEventsBy(set, { by, per, where }),
        l10n.t('Counting the events'),
        io,
      );
      const format = stringValue(args, 'format');
      const counted = { by, per, rows, hasLabels: names !== undefined && by.includes('key') };
      if (format === 'json') await writeAll(io, renderCountJson(counted));
      else
        await writeAll(
          io,
          format === 'csv' ? renderCountCsv(counted) : renderCountTable(counted, io),
        );
      if (rows.some(({ values }) => hasStandIn(values.join()))) printNote(io, explainHiddenNames());
      if (search !== undefined && problems.events > 0) diagnoseWhere(set, where, io);
      else if (rows.length === 0 && problems.events > 0)
        printNote(io, withLogEnd(l10n.t('No event matches.'), time, set.times.lastUsecs));
      if (where !== undefined) printNote(io, ...atOnce(describeUnknownSenders(set, where)));
    } catch (error) {
      problems.reportChangedFile(error);
    }
    problems.reportIrregularities();
    problems.end(false);
    return problems.exitCode;
  },
};

function namesIn(text: string): readonly string[] {
  return text.split(',').map((name) => name.trim().toLowerCase());
}

function fieldsOf(args: CommandArgs): readonly CountField[] {
  const names = new Set(namesIn(stringValue(args, 'by') ?? ''));
  return [...names].flatMap((name) => countFields.find((field) => field === name) ?? []);
}
