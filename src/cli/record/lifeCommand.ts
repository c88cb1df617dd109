import * as l10n from '@vscode/l10n';
import { csvKeys, tablesCsv, tablesJson } from '../../cluster/report/recordTable';
import { logSpanMessage } from '../../cluster/report/stateText';
import { allItems } from '../../log/lazyList';
import { atOnce } from '../../log/slices';
import { quoted } from '../../log/text/printable';
import { stringValue, type Command, type CommandArgs, exitCodes, UnusableOption } from '../command';
import { InputProblems } from '../inputProblems';
import { historyOf, type HistorySubject, keySubject } from '../../answers/questions/life';
import { formatMoment, formatPlain, formatSecond, tableTexts } from './moments';
import { readCluster, recordOptions, clusterOperands, validateReading } from './readCluster';
import { joinSentences } from '../../cluster/findings/phrases';
import { storyOf } from '../../answers/explorerModel/story';
import { readRulesFile, rulesOption } from '../audit/rulesOption';
import { watched } from '../progress';
import { wrapped } from '../terminalText';
import { toldPeriod } from '../where/periodOptions';
import { storyClock, storyText } from './storyText';
import { tell } from '../io';
import { withLabelledHandles } from '../../cluster/names/namedTables';
import { withLogEnd } from '../../log/search/nothingFound';

/** The columns that listings add. In CSV they come last, so that the others keep their places. */
const labelColumns = ['handle', 'label', 'labels'];

export const life: Command = {
  name: 'life',
  operands: clusterOperands,
  options: {
    key: {
      value: 'KEY',
      selects: true,
      about: () =>
        l10n.t('the key handle, such as 262177, or a whole label if there is a key list'),
    },
    user: {
      value: 'NAME',
      selects: true,
      about: () => l10n.t('the user name; includes everything the user did'),
    },
    all: {
      about: () => l10n.t('list every event in a table, with its opcode and sequence number'),
    },
    rules: rulesOption,
    ...recordOptions,
  },
  example: '--sample --key release-signing',
  summary: () => l10n.t('show the history of a key or user'),
  about: () =>
    l10n.t(
      'Tells what happened to a key or user, and who did it, from the audit logs of all HSMs of a cluster. Repeats are folded into one line, and open incidents are marked.',
    ),
  exits: () => [
    l10n.t('all files were read'),
    l10n.t('a file has no audit events, or no event involves the key or user'),
    l10n.t('a file could not be read completely, or the arguments are invalid'),
  ],
  validate: (words) => validateSubject(words) ?? validateReading(words),
  async run(words, io) {
    const complaints = new InputProblems(io);
    const given = await readRulesFile(stringValue(words, 'rules'), io);
    if (given === undefined) return exitCodes.failed;
    const cluster = await readCluster(words, io, complaints);
    if (cluster === undefined) return exitCodes.failed;
    const { set, record } = cluster;
    const subject = subjectOf(words);
    const { given: period, time: asked } = toldPeriod(words, io, set.times);
    const history = atOnce(historyOf(set, subject, period));
    const { version, note, lives, gaps } = history;
    const tables = () => [lives, { ...history.events, rows: allItems(history.events.rows) }, gaps];
    const [member, name] = askedFor(subject);
    if (history.isUnknownLabel) throw new UnusableOption(note ?? '');
    if (note !== undefined) tell(io, note);
    if (history.events.rows.length === 0) {
      const none = period ? 'no event in this period involves {0}.' : 'no event involves {0}.';
      tell(io, withLogEnd(l10n.t(none, quoted(name)), asked, record.last));
      complaints.raise(exitCodes.found);
    }
    const format = stringValue(words, 'format');
    const isLocal = words.values.local === true;
    if (format === 'csv') {
      const all = tables();
      const first = csvKeys(all).filter((key) => !labelColumns.includes(key));
      await io.write(tablesCsv(all, first));
    } else if (format === 'json') {
      await io.write(tablesJson({ v: version, [member]: name }, tables()));
    } else {
      const parts: string[] = [];
      const isAll = words.values.all === true;
      const time = isAll || history.events.rows.length === 0 ? formatSecond : formatPlain;
      if (isAll) {
        parts.push(...tableTexts(tables().map(withLabelledHandles), io, isLocal, formatMoment));
      } else {
        const clock = storyClock(isLocal);
        const steps = storyOf(set, subject, { rules: given.rules, clock, period });
        parts.push(...storyText(watched(steps, l10n.t('Applying the rules'), io), io, isLocal));
        if (gaps.rows.some(({ after }) => after !== null))
          parts.push(...tableTexts([gaps], io, isLocal, time));
      }
      const span = joinSentences(
        logSpanMessage(record, (usecs) => time(usecs, isLocal)),
        gaps.rows.some(({ after }) => after === null) && l10n.t('Earlier events are not in it.'),
      );
      if (Number.isFinite(record.first)) parts.push(`${wrapped(io, span)}\n`);
      await io.write(parts.join('\n'));
    }
    complaints.reportIrregularities();
    complaints.end(false);
    return complaints.exitCode;
  },
};

function validateSubject({ values: { key, user } }: CommandArgs): string | undefined {
  const hasOne = (key === undefined) !== (user === undefined);
  return hasOne ? undefined : l10n.t('specify either --key KEY or --user NAME');
}

function subjectOf(words: CommandArgs): HistorySubject {
  const key = stringValue(words, 'key');
  return key === undefined ? { user: stringValue(words, 'user') ?? '' } : keySubject(key);
}

/** The member of the JSON that says what was asked for. */
function askedFor(subject: HistorySubject): readonly [member: string, value: string] {
  if ('label' in subject) return ['label', subject.label];
  return subject.user === undefined ? ['key', String(subject.key)] : ['user', subject.user];
}
