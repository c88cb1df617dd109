/** The appendix that lists each change, whether it is a finding or not. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../log/collections/maps';
import { formatInteger } from '../../../log/text/quantities';
import { dayUsecs, hourUsecs } from '../../../log/time/units';
import { formatActions } from '../../findings/activity/actionWording';
import type { Activity } from '../../findings/activity/activity';
import { distinct, splitRuns, startUsecsOf } from '../../series';
import type { ActionRow } from '../../findings/activity/tables/actionTable';
import { listBackupEvents } from '../periodFacts';
import type { DocBlock, Inline, DocSection } from './document';
import { type DocumentFacts, markInferred } from './documentFacts';
import { buildFurtherInventory } from './inventory';
import { column, evidenceColumn, heading, maxAppendixRows, note, buildDocTable } from './wording';

/** With more commands than this, a table has a row for each occasion. */
const maxSingle = 40;
/** With more occasions than this, it only counts routine work. Further rows cite no events. */
const maxInFull = 60;

export function buildHistoryAppendix(input: DocumentFacts): DocSection {
  const list = (title: string, ...verbs: readonly Activity['verb'][]): readonly DocBlock[] => [
    heading(title),
    ...buildCommandTable(
      input.verdict.history.activities.filter(({ verb }) => verbs.includes(verb)),
      input,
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
      ...buildBackupTable(input),
      ...buildFurtherInventory(input),
    ],
  };
}

function buildCommandTable(
  activities: readonly Activity[],
  input: DocumentFacts,
): readonly DocBlock[] {
  const { facts, verdict, calendar, evidence } = input;
  const lasting = activities
    .filter(({ object }) => object !== 'session keys')
    .map((activity) => ({ activity, rows: listCommands(activity, facts.fromUsecs) }));
  const count = (some: typeof lasting): number =>
    some.reduce((sum, { rows }) => sum + rows.length, 0);
  const pause = count(lasting) > maxSingle ? hourUsecs : -1;
  const occasionsOf = (some: typeof lasting): readonly (readonly ActionRow[])[] =>
    some
      .flatMap(({ rows }) => splitRuns(rows, pause, dayUsecs))
      .sort((one, other) => startUsecsOf(one) - startUsecsOf(other));
  const isRoutine = ({ activity: { user, verb, object } }: (typeof lasting)[number]): boolean =>
    verdict.routine.some((one) => one.verb === verb && one.object === object && one.isOf(user));
  const all = occasionsOf(lasting);
  const routine = all.length > maxInFull ? count(lasting.filter(isRoutine)) : 0;
  const listed = routine === 0 ? all : occasionsOf(lasting.filter((one) => !isRoutine(one)));
  const table = buildDocTable(
    [column(l10n.t('Time'), 'short'), column(l10n.t('What happened')), evidenceColumn()],
    listed,
    (rows, index) => {
      const ends = distinct([rows[0], rows.at(-1)]);
      const { sure = 'recorded', event } = ends[0] ?? {};
      const cited = (): Inline =>
        evidence.cite(ends.flatMap((row) => [...facts.evidenceOf(row.event), row.wrappingEvent]));
      return [
        calendar.moment(startUsecsOf(rows)),
        markInferred({ sentence: formatActions(rows), sure, event }, facts),
        index < maxInFull ? cited() : '',
      ];
    },
  );
  const onSessionKeys = activities
    .filter(({ object }) => object === 'session keys')
    .reduce((sum, one) => sum + one.countBetween(facts.fromUsecs, Infinity), 0);
  const remarks = [
    routine > 0 && l10n.t('Routine, and not listed: {0}.', formatInteger(routine)),
    onSessionKeys > 0 &&
      l10n.t('On session keys, and not listed: {0}.', formatInteger(onSessionKeys)),
    listed.length > maxInFull && l10n.t('Only the first {0} rows cite their events.', maxInFull),
  ].filter((remark) => remark !== false);
  if (remarks.length === 0) return table;
  const rest = note(
    [...remarks, l10n.t('The JSON and CSV forms of this report have all.')].join(' '),
  );
  return listed.length === 0 ? [rest] : [...table, rest];
}

/** Lists the commands from a time on. A client deletes a persistent key with two commands, of which one is kept. */
function listCommands(activity: Activity, from: number): readonly ActionRow[] {
  const { verb } = activity;
  const rows = activity.rows({ from: activity.indexAt(from), to: activity.count });
  if (verb !== 'delete') return rows;
  return rows.filter(({ key, event }) => (key?.ended?.event ?? event) === event);
}

function buildBackupTable({ verdict, calendar, evidence }: DocumentFacts): readonly DocBlock[] {
  const groups = groupBy(listBackupEvents(verdict), ({ change, hsm }) => `${change} ${hsm}`);
  const columns = [
    column(l10n.t('HSM'), 'short'),
    column(l10n.t('What'), 'short'),
    column(l10n.t('Count'), 'number'),
    column(l10n.t('Completed')),
    column(l10n.t('First and last'), 'evidence'),
  ];
  return buildDocTable(columns, [...groups.values()], (own) => {
    const times = own
      .slice(0, maxAppendixRows)
      .map(({ time }) => calendar.moment(time).slice(0, -3));
    if (own.length > maxAppendixRows) times.push('…');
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
