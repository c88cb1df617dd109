import * as l10n from '@vscode/l10n';
import { quoted } from '../../log/text/printable';
import { type LogGroupArn, parseLogGroupArn } from '../../sources/model/arn';
import { defaultLogGroupPrefix } from '../../sources/model/connection';
import { isLogGroupPrefix, isRegion } from '../../sources/connections/connectionCheck';
import type { Cluster } from '../../sources/model/logGroup';
import { type CommandArgs, stringValue } from '../command';

/** Resolves a log group name, a log group ARN or a cluster id. */
export function parseGroupOperand(name: string): Cluster {
  const parsed = parseLogGroupArn(name);
  const logGroup =
    parsed?.logGroup ?? (/^cluster-[^/]+$/.test(name) ? defaultLogGroupPrefix + name : name);
  return { logGroup, name: logGroup.slice(logGroup.lastIndexOf('/') + 1), arn: parsed?.arn };
}

export function arnsAmong(groups: readonly string[]): readonly LogGroupArn[] {
  return groups.flatMap((name) => parseLogGroupArn(name) ?? []);
}

export function validateGroups(args: CommandArgs, most = 1): string | undefined {
  const { operands } = args;
  if (operands.length === 0) return l10n.t('specify a log group');
  if (operands.length > most) {
    return most === 1
      ? l10n.t('it takes one log group, not also {0}', quoted(operands[1] ?? ''))
      : l10n.t('it takes {0} log groups at most, not {1}', most, operands.length);
  }
  const odd = operands.find((name) => !isGroupName(name));
  if (odd !== undefined) {
    return l10n.t(
      '{0} is not a log group: use its name, its ARN or the id of a cluster',
      quoted(odd, 200),
    );
  }
  return findArnConflict(arnsAmong(operands), stringValue(args, 'region'));
}

function isGroupName(name: string): boolean {
  const parsed = parseLogGroupArn(name);
  return isLogGroupPrefix(parseGroupOperand(name).logGroup) && (!parsed || isRegion(parsed.region));
}

/** @param region the value of `--region` */
function findArnConflict(
  arns: readonly LogGroupArn[],
  region: string | undefined,
): string | undefined {
  const [first] = arns;
  if (first === undefined) return undefined;
  const elsewhere = arns.find((one) => one.region !== (region ?? first.region));
  if (elsewhere !== undefined) {
    return region === undefined
      ? l10n.t(
          'the ARNs name two regions, {0} and {1}: run the command once for each',
          first.region,
          elsewhere.region,
        )
      : l10n.t(
          'the ARN names region {0}, but --region is {1}: remove --region, or correct the ARN',
          elsewhere.region,
          region,
        );
  }
  const twice = arns.find(({ logGroup, arn }) =>
    arns.some((other) => other.logGroup === logGroup && other.arn !== arn),
  );
  return (
    twice &&
    l10n.t('the ARNs name {0} in two accounts: run the command once for each', twice.logGroup)
  );
}
