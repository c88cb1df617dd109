/** Runs with `--cache` that meet faults, and what must hold after each. */
import assert from 'node:assert/strict';
import * as path from 'node:path';
import fc from 'fast-check';
import { ArchivedStreams } from '../../../src/sources/archive/archivedStreams';
import { CloudWatchSource } from '../../../src/sources/cloudwatch/cloudWatchSource';
import { HumanError } from '../../../src/sources/humanError';
import { listAllStreams } from '../../../src/sources/model/logSource';
import { diskDirectory, CacheDirectory } from '../../../src/sources/cache/cacheDirectory';
import { nodeCacheFiles } from '../../../src/sources/cache/cacheFiles';
import { allTime } from '../../../src/sources/model/timeRange';
import type { Endpoint } from '../../endpoint/server';
import type { ChangingGroup } from '../../fixtures/changingGroup';
import type { TabOptions } from '../../fixtures/clusterTab';
import { eagerRates } from '../../fixtures/eagerRates';
import { faultyDisk } from '../sources/archive/faultyDisk';
import { cacheFolder } from '../../../src/sources/files/pathNames';

export const cacheStep = fc.record({
  user: fc.constant('--cache'),
  disk: fc.option(fc.constantFrom('full', 'briefly full', 'denied', 'killed'), { freq: 2 }),
  event: fc.option(fc.constantFrom('keys expire', 'lists throttled', 'second run'), { freq: 2 }),
  /** The requests or file operations before the fault. */
  after: fc.nat(12),
  exitsEarly: fc.boolean(),
});
type CacheStep = typeof cacheStep extends fc.Arbitrary<infer Step> ? Step : never;

export class CacheRuns {
  /** Each as its stream and message. */
  private everCached: readonly string[] = [];

  constructor(
    private readonly endpoint: Endpoint,
    private readonly group: ChangingGroup,
    private readonly folder: string,
    private readonly options: Pick<TabOptions, 'cluster' | 'clock'>,
  ) {}

  async play(step: CacheStep): Promise<void> {
    const endFault = this.startFault(step);
    await Promise.all([
      this.run(step),
      step.event === 'second run' && this.run({ ...step, disk: null }),
    ]);
    endFault?.();
    const cached = await this.readDisk();
    assert.deepEqual(
      this.everCached.filter((event) => !cached.includes(event)),
      [],
    );
    this.everCached = cached;
  }

  private startFault({ event, after }: CacheStep): (() => void) | undefined {
    const { faults } = this.endpoint;
    if (event === 'keys expire') return faults.add({ kind: 'expiredToken' }, { after });
    if (event !== 'lists throttled') return undefined;
    return faults.add({ kind: 'throttling' }, { operation: 'DescribeLogStreams', next: after });
  }

  private async run(step: CacheStep): Promise<void> {
    const mayFail = step.disk !== null || step.event === 'keys expire';
    const printed: string[] = [];
    try {
      const cache = await this.open(step);
      // These stories fit in one batch, so an early exit skips only what follows the last event.
      for await (const events of cache.events()) {
        printed.push(...events.map(({ stream, event }) => `${stream.name} ${event.message}`));
        if (step.exitsEarly) break;
      }
      if (mayFail && cache.unread.length > 0) return;
      assert.deepEqual([cache.unread, cache.report.losses], [[], []]);
    } catch (error) {
      if (mayFail && error instanceof HumanError) return;
      throw error;
    }
    const { expired, deleted } = this.group;
    const archived = [...expired, ...deleted].filter((event) => this.everCached.includes(event));
    assert.deepEqual(printed.sort(), [...this.group.storedEvents(), ...archived].sort());
  }

  private async open({ disk, after }: CacheStep): Promise<ArchivedStreams> {
    const { cluster, clock } = this.options;
    const connection = { name: 'test', region: 'us-east-1', endpoint: this.endpoint.url };
    const ignore = (): void => undefined;
    const source = new CloudWatchSource(connection, { rates: eagerRates(), onListRetry: ignore });
    const listed = await listAllStreams(source, cluster);
    return new ArchivedStreams({
      ...{ source, cluster, clock, listed, folder: this.folder, tell: ignore },
      files: disk === null ? nodeCacheFiles : faultyDisk(disk, after),
      key: [connection.region, connection.endpoint],
      random: () => 0.5,
    });
  }

  /** The events of every folder, including those of deleted streams. */
  private async readDisk(): Promise<string[]> {
    const directory = new CacheDirectory(diskDirectory(path.join(this.folder, cacheFolder)));
    const cached: string[] = [];
    for (const [name, label] of await directory.readLabels()) {
      const events = await (await directory.peek(name)).collect(allTime);
      cached.push(...events.map(({ message }) => `${label?.name} ${message}`));
    }
    return cached;
  }
}
