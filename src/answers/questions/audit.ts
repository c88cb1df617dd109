import { createHash } from 'node:crypto';
import * as l10n from '@vscode/l10n';
import {
  type CheckpointTest,
  observedByCheckpoint,
} from '../../cluster/checkpoints/checkpointTest';
import type { Fault } from '../../cluster/findings/activity/faults';
import { verdictInSteps } from '../../cluster/findings/findings';
import type { RuleSet } from '../../cluster/findings/rules/rule';
import { narrowed, type Verdict, type VerdictScope } from '../../cluster/findings/verdict';
import { hasKmsUser } from '../../cluster/names/keyStorePairs';
import { TextBytes } from '../../log/scan/logBytes';
import type { Search } from '../../log/search/search';
import { atOnce, type Steps } from '../../log/slices';
import { Kind } from '../../log/table/eventTable';
import { rawPart } from '../../log/table/logPart';
import type { GroupSafety } from '../../sources/clusterHealth/groupSafety';
import { EventBatch } from '../input/eventBatch';
import { strayFaults } from '../input/eventTraces';
import type { LogSet } from '../logSet';
import type { NamedLog } from '../namedLog';
import { faultOf } from '../note';
import { differingCopiesOf, sameLogsOf } from './differingCopies';
import { whyNoEvents } from './events';
import { FoundInRecord } from './foundInRecord';
import { observedSafety } from './logSafety';
import { withLookedUpCalls } from './lookedUpCalls';
import { maskedValues } from './maskedValues';
import { unaskedRules } from './unaskedRules';

export interface AuditOptions extends VerdictScope {
  /** Keeps only the findings that involve a matching event. The rules still see all events. */
  readonly where?: Search | undefined;
  /** The comparison of these logs with a checkpoint. */
  readonly checkpoint?: CheckpointTest | undefined;
  /** What is known of the log group that the logs were fetched from. */
  readonly safety?: GroupSafety | undefined;
}

/** Why the record of these logs is empty although they have events. */
export function whyNoRecord(logs: readonly Pick<NamedLog, 'log'>[]): string {
  const tables = logs.map(({ log }) => log.table).filter(({ length }) => length > 0);
  return tables.length > 0 && tables.every((table) => table.kind(0) === Kind.certificate)
    ? l10n.t('These logs have only certificate storage events. Add the logs of the cluster’s HSMs.')
    : l10n.t('No event has a time. Get the log with its Time lines.');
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
  const record = withLookedUpCalls(yield* set.record(), safety);
  const compared =
    checkpoint === undefined ? [] : [observedByCheckpoint(checkpoint, createHash('sha256'))];
  const isSome = isPart || set.isPart;
  const kept = safety === undefined ? [] : [observedSafety(safety, record, isSome, period.from)];
  const copied: readonly Fault[] = safety?.clusterCalls.mayBeCopy ? [{ kind: 'copied-group' }] : [];
  const scope = {
    readAt: set.readAt,
    ...period,
    isPart: isSome,
    faults: [...(yield* faultsOf(set)), ...copied],
    observed: [...compared, ...kept, ...(safety ? [] : [unaskedRules(record)]), ...observed],
  };
  const verdict = yield* verdictInSteps(record, rules, scope);
  return yield* verdictWhere(set, verdict, where);
}

/** The faults that were found in reading some logs. The replay adds those of single events. */
export function* faultsOf(set: LogSet): Steps<readonly Fault[]> {
  const lists = new Set(set.logs.map(({ input }) => input?.faults ?? []));
  // A log that the editor has indexed has no `input`, so its stray text is looked for here.
  const strays = set.logs.flatMap(({ input, log, name: stream, fileName: file, arn, days }) => {
    if (input !== undefined) return [];
    const part = rawPart(log, new TextBytes(log.content), log.content.length, { record: 0 });
    const found = strayFaults(new EventBatch(part, { stream, file }), arn !== undefined);
    return found.flatMap((one) => days?.map((time) => ({ ...one, time })) ?? one);
  });
  const noted = (yield* set.recordNotes()).flatMap((note) => faultOf(note) ?? []);
  const copies = [...sameLogsOf(set), ...(yield* differingCopiesOf(set))];
  return [...lists, strays, noted, maskedValues(set), copies].flat();
}

/** Keeps the findings that involve a matching event, without applying the rules again. */
export function* verdictWhere(
  set: LogSet,
  verdict: Verdict,
  where: Search | undefined,
): Steps<Verdict> {
  if (where === undefined) return verdict;
  const found = new FoundInRecord(set, yield* set.record(), where);
  const isUnmatched = (yield* whyNoEvents(set, where)) !== undefined;
  return { ...narrowed(verdict, (event) => found.has(event)), isUnmatched };
}

/** Asks AWS about the log group among the logs; undefined if they are all files. */
export async function safetyOf(set: LogSet): Promise<GroupSafety | undefined> {
  const { input } = set.logs.find((log) => log.input?.safety !== undefined) ?? {};
  return input?.safety?.(atOnce(hasKeyStore(set)));
}

/** Whether AWS KMS works in the cluster, so that CloudTrail is worth asking about its keys. */
export function* hasKeyStore(set: LogSet): Steps<boolean> {
  return set.refusal === undefined && hasKmsUser(yield* set.record());
}
