import assert from 'node:assert/strict';
import * as path from 'node:path';
import { importScript } from './importScript';

type Environment = NodeJS.ProcessEnv;

async function environmentOfTests(developerEnv: Environment): Promise<Environment> {
  const { isolated } = await importScript<{
    isolated: (env: Environment, home: string) => Environment;
  }>('isolation.mjs');
  return isolated(developerEnv, 'empty');
}

describe('the environment of the tests', () => {
  it('has none of the developer’s AWS settings, home or proxy', async () => {
    const names = [
      'AWS_ENDPOINT_URL',
      'AWS_ENDPOINT_URL_STS',
      'AWS_PROFILE',
      'AWS_CONFIG_FILE',
      'HOME',
      'HTTPS_PROXY',
      'http_proxy',
      'ALL_PROXY',
      'no_proxy',
      'NODE_USE_ENV_PROXY',
    ];
    const environment = await environmentOfTests(
      Object.fromEntries(names.map((name) => [name, 'own'])),
    );
    assert.deepEqual(
      names.filter((name) => environment[name] === 'own'),
      [],
    );
    assert.equal(
      environment.AWS_SHARED_CREDENTIALS_FILE,
      path.join('empty', '.aws', 'credentials'),
    );
    assert.equal(environment.AWS_EC2_METADATA_DISABLED, 'true');
  });

  it('keeps everything else, and passes the proxy and user configuration on to npm', async () => {
    const environment = await environmentOfTests({
      TZ: 'a',
      HTTPS_PROXY: 'b',
      npm_config_userconfig: 'c',
    });
    assert.deepEqual(
      [environment.TZ, environment.npm_config_https_proxy, environment.npm_config_userconfig],
      ['a', 'b', 'c'],
    );
  });
});
