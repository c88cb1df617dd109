import { getOrAdd } from '../../../log/collections/maps';
import type { Clock } from '../../clock';
import type { AwsConnection } from '../../model/connection';
import { AdaptiveRate } from './adaptiveRate';

/** The rate limiters of one connection, by operation. */
export interface ApiRates {
  readonly clock: Clock;
  of(operation: string): AdaptiveRate;
  /** Spaces requests at a fixed interval, for an operation with a small quota. */
  spacing(operation: string, milliseconds: number): RequestSpacer;
  /** Switches to the limiters shared by all connections to this account and region. */
  learnAccount(id: string): void;
}

/**
 * One rate limiter per operation, account and region, which is how AWS counts quotas. Shared by the
 * whole process.
 */
export class RequestRates {
  private readonly rates = new Map<string, AdaptiveRate>();
  private readonly spacings = new Map<string, RequestSpacer>();

  constructor(readonly clock: Clock) {}

  /** Keyed by profile until the account is known. */
  for({ region, profile, endpoint }: Omit<AwsConnection, 'name'>): ApiRates {
    const destination = JSON.stringify([region, endpoint]);
    let account = JSON.stringify(['profile', profile]);
    const used = new Set<string>();
    const keyOf = (operation: string): string => `${operation} ${destination} ${account}`;
    const use = (operation: string): string => {
      used.add(operation);
      return keyOf(operation);
    };
    return {
      clock: this.clock,
      of: (operation) =>
        getOrAdd(
          this.rates,
          use(operation),
          () => new AdaptiveRate(this.clock, documentedQuota(operation, region)),
        ),
      spacing: (operation, milliseconds) =>
        getOrAdd(this.spacings, use(operation), () => new RequestSpacer(milliseconds, this.clock)),
      learnAccount: (id) => {
        if (id === account) return;
        const before = [...used].map((operation) => [operation, keyOf(operation)] as const);
        account = id;
        for (const [operation, key] of before) {
          handOver(this.rates, keyOf(operation), key);
          handOver(this.spacings, keyOf(operation), key);
        }
      },
    };
  }
}

/** Hands this connection's limiter over to the account, unless the account already has one. */
function handOver<Value>(values: Map<string, Value>, account: string, before: string): void {
  const found = values.get(before);
  if (found !== undefined && !values.has(account)) values.set(account, found);
}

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
const quotas: Readonly<Record<string, RegionalQuota>> = {
  GetLogEvents: {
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
  FilterLogEvents: {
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
};

/** Returns requests per second, or undefined if the operation is not in the table. */
function documentedQuota(operation: string, region: string): number | undefined {
  const quota = quotas[operation];
  return quota && (quota.regions[region] ?? quota.usual);
}

/** Spaces requests evenly, so that a service with a small quota never throttles. */
export class RequestSpacer {
  private nextSlotMs = -Infinity;

  /** @param milliseconds between the starts of two requests */
  constructor(
    private readonly milliseconds: number,
    private readonly clock: Clock,
  ) {}

  async acquire(signal?: AbortSignal): Promise<void> {
    const now = this.clock.nowMs();
    const turn = Math.max(now, this.nextSlotMs);
    this.nextSlotMs = turn + this.milliseconds;
    if (turn > now) await this.clock.sleep(turn - now, signal);
  }
}
