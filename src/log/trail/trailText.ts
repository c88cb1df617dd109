import * as l10n from '@vscode/l10n';
import { printable, quoted } from '../text/printable';
import { isoTime } from '../time/moments';
import { trailEventByName } from '../reference/trailEvents';
import { callerNameOf, formatPerson } from './trailCaller';
import { isCloudHsmEvent, type TrailEvent } from './trailEvent';

/** The columns of the decoded CloudTrail view, in display order. */
export const trailColumns = ['time', 'outcome', 'event', 'on', 'who', 'from', 'meaning'] as const;
export type TrailColumn = (typeof trailColumns)[number];

/** Longer cells push the rest of their own line to the right. */
const widest: Readonly<Record<TrailColumn, number>> = {
  time: 20,
  outcome: 40,
  event: 26,
  on: 44,
  who: 32,
  from: 46,
  meaning: 0,
};

const none = '-';

/** The decoded view: a header, then one line per event, oldest first. Notes start with `!`. */
export interface TrailText {
  readonly text: string;
  /** Indexed by line; undefined for the header and notes. */
  readonly eventOfLine: readonly (TrailEvent | undefined)[];
}

/** @param notes displayed above the events */
export function renderTrailText(
  events: readonly TrailEvent[],
  notes: readonly string[] = [],
): TrailText {
  const sorted = [...events].sort((one, other) => order(one.timeMs) - order(other.timeMs));
  const rows = [header(), ...sorted.map(cells)];
  const widths = trailColumns.map((column) =>
    Math.min(
      widest[column],
      rows.reduce((most, row) => Math.max(most, row[column].length), 0),
    ),
  );
  const [head = '', ...lines] = rows.map((row) =>
    trailColumns
      .map((column, index) => row[column].padEnd(widths[index] ?? 0))
      .join('  ')
      .trimEnd(),
  );
  const noteLines = notes.map((note) => `! ${printable(note, 500)}`);
  return {
    text: `${[head, ...noteLines, ...lines].join('\n')}\n`,
    eventOfLine: [undefined, ...noteLines.map(() => undefined), ...sorted],
  };
}

/**
 * The offset of an event's line, in UTF-16 code units.
 * @param id the CloudTrail event id
 */
export function trailEventOffset(
  { text, eventOfLine }: Pick<TrailText, 'text' | 'eventOfLine'>,
  id: string | undefined,
): number | undefined {
  const line = eventOfLine.findIndex((event) => event !== undefined && event.id === id);
  if (line < 0) return undefined;
  return text.split('\n', line).reduce((before, { length }) => before + length + 1, 0);
}

/** Events without a time come last. */
function order(time: number): number {
  return Number.isNaN(time) ? Infinity : time;
}

type Cells = Readonly<Record<TrailColumn, string>>;

function header(): Cells {
  return {
    time: l10n.t('Time (UTC)'),
    outcome: l10n.t('Outcome'),
    event: l10n.t('Event'),
    on: l10n.t('What on'),
    who: l10n.t('Who'),
    from: l10n.t('From where'),
    meaning: l10n.t('Meaning'),
  };
}

function cells(event: TrailEvent): Cells {
  const caller = callerNameOf(event);
  return {
    time: formatTrailTime(event),
    outcome: event.rejection === undefined ? 'ok' : `REJECTED ${cell(event.rejection)}`,
    event: isCloudHsmEvent(event) ? cell(event.name) : `${serviceName(event)}:${cell(event.name)}`,
    on: event.targets.map((target) => cell(target)).join(' ') || none,
    who: `${caller === undefined ? none : quoted(caller)}${formatPerson(event)}`,
    from:
      [event.address, agentName(event.agent)]
        .flatMap((part) => (part ? [cell(part)] : []))
        .join(' ') || none,
    meaning: meaning(event),
  };
}

function meaning(event: TrailEvent): string {
  const fact = isCloudHsmEvent(event)
    ? trailEventByName(event.name, event.isServiceEvent)
    : undefined;
  if (fact !== undefined) return l10n.t(fact.short);
  return isCloudHsmEvent(event) ? l10n.t('Unknown event') : l10n.t('Event of another service');
}

/** `2026-03-26T06:47:52Z` */
export function formatTrailTime({ timeMs }: Pick<TrailEvent, 'timeMs'>): string {
  return Number.isNaN(timeMs) ? none : isoTime(timeMs);
}

/** Collapses spaces, because two in a row separate columns. */
function cell(text: string): string {
  return printable(text, 120).replace(/ {2,}/g, ' ').trim() || none;
}

function serviceName({ source }: TrailEvent): string {
  return cell(source.replace(/\.amazonaws\.com$/, ''));
}

/** The user agent without its version: `aws-cli`. The hover shows all of it. */
function agentName(agent: string | undefined): string | undefined {
  return agent === undefined ? undefined : /^[^\s/]{1,40}/.exec(agent)?.[0];
}
