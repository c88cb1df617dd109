import type { SetEndpoint } from '../sources/connections/connection';
import type { LogSource } from '../sources/logSource';

/** A connection's endpoint overrides from the environment or a profile, cached until reset. */
export class EndpointList {
  private reading: Promise<readonly SetEndpoint[]> | undefined;

  constructor(private readonly source: () => LogSource) {}

  /** Reads local files only. */
  async read(): Promise<readonly SetEndpoint[]> {
    this.reading ??= Promise.resolve(this.source().endpoints?.() ?? []);
    return this.reading;
  }

  /** Profiles can be edited while VS Code runs. */
  reset(): void {
    this.reading = undefined;
  }
}
