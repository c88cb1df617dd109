/** The appendix that lists each change, whether it is a finding or not. */
import * as l10n from '@vscode/l10n';
import { groupedBy } from '../../../log/maps';
import { formatInteger } from '../../../log/text/quantities';
import { actionSentence } from '../../findings/activity/actionWords';
import type { Activity } from '../../findings/activity/activity';
import { day, distinct, hour, runsOf, startOf } from '../../findings/series';
import type { ActionRow } from '../../findings/activity/tables/actionTable';
import { backupsOf } from '../periodFacts';
import type { Block, Inline, Section } from './document';
import { type DocumentFacts, sentenceOf } from './documentFacts';
import { furtherInventory } from './inventory';
import { column, evidenceColumn, heading, maxRows, note, tableOf } from './wording';

/** With more commands than this, a table has a row for each occasion. */
const maxSingle = 40;
/** With more occasions than this, it only counts routine work. Further rows cite no events. */
const maxInFull = 60;

export function historyAppendix(known: DocumentFacts): Section {
  const list = (title: string, ...verbs: readonly Activity['verb'][]): readonly Block[] => [
    heading(title),
    ...commands(
      known.verdict.history.activities.filter(({ verb }) => verbs.includes(verb)),
      known,
    ),
  ];
  return {
    id: 'history',
    title: l10n.t('Appendix A: History'),
    aside: l10n.t('Each change to users and persistent keys, and each backup'),
    blocks: [
      ...list(
        l10n.t('Users and the quorum'),
        'createUser',
        'deleteUser',
        'resetPassword',
        'changeQuorum',
      ),
      ...list(l10n.t('Keys created and deleted'), 'create', 'delete'),
      ...list(l10n.t('Keys exported, imported and shared'), 'export', 'import', 'share'),
      ...list(l10n.t('Changes of attributes'), 'modify'),
      heading(l10n.t('Backups and restores')),
      ...backups(known),
      ...furtherInventory(known),
    ],
  };
}

function commands(activities: readonly Activity[], known: DocumentFacts): readonly Block[] {
  const { facts, verdict, calendar, evidence } = known;
  const lasting = activities
    .filter(({ object }) => object !== 'session keys')
    .map((activity) => ({ activity, rows: eachOnce(activity, facts.from) }));
  const count = (some: typeof lasting): number =>
    some.reduce((sum, { rows }) => sum + rows.length, 0);
  const pause = count(lasting) > maxSingle ? hour : -1;
  const occasionsOf = (some: typeof lasting): readonly (readonly ActionRow[])[] =>
    some
      .flatMap(({ rows }) => runsOf(rows, pause, day))
      .sort((one, other) => startOf(one) - startOf(other));
  const isRoutine = ({ activity: { user, verb, object } }: (typeof lasting)[number]): boolean =>
    verdict.routine.some((one) => one.verb === verb && one.object === object && one.isOf(user));
  const all = occasionsOf(lasting);
  const routine = all.length > maxInFull ? count(lasting.filter(isRoutine)) : 0;
  const shown = routine === 0 ? all : occasionsOf(lasting.filter((one) => !isRoutine(one)));
  const table = tableOf(
    [column(l10n.t('Time'), 'short'), column(l10n.t('What happened')), evidenceColumn()],
    shown,
    (rows, index) => {
      const ends = distinct([rows[0], rows.at(-1)]);
      const { sure = 'recorded', event } = ends[0] ?? {};
      const cited = (): Inline =>
        evidence.cite(ends.flatMap((row) => [...facts.evidenceOf(row.event), row.wrappingEvent]));
      return [
        calendar.moment(startOf(rows)),
        sentenceOf({ sentence: actionSentence(rows), sure, event }, facts),
        index < maxInFull ? cited() : '',
      ];
    },
  );
  const onSessionKeys = activities
    .filter(({ object }) => object === 'session keys')
    .reduce((sum, one) => sum + one.between(facts.from, Infinity), 0);
  const remarks = [
    routine > 0 && l10n.t('Routine, and not listed: {0}.', formatInteger(routine)),
    onSessionKeys > 0 &&
      l10n.t('On session keys, and not listed: {0}.', formatInteger(onSessionKeys)),
    shown.length > maxInFull && l10n.t('Only the first {0} rows cite their events.', maxInFull),
  ].filter((remark) => remark !== false);
  if (remarks.length === 0) return table;
  const rest = note(
    [...remarks, l10n.t('The JSON and CSV forms of this report have all.')].join(' '),
  );
  return shown.length === 0 ? [rest] : [...table, rest];
}

/** Lists the commands from a time on. A client deletes a persistent key with two commands, of which one is kept. */
function eachOnce(activity: Activity, from: number): readonly ActionRow[] {
  const { verb } = activity;
  const rows = activity.rows({ from: activity.indexAt(from), to: activity.count });
  if (verb !== 'delete') return rows;
  return rows.filter(({ key, event }) => (key?.ended?.event ?? event) === event);
}

function backups({ verdict, calendar, evidence }: DocumentFacts): readonly Block[] {
  const groups = groupedBy(backupsOf(verdict), ({ change, hsm }) => `${change} ${hsm}`);
  const columns = [
    column(l10n.t('HSM'), 'short'),
    column(l10n.t('What'), 'short'),
    column(l10n.t('Count'), 'number'),
    column(l10n.t('Completed')),
    column(l10n.t('First and last'), 'evidence'),
  ];
  return tableOf(columns, [...groups.values()], (own) => {
    const times = own.slice(0, maxRows).map(({ time }) => calendar.moment(time).slice(0, -3));
    if (own.length > maxRows) times.push('…');
    return [
      own[0].hsm,
      own[0].change === 'backup' ? l10n.t('Backup') : l10n.t('Restore'),
      formatInteger(own.length),
      times.flatMap((text, at) => [
        ...(at === 0 ? [] : [', ']),
        { kind: 'unbroken', text } as const,
      ]),
      evidence.cite([own[0].event, own.at(-1)?.event]),
    ];
  });
}
