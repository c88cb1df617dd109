import * as l10n from '@vscode/l10n';
import { roleOf, stateAt } from '../../record/clusterState';
import type { StateChanges } from '../../record/stateChanges';
import type { RecordRow } from '../recordTable';
import type { ReportPart, ReportSection, ReportTable } from '../report';
import { userColumns } from '../stateTables';
import { formatUtc } from '../../time/moments';
import {
  type SectionFacts,
  periodOf,
  eventColumn,
  creationEvidence,
  changePart,
} from './sectionFacts';

/** Lists the users, their changes and their logins. */
export function usersSection(section: SectionFacts, changes: StateChanges): ReportSection {
  const { facts, citations } = section;
  const { begin, end } = periodOf(section);
  const at = (name: string, title: string, time: number): ReportPart => ({
    title,
    table: {
      name,
      title,
      columns: { ...userColumns(), ...eventColumn() },
      rows: stateAt(facts.record, time).users.map((user) =>
        citations.cite(user, creationEvidence(facts, user.event)),
      ),
    },
  });
  return {
    id: 'users',
    title: l10n.t('Users'),
    parts: [
      at(
        'usersBefore',
        l10n.t('At the beginning, {0}', formatUtc(Math.max(facts.from, begin))),
        begin,
      ),
      at('usersAfter', l10n.t('At the end, {0}', formatUtc(end)), end),
      changePart(section, changes, 'users', 'userChanges', l10n.t('Changes in this period')),
      changePart(section, changes, 'quorum', 'quorum', l10n.t('Quorum settings')),
      { title: l10n.t('Logins'), table: accessTable(section) },
    ],
  };
}

interface Access {
  readonly user: string;
  readonly role: string | null;
  logins: number;
  refused: number;
  last: number | null;
}

/** How often each name logged in or was refused. */
function accessTable({ facts }: SectionFacts): ReportTable {
  const names = new Map<string, Access>();
  const of = (user: string, type: string | undefined): Access => {
    let access = names.get(user);
    if (access === undefined) {
      access = { user, role: roleOf(type), logins: 0, refused: 0, last: null };
      names.set(user, access);
    }
    return access;
  };
  for (const { user, userType, since } of facts.record.logins) {
    if (since === undefined || !facts.isInTime(since)) continue;
    const access = of(user, userType);
    access.logins++;
    access.last = since;
  }
  for (const { user, userType } of facts.refusedLogins()) of(user, userType).refused++;
  const rows = [...names.values()].sort((one, other) => (one.user < other.user ? -1 : 1));
  return {
    name: 'logins',
    title: l10n.t('Logins'),
    columns: {
      user: { title: l10n.t('Name') },
      role: { title: l10n.t('Role') },
      logins: { title: l10n.t('Logins') },
      refused: { title: l10n.t('Refused') },
      last: { title: l10n.t('Last login'), form: 'time' },
    },
    rows: rows as unknown as readonly RecordRow[],
  };
}
