import type { Random } from './seededRandom';

/** What can go wrong with a request. */
export type Fault =
  /** `ThrottlingException`, 400. */
  | { readonly kind: 'throttling' }
  /** `InternalFailure`, 500. */
  | { readonly kind: 'internalFailure' }
  /** `ServiceUnavailableException`, 503. */
  | { readonly kind: 'serviceUnavailable' }
  /** `ExpiredTokenException`, 400. */
  | { readonly kind: 'expiredToken' }
  /** `ResourceNotFoundException`, 400, as from an endpoint that knows nothing. */
  | { readonly kind: 'notFound' }
  /** `UnrecognizedClientException`, 400: no such access key. */
  | { readonly kind: 'unrecognizedClient' }
  /**
   * `AccessDeniedException`, 400. `principal` is the ARN suffix. Default: `user/auditor`.
   * `reason` ends the message. Default: no identity-based policy allows the action.
   */
  | { readonly kind: 'accessDenied'; readonly principal?: string; readonly reason?: string }
  /** Executes the request, then disconnects without a response. */
  | { readonly kind: 'dropBeforeAnswer' }
  /** Executes the request, then disconnects halfway through the body. */
  | { readonly kind: 'dropInBody' }
  /** Delays the response, and then holds it until a promise resolves. Combines with other faults. */
  | { readonly kind: 'latency'; readonly milliseconds: number; readonly until?: Promise<unknown> }
  /** Pauses halfway through the body. */
  | { readonly kind: 'slowBody'; readonly milliseconds: number }
  /** `InvalidParameterException`, 400: the request's `nextToken` has expired. */
  | { readonly kind: 'expiredPlace' }
  /**
   * Sets the service's clock and `Date` header ahead (or behind, if negative). A signature more
   * than five minutes off gets `InvalidSignatureException`, 400.
   */
  | { readonly kind: 'clockSkew'; readonly milliseconds: number }
  /** Sets the outcome of a new query. */
  | { readonly kind: 'queryFails' | 'queryTimesOut' }
  /** Returns an empty page with a continuation token, even if there is data. */
  | { readonly kind: 'emptyPage' };

/** Which requests a fault affects. Default: all, until it is removed. */
export interface FaultScope {
  /** For example `GetLogEvents`. Default: all. */
  readonly operation?: string;
  /** The region in the signature. Default: all. */
  readonly region?: string;
  /** How many requests of the operation it lets through first. */
  readonly after?: number;
  /** How many requests it affects. */
  readonly next?: number;
  /** From 0 to 1, per request. */
  readonly probability?: number;
}

/** The faults of one request. */
export interface DrawnFaults {
  readonly latencyMs: number;
  /** What the response waits for after its latency. */
  readonly holds: readonly Promise<unknown>[];
  readonly fault: Exclude<Fault, { kind: 'latency' }> | undefined;
}

const PAGED_OPERATIONS: ReadonlySet<string> = new Set([
  'DescribeLogGroups',
  'DescribeLogStreams',
  'FilterLogEvents',
  'GetLogEvents',
  'LookupEvents',
]);

interface Rule {
  readonly fault: Fault;
  readonly scope: FaultScope;
  letThrough: number;
  left: number;
}

/** The active faults. */
export class Faults {
  private rules: Rule[] = [];
  /** How many faults have fired, so a test can prove that one did. */
  happened = 0;

  constructor(private readonly random: Random) {}

  /** Enables a fault and returns a function that disables it. */
  add(fault: Fault, scope: FaultScope = {}): () => void {
    const { after = 0, next = Infinity } = scope;
    const rule: Rule = { fault, scope, letThrough: after, left: next };
    this.rules.push(rule);
    return () => {
      this.rules = this.rules.filter((other) => other !== rule);
    };
  }

  /** Holds back the responses to later requests, and returns a function that sends them and ends the fault. */
  hold(scope?: FaultScope): () => void {
    let release = (): void => undefined;
    const until = new Promise<void>((resolve) => (release = resolve));
    const disable = this.add({ kind: 'latency', milliseconds: 0, until }, scope);
    return () => {
      disable();
      release();
    };
  }

  clear(): void {
    this.rules = [];
  }

  /**
   * Picks the faults for the next request. Latencies add up; of the rest, only the first one added
   * fires and is counted.
   * @param hasToken whether the request has a page token
   */
  draw(operation: string, hasToken: boolean, region?: string): DrawnFaults {
    let latencyMs = 0;
    const holds: Promise<unknown>[] = [];
    let fault: DrawnFaults['fault'];
    for (const rule of this.rules) {
      if (rule.fault.kind !== 'latency' && fault !== undefined) continue;
      if (rule.scope.region !== undefined && rule.scope.region !== region) continue;
      if (!this.hits(rule, operation, hasToken)) continue;
      rule.left -= 1;
      this.happened += 1;
      if (rule.fault.kind === 'latency') {
        latencyMs += rule.fault.milliseconds;
        if (rule.fault.until !== undefined) holds.push(rule.fault.until);
      } else fault = rule.fault;
    }
    this.rules = this.rules.filter(({ left }) => left > 0);
    return { latencyMs, holds, fault };
  }

  private hits(rule: Rule, operation: string, hasToken: boolean): boolean {
    const { fault, scope, left } = rule;
    if (left <= 0) return false;
    if (scope.operation !== undefined && scope.operation !== operation) return false;
    if (fault.kind === 'emptyPage' && !PAGED_OPERATIONS.has(operation)) return false;
    if (fault.kind === 'expiredPlace' && !hasToken) return false;
    if (isQueryFault(fault) && operation !== 'StartQuery') return false;
    if (rule.letThrough > 0) {
      rule.letThrough -= 1;
      return false;
    }
    return scope.probability === undefined || this.random() < scope.probability;
  }
}

function isQueryFault({ kind }: Fault): boolean {
  return kind === 'queryFails' || kind === 'queryTimesOut';
}
