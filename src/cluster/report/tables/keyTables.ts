import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/collections/slices';
import type { Verb } from '../../../log/reference/opcode';
import { ActionRow } from '../../findings/activity/tables/actionTable';
import { eachInSteps } from '../../series';
import { verbOf } from '../../record/commands';
import { mayBePersistent } from '../../findings/activity/inventory/inventory';
import { noEvent } from '../../record/recordLog';
import type { RecordRow } from '../recordTable';
import {
  buildChangeTable,
  buildEndTables,
  forms,
  type ReportTable,
  type TableFacts,
} from './tableFacts';

const moves: Partial<Record<Verb, () => string>> = {
  export: () => l10n.t('exported'),
  import: () => l10n.t('imported'),
  share: () => l10n.t('shared'),
};

/** The keys and all that was done to them. */
export function* buildKeyTables(input: TableFacts): Steps<readonly ReportTable[]> {
  const { keys } = input.changes;
  const sessionKeys = keys.filter((key) => !mayBePersistent(key));
  return [
    ...buildEndTables(input, 'keys', (state) => state.keys.filter(mayBePersistent)),
    buildChangeTable(input, 'keys', 'keyChanges', keys.filter(mayBePersistent)),
    buildChangeTable(input, 'keys', 'sessionKeys', sessionKeys),
    {
      name: 'keyMoves',
      columns: forms('time', 'change', 'keys', 'by', 'sure', 'evidence', 'wrappingKey'),
      rows: yield* buildCommandRows(input, (verb) => Object.hasOwn(moves, verb)),
    },
    {
      name: 'attributeChanges',
      columns: forms('time', 'keys', 'by', 'sure', 'evidence'),
      rows: yield* buildCommandRows(input, (verb) => verb === 'modify'),
    },
  ];
}

function* buildCommandRows(
  { facts, citations }: TableFacts,
  isWanted: (verb: Verb) => boolean,
): Steps<readonly RecordRow[]> {
  const { refs, times } = yield* facts.events.readCommands((one) =>
    isWanted(verbOf(one) ?? 'create'),
  );
  const rows: RecordRow[] = [];
  const add = (at: number): void => {
    const [event = noEvent, time = NaN] = [refs[at], times[at]];
    if (!facts.isInPeriod(time)) return;
    const action = new ActionRow(facts, event, time);
    const { name: by = null, sure } = facts.record.senderOf(event);
    const change = moves[verbOf(action.opcode) ?? 'create']?.();
    const wrappingKey = action.wrappingKey?.toString() ?? null;
    const wrapping = action.key?.kind === 'session' ? undefined : action.wrappingEvent;
    const row = { time, change, keys: action.possibleHandles, by, sure, wrappingKey };
    rows.push(citations.cite(row, [...facts.evidenceOf(event), wrapping]));
  };
  yield* eachInSteps(refs.length, add, 512);
  return rows;
}
