import type { Clock } from '../../clock';
import type { AwsConnection } from '../../connections/connection';
import { AdaptiveRate } from './adaptiveRate';
import { documentedQuota } from './documentedQuotas';
import { Spacing } from './spacing';

/** The rate limiters of one connection, by operation. */
export interface ApiRates {
  of(operation: string): AdaptiveRate;
  /** Spaces requests at a fixed interval, for an operation with a small quota. */
  apart(operation: string, milliseconds: number): Spacing;
  /** Switches to the limiters shared by all connections to this account and region. */
  learnAccount(id: string): void;
}

/**
 * One rate limiter per operation, account and region, which is how AWS counts quotas. Shared by the
 * whole process.
 */
export class RequestRates {
  private readonly rates = new Map<string, AdaptiveRate>();
  private readonly spacings = new Map<string, Spacing>();

  constructor(private readonly clock: Clock) {}

  /** Keyed by profile until the account is known. */
  for({ region, profile, endpoint }: Omit<AwsConnection, 'name'>): ApiRates {
    const place = JSON.stringify([region, endpoint]);
    let account = JSON.stringify(['profile', profile]);
    const used = new Set<string>();
    const keyOf = (operation: string): string => `${operation} ${place} ${account}`;
    const use = (operation: string): string => {
      used.add(operation);
      return keyOf(operation);
    };
    return {
      of: (operation) =>
        shared(
          this.rates,
          use(operation),
          () => new AdaptiveRate(this.clock, documentedQuota(operation, region)),
        ),
      apart: (operation, milliseconds) =>
        shared(this.spacings, use(operation), () => new Spacing(milliseconds, this.clock)),
      learnAccount: (id) => {
        if (id === account) return;
        const before = [...used].map((operation) => [operation, keyOf(operation)] as const);
        account = id;
        for (const [operation, key] of before) {
          begin(this.rates, keyOf(operation), key);
          begin(this.spacings, keyOf(operation), key);
        }
      },
    };
  }
}

function shared<Value>(values: Map<string, Value>, key: string, make: () => Value): Value {
  const value = values.get(key) ?? make();
  values.set(key, value);
  return value;
}

/** Hands this connection's limiter over to the account, unless the account already has one. */
function begin<Value>(values: Map<string, Value>, account: string, before: string): void {
  const found = values.get(before);
  if (found !== undefined && !values.has(account)) values.set(account, found);
}
