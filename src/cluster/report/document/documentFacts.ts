import * as l10n from '@vscode/l10n';
import { lastPathPart } from '../../../log/syntax/streamNames';
import { shortHsm } from '../../../log/syntax/hsmId';
import { getOrAdd } from '../../../log/collections/maps';
import { printable } from '../../../log/text/printable';
import type { RecordFacts } from '../../findings/activity/recordFacts';
import type { IncidentStep } from '../../findings/activity/wording';
import { distinct } from '../../series';
import type { ClusterInventory } from '../../findings/activity/inventory/inventory';
import type { EventRef } from '../../record/recordLog';
import type { LoginCounts } from '../periodFacts';
import type { ReportRequest } from '../report';
import type { Inline, DocText } from './document';
import { type Calendar, muted } from './wording';

/** The input shared by all sections. */
export interface DocumentFacts extends ReportRequest {
  readonly facts: RecordFacts;
  /** The first moment of the period, Unix µs. `facts.endUsecs` is the last. */
  readonly beginUsecs: number;
  /** At the end of the period, or of the last HSM if none is left. Without session keys. */
  readonly state: ClusterInventory;
  readonly access: readonly LoginCounts[];
  readonly calendar: Calendar;
  readonly evidence: EvidenceList;
}

/** The most events that one statement cites. */
const maxCited = 8;

/** Numbers events in the order in which they are first cited. */
export class EvidenceList {
  private readonly numbers = new Map<EventRef, number>();

  get refs(): readonly EventRef[] {
    return [...this.numbers.keys()];
  }

  /** Cites events by number. Of a long list, only the first and last few are cited. */
  cite(events: readonly (EventRef | undefined)[]): Inline {
    const all = distinct(events);
    const cited = all.toSpliced(maxCited / 2, Math.max(0, all.length - maxCited));
    const numbers = cited.map((ref) => getOrAdd(this.numbers, ref, () => this.numbers.size + 1));
    return { kind: 'evidence', numbers: numbers.sort((one, other) => one - other) };
  }
}

/** Whether a step has a time of its own. An undated observation has the end of the period instead. */
export function isDated(
  { event, timeUsecs }: Pick<IncidentStep, 'event' | 'timeUsecs'>,
  { endUsecs }: RecordFacts,
): boolean {
  return event !== undefined || timeUsecs !== endUsecs;
}

/** A step's sentence, with its sender marked if that is inferred. */
export function markInferred(
  { sentence, sure, event }: Pick<IncidentStep, 'sentence' | 'sure' | 'event'>,
  { record }: RecordFacts,
): DocText {
  if (sure !== 'inferred') return sentence;
  const sender = event === undefined ? undefined : record.senderOf(event).name;
  return sender !== undefined && sentence.startsWith(`${sender} `)
    ? [{ kind: 'inferred', text: sender }, sentence.slice(sender.length)]
    : [`${sentence} `, muted(l10n.t('(inferred)'))];
}

/** The HSMs that logged some events, by the start of their ids. */
export function nameHsms(events: readonly EventRef[], facts: RecordFacts): Inline {
  const names = distinct(events.map((event) => facts.hsmOf(event))).map((name) =>
    printable(shortHsm(lastPathPart(name)), 16),
  );
  return muted(names.length > 2 ? l10n.t('{0} HSMs', names.length) : names.join(', '));
}
