import * as l10n from '@vscode/l10n';
import { formatUtc } from '../../log/time/moments';
import { type MsRange, msToUsecs } from '../../log/time/units';
import { accountOf, logGroupArnOf } from '../model/arn';
import { mergeRanges } from '../model/timeRange';
import {
  type CallPart,
  callParts,
  type CallResult,
  type Calls,
  hasFailed,
  settleCoverage,
  type LookedUpCall,
  uniteCalls,
} from './callResult';
import type { GroupSafety } from './groupSafety';

/** What is known of each part of a log group's safety, and when AWS last answered for it. Unix ms. */
type KeptParts = {
  -readonly [Name in 'settings' | 'streams' | CallPart]?: {
    readonly value: NonNullable<GroupSafety[Name]>['value'];
    readonly answeredAtMs?: number | undefined;
    /** For calls: the times that look-ups have covered for good. */
    readonly covered?: readonly MsRange[];
  };
};

/**
 * Remembers what AWS has said of one log group, so that neither a failed reading nor a slow one takes an incident away.
 * A turn is a number that grows with time.
 */
export class KeptGroup {
  private readonly parts: KeptParts = {};
  private mayBeCopy = false;
  /** Of the readings that have ended, the one that began last. */
  private newest: { readonly begun: number; readonly answer: GroupSafety } | undefined;
  /** The turn at which calls were last taken. */
  private changed = 0;

  constructor(private readonly logGroupArn: string) {}

  /** Remembers a reading, given with its turns, and returns it with what it lacks of the other readings. */
  merge(given: GroupSafety, begun: number, ended: number): GroupSafety {
    let answer = isFromElsewhere(given, this.logGroupArn) ? discardParts(given) : given;
    if (this.newest && this.newest.begun > begun) answer = withNewer(answer, this.newest.answer);
    else this.newest = { begun, answer };
    const merged = { ...answer, ...this.mergeSettings(answer) };
    // The streams show whose calls they are. Calls that arrived during the reading may be newer than its look-ups.
    const mayReplace = answer.streams.unread === undefined && this.changed < begun;
    for (const name of callParts) {
      // A reading for a part of the log may not have asked for the creations of KMS keys.
      const isWhole = name !== 'keyStore' || answer.hasKeyCreations === true;
      merged[name] = this.mergeCalls(name, answer[name], answer.readAtMs, mayReplace && isWhole);
    }
    this.changed = ended;
    // A failed reading does not check whether the log group is a copy.
    if (!hasFailed(answer.clusterCalls)) this.mayBeCopy = answer.clusterCalls.mayBeCopy === true;
    if (this.mayBeCopy) merged.clusterCalls = { ...merged.clusterCalls, mayBeCopy: true };
    return merged;
  }

  /** Remembers calls on HSMs and backups. They cover no time. */
  addCalls(calls: readonly LookedUpCall[], turn: number): void {
    const kept = this.parts.clusterCalls;
    this.parts.clusterCalls = { ...kept, value: uniteCalls(calls, kept?.value ?? []) };
    this.changed = turn;
  }

  private mergeSettings(answer: GroupSafety): Pick<GroupSafety, 'settings' | 'streams'> {
    const { parts } = this;
    const { readAtMs: answeredAtMs } = answer;
    let { settings, streams } = answer;
    // Without its streams, a log group that is not listed may only be in another account.
    const unread = settings.unread ?? (settings.value === undefined ? streams.unread : undefined);
    if (unread === undefined) parts.settings = { value: settings.value, answeredAtMs };
    else if (parts.settings) settings = withKept({ ...settings, unread }, parts.settings);
    if (streams.unread === undefined) parts.streams = { value: streams.value, answeredAtMs };
    else if (parts.streams) streams = withKept(streams, parts.streams);
    return { settings, streams };
  }

  private mergeCalls(name: CallPart, calls: Calls, readAtMs: number, mayReplace: boolean): Calls {
    const earlier = mayReplace && calls.unread === undefined ? undefined : this.parts[name];
    const value = earlier ? uniteCalls(calls.value, earlier.value) : calls.value;
    const covered = mergeRanges([...(calls.covered ?? []), ...(earlier?.covered ?? [])]);
    const kept = {
      value,
      answeredAtMs: calls.hasTrailFailed ? earlier?.answeredAtMs : readAtMs,
      covered: settleCoverage(covered, readAtMs),
    };
    this.parts[name] = kept;
    return { ...(calls.hasTrailFailed ? withKept(calls, kept) : calls), value, covered };
  }
}

/** Replaces the parts of a slow reading with those that a later one has already read. No call is lost. */
function withNewer(slow: GroupSafety, newer: GroupSafety): GroupSafety {
  const merged = { ...slow, readAtMs: newer.readAtMs };
  if (newer.settings.unread === undefined) merged.settings = newer.settings;
  if (newer.streams.unread === undefined) merged.streams = newer.streams;
  for (const name of callParts) {
    const calls = newer[name];
    if (!hasFailed(calls))
      merged[name] = { ...calls, value: uniteCalls(calls.value, slow[name].value) };
  }
  return merged;
}

/** Whether the connection now leads to another account or region than that of a log group. */
function isFromElsewhere(answer: GroupSafety, logGroupArn: string): boolean {
  const listedArn = answer.streams.value[0]?.arn;
  if (listedArn !== undefined) return logGroupArnOf(listedArn) !== logGroupArn;
  const calls = callParts.flatMap((name) => answer[name].value);
  // A caller of the type AWSAccount is in another account than the one that recorded the call.
  const ownCalls = calls.filter(({ identity }) => identity.type !== 'AWSAccount');
  const accounts = ownCalls.flatMap(({ identity }) => identity.account ?? []);
  return accounts.length > 0 && !accounts.includes(accountOf(logGroupArn) ?? '');
}

function discardParts(answer: GroupSafety): GroupSafety {
  const unread = l10n.t(
    'The connection now leads to another account or region than these events are from. Reload the events.',
  );
  const calls = { value: [], unread, hasTrailFailed: true } as const;
  return {
    ...answer,
    ...Object.fromEntries(callParts.map((name) => [name, calls])),
    settings: { value: undefined, unread },
    streams: { value: [], unread },
    listHsms: () => Promise.resolve({ listFailure: unread }),
  };
}

/** Gives a part that has failed its kept value, and says how old that is. */
function withKept<Value>(
  failed: CallResult<Value>,
  { value, answeredAtMs }: { readonly value: Value; readonly answeredAtMs?: number | undefined },
): CallResult<Value> {
  if (answeredAtMs === undefined) return { ...failed, value };
  const time = formatUtc(msToUsecs(answeredAtMs)).slice(0, 16);
  const unread = l10n.t('{0} Changes after {1} UTC may be missing.', failed.unread ?? '', time);
  return { ...failed, value, unread };
}
