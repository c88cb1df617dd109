import { logGroupMissing } from './serviceError';
import type { LogGroup, LogStore } from './store';

/** The simulated account and region, used in ARNs. */
export interface Account {
  readonly partition: string;
  readonly region: string;
  readonly accountId: string;
}

/** Without the trailing `:*` that some responses add. */
export function logGroupArn(account: Account, logGroup: string): string {
  return `arn:${account.partition}:logs:${account.region}:${account.accountId}:log-group:${logGroup}`;
}

export function logStreamArn(account: Account, logGroup: string, logStream: string): string {
  return `${logGroupArn(account, logGroup)}:log-stream:${logStream}`;
}

/** The account of a log group, which may be a linked one. */
export function ownerOf(account: Account, { accountId }: LogGroup): Account {
  return accountId === undefined ? account : { ...account, accountId };
}

/**
 * Resolves a `logGroupIdentifier`: a name, or an ARN without `:*`. Linked accounts require the ARN.
 * Throws `ResourceNotFoundException`.
 */
export function resolveLogGroup(
  { account, store }: { readonly account: Account; readonly store: LogStore },
  identifier: string,
): LogGroup {
  const arn = identifier.startsWith('arn:') ? identifier : logGroupArn(account, identifier);
  const group = [...store.groups].find(
    (one) => logGroupArn(ownerOf(account, one), one.name) === arn,
  );
  if (group === undefined) throw logGroupMissing();
  return group;
}
