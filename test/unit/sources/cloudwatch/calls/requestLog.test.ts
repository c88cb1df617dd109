import assert from 'node:assert/strict';
import { RequestLog } from '../../../../../src/sources/cloudwatch/calls/requestLog';
import { CloudWatchSource } from '../../../../../src/sources/cloudwatch/cloudWatchSource';
import { clusterFromLogGroup } from '../../../../../src/sources/model/logGroup';
import type { Endpoint } from '../../../../endpoint/server';
import { loginText } from '../../../../fixtures/loginText';
import { useShortBackoff } from '../../../../fixtures/shortBackoff';
import { useStoppedClock } from '../../../../fixtures/stoppedClock';
import { useGroupEndpoint } from '../../../cli/cloudwatch/groupEndpoint';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';

describe('the log of requests', () => {
  let lines: string[];
  let requestLog: RequestLog;
  beforeEach(() => {
    lines = [];
    requestLog = new RequestLog((line) => lines.push(line));
  });

  it('has only its own fields, and no free text from a server', () => {
    const sent = { service: 'logs', operation: 'StartQuery', region: 'r', attempt: 1, body: 'x' };
    requestLog.request({ ...sent, durationMs: 1.6, error: 'a\nb', requestId: 'x'.repeat(65) });
    assert.deepEqual(lines, [
      'request service=logs operation=StartQuery region=r attempt=1 duration=2ms error=? requestId=?',
    ]);
  });

  it('names the credentials once, and again on request', () => {
    for (const _client of [1, 2]) requestLog.credentials({ source: 'sso', profile: 'a\u202e' });
    requestLog.repeatCredentials();
    assert.deepEqual(lines, Array(2).fill('credentials source=sso profile="a\\u202e"'));
  });

  describe('of an endpoint @slow', () => {
    const group = '/aws/cloudhsm/cluster-marked23456';
    let endpoint: Endpoint;
    let files: AwsFiles;
    const { run } = useGroupEndpoint(group, (one) => (endpoint = one));
    const debugLines = (stderr: string): string[] => stderr.match(/(?<=debug: ).*/g) ?? [];
    useShortBackoff();
    useStoppedClock();
    beforeEach(async () => {
      files = await makeAwsFiles();
      files.setEnvironment({
        AWS_ACCESS_KEY_ID: 'MARKEDKEY',
        AWS_SECRET_ACCESS_KEY: 'marked-secret',
        AWS_SESSION_TOKEN: 'marked-token',
      });
      const events = [1, 2, 3].map((sequence) => ({
        timestamp: Date.now() - 60_000 + sequence,
        message: loginText({ sequence }).replace('signer', 'marked_user'),
      }));
      endpoint.store.seed(group, 'hsm-marked23456', events);
    });
    afterEach(() => files.remove());

    for (const args of [['fetch'], ['fetch', '--where', 'user:marked_user'], ['audit']]) {
      it(`has every request of “${args.join(' ')} --debug”, and no secret, search or event`, async () => {
        const { stdout, stderr } = await run([...args, '--debug']);
        const [credentials, ...requests] = debugLines(stderr);
        assert.equal(credentials, 'credentials source=environment');
        assert.deepEqual(
          requests.map((line) => /operation=(\w+)/.exec(line)?.[1] ?? line).sort(),
          endpoint.requests.map(({ operation }) => operation).sort(),
        );
        assert.doesNotMatch(requests.join(), /marked/i);
        assert.match(stderr, /LogEvents region=us-east-1 .* status=200 requestId=\S+ items=3\n/);
        const plain = await run(args);
        assert.deepEqual([plain.stdout, debugLines(plain.stderr)], [stdout, []]);
      });
    }

    it('has each attempt, with the name of its error', async () => {
      endpoint.faults.add({ kind: 'throttling' }, { next: 1 });
      const [, first = '', second = ''] = debugLines((await run(['streams', '--debug'])).stderr);
      assert.match(
        first,
        /attempt=1 duration=\d+ms status=400 error=ThrottlingException requestId=\S+$/,
      );
      assert.match(second, /attempt=2 .* items=1$/);
    });

    it('has the requests of the health view', async () => {
      const connection = { name: 'a', region: 'us-east-1', endpoint: endpoint.url };
      const health = await new CloudWatchSource(connection, { requestLog }).health();
      await health.alarms(clusterFromLogGroup(group));
      await health.serviceRole();
      assert.match(lines.join(), /service=cloudwatch .*service=iam operation=GetRole/);
    });
  });
});
