import * as l10n from '@vscode/l10n';
import { csvKeys, tablesCsv, tablesJson } from '../../cluster/report/recordTable';
import { logSpanMessage } from '../../cluster/report/stateText';
import { allItems } from '../../log/lazyList';
import { atOnce } from '../../log/slices';
import { quoted } from '../../log/text/printable';
import { stringValue, type Command, type CommandArgs, exitCodes, UnknownLabel } from '../command';
import { InputProblems } from '../inputProblems';
import { validateFiles } from '../inputOptions';
import { validateLocal } from '../localClock';
import { historyOf, type HistorySubject, keySubject } from '../../answers/questions/life';
import { formatMoment, tableText } from './moments';
import { readCluster, recordOptions, clusterOperands } from './readCluster';
import { tell } from '../io';
import { withLabelledHandles } from '../../cluster/names/namedTables';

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
    ...recordOptions,
  },
  example: '--sample --key release-signing',
  summary: () => l10n.t('show the history of a key or user'),
  about: () =>
    l10n.t(
      'Finds every event about a key or user in the audit logs of all HSMs of a cluster, with who did it. A command recorded by several HSMs is shown once.',
    ),
  exits: () => [
    l10n.t('all files were read'),
    l10n.t('a file has no audit events, or no event involves the key or user'),
    l10n.t('a file could not be read completely, or the arguments are invalid'),
  ],
  validate: (words) => validateSubject(words) ?? validateLocal(words) ?? validateFiles(words),
  async run(words, io) {
    const complaints = new InputProblems(io);
    const cluster = await readCluster(words, io, complaints);
    if (cluster === undefined) return exitCodes.failed;
    const { set, record } = cluster;
    const subject = subjectOf(words);
    const history = atOnce(historyOf(set, subject));
    const { version, note, lives, gaps } = history;
    const events = { ...history.events, rows: allItems(history.events.rows) };
    const [member, name] = askedFor(subject);
    if (history.isUnknownLabel) throw new UnknownLabel(note);
    if (note !== undefined) tell(io, note);
    if (events.rows.length === 0) {
      tell(io, l10n.t('no event involves {0}.', quoted(name)));
      complaints.raise(exitCodes.found);
    }
    const format = stringValue(words, 'format');
    const isLocal = words.values.local === true;
    if (format === 'csv') {
      const all = [lives, events, gaps];
      await io.write(
        tablesCsv(
          all,
          csvKeys(all).filter((key) => !labelColumns.includes(key)),
        ),
      );
    } else if (format === 'json') {
      await io.write(tablesJson({ v: version, [member]: name }, [lives, events, gaps]));
    } else {
      const tables = gaps.rows.length > 0 ? [lives, events, gaps] : [lives, events];
      const parts = tables.map((table) => tableText(withLabelledHandles(table), io, isLocal));
      if (Number.isFinite(record.first)) {
        parts.push(`${logSpanMessage(record, (usecs) => formatMoment(usecs, isLocal))}\n`);
      }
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
