/**
 * As a log loses its beginning, old events look different: a repeat becomes the first occasion, and a
 * routine becomes rare. The baseline judged the same events with more history, so its verdict stands.
 */
import type { ActionRow } from '../../cluster/findings/activity/tables/actionTable';
import {
  actsOf,
  isState,
  findingStartUsecs,
  type Finding,
} from '../../cluster/findings/detect/finding';
import { dayOf, endUsecsOf, hashOf } from '../../cluster/series';
import type { Verdict } from '../../cluster/findings/verdict';
import { releasedHashes, hashRuleLogic } from './judgedRules';

/** Which events an audit judged, and by which rules. */
export interface JudgedEvents {
  /** The times of the log's first event, and of the first event of the stream that had lost most to expiry. */
  readonly firstUsecs: number;
  readonly expiredUsecs: number;
  /** The number of events on each day of the audited period, by days since 1970. */
  readonly events: Readonly<Record<number, number>>;
  /** The number of reviews, and a hash of them and the rules. Appending a review changes no finding. */
  readonly reviews: number;
  readonly rules: string;
}

export function countJudgedEvents(verdict: Verdict, end = verdict.facts.endUsecs): JudgedEvents {
  const { record, fromUsecs, firstUsecs, expiredUntilUsecs } = verdict.facts;
  const events: Record<number, number> = {};
  for (const { table } of record.logs)
    for (const { piece, rows } of table.parts())
      for (const time of piece.times.subarray(0, rows))
        if (time >= fromUsecs && time <= end) events[dayOf(time)] = (events[dayOf(time)] ?? 0) + 1;
  for (const time of record.redated.values())
    if (time >= fromUsecs && time <= end) events[dayOf(time)] = (events[dayOf(time)] ?? 0) + 1;
  // Subtract unreadable events, so that their day counts as changed if a later run can read them.
  for (const { event, timeUsecs = NaN, count = 1 } of verdict.facts.faults)
    if (event !== undefined && timeUsecs >= fromUsecs && timeUsecs <= end)
      events[dayOf(timeUsecs)] = (events[dayOf(timeUsecs)] ?? 0) - count;
  const reviews = verdict.rules.reviews?.length ?? 0;
  const rules = withReviews(hashRuleLogic(verdict), verdict, reviews);
  return { firstUsecs, expiredUsecs: expiredUntilUsecs, events, reviews, rules };
}

function withReviews(hash: string, { rules: { reviews = [] } }: Verdict, count: number): string {
  return hashOf([hash, ...reviews.slice(0, count).map(({ incident }) => incident)].join());
}

/**
 * Tests whether an audit of an earlier-starting log has judged all events of a finding by the same rules.
 * @param endUsecs the end of that audit's period, Unix µs
 */
export function createJudgedTest(
  verdict: Verdict,
  earlier: JudgedEvents | undefined,
  endUsecs: number,
): (finding: Finding) => boolean {
  const { facts, thresholds, isTooShort } = verdict.context;
  if (
    !earlier?.events ||
    !(facts.firstUsecs > earlier.firstUsecs || facts.expiredUntilUsecs > earlier.expiredUsecs)
  )
    return () => false;
  const hashes = [hashRuleLogic(verdict), ...releasedHashes(verdict)];
  const isAlike = hashes.some(
    (hash) => withReviews(hash, verdict, earlier.reviews) === earlier.rules,
  );
  const now = countJudgedEvents(verdict, endUsecs);
  const edge = isTooShort ? NaN : dayOf(Math.max(facts.expiredUntilUsecs, facts.fromUsecs));
  // Events have arrived late or were removed on these days. Only the first may lose some by expiry.
  const changed = Object.keys({ ...earlier.events, ...now.events })
    .map(Number)
    .filter((day) => {
      const gain = (now.events[day] ?? 0) - (earlier.events[day] ?? 0);
      return day <= edge ? gain > 0 : gain !== 0;
    });
  // The newest events were still waiting for what follows them, such as a copy on another HSM.
  const settled = endUsecs - thresholds.occasionPause - thresholds.deliveryDelay;
  // A new key that only one HSM had may have passed for a session key until a later event.
  const wasUnsure = ({ key }: ActionRow): boolean =>
    key?.created !== undefined &&
    key.kind === 'token' &&
    (key.ended?.timeUsecs ?? Infinity) > endUsecs &&
    key.marks.every(({ hsm, timeUsecs }) => timeUsecs > endUsecs || hsm === key.marks[0]?.hsm);
  return (finding) => {
    const { anchor, isOngoing, rows, question, measure } = finding;
    if (!isAlike || anchor || isOngoing === true || isState(finding)) return false;
    if (actsOf(finding).some(wasUnsure)) return false;
    // A long login lasts beyond its event.
    const last = endUsecsOf(rows) + (question === 'longer' ? (measure?.measured ?? 0) : 0);
    return (
      last <= settled &&
      !changed.some((day) => day >= dayOf(findingStartUsecs(finding)) && day <= dayOf(last))
    );
  };
}
