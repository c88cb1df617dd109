/** Requests per second, per account and region. */
interface RegionalQuota {
  readonly usual: number;
  /** Regional exceptions. */
  readonly regions: Readonly<Record<string, number>>;
}

/**
 * Quotas of the operations that read events. None is adjustable. Source: CloudWatch Logs User
 * Guide, CloudWatch Logs quotas, April 2026.
 */
const quotas: ReadonlyMap<string, RegionalQuota> = new Map([
  [
    'GetLogEvents',
    {
      usual: 25,
      regions: {
        'ap-northeast-3': 10,
        'ap-southeast-3': 10,
        'ca-west-1': 10,
        'eu-central-1': 10,
        'eu-west-1': 10,
        'eu-west-3': 30,
        'il-central-1': 10,
        'us-west-2': 10,
      },
    },
  ],
  [
    'FilterLogEvents',
    {
      usual: 10,
      regions: {
        'ap-northeast-3': 5,
        'ap-southeast-3': 5,
        'ca-west-1': 5,
        'eu-central-1': 5,
        'il-central-1': 5,
        'us-east-1': 25,
      },
    },
  ],
]);

/** Returns requests per second, or undefined if the operation is not in the table. */
export function documentedQuota(operation: string, region: string): number | undefined {
  const quota = quotas.get(operation);
  return quota && (quota.regions[region] ?? quota.usual);
}
