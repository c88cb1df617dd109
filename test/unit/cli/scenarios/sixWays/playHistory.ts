/** Plays a history on the endpoint: first the nights, and then an audit of the month by each way. */
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { dayMs } from '../../../../../src/log/time/units';
import { type Endpoint, startEndpoint } from '../../../../endpoint/server';
import { temporaryFolder } from '../../../../host/temporaryFolder';
import { makeAwsFiles } from '../../../sources/cloudwatch/awsFiles';
import { type Outcome, runOnDisk } from '../../fakeIo';
import { clusterId, logGroup, region, toTrailRecord } from './calls';
import { createdMs, type History } from './history';
import { findExpiredMs, findRetention, listStreams } from './storedLog';
import { cachedWay, type Input, type Way, ways } from './ways';

export interface AuditRun extends Outcome {
  readonly way: Way;
}

interface PlayedHistory {
  readonly runs: readonly AuditRun[];
  /** The audit of the log group with its cache and the last night's checkpoint. Undefined without nights. */
  readonly verified: AuditRun | undefined;
}

export async function playHistory(history: History): Promise<PlayedHistory> {
  const { now } = Date;
  const awsFiles = await makeAwsFiles();
  const endpoint = await startEndpoint();
  const folder = await temporaryFolder('six-ways');
  awsFiles.setEnvironment({
    AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
    AWS_SECRET_ACCESS_KEY: 'secret',
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_REGION: region,
    AWS_ENDPOINT_URL: endpoint.url,
  });
  try {
    endpoint.store.createGroup(logGroup, undefined, createdMs);
    endpoint.surroundings.trail.push(...history.calls.map(toTrailRecord));
    return await runCommands(history, endpoint, folder.path);
  } finally {
    Date.now = now;
    await Promise.all([endpoint.stop(), awsFiles.remove(), folder.remove()]);
  }
}

async function runCommands(
  history: History,
  endpoint: Endpoint,
  folder: string,
): Promise<PlayedHistory> {
  const checkpoint = path.join(folder, 'checkpoint.json');
  const cache = path.join(folder, 'cache');
  const saved = path.join(folder, 'saved.jsonl');
  const args: Readonly<Record<Input, readonly string[]>> = {
    'log group': [logGroup],
    '--cache': ['--cache', cache],
    'cache folder': [cache],
    trail: [writeTrail(history, folder), '--no-cloudtrail'],
    'saved file': [saved],
    'whole log in files': [writeLogs(history, folder)],
  };
  for (const nightMs of history.nightsMs) {
    goTo(nightMs, history, endpoint);
    await runToEnd('audit', logGroup, '--cache', cache);
  }
  const hasNights = history.nightsMs.length > 0;
  if (hasNights) await runToEnd('checkpoint', logGroup, '--output', checkpoint);
  goTo(history.auditMs, history, endpoint);
  await runToEnd('fetch', logGroup, '--format', 'cloudwatch', '--output', saved);
  const period = new Date(history.month.from).toISOString().slice(0, 'YYYY-MM'.length);
  const options = ['--period', period, '--format', 'json', '--fail-on', 'medium'];
  let verified: AuditRun | undefined;
  if (hasNights) {
    // An audit updates its cache, so this one gets a copy.
    const copy = path.join(folder, 'copy');
    cpSync(cache, copy, { recursive: true });
    const inputs = [logGroup, '--cache', copy, '--checkpoint', checkpoint];
    verified = { way: cachedWay, ...(await runOnDisk(['audit', ...inputs, ...options])) };
  }
  const runs: AuditRun[] = [];
  for (const way of ways) {
    const inputs = way.flatMap((input) => args[input]);
    runs.push({ way, ...(await runOnDisk(['audit', ...inputs, ...options])) });
  }
  return { runs, verified };
}

async function runToEnd(...args: readonly string[]): Promise<void> {
  const { code, stderr } = await runOnDisk(args);
  assert.equal(code, 0, stderr);
}

/** Sets the clock, and gives the endpoint what AWS has at that time. */
function goTo(timeMs: number, history: History, { store, surroundings }: Endpoint): void {
  const offsetMs = timeMs - performance.now();
  Date.now = () => Math.floor(offsetMs + performance.now());
  const group = store.group(logGroup);
  const { days, policy } = findRetention(history, timeMs);
  group.retentionInDays = days === Infinity ? undefined : days;
  if (policy !== undefined) group.retentionPolicyName = policy;
  group.streams.clear();
  const expiredMs = findExpiredMs(history, timeMs);
  for (const stored of listStreams(history, timeMs)) {
    const stream = store.createStream(group, stored.name, stored.createdMs);
    store.append(group, stream, stored.events);
    stream.events.expire(expiredMs);
  }
  const running = [...history.streams].filter(([, events]) =>
    events.some(({ timestamp }) => Math.abs(timestamp - timeMs) < dayMs),
  );
  surroundings.clusters[0] = {
    ClusterId: clusterId,
    State: 'ACTIVE',
    HsmType: 'hsm2m.medium',
    CreateTimestamp: new Date(createdMs),
    Hsms: running.map(([HsmId]) => ({ HsmId, State: 'ACTIVE' })),
  };
}

/** @returns the file */
function writeTrail({ calls }: History, folder: string): string {
  const file = path.join(folder, 'trail.json');
  writeFileSync(file, JSON.stringify({ Records: calls.map(toTrailRecord) }));
  return file;
}

/** @returns the folder of the files */
function writeLogs({ streams }: History, folder: string): string {
  const logs = path.join(folder, 'logs');
  mkdirSync(logs);
  for (const [hsm, events] of streams)
    writeFileSync(path.join(logs, `${hsm}.log`), events.map(({ message }) => message).join('\n'));
  return logs;
}
