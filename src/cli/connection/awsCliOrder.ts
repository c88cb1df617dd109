import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { hasExportedSession } from '../../sources/cloudwatch/credentials/environmentFallback';
import {
  type AwsProfile,
  environmentRegion,
  hasKeys,
  nonEmpty,
  findProfileInUse,
  usesEnvironmentKeys,
} from '../../sources/cloudwatch/credentials/profiles';
import type { AwsConnection } from '../../sources/model/connection';

/**
 * Names the setting that the AWS CLI would follow and we do not. Scripts may rely on our order.
 * Source: botocore, `credentials.py` and `configprovider.py`.
 * @param isRegionGiven by `--region` or an ARN
 */
export async function compareWithAwsCli(connection: AwsConnection, isRegionGiven: boolean) {
  // Skip exported sessions: only signing in reveals whether one is used.
  if (hasExportedSession(connection) || (await usesEnvironmentKeys(connection.profile)))
    return undefined;
  const { name, found } = await findProfileInUse(connection.profile);
  const theirs = awsCliChoice(connection, isRegionGiven) ?? skippedWebIdentity(connection, found);
  return theirs && describeDifference(name, connection.region, theirs);
}

export function describeIgnoredKeys(profile: string, region: string): string {
  return describeDifference(profile, region, l10n.t('the keys in the environment'));
}

function describeDifference(profile: string, region: string, theirs: string): string {
  const sentence = 'Using profile "{0}" in {1}. The AWS CLI would use {2}.';
  return l10n.t(sentence, printable(profile), region, theirs);
}

function awsCliChoice({ profile, region }: AwsConnection, isRegionGiven: boolean) {
  if (profile !== undefined) {
    const theirs = environmentRegion() ?? region;
    if (isRegionGiven || theirs === region) return undefined;
    return l10n.t('{0}, the region in the environment', theirs);
  }
  if (process.env.AWS_PROFILE) return hasKeys() ? l10n.t('the keys in the environment') : undefined;
  const theirs = nonEmpty(process.env.AWS_DEFAULT_PROFILE) ?? 'default';
  return hasKeys() || theirs === 'default' ? undefined : 'AWS_DEFAULT_PROFILE';
}

/** Without `--profile`, the AWS CLI prefers a web identity to a profile's own credentials. */
function skippedWebIdentity({ profile }: AwsConnection, found: AwsProfile | undefined) {
  const variable = 'AWS_WEB_IDENTITY_TOKEN_FILE';
  const hasOwn = ['keys', 'sso', 'login', 'process'].includes(found?.signIn ?? '');
  return process.env[variable] && !profile && hasOwn && !found?.signInProfile
    ? variable
    : undefined;
}
