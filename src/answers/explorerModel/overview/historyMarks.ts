/** Chooses and labels the marks on the timeline of a key or user. */
import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import { OutcomeCode } from '../../../log/event/outcome';
import type { ReplayCommand } from '../../../log/reference/opcode';
import { type MsRange, usecsToMs } from '../../../log/time/units';
import type { EventColumns } from '../columns/eventColumns';
import type { EventKind } from '../columns/eventKinds';
import type { EventSet } from '../columns/eventSet';
import { isExport } from './subjectBanner';

/** Up to this many events all get a mark. */
const maxUnthinned = 200;
/** With more, the period is divided into this many slots, each about as wide as a mark. */
const slotCount = 100;

const labels: Readonly<Partial<Record<ReplayCommand, () => string>>> = {
  'generate-key': () => l10n.t('created'),
  'derive-key': () => l10n.t('derived'),
  'import-key': () => l10n.t('imported'),
  'change-key': () => l10n.t('changed'),
  'destroy-key': () => l10n.t('deleted'),
  'tombstone-key': () => l10n.t('deleted'),
  'create-user': () => l10n.t('created'),
  'change-password': () => l10n.t('new password'),
  'delete-user': () => l10n.t('deleted'),
};

export function markLabelOf(kind: EventKind): string | undefined {
  if (kind.facts.ended !== OutcomeCode.success) return undefined;
  return isExport(kind) ? l10n.t('exported') : labels[kind.command]?.();
}

/** The latest event of its sort in a slot. */
interface SlotMark {
  readonly slot: number;
  readonly rank: number;
  position: number;
}

/** Ordinary use has 0. A failure is drawn above a labelled event, which its label still shows. */
function rankMark(kind: EventKind): number {
  return kind.facts.ended === OutcomeCode.failure ? 2 : Number(markLabelOf(kind) !== undefined);
}

/**
 * Thins events over the whole period. In each slot, an HSM keeps one event of each label and one
 * failure, or else one ordinary use.
 * @returns positions in drawing order, so that ordinary use covers no other mark
 */
export function* thinMarks(
  marked: EventSet,
  events: EventColumns,
  { from, to }: MsRange,
): Steps<readonly number[]> {
  const { times } = events.columns;
  const isThinned = marked.count() > maxUnthinned;
  const latestByKind = new Map<EventKind, SlotMark>();
  const slots = new Map<string, Map<string | number, SlotMark>>();
  yield* marked.visit((positions) => {
    for (const position of positions) {
      const share = Math.max(0, usecsToMs(times[position] ?? 0) - from) / (to - from);
      const slot = isThinned ? Math.floor(Math.min(share, 1) * slotCount) : position;
      const kind = events.kindAt(position);
      if (kind === undefined) continue;
      let mark = latestByKind.get(kind);
      if (mark?.slot !== slot) {
        const rank = rankMark(kind);
        const kept = getOrAdd(
          slots,
          `${slot} ${kind.hsm}`,
          () => new Map<string | number, SlotMark>(),
        );
        mark = getOrAdd(kept, markLabelOf(kind) ?? rank, () => ({ slot, rank, position }));
        latestByKind.set(kind, mark);
      }
      mark.position = position;
    }
  });
  return [...slots.values()]
    .flatMap((kept) => [...kept.values()].filter(({ rank }) => rank > 0 || kept.size === 1))
    .sort((one, other) => one.rank - other.rank || one.position - other.position)
    .map(({ position }) => position);
}
