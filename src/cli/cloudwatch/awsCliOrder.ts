import * as l10n from '@vscode/l10n';
import { environmentRegion, hasKeys, nonEmpty } from '../../sources/cloudwatch/profiles';
import type { AwsConnection } from '../../sources/connections/connection';

/**
 * Names the setting that the AWS CLI would follow and we do not. Scripts may rely on our order.
 * Source: botocore, `credentials.py` and `configprovider.py`.
 * @param isRegionGiven by `--region` or an ARN
 */
export function awsCliChoice({ profile, region }: AwsConnection, isRegionGiven: boolean) {
  if (profile !== undefined) {
    const theirs = environmentRegion() ?? region;
    if (isRegionGiven || theirs === region) return undefined;
    return l10n.t('{0}, the region in the environment', theirs);
  }
  if (process.env.AWS_PROFILE) return hasKeys() ? l10n.t('the keys in the environment') : undefined;
  const theirs = nonEmpty(process.env.AWS_DEFAULT_PROFILE) ?? 'default';
  return hasKeys() || theirs === 'default' ? undefined : 'AWS_DEFAULT_PROFILE';
}
