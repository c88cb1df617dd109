import type { StartLiveTailResponseStream } from '@aws-sdk/client-cloudwatch-logs';
import * as l10n from '@vscode/l10n';
import type { AwsConnection } from '../model/connection';
import { HumanError } from '../humanError';
import type { LiveEvent, LiveUpdate } from '../model/logSource';
import { isLogsEndpoint } from './calls/serviceConnection';
import { awsCauseOf, awsErrorOf, namesKmsKey, proxyErrorNames } from './errors/awsErrorKind';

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
  if (cause.code === 'ENOTFOUND') {
    return unavailable(
      l10n.t(
        'The host for Live Tail cannot be found from here. In a VPC it needs its own endpoint: {0}.',
        'stream-logs',
      ),
      error.cause,
    );
  }
  if (error.nature === 'passing' || error.nature === 'signIn') return error;
  const isOfProxy = Object.values<string>(proxyErrorNames).includes(cause.name);
  if (isOfProxy || namesKmsKey(cause)) return unavailable(error.message, error.cause);
  const sentence =
    cause.name === 'AccessDeniedException'
      ? l10n.t('The credentials in use do not allow logs:StartLiveTail.')
      : l10n.t('There is no Live Tail for this log group at this endpoint.');
  return unavailable(sentence, error.cause);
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
