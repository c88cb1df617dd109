import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { mock } from 'node:test';
import { CloudWatchSource } from '../../../../../src/sources/cloudwatch/cloudWatchSource';
import { formatErrorForLog } from '../../../../../src/sources/errorText';
import { HumanError } from '../../../../../src/sources/humanError';
import { listedItems } from '../../../../fixtures/listedItems';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';

const token = 'not-shown';

describe('a container whose credentials fail @slow', () => {
  let files: AwsFiles;
  let server: Server;
  /** An HTTP status, or the body of an answer with status 200. */
  let reply: number | string;

  beforeEach(async () => {
    files = await makeAwsFiles();
    server = createServer(({ headers }, response) =>
      typeof reply === 'string'
        ? response.end(reply)
        : response.writeHead(reply).end(JSON.stringify({ Message: headers.authorization })),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    files.setEnvironment({ AWS_CONTAINER_CREDENTIALS_FULL_URI: url, AWS_ENDPOINT_URL: url });
    // The SDK waits a second before each of its three retries.
    const { setTimeout: wait } = globalThis;
    mock.method(globalThis, 'setTimeout', (done: () => void, ms: number) => {
      const { stack = '' } = new Error('caller');
      const isRetry =
        stack.includes('credential-provider-http') && !stack.includes('node-http-handler');
      return wait(done, isRetry ? 0 : ms);
    });
  });
  afterEach(() => {
    mock.reset();
    server.closeAllConnections();
    server.close();
    return files.remove();
  });

  const withToken = { AWS_CONTAINER_AUTHORIZATION_TOKEN: token };
  const malformed = /endpoint of the container answered with something other than credentials/;
  for (const [fault, answer, environment, message] of [
    ['throttling', 429, withToken, /too many requests \(HTTP status 429\)/],
    ['a failing endpoint', 503, withToken, /failed \(HTTP status 503\)/],
    ['a refusal', 401, withToken, /has a role.*HTTP status 401.* token/],
    ['a missing role', 404, withToken, /has a role.*try again\.$/],
    ['an answer that is not JSON', token, withToken, malformed],
    ['an answer with damaged JSON', `{"SecretAccessKey":${token}}`, withToken, malformed],
    ['an answer of null', 'null', withToken, malformed],
    ['an answer without keys', 200, withToken, malformed],
    [
      'a missing token file',
      200,
      { AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: token },
      /token file .*\(ENOENT\).*_TOKEN_FILE/,
    ],
    [
      'a line break in the token',
      200,
      { AWS_CONTAINER_AUTHORIZATION_TOKEN: `${token}\n` },
      /line break/,
    ],
  ] as const) {
    it(`names ${fault}, and neither shows nor logs the token`, async () => {
      reply = answer;
      files.setEnvironment(environment);
      await files.writeConfig(
        '[profile p]\nrole_arn = arn:aws:iam::111122223333:role/Auditor\ncredential_source = EcsContainer\n',
      );
      for (const profile of [{}, { profile: 'p' }]) {
        const source = new CloudWatchSource({ name: 'a', region: 'eu-west-1', ...profile });
        const error = await listedItems(source.clusters()).catch((thrown: unknown) => thrown);
        assert.ok(error instanceof HumanError);
        assert.match(error.message, message);
        assert.ok(!formatErrorForLog(error).includes(token));
      }
    });
  }
});
