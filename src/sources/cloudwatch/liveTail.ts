import type { StartLiveTailResponseStream } from '@aws-sdk/client-cloudwatch-logs';
import * as l10n from '@vscode/l10n';
import type { AwsConnection } from '../model/connection';
import { describePolicyRefusal, HumanError } from '../humanError';
import type { LiveEvent, LiveUpdate } from '../model/logSource';
import { isLogsEndpoint } from './calls/serviceConnection';
import { awsCauseOf, awsErrorOf, namesKmsKey } from './errors/awsErrorKind';

/** Regions of the partitions without live tail. Source: CloudWatch Logs User Guide, Live Tail. */
const withoutLiveTail = /^(?:cn|us-gov)-/;

/** Returns an error if the region is known to have no live tail. */
export function checkLiveTailRegion({ region, endpoint }: AwsConnection): HumanError | undefined {
  if ((endpoint !== undefined && !isLogsEndpoint(endpoint)) || !withoutLiveTail.test(region))
    return undefined;
  return unavailable(l10n.t('CloudWatch Logs has no Live Tail in region {0}.', region), undefined);
}

/**
 * Explains why a session did not start: the endpoint lacks the operation, a policy denies it, the
 * log class does not support it, or the network cannot reach the live tail host.
 */
export function explainLiveTailRefusal(error: unknown): unknown {
  if (!(error instanceof HumanError)) return error;
  const cause = awsCauseOf(error);
  if (cause.signInCall !== undefined) return error;
  // Only for Live Tail's own host. If a proxy or a custom endpoint was not found, the usual message applies.
  if (cause.hostname?.startsWith('stream-logs') === true) {
    const message = l10n.t(
      'The host for Live Tail, {0}, cannot be found from here ({1}). Check the DNS. In a VPC, Live Tail needs its own endpoint: stream-logs.',
      cause.hostname,
      cause.code ?? '',
    );
    const nature = cause.code === 'EAI_AGAIN' ? 'passing' : 'unavailable';
    return new HumanError(message, undefined, { nature, cause: error.cause });
  }
  if (error.nature === 'passing' || error.nature === 'signIn') return error;
  const isUnanswered = cause.liveTailHost !== undefined;
  if (isUnanswered || namesKmsKey(cause)) return unavailable(error.message, error.cause);
  const sentence =
    cause.name === 'AccessDeniedException'
      ? l10n.t('The credentials in use do not allow logs:StartLiveTail.')
      : l10n.t('There is no Live Tail for this log group at this endpoint.');
  return unavailable(describePolicyRefusal(error) ?? sentence, error.cause);
}

function unavailable(message: string, cause: unknown): HumanError {
  return new HumanError(message, undefined, { nature: 'unavailable', cause });
}

/**
 * Yields updates until the service ends the session, after three hours.
 * @throws the SDK's error if the stream breaks
 */
export async function* liveUpdates(
  stream: AsyncIterable<StartLiveTailResponseStream> | undefined,
): AsyncGenerator<LiveUpdate> {
  try {
    for await (const { sessionStart, sessionUpdate } of stream ?? []) {
      if (sessionStart !== undefined) yield { events: [], isSampled: false };
      if (sessionUpdate === undefined) continue;
      yield {
        events: (sessionUpdate.sessionResults ?? []).map(
          ({ logStreamName = '', timestamp = 0, message = '' }): LiveEvent => ({
            streamName: logStreamName,
            event: { timestamp, message },
          }),
        ),
        isSampled: sessionUpdate.sessionMetadata?.sampled ?? false,
      };
    }
  } catch (error) {
    if (awsErrorOf(error).name !== 'SessionTimeoutException') throw error;
  }
}
