import * as l10n from '@vscode/l10n';
import type { LifeSubject } from '../../cluster/record/subjectLife';
import { tablesCsv, tablesJson } from '../../cluster/report/recordTable';
import { logSpanMessage } from '../../cluster/report/stateText';
import { allItems } from '../../log/lazyList';
import { atOnce } from '../../log/slices';
import { exactOf } from '../../log/text/exactNumber';
import { quoted } from '../../log/text/printable';
import { stringValue, type Command, type CommandArgs, exitCodes } from '../command';
import { InputProblems } from '../inputProblems';
import { validateFiles } from '../inputOptions';
import { validateLocal } from '../localClock';
import { historyOf, keyHandle } from '../../answers/questions/life';
import { formatMoment, tableText } from './moments';
import { readCluster, recordOptions, clusterOperands } from './readCluster';
import { tell } from '../io';

export const life: Command = {
  name: 'life',
  operands: clusterOperands,
  options: {
    key: { value: 'HANDLE', selects: true, about: () => l10n.t('the key handle, such as 262177') },
    user: {
      value: 'NAME',
      selects: true,
      about: () => l10n.t('the user name; includes everything the user did'),
    },
    ...recordOptions,
  },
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
    const { lives, gaps } = history;
    const events = { ...history.events, rows: allItems(history.events.rows) };
    const name = subject.user ?? String(subject.key);
    if (events.rows.length === 0) {
      tell(io, l10n.t('no event involves {0}.', quoted(name)));
      complaints.raise(exitCodes.found);
    }
    const format = stringValue(words, 'format');
    const isLocal = words.values.local === true;
    if (format === 'csv') await io.write(tablesCsv([lives, events, gaps]));
    else if (format === 'json') {
      const kind = subject.user === undefined ? 'key' : 'user';
      await io.write(tablesJson({ [kind]: name }, [lives, events, gaps]));
    } else {
      const tables = gaps.rows.length > 0 ? [lives, events, gaps] : [lives, events];
      const parts = tables.map((table) => tableText(table, io, isLocal));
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

function validateSubject(words: CommandArgs): string | undefined {
  const key = stringValue(words, 'key');
  const user = stringValue(words, 'user');
  if ((key === undefined) === (user === undefined)) {
    return l10n.t('specify either --key HANDLE or --user NAME');
  }
  return key === undefined || keyHandle.test(key)
    ? undefined
    : l10n.t('--key {0} is not a key handle, which is a number such as 262177', quoted(key));
}

function subjectOf(words: CommandArgs): LifeSubject {
  const key = stringValue(words, 'key');
  return key === undefined
    ? { user: stringValue(words, 'user') ?? '' }
    : { key: exactOf(BigInt(key)) };
}
