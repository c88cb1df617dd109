/** ARNs are derived from those the service returns, so the partition is always right. */

/** Strips the `:*` that the service appends to some log group ARNs. */
export function withoutWildcard(arn: string): string {
  return arn.endsWith(':*') ? arn.slice(0, -2) : arn;
}

export function logStreamArn(logGroupArn: string, stream: string): string {
  return `${withoutWildcard(logGroupArn)}:log-stream:${stream}`;
}

/** Returns the account ID, or undefined if the text is not an ARN. */
export function accountOf(arn: string): string | undefined {
  return /^arn:[\w-]+:\w+:[\w-]*:(\d+):/.exec(arn)?.[1];
}
