import { type ClusterFacts, clusterId, type HealthSource } from '../../sources/model/healthSource';
import { asHumanError, type HumanError } from '../../sources/humanError';
import { collectPages } from '../../sources/model/listPage';
import type { Cluster } from '../../sources/model/logGroup';

/**
 * A connection's clusters according to the CloudHSM API, cached until reset. This needs a separate
 * permission, so the tree works without it.
 */
export class ClusterFactsList {
  private abort = new AbortController();
  private reading: Promise<boolean> | undefined;
  /** All clusters in the account and region; undefined until read successfully. */
  all: readonly ClusterFacts[] | undefined;
  error: HumanError | undefined;

  /** @param open returns undefined if the source only has logs */
  constructor(
    private readonly open: () => Promise<HealthSource> | undefined,
    private readonly logError: (error: unknown) => void,
  ) {}

  /** A log group's cluster; undefined if it is unknown or deleted. */
  of(cluster: Pick<Cluster, 'logGroup'>): ClusterFacts | undefined {
    const id = clusterId(cluster);
    return this.all?.find((facts) => facts.id === id);
  }

  /**
   * Reads once.
   * @returns whether this call changed `all` or `error`
   */
  async read(): Promise<boolean> {
    if (this.reading !== undefined) return false;
    this.reading = this.readAll(this.abort.signal);
    return this.reading;
  }

  /** Clears the cache and aborts a pending read. */
  reset(): void {
    this.abort.abort();
    this.abort = new AbortController();
    this.reading = undefined;
    this.all = undefined;
    this.error = undefined;
  }

  private async readAll(signal: AbortSignal): Promise<boolean> {
    let all: readonly ClusterFacts[];
    try {
      const health = await this.open();
      if (health === undefined) return false;
      all = await collectPages(health.allFacts(signal));
    } catch (error) {
      if (signal.aborted) return false;
      this.logError(error);
      this.error = asHumanError(error);
      return true;
    }
    if (signal.aborted) return false;
    this.all = all;
    return true;
  }
}
