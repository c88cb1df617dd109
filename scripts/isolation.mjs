// Keeps the developer's AWS account, proxy and terminal settings from the tests.
import { homedir } from 'node:os';
import path from 'node:path';

const personal = /^(AWS_.*|(HTTPS?|ALL|NO|NODE_USE_ENV)_PROXY|(NO|FORCE)_COLOR)$/i;

/**
 * @param {NodeJS.ProcessEnv} environment the developer's
 * @param {string} home an empty folder. No variable but HOME moves the SDK's cache of SSO tokens.
 */
export function isolated(environment, home) {
  const valueOf = (name) => environment[name] ?? environment[name.toUpperCase()];
  const forNpm = (name, value) => ({ [name]: valueOf(name) ?? value });
  return {
    ...Object.fromEntries(Object.entries(environment).filter(([name]) => !personal.test(name))),
    HOME: home,
    // On Windows, the AWS CLI ignores HOME.
    AWS_CONFIG_FILE: path.join(home, '.aws', 'config'),
    AWS_SHARED_CREDENTIALS_FILE: path.join(home, '.aws', 'credentials'),
    AWS_EC2_METADATA_DISABLED: 'true',
    // The tests of the installs run npm, which must still reach its registry.
    ...forNpm('npm_config_userconfig', path.join(homedir(), '.npmrc')),
    ...forNpm('npm_config_https_proxy', valueOf('https_proxy') ?? valueOf('http_proxy')),
    ...forNpm('npm_config_noproxy', valueOf('no_proxy')),
  };
}
