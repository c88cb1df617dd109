import type { HealthSource } from '../../../../src/sources/model/healthSource';
import { CloudWatchHealth } from '../../../../src/sources/cloudwatch/cloudWatchHealth';
import { RequestRates } from '../../../../src/sources/cloudwatch/calls/requestRates';
import { sampleNowMs } from '../../../../src/sources/sample/sampleHealth';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';
import type { Clock } from '../../../endpoint/clock';
import { fillWithHealth } from '../../../endpoint/sampleData';
import { startEndpoint, type Endpoint } from '../../../endpoint/server';

type HealthOptions = ConstructorParameters<typeof CloudWatchHealth>[1];

export const cluster = {
  logGroup: '/aws/cloudhsm/cluster-sampledemo2',
  name: 'cluster-sampledemo2',
  arn: undefined,
};
export const hourMs = 60 * 60 * 1000;
/** The sample's last day. */
export const lastDay = { from: sampleNowMs - 24 * hourMs, to: sampleNowMs };

/** A clock whose `sleep` returns immediately. */
class QuickClock implements Clock {
  time = sampleNowMs;
  nowMs = (): number => this.time;
  sleep = (milliseconds: number): Promise<void> => {
    this.time += milliseconds;
    return Promise.resolve();
  };
}

/** Serves the sample's health data from a local endpoint for one `describe`. */
export class ServedHealth {
  readonly clock = new QuickClock();
  private served: Endpoint | undefined;
  private sampleHealth: HealthSource | undefined;

  constructor() {
    const sample = new SampleSource();
    const { random } = Math;
    before(async () => {
      process.env.AWS_ACCESS_KEY_ID = 'AKIDEXAMPLE';
      process.env.AWS_SECRET_ACCESS_KEY = 'secret';
      this.sampleHealth = await sample.health();
      this.served = await startEndpoint({ clock: this.clock });
      await fillWithHealth(this.served, sample, 48);
    });
    beforeEach(() => {
      this.endpoint.requests.length = 0;
      this.endpoint.faults.clear();
    });
    afterEach(() => {
      Math.random = random;
    });
    after(async () => {
      delete process.env.AWS_ACCESS_KEY_ID;
      delete process.env.AWS_SECRET_ACCESS_KEY;
      await this.endpoint.stop();
    });
  }

  get endpoint(): Endpoint {
    if (this.served === undefined) throw new Error('It is served inside of a test only.');
    return this.served;
  }

  /** The expected data, read directly from the sample. */
  get expected(): HealthSource {
    if (this.sampleHealth === undefined) throw new Error('It is there inside of a test only.');
    return this.sampleHealth;
  }

  /** The operations called, in order. */
  get operations(): readonly string[] {
    return this.endpoint.requests.map(({ operation }) => operation);
  }

  get defaultOptions(): HealthOptions {
    return {
      nowMs: this.clock.nowMs,
      rates: new RequestRates(this.clock).for({ region: 'eu-central-1' }),
      hsms: () => Promise.resolve(['hsm-a4tzqk7wnme', 'hsm-b6jx3rfdhyu']),
      findProfile: () => Promise.reject(new Error('not looked up')),
    };
  }

  /** A source that reads from an endpoint, by default the sample's. */
  source(options: Partial<HealthOptions> = {}, url = this.endpoint.url): CloudWatchHealth {
    return new CloudWatchHealth(
      { name: 'prod', region: 'eu-central-1', endpoint: url },
      { ...this.defaultOptions, ...options },
    );
  }
}
