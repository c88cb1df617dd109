import { quoted } from '../../../log/text/printable';

/** One attempt at a request. Nothing else about a request is ever logged. */
export interface RequestAttempt {
  readonly service: string;
  readonly operation: string;
  readonly region: string;
  /** Counts the SDK's attempts, from 1. */
  readonly attempt: number;
  readonly durationMs: number;
  readonly status?: number | undefined;
  /** The error's name or code. Its message may quote the request. */
  readonly error?: string | undefined;
  readonly requestId?: string | undefined;
  readonly items?: number | undefined;
}

interface CredentialSource {
  readonly source: string;
  readonly profile?: string | undefined;
  /** How many roles are assumed with those credentials. */
  readonly roles?: number;
}

/**
 * Writes a line for each request to AWS. People paste these into bug reports, so the fields are fixed.
 * The SDK's own logger would print the content of requests.
 */
export class RequestLog {
  /** The latest line about the credentials of each profile. */
  private readonly sources = new Map<string | undefined, string>();

  constructor(private readonly write: (line: string) => void) {}

  request(one: RequestAttempt): void {
    const { service, operation, region, attempt, status, error, requestId, items } = one;
    const duration = `${Math.round(one.durationMs)}ms`;
    const fields = {
      service,
      operation,
      region,
      attempt,
      duration,
      status,
      error,
      requestId,
      items,
    };
    this.write(`request ${formatFields(fields)}`);
  }

  /** Writes a source only if it has changed, because each service's client looks it up again. */
  credentials({ source, profile, roles }: CredentialSource): void {
    const name = profile === undefined ? '' : ` profile=${quoted(profile)}`;
    const line = `credentials ${formatFields({ source, roles })}${name}`;
    if (this.sources.get(profile) !== line) this.write(line);
    this.sources.set(profile, line);
  }

  /** For a log that was turned on after the sign-in. */
  repeatCredentials(): void {
    for (const line of this.sources.values()) this.write(line);
  }
}

/** A server chooses the error's name and the request id, so anything but a short word becomes `?`. */
function formatFields(fields: Readonly<Record<string, string | number | undefined>>): string {
  return Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${/^[\w.-]{1,64}$/.test(String(value)) ? value : '?'}`)
    .join(' ');
}
