import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import type { NamedLog } from '../../../../src/answers/input/namedLog';
import { auditLogs } from '../../../../src/answers/questions/audit';
import { readLogs } from '../../../../src/answers/loaders/fileReading';
import { StreamIndexes } from '../../../../src/answers/loaders/streamIndexes';
import { withReview } from '../../../../src/cluster/findings/incidents/reviews';
import { readRules } from '../../../../src/cluster/findings/rules/readRules';
import { atOnce } from '../../../../src/log/collections/slices';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { daySeconds, daily, asUser } from '../../cluster/findings/scenarios/scenario';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runOnDisk } from '../fakeIo';
import { toStoredEvent } from './nightlyJob';

describe('a data fault that is reviewed in the editor', () => {
  const cluster = smallCluster(1, false);
  cluster.pass(2 * daySeconds);
  daily(cluster, 4, () => asUser(cluster, 'payments_app'));
  const streams = cluster.hsms.map(({ name, events }) => ({
    name,
    events: events.map(toStoredEvent),
  }));
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;
  let folder: TemporaryFolder;

  before(async () => {
    awsFiles = await makeAwsFiles();
    awsFiles.setEnvironment({
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_EC2_METADATA_DISABLED: 'true',
    });
    endpoint = await startEndpoint();
    folder = await temporaryFolder('reviewed');
  });
  after(() => Promise.all([endpoint.stop(), folder.remove(), awsFiles.remove()]));

  /** Whether the command line has an open fault, before and after the editor's reviews. */
  async function isOpen(logs: readonly NamedLog[], ...args: string[]): Promise<boolean[]> {
    const { incidents } = atOnce(auditLogs(new LogSet(logs), readRules('{}')));
    const file = path.join(folder.path, 'rules.json');
    const open = [];
    for (const rules of [
      '{}',
      incidents.reduce((all, one) => withReview(all, one, 'Read'), '{}'),
    ]) {
      await writeFile(file, rules);
      const { stdout } = await runOnDisk(['audit', ...args, '--rules', file, '--format', 'sarif']);
      open.push(stdout.includes('"fault":'));
    }
    return open;
  }

  it('is closed for the command line if a page is missing from a file', async () => {
    const [{ name, events } = assert.fail()] = streams;
    const file = path.join(folder.path, `${name}.json`);
    await writeFile(file, JSON.stringify({ events, nextToken: 'eyJu' }));
    const logs = await readLogs([file], new AbortController().signal);
    assert.deepEqual(await isOpen(logs, file), [true, false]);
  });

  it('is closed for the command line if a stream has an unknown form, or a blank entry @slow', async () => {
    const group = '/aws/cloudhsm/cluster-reviewtests';
    const entry = (days: number, text: string) =>
      toStoredEvent({ usecs: cluster.now - BigInt(days * daySeconds) * 1_000_000n, text });
    const others = [
      { name: 'hsm-ddddddddddd', events: [entry(3, 'wrap 7'), entry(2, 'wrap 8')] },
      { name: streams[0]!.name, events: [entry(2, ' ')] },
    ];
    const fetched = new StreamIndexes();
    fetched.arn = `arn:aws:logs:us-east-1:123456789012:log-group:${group}`;
    for (const { name, events } of [...streams, ...others]) {
      if (events.length > 0) endpoint.store.seed(group, name, events);
      fetched.add(name, events);
    }
    await fetched.index();
    const connection = ['--region', 'us-east-1', '--endpoint', endpoint.url, '--no-cloudtrail'];
    assert.deepEqual(await isOpen(fetched.indexed.logs, group, ...connection), [true, false]);
  });
});
