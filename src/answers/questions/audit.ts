import { createHash } from 'node:crypto';
import {
  type CheckpointTest,
  observedByCheckpoint,
} from '../../cluster/checkpoints/checkpointTest';
import { verdictInSteps } from '../../cluster/findings/findings';
import type { RuleSet } from '../../cluster/findings/rule';
import { narrowed, type Verdict, type VerdictScope } from '../../cluster/findings/verdict';
import type { Search } from '../../log/search/search';
import type { Steps } from '../../log/slices';
import type { GroupSafety } from '../../sources/clusterHealth/groupSafety';
import type { LogSet } from '../logSet';
import { FoundInRecord } from './foundInRecord';
import { observedSafety } from './logSafety';

export interface AuditOptions extends VerdictScope {
  /** Keeps only what rests on matching events. The rules still see all events. */
  readonly where?: Search | undefined;
  /** The comparison of these logs with a checkpoint. */
  readonly checkpoint?: CheckpointTest | undefined;
  /** What is known of the log group that the logs were fetched from. */
  readonly safety?: GroupSafety | undefined;
}

/**
 * Applies rules to the logs of a cluster. This is the only way to a verdict.
 * @throws HumanError if the logs are not those of one cluster
 */
export function* verdictOf(
  set: LogSet,
  rules: RuleSet,
  { where, isPart = false, checkpoint, safety, observed = [], ...period }: AuditOptions = {},
): Steps<Verdict> {
  const record = yield* set.record();
  const compared =
    checkpoint === undefined ? [] : [observedByCheckpoint(checkpoint, createHash('sha256'))];
  const isSome = isPart || set.isPart;
  const kept = safety === undefined ? [] : [observedSafety(safety, record, isSome)];
  const scope = { ...period, isPart: isSome, observed: [...compared, ...kept, ...observed] };
  return yield* verdictWhere(set, yield* verdictInSteps(record, rules, scope), where);
}

/** Narrows the verdict on a set to what rests on matching events, without applying the rules again. */
export function* verdictWhere(
  set: LogSet,
  verdict: Verdict,
  where: Search | undefined,
): Steps<Verdict> {
  if (where === undefined) return verdict;
  const found = new FoundInRecord(set, yield* set.record(), where);
  return narrowed(verdict, (event) => found.has(event));
}

/** Asks AWS about the log group among the logs; undefined if they are all files. */
export async function safetyOf({ logs }: LogSet): Promise<GroupSafety | undefined> {
  return logs.find(({ input }) => input?.safety !== undefined)?.input?.safety?.();
}
