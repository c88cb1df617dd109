import * as l10n from '@vscode/l10n';
import { documentedName } from '../../record/commands';
import { stateAt } from '../../record/clusterState';
import { rowOf } from '../../record/recordLog';
import type { StateChanges } from '../../record/stateChanges';
import type { ReportPart, ReportSection, ReportTable } from '../report';
import { keyColumns } from '../stateTables';
import { formatUtc } from '../../time/moments';
import {
  type SectionFacts,
  periodOf,
  eventColumn,
  creationEvidence,
  changePart,
} from './sectionFacts';

/** Commands that export, import or share a key. */
export const keyMoves: Readonly<Record<string, () => string>> = {
  CN_WRAP_KEY: () => l10n.t('exported'),
  CN_UNWRAP_KEY: () => l10n.t('imported'),
  CN_CREATE_OBJECT: () => l10n.t('imported'),
  CN_SHARE_OBJECT: () => l10n.t('shared'),
};

/** Lists the keys and their changes. */
export function keysSection(section: SectionFacts, changes: StateChanges): ReportSection {
  const { facts, citations } = section;
  const { begin, end } = periodOf(section);
  const at = (name: string, title: string, time: number): ReportPart => ({
    title,
    table: {
      name,
      title,
      columns: { ...keyColumns(), ...eventColumn() },
      rows: stateAt(facts.record, time)
        .keys.filter(({ kind }) => kind !== 'session')
        .map((key) => citations.cite(key, creationEvidence(facts, key.event))),
    },
  });
  const isOfSession = ({ kind }: { readonly kind: string | null }): boolean => kind === 'session';
  const ofSessions = changes.keys.filter(isOfSession);
  const lasting = { ...changes, keys: changes.keys.filter((key) => !isOfSession(key)) };
  const changed = l10n.t('Changes in this period');
  return {
    id: 'keys',
    title: l10n.t('Keys'),
    parts: [
      {
        texts: [
          l10n.t(
            'Session keys are deleted when their connection closes. {0} were created in this period; the JSON and CSV forms of this report list them.',
            ofSessions.filter(({ change }) => change === 'made').length,
          ),
        ],
      },
      at(
        'keysBefore',
        l10n.t('At the beginning, {0}', formatUtc(Math.max(facts.from, begin))),
        begin,
      ),
      at('keysAfter', l10n.t('At the end, {0}', formatUtc(end)), end),
      changePart(section, lasting, 'keys', 'keyChanges', changed),
      {
        ...changePart(section, { ...changes, keys: ofSessions }, 'keys', 'sessionKeys', changed),
        isForPrograms: true,
      },
      { title: l10n.t('Exported, imported and shared'), table: movesTable(section) },
    ],
  };
}

function movesTable({ facts, citations }: SectionFacts): ReportTable {
  const rows = [];
  for (const event of facts.actions()) {
    const { record } = facts;
    const opcode = documentedName(record.tableOf(event).opcode(rowOf(event)) ?? '');
    const change = keyMoves[opcode]?.();
    if (change === undefined) continue;
    const { name = null, sure } = record.actor(event);
    const keys = facts.keysOf(event).map(String);
    rows.push(
      citations.cite(
        { time: facts.timeOf(event), change, keys, by: name, sure },
        facts.evidenceOf(event),
      ),
    );
  }
  return {
    name: 'keyMoves',
    title: l10n.t('Exported, imported and shared'),
    columns: {
      time: { title: l10n.t('Time'), form: 'time' },
      change: { title: l10n.t('Change') },
      keys: { title: l10n.t('Keys') },
      by: { title: l10n.t('By') },
      sure: { title: l10n.t('How sure') },
      ...eventColumn(),
    },
    rows,
  };
}
