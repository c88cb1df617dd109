import { readHealth, type ClusterHealth } from '../../sources/clusterHealth/healthReading';
import type { HealthSource } from '../../sources/model/healthSource';
import type { Cluster } from '../../sources/model/logGroup';
import { minuteMs } from '../../log/time/units';

/** Older health is reloaded when its node is expanded. */
const freshMs = 5 * minuteMs;

/** A cluster's health, read on first use and cached until reset. */
export class HealthList {
  private abort = new AbortController();
  private reading: Promise<ClusterHealth> | undefined;
  last: ClusterHealth | undefined;

  constructor(
    readonly source: () => Promise<HealthSource>,
    private readonly cluster: Cluster,
  ) {}

  /** @returns undefined if reset in the meantime */
  async read(): Promise<ClusterHealth | undefined> {
    const { signal } = this.abort;
    this.reading ??= this.source().then((health) => readHealth(health, this.cluster, signal));
    try {
      const health = await this.reading;
      if (signal.aborted) return undefined;
      this.last = health;
      return health;
    } catch (error) {
      if (signal.aborted) return undefined;
      this.reading = undefined;
      throw error;
    }
  }

  /** Resets if the cache is stale, and returns whether it did. */
  async expire(): Promise<boolean> {
    const { last } = this;
    if (last === undefined) return false;
    const now = (await this.source()).nowMs();
    if (last !== this.last || now - last.nowMs < freshMs) return false;
    this.reset();
    return true;
  }

  /** Clears the cache and aborts a pending read. */
  reset(): void {
    this.abort.abort();
    this.abort = new AbortController();
    this.reading = undefined;
    this.last = undefined;
  }
}
