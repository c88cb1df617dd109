/** Runs examples/nightly.sh against a simulated cluster and CloudWatch. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import type { KnownEvent } from '../../../fixtures/cluster/simulatedHsm';
import { useShortBackoff } from '../../../fixtures/shortBackoff';
import { skipOnWindows } from '../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import {
  daySeconds,
  hourSeconds,
  daily,
  type Scenario,
  asUser,
} from '../../cluster/findings/scenarios/scenario';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { type Outcome, runOnDisk } from '../fakeIo';
import { type Relay, startRelay } from '../relay';

const script = path.resolve('examples/nightly.sh');
export const clusterId = 'cluster-nightlytest';
export const logGroup = `/aws/cloudhsm/${clusterId}`;

export function toStoredEvent({ usecs, text: message }: Pick<KnownEvent, 'usecs' | 'text'>) {
  return { timestamp: Number(usecs / 1000n), message, ingestionTime: Date.now() };
}

export function assertQuiet({ code, stderr }: Outcome): void {
  assert.deepEqual([code, stderr], [0, '']);
}

/** @param earlierActivity what happens before 20 days of ordinary work */
export function useNightlyJob(earlierActivity: Scenario) {
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;
  let folder: TemporaryFolder;
  let relay: Relay;
  const cluster = smallCluster(1, false);
  /** The commands of the last run. */
  const commands: (readonly string[])[] = [];
  const delivered = new Set<KnownEvent>();
  /** The process group of each run that has not ended. */
  const running = new Set<number>();
  const hooks: {
    /** Called after a command has run, and before the job gets its answer. */
    afterCommand?: ((args: readonly string[]) => Promise<void> | void) | undefined;
    rules?: string;
  } = {};

  before(async function () {
    skipOnWindows(this, 'shell');
    awsFiles = await makeAwsFiles();
    awsFiles.setEnvironment({
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_EC2_METADATA_DISABLED: 'true',
    });
    endpoint = await startEndpoint();
    // The log group of a cluster that CloudHSM does not list would be reported as a copy.
    endpoint.surroundings.clusters.push({
      ClusterId: clusterId,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms: cluster.hsms.map(({ name }) => ({ HsmId: name, State: 'ACTIVE' })),
    });
    folder = await temporaryFolder('nightly');
    relay = await startRelay(folder.path, async ({ args }) => {
      commands.push(args);
      const outcome = await runOnDisk(args, () => Number(cluster.now / 1000n));
      await hooks.afterCommand?.(args);
      return outcome;
    });
    cluster.pass(2 * daySeconds);
    earlierActivity(cluster);
    work(20);
  });
  after(async () => {
    if (process.platform === 'win32') return;
    kill();
    relay.close();
    await Promise.all([endpoint.stop(), folder.remove(), awsFiles.remove()]);
  });
  useShortBackoff();

  const work = (days: number): void => daily(cluster, days, () => asUser(cluster, 'payments_app'));
  const state = (name = ''): string => path.join(folder.path, 'the state', name);
  const steal = (key: number, user = 'signing_app'): void => {
    asUser(cluster, user, (client) => client.exportKey(key, 77));
    cluster.pass(2 * hourSeconds);
  };

  /** @param change rewrites the text of each new event */
  const deliver = (change = (event: KnownEvent): string => event.text): void => {
    for (const { name, events } of cluster.hsms) {
      const fresh = events.filter((one) => !delivered.has(one));
      const changed = fresh.map((event) => toStoredEvent({ ...event, text: change(event) }));
      if (fresh.length > 0) endpoint.store.seed(logGroup, name, changed);
      for (const event of fresh) delivered.add(event);
    }
  };

  const night = async (mode: readonly string[] = [], url = endpoint.url): Promise<Outcome> => {
    const env = { ...relay.environment(Number(cluster.now / 1000n)), CLOUDHSM_RULES: hooks.rules };
    const args = [...mode, clusterId, state(), '--region', 'us-east-1', '--endpoint', url];
    commands.length = 0;
    const child = spawn(script, args, { env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
    running.add(child.pid!);
    const [stdout, stderr, [code]] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'exit') as Promise<[number | null]>,
    ]);
    running.delete(child.pid!);
    return { code: code ?? NaN, stdout, stderr };
  };

  /** Lets some days pass, and runs the job. */
  const nextNight = (days = 1): Promise<Outcome> => {
    work(days);
    deliver();
    return night();
  };

  const kill = (): void => {
    for (const pid of running) process.kill(-pid, 'SIGKILL');
  };

  const actions = { work, steal, deliver, night, nextNight, kill };
  return { cluster, commands, hooks, state, endpoint: () => endpoint, ...actions };
}
