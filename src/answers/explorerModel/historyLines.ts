import type { Incident } from '../../cluster/findings/wording/incident';
import { OutcomeCode } from '../../log/event/outcome';
import type { EventKind } from './columns/eventKinds';
import { describeFold } from './table/sentences';
import { getOrAdd } from '../../log/collections/maps';
import { type TableLine, toPlainText, type RichText } from './viewModel';
import { buildFoldLine, type TableContext, formatSenderCell } from './table/eventLines';
import { isRoutine } from './table/foldBuilder';

/** Equal lines are merged from this count on. Fewer read better in time order. */
const minRepeats = 3;

export interface HistoryLine {
  readonly timeUsecs: number;
  readonly line: TableLine;
  readonly incident?: Incident | undefined;
  /** For a line that merges several folds: how often it happened, and until when. */
  readonly recurs?: { readonly rounds: number; readonly untilUsecs: number };
}

/** Folds with the same sender and sentence. `kind` is one whose sender is inferred, if any is. */
interface Repeats {
  readonly members: number[];
  readonly what: RichText;
  readonly incident: Incident | undefined;
  kind: EventKind;
  rounds: number;
  untilUsecs: number;
}

/**
 * Lists the explorer's lines, oldest first. Its folds end at midnight and at every pause, which leaves thousands for an
 * application. So routine work and recurring failures are listed once, and again after each new incident.
 */
export function buildHistoryLines(context: TableContext): readonly HistoryLine[] {
  const { folds, incidentMarks } = context;
  const { columns, keyHandles } = folds.events;
  const groups: Repeats[] = [];
  const open = new Map<string, Repeats>();
  const seen = new Set<Incident | undefined>([undefined]);
  for (let fold = 0; fold < folds.length; fold++) {
    const events = folds.summarise(fold);
    const { representative, kind, mixed } = events;
    const { incident } = incidentMarks.inFold(folds, fold) ?? {};
    if (!seen.has(incident)) open.clear();
    seen.add(incident);
    const isOnSessionKey = keyHandles.isSessionKey[columns.keys[representative] ?? 0] === 1;
    const isFailed = kind.facts.ended === OutcomeCode.failure;
    const mayFold = mixed !== undefined || isRoutine(kind, false) || isOnSessionKey || isFailed;
    const sentence = describeFold(context, events);
    const what = isOnSessionKey ? withoutKey(sentence) : sentence;
    const key = JSON.stringify([kind.who, toPlainText(what), incident?.id]);
    const fresh: Repeats = { members: [], what, kind, incident, rounds: 0, untilUsecs: -Infinity };
    const isApart =
      !kind.isTimed ||
      (isFailed &&
        folds.positions
          .subarray(...folds.rangeOf(fold))
          .some((position) => context.locked.has(position)));
    const group = mayFold && !isApart ? getOrAdd(open, key, () => fresh) : fresh;
    if (group === fresh) groups.push(group);
    group.members.push(fold);
    group.rounds += events.rounds;
    if (events.to > group.untilUsecs) group.untilUsecs = events.to;
    if (kind.isInferred) group.kind = kind;
  }
  return groups.flatMap(({ members, what, kind, incident, ...recurs }): readonly HistoryLine[] => {
    const lineOf = (fold: number) => ({
      timeUsecs: folds.usecsOf(fold),
      line: buildFoldLine(context, fold, false),
      incident,
    });
    if (members.length < minRepeats) return members.map(lineOf);
    const first = lineOf(members[0] ?? 0);
    return [{ ...first, line: { ...first.line, who: formatSenderCell(kind), what }, recurs }];
  });
}

/** Leaves out what differs between session keys: the handle, and how long the key lasted. A wrapping key stays. */
function withoutKey(sentence: RichText): RichText {
  const handle = sentence.find(({ term }) => term?.startsWith('key:'));
  const kept = sentence.filter(
    (part) => part !== handle && (part.look !== 'quiet' || part.text === ' · '),
  );
  return [{ text: toPlainText(kept).replace(/ +/g, ' ').trim() }];
}
