import { metricNames, metricNamespace, metrics } from '../../../src/log/reference/metrics';
import { metricValue } from '../../../generators/sample/metricStory';
import type { Endpoint } from '../server';
import { addResources, clusterId, dailyCall, logGroup, region } from './resources';
import { dayMs, minuteMs, Workload } from './workload';

/** Metrics are measured while a job is running, shortly before they are published. */
const sampleAgeMs = 14_000;

/**
 * A healthy cluster that was created two days ago and keeps working. Its past and its future come
 * from the same routine, so the moment at which it was started does not stand out in an audit.
 */
export class LiveCluster {
  private readonly workload: Workload;
  private readonly createdMs: number;
  private readonly series;
  /** The first minute that has not been played. */
  private nextMinuteMs: number;

  /** @param now Unix ms */
  constructor(
    private readonly endpoint: Pick<Endpoint, 'store' | 'surroundings'>,
    now: number,
  ) {
    const { store, surroundings } = endpoint;
    this.nextMinuteMs = now - (now % minuteMs) - 2 * dayMs;
    this.createdMs = this.nextMinuteMs - 60 * minuteMs;
    this.workload = new Workload(this.createdMs);
    store.createGroup(logGroup, undefined, this.createdMs).deletionProtectionEnabled = true;
    addResources(surroundings, this.createdMs);
    const published = metricNames.filter((name) => metrics[name].onNewerType);
    this.series = this.workload.hsms.flatMap((hsm) =>
      published.map((name) => ({
        namespace: metricNamespace,
        name,
        dimensions: { Region: region, ClusterId: clusterId, HsmId: hsm.name },
        points: [] as [number, number][],
      })),
    );
    surroundings.metrics.push(...this.series);
    this.advanceTo(now);
  }

  /** Delivers everything up to a time in Unix ms, however long ago the last call was. */
  advanceTo(now: number): void {
    for (; this.nextMinuteMs <= now; this.nextMinuteMs += minuteMs) this.play(this.nextMinuteMs);
    for (const hsm of this.workload.hsms)
      this.endpoint.store.seed(logGroup, hsm.name, hsm.takeEvents(now));
  }

  private play(minuteStartMs: number): void {
    const { workload, createdMs } = this;
    workload.work(minuteStartMs);
    if ((minuteStartMs - createdMs) % dayMs === 0) {
      workload.backUp(minuteStartMs);
      this.endpoint.surroundings.trail.push(dailyCall(minuteStartMs));
    }
    for (const { name, dimensions, points } of this.series) {
      const life = { id: dimensions.HsmId, from: createdMs, to: Infinity, phase: 0 };
      points.push([
        minuteStartMs,
        metricValue(workload.history, name, life, minuteStartMs - sampleAgeMs),
      ]);
    }
  }
}
