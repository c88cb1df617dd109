import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import Ajv from 'ajv';

const schema = JSON.parse(
  readFileSync('schemas/client-configuration.schema.json', 'utf8'),
) as object;

interface Settings {
  readonly hostname?: string;
  readonly unavailable?: boolean;
  readonly level?: string;
}

/** A configuration as the tools write it. */
function configuration({ hostname = '10.0.3.7', unavailable = false, level = 'info' }: Settings) {
  const cluster = {
    cluster_id: 'cluster-q7w2e4r5t6y',
    servers: [{ hostname, port: 2223, enable: true }],
    options: { disable_key_availability_check: unavailable },
  };
  return {
    clusters: [{ type: 'hsm1', cluster }],
    logging: { log_type: 'file', log_file: '/var/log/hsm.log', log_level: level },
    later: { than: 'this schema' },
  };
}

describe('the schema of a client configuration', () => {
  // VS Code schemas have non-standard keywords.
  const validate = new Ajv({ strict: false, allErrors: true }).compile(schema);
  const errorPaths = (settings: Settings) => {
    validate(configuration(settings));
    return (validate.errors ?? []).map(({ instancePath }) => instancePath);
  };

  it('accepts a valid configuration, including unknown members', () => {
    assert.deepEqual(errorPaths({}), []);
  });

  it('flags a placeholder address, a disabled key availability check and an unknown log level', () => {
    assert.deepEqual(errorPaths({ hostname: '%%HSM_IP_ADDRESS%%' }), [
      '/clusters/0/cluster/servers/0/hostname',
    ]);
    assert.deepEqual(errorPaths({ unavailable: true }), [
      '/clusters/0/cluster/options/disable_key_availability_check',
    ]);
    assert.deepEqual(errorPaths({ level: 'loud' }), ['/logging/log_level']);
  });
});
