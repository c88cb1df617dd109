/** HSMs that are in service, but of which the log has nothing. Only AWS's lists of HSMs and streams reveal them. */
import * as l10n from '@vscode/l10n';
import { memoize } from '../../../../log/collections/maps';
import type { Steps } from '../../../../log/collections/slices';
import { formatInteger } from '../../../../log/text/quantities';
import { dayUsecs } from '../../../../log/time/units';
import { formatHsmNames, formatLength, joinSentences } from '../../../phrases';
import type { AuditContext } from '../../activity/auditContext';
import { countMissedLogins } from '../../activity/missedLogins';
import type { RecordFacts } from '../../activity/recordFacts';
import { formatDoer, nameHsm } from '../../activity/wording';
import type { ObservationGroup, SourceCheck } from '../observations';
import { findHsmSilences } from './silentHsms';

/** An HSM's log stream in which CloudWatch has no event. */
export interface EmptyStream {
  readonly hsm: string;
  readonly createdUsecs: number;
  /** Its last event as AWS lists it, or else its creation. */
  readonly lastUsecs: number;
  /** CloudWatch would still have any event from this time on. */
  readonly emptyFromUsecs: number;
}

/** What is known of the streams of a log group that was read in full. */
export interface GroupStreams {
  readonly readAtUsecs: number;
  readonly empty: readonly EmptyStream[];
  /** The names of all streams; undefined if they could not be listed, or some were left out. */
  readonly names: ReadonlySet<string> | undefined;
  /** Why there is no list of HSMs, in printable sentences. */
  readonly listFailure?: string | undefined;
}

/** A younger stream may be that of an HSM which clients have not found yet. */
const minStreamAgeUsecs = 2 * dayUsecs;

interface Silence extends EmptyStream {
  readonly logins: number;
}

/** Reports the silence of an HSM whose events have all expired, or that never logged one. */
export function* observeEmptyStreams(
  streams: GroupStreams,
  context: AuditContext,
): Steps<SourceCheck> {
  const rules = ['hsm-silent'];
  if (context.rule('hsm-silent') === undefined) return { rules };
  const silences = yield* findSilences(streams, context);
  const { hsmList, record } = context.facts;
  if (hsmList === undefined) {
    const reason = explainUntested(silences, streams.listFailure);
    return { rules, notTested: [{ rule: 'hsm-silent', reason }] };
  }
  // An HSM may have begun to log since the streams were listed.
  const streamless = hsmList.inService.filter(
    (id) => streams.names?.has(id) === false && !record.hsms.some(({ name }) => name === id),
  );
  const groups = () => silences.map((one) => reportSilence(one, context.facts));
  return { rules, groups, notes: noteStreamless(streamless) };
}

/** Leaves out the HSMs that are known not to be in service. */
function* findSilences(
  { empty, readAtUsecs }: GroupStreams,
  context: AuditContext,
): Steps<readonly Silence[]> {
  const { hsmList, firstUsecs } = context.facts;
  const old = empty.filter(
    ({ hsm, createdUsecs }) =>
      readAtUsecs - createdUsecs > minStreamAgeUsecs && hsmList?.inService.includes(hsm) !== false,
  );
  if (old.length === 0) return [];
  // A cache or a file may have the last events of such an HSM, and its silence is then reported from those.
  const reported = (yield* context.shared(findHsmSilences)).filter(({ isOpen }) => isOpen);
  // A cluster may have thousands of ended streams, and all have missed the same logins.
  const countSince = memoize((fromUsecs: number) => ({
    logins: countMissedLogins(fromUsecs, Infinity, context),
  }));
  const silences: Silence[] = [];
  for (const stream of old) {
    if (reported.some(({ hsm }) => hsm === stream.hsm)) continue;
    const { logins } = countSince(Math.max(stream.emptyFromUsecs, firstUsecs - dayUsecs));
    if (logins !== undefined) silences.push({ ...stream, logins });
    yield;
  }
  return silences;
}

function reportSilence(
  { hsm, lastUsecs, emptyFromUsecs, logins }: Silence,
  { firstUsecs, endUsecs }: RecordFacts,
): ObservationGroup {
  const name = formatDoer(nameHsm(hsm), true);
  const fromUsecs = Math.max(emptyFromUsecs, firstUsecs);
  return {
    rule: 'hsm-silent',
    // `fromUsecs` moves as events expire, so a review is compared with the stream's last event.
    members: [{ subject: hsm, hsm, sinceUsecs: lastUsecs }],
    sure: 'recorded',
    ongoingFromUsecs: fromUsecs,
    describe: () => ({
      headline: l10n.t(
        '{0} has been silent for at least {1}',
        name,
        formatLength(endUsecs - fromUsecs),
      ),
      sentence: l10n.t('{0} is in service, but its log stream has no events.', name),
      guidance: { innocent: l10n.t('An HSM that no client is configured to use.') },
    }),
    why: l10n.t(
      'The other HSMs logged {0} logins in that time, and CloudHSM lists this one in the cluster.',
      formatInteger(logins),
    ),
  };
}

/** Empty if the list of HSMs would have changed nothing. */
function explainUntested(silences: readonly Silence[], listFailure: string | undefined): string {
  if (silences.length === 0) return '';
  const sentence =
    silences.length === 1
      ? 'The log stream of {0} has no events, and it is not known whether that HSM is still in service.'
      : 'The log streams of {0} have no events, and it is not known whether those HSMs are still in service.';
  const names = formatHsmNames(silences.map(({ hsm }) => hsm));
  return joinSentences(l10n.t(sentence, names), listFailure);
}

function noteStreamless(hsms: readonly string[]): readonly string[] {
  if (hsms.length === 0) return [];
  const sentence =
    hsms.length === 1
      ? 'CloudHSM lists {0}, which has no log stream and was not audited. The HSM may be new, or its stream may have been deleted.'
      : 'CloudHSM lists {0}, which have no log streams and were not audited. The HSMs may be new, or their streams may have been deleted.';
  return [l10n.t(sentence, formatHsmNames(hsms))];
}
