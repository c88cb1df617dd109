import assert from 'node:assert/strict';
import { systemClock } from '../../endpoint/clock';
import { LiveCluster } from '../../endpoint/liveCluster/liveCluster';
import { clusterId, region } from '../../endpoint/liveCluster/resources';
import { dayMs, minuteMs } from '../../endpoint/liveCluster/workload';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { runOnDisk } from '../../unit/cli/fakeIo';
import { makeAwsFiles, type AwsFiles } from '../../unit/sources/cloudwatch/awsFiles';

describe('the live cluster of npm start @slow', () => {
  let nowMs = Date.UTC(2027, 0, 5, 14, 3, 27);
  let files: AwsFiles;
  let endpoint: Endpoint;
  let cluster: LiveCluster;

  before(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials('[a]\naws_access_key_id = a\naws_secret_access_key = a\n');
    endpoint = await startEndpoint({ clock: { ...systemClock, nowMs: () => nowMs } });
    cluster = new LiveCluster(endpoint, nowMs);
  });
  after(async () => {
    await endpoint.stop();
    await files.remove();
  });

  it('keeps delivering events and metrics, and none ahead of their time', () => {
    const times: number[] = [];
    const stop = endpoint.store.onAppend((_group, _stream, events) =>
      times.push(...events.map(({ timestamp }) => timestamp)),
    );
    for (let step = 0; step < 20; step++) {
      const before = nowMs;
      cluster.advanceTo((nowMs += 25_000));
      assert.ok(times.length > 0);
      assert.ok(times.splice(0).every((time) => before <= time && time < nowMs));
    }
    stop();
    const newest = endpoint.surroundings.metrics.map(({ points }) => points.at(-1)?.[0]);
    assert.deepEqual([...new Set(newest)], [nowMs - (nowMs % minuteMs)]);
  });

  it('passes an audit after it has run for days', async () => {
    cluster.advanceTo((nowMs += 3 * dayMs));
    const connection = ['--profile', 'a', '--region', region, '--endpoint', endpoint.url];
    const audit = ['audit', clusterId, '--fail-on', 'medium', ...connection];
    const { code, stdout, stderr } = await runOnDisk(audit, () => nowMs);
    assert.equal(code, 0, stdout + stderr);
  });
});
