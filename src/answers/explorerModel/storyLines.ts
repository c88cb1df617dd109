import type { Incident } from '../../cluster/findings/words/incident';
import { OutcomeCode } from '../../log/event/outcome';
import type { EventKind } from './columns/eventKinds';
import { whatHappenedIn } from './table/sentences';
import { getOrAdd } from '../../log/maps';
import { type Line, textOf, type Words } from './shown';
import { foldLine, type LineContext, whoWords } from './table/eventLines';
import { isRoutine } from './table/folding';

/** Equal lines are merged from this count on. Fewer read better in time order. */
const minRepeats = 3;

export interface StoryLine {
  /** Unix µs. */
  readonly time: number;
  readonly line: Line;
  readonly incident?: Incident | undefined;
  /** For a line that merges several folds: how often it happened, and until when. */
  readonly recurs?: { readonly rounds: number; readonly until: number };
}

/** Folds with the same sender and sentence. `kind` is one whose sender is inferred, if any is. */
interface Repeats {
  readonly members: number[];
  readonly what: Words;
  readonly incident: Incident | undefined;
  kind: EventKind;
  rounds: number;
  until: number;
}

/**
 * Lists the explorer's lines, oldest first. Its folds end at midnight and at every pause, which leaves thousands for an
 * application. So routine work and recurring failures are listed once, and again after each new incident.
 */
export function storyLines(context: LineContext): readonly StoryLine[] {
  const { folds, incidentMarks } = context;
  const { columns, named } = folds.events;
  const groups: Repeats[] = [];
  const open = new Map<string, Repeats>();
  const told = new Set<Incident | undefined>([undefined]);
  for (let fold = 0; fold < folds.length; fold++) {
    const events = folds.summaryOf(fold);
    const { face, kind, mixed } = events;
    const { incident } = incidentMarks.inFold(folds, fold) ?? {};
    if (!told.has(incident)) open.clear();
    told.add(incident);
    const isOnSessionKey = named.isSessionKey[columns.keys[face] ?? 0] === 1;
    const isFailed = kind.facts.ended === OutcomeCode.failure;
    const mayFold = mixed !== undefined || isRoutine(kind, false) || isOnSessionKey || isFailed;
    const words = whatHappenedIn(context, events);
    const what = isOnSessionKey ? withoutKey(words) : words;
    const key = JSON.stringify([kind.who, textOf(what), incident?.id]);
    const fresh: Repeats = { members: [], what, kind, incident, rounds: 0, until: -Infinity };
    const isApart =
      !kind.isTimed ||
      (isFailed &&
        folds.shown.subarray(...folds.eventsOf(fold)).some((place) => context.locked.has(place)));
    const group = mayFold && !isApart ? getOrAdd(open, key, () => fresh) : fresh;
    if (group === fresh) groups.push(group);
    group.members.push(fold);
    group.rounds += events.rounds;
    if (events.to > group.until) group.until = events.to;
    if (kind.isInferred) group.kind = kind;
  }
  return groups.flatMap(({ members, what, kind, incident, ...recurs }): readonly StoryLine[] => {
    const lineOf = (fold: number) => ({
      time: folds.timeOf(fold),
      line: foldLine(context, fold, false),
      incident,
    });
    if (members.length < minRepeats) return members.map(lineOf);
    const first = lineOf(members[0] ?? 0);
    return [{ ...first, line: { ...first.line, who: whoWords(kind), what }, recurs }];
  });
}

/** Leaves out what differs between session keys: the handle, and how long the key lasted. A wrapping key stays. */
function withoutKey(words: Words): Words {
  const handle = words.find(({ term }) => term?.startsWith('key:'));
  const kept = words.filter(
    (part) => part !== handle && (part.look !== 'quiet' || part.text === ' · '),
  );
  return [{ text: textOf(kept).replace(/ +/g, ' ').trim() }];
}
