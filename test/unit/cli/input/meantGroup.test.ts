import assert from 'node:assert/strict';
import { runProgram } from '../../../../src/cli/program';
import type { Io } from '../../../../src/cli/io';
import { consoleLink } from '../../../../src/sources/model/arn';
import type { Endpoint } from '../../../endpoint/server';
import { loginText } from '../../../fixtures/loginText';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';

const [cluster, hsm] = ['cluster-abcdefghijk', 'hsm-aaaaaaaaaaa'];
const group = `/aws/cloudhsm/${cluster}`;
const home = 'https://eu-west-1.console.aws.amazon.com/cloudwatch/home?region=eu-west-1';
const link = (rest: string, arnPrefix = 'aws:logs:eu-west-1'): string =>
  consoleLink(`arn:${arnPrefix}:111122223333:log-group:${rest}`) ?? '';

async function run(...args: readonly string[]) {
  let [stdout, stderr] = ['', ''];
  // No file is read.
  const io: Partial<Io> = {
    identify: () => undefined,
    write: (text) => Promise.resolve(void (stdout += Buffer.from(text).toString())),
    complain: (text) => (stderr += text),
    onInterrupt: () => () => undefined,
  };
  const code = await runProgram(args, io as Io);
  return {
    code,
    stdout,
    stderr,
    suggestion: /^ {2}cloudhsm-logs (.*)/m.exec(stderr)?.[1],
  };
}

describe('the suggested command', () => {
  let endpoint: Endpoint;
  const connection = () => ['--region', 'us-east-1', '--endpoint', endpoint.url];
  useGroupEndpoint(group, (started) => {
    endpoint = started;
    for (const [sequence, name] of [hsm, 'hsm-bbbbbbbbbbb'].entries()) {
      const event = { timestamp: Date.now(), message: loginText({ sequence }) };
      endpoint.store.seed(group, name, [event]);
    }
  });

  for (const [what, command, address, expected] of [
    ['a log group', 'decode', link(group), `decode ${cluster} --region eu-west-1`],
    [
      'a stream with a period',
      'fetch',
      `${link(`${group}:log-stream:${hsm}`)}$3Fstart$3D-3600000`,
      `fetch ${cluster} --stream ${hsm} --region eu-west-1`,
    ],
    [
      'a stream, for an audit of its cluster',
      'audit',
      link(`${group}:log-stream:${hsm}`),
      `audit ${cluster} --region eu-west-1`,
    ],
    [
      'another log group in GovCloud',
      'tail',
      link('/ecs/app', 'aws-us-gov:logs:us-gov-west-1'),
      'tail /ecs/app --region us-gov-west-1',
    ],
    [
      'a log group, after a shell has removed each $2',
      'streams',
      link(group).replaceAll('$2', ''),
      `streams ${cluster} --region eu-west-1`,
    ],
    [
      'a cluster',
      'streams',
      `${home.replace('cloudwatch', 'cloudhsm')}#/clusters/${cluster}`,
      `streams ${cluster} --region eu-west-1`,
    ],
    ['the home page', 'decode', home, 'clusters --region eu-west-1'],
  ] as const) {
    it(`is shown for the console URL of ${what}`, async () => {
      const { code, suggestion } = await run(command, address);
      assert.deepEqual([code, suggestion], [2, expected]);
    });
  }

  for (const [what, ...args] of [
    ['an HSM’s id in fetch', 'fetch', hsm],
    ['an HSM’s id in decode', 'decode', hsm],
    ['a pattern of streams', 'fetch', cluster, '--stream', 'hsm-a*'],
    ['a regular expression of streams', 'decode', cluster, '--stream', 'hsm-a.*'],
  ]) {
    it(`reads the right stream for ${what}`, async () => {
      const { code, suggestion = '' } = await run(...args, '--format', 'csv', ...connection());
      assert.equal(code, args[0] === 'fetch' ? 1 : 2);
      const { stdout } = await run(...suggestion.replaceAll("'", '').split(' '));
      assert.deepEqual(stdout.match(/hsm-\w+/g), [hsm]);
    });
  }

  it('is replaced by an error if no cluster has the HSM', async () => {
    const { code, stderr } = await run('fetch', 'hsm-zzzzzzzzzzz', ...connection());
    assert.equal(code, 1);
    assert.match(stderr, /No cluster in this account and region has its log/);
  });

  it('is not needed for a log group that is named like an HSM', async () => {
    endpoint.store.seed(hsm, 'a', [{ timestamp: Date.now(), message: 'hello' }]);
    const { code, stdout } = await run('fetch', hsm, ...connection());
    assert.deepEqual([code, stdout], [0, 'hello\n']);
  });
});
