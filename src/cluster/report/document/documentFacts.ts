import * as l10n from '@vscode/l10n';
import { nameInPath } from '../../../log/containers/streamNames';
import { shortHsm } from '../../../log/event/hsmId';
import { getOrAdd } from '../../../log/maps';
import { printable } from '../../../log/text/printable';
import type { RecordFacts } from '../../findings/activity/recordFacts';
import type { IncidentStep } from '../../findings/activity/wording';
import { distinct } from '../../findings/series';
import type { Inventory } from '../../names/inventory';
import type { Place } from '../../record/recordLog';
import type { Access } from '../periodFacts';
import type { ReportRequest } from '../report';
import type { Inline, Text } from './document';
import { type Calendar, muted } from './wording';

/** The input shared by all sections. */
export interface DocumentFacts extends ReportRequest {
  readonly facts: RecordFacts;
  /** The first moment of the period, Unix µs. `facts.end` is the last. */
  readonly begin: number;
  /** At the end of the period, or of the last HSM if none is left. Without session keys. */
  readonly state: Inventory;
  readonly access: readonly Access[];
  readonly calendar: Calendar;
  readonly evidence: Evidence;
}

/** The most events that one statement cites. */
const maxCited = 8;

/** Numbers events in the order in which they are first cited. */
export class Evidence {
  private readonly numbers = new Map<Place, number>();

  get places(): readonly Place[] {
    return [...this.numbers.keys()];
  }

  /** Cites events by number. Of a long list, only the first and last few are cited. */
  cite(events: readonly (Place | undefined)[]): Inline {
    const all = distinct(events);
    const cited = all.toSpliced(maxCited / 2, Math.max(0, all.length - maxCited));
    const numbers = cited.map((ref) => getOrAdd(this.numbers, ref, () => this.numbers.size + 1));
    return { kind: 'evidence', numbers: numbers.sort((one, other) => one - other) };
  }
}

/** Whether a step has a time of its own. An undated observation has the end of the period instead. */
export function isDated(
  { event, time }: Pick<IncidentStep, 'event' | 'time'>,
  { end }: RecordFacts,
): boolean {
  return event !== undefined || time !== end;
}

/** A step's sentence, with its sender marked if that is inferred. */
export function sentenceOf(
  { sentence, sure, event }: Pick<IncidentStep, 'sentence' | 'sure' | 'event'>,
  { record }: RecordFacts,
): Text {
  if (sure !== 'inferred') return sentence;
  const sender = event === undefined ? undefined : record.actor(event).name;
  return sender !== undefined && sentence.startsWith(`${sender} `)
    ? [{ kind: 'inferred', text: sender }, sentence.slice(sender.length)]
    : [`${sentence} `, muted(l10n.t('(inferred)'))];
}

/** The HSMs that logged some events, by the start of their ids. */
export function hsmsNamed(events: readonly Place[], facts: RecordFacts): Inline {
  const names = distinct(events.map((event) => facts.hsmOf(event))).map((name) =>
    printable(shortHsm(nameInPath(name)), 16),
  );
  return muted(names.length > 2 ? l10n.t('{0} HSMs', names.length) : names.join(', '));
}
