import type { Incident } from '../../cluster/findings/words/incident';
import { getOrAdd } from '../../log/maps';
import { type EventLine, type Line, textOf, type Words } from './shown';
import { foldLine, type LineContext } from './table/eventLines';
import { isRoutine } from './table/folding';

/** Fewer lines read better in their order. */
const minRepeats = 3;

export interface StoryLine {
  /** Unix µs. */
  readonly time: number;
  readonly line: Line;
  readonly incident?: Incident | undefined;
  /** For what spans several of the explorer's lines: how often, and until when. */
  readonly recurs?: { readonly actions: number; readonly until: number };
}

/**
 * The explorer's lines, oldest first. Those end at midnight and at every pause, which leaves thousands
 * for an application. So everyday work and failures that keep coming back are told
 * once, and again after each new incident.
 */
export function storyLines(context: LineContext): readonly StoryLine[] {
  const { folds, incidentMarks } = context;
  const { columns, named } = folds.events;
  const groups: (Required<StoryLine> & { line: EventLine; what: Words })[][] = [];
  const open = new Map<string, (typeof groups)[number]>();
  const told = new Set<Incident | undefined>([undefined]);
  for (let fold = 0; fold < folds.length; fold++) {
    const { face, kind, mixed, actions, to: until } = folds.summaryOf(fold);
    const line = foldLine(context, fold, false);
    const { incident } = incidentMarks.inFold(folds, fold) ?? {};
    if (!told.has(incident)) open.clear();
    told.add(incident);
    const isOnSessionKey = named.isSessionKey[columns.keys[face] ?? 0] === 1;
    const mayFold =
      mixed !== undefined || isRoutine(kind, false) || isOnSessionKey || line.isFailed;
    const what = isOnSessionKey ? withoutKey(line.what) : line.what;
    const key = JSON.stringify([kind.who, textOf(what), incident?.id]);
    const group = mayFold && kind.isTimed ? getOrAdd(open, key, () => []) : [];
    if (group.length === 0) groups.push(group);
    group.push({ time: folds.timeOf(fold), line, incident, what, recurs: { actions, until } });
  }
  return groups.flatMap((group): readonly StoryLine[] => {
    const [first] = group;
    if (first === undefined || group.length < minRepeats)
      return group.map(({ time, line, incident }) => ({ time, line, incident }));
    const actions = group.reduce((sum, { recurs }) => sum + recurs.actions, 0);
    const until = group.reduce((last, { recurs }) => Math.max(last, recurs.until), first.time);
    const { who } = (group.find(({ line }) => line.who[0]?.look === 'inferred') ?? first).line;
    return [
      { ...first, line: { ...first.line, who, what: first.what }, recurs: { actions, until } },
    ];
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
