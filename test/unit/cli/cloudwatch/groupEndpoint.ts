import { type Endpoint, type EndpointOptions, startEndpoint } from '../../../endpoint/server';
import type { SimulatedHsm } from '../../../fixtures/cluster/simulatedHsm';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { type Content, type Outcome, runCommand } from '../fakeIo';

export interface GroupEndpoint {
  /** Stores the events of HSMs, each in the stream of its name. */
  readonly seed: (...hsms: readonly Pick<SimulatedHsm, 'name' | 'events'>[]) => void;
  /** Runs a command on the log group. */
  readonly run: (
    args: readonly string[],
    files?: Readonly<Record<string, Content>>,
  ) => Promise<Outcome>;
}

/**
 * Gives each test of the enclosing suite made-up credentials and an endpoint of its own, whose account
 * has the cluster.
 * @param onStarted called before each test
 */
export function useGroupEndpoint(
  logGroup: string,
  onStarted: (endpoint: Endpoint) => void,
  options: EndpointOptions = {},
): GroupEndpoint {
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;

  before(async () => {
    awsFiles = await makeAwsFiles();
    awsFiles.setEnvironment({ AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE', AWS_SECRET_ACCESS_KEY: 'secret' });
  });
  after(() => awsFiles.remove());
  beforeEach(async () => {
    endpoint = await startEndpoint(options);
    endpoint.surroundings.clusters.push({
      ClusterId: logGroup.slice(logGroup.lastIndexOf('/') + 1),
      ...{ State: 'ACTIVE', HsmType: 'hsm2m.medium', CreateTimestamp: new Date(0), Hsms: [] },
    });
    onStarted(endpoint);
  });
  afterEach(() => endpoint.stop());

  return {
    seed(...hsms) {
      for (const { name, events } of hsms) {
        const stored = events.map(({ usecs, text }) => ({
          timestamp: Number(usecs / 1000n),
          message: text,
        }));
        endpoint.store.seed(logGroup, name, stored);
      }
    },
    run(args, files = {}) {
      const connection = ['--region', 'us-east-1', '--endpoint', endpoint.url];
      return runCommand([...args, logGroup, ...connection], files, { identify: () => undefined });
    },
  };
}

/** Stores the logs of `scriptedTexts`. */
export function seedTexts(
  endpoint: Endpoint,
  group: string,
  texts: ReadonlyMap<string, string>,
): void {
  for (const [name, text] of texts) {
    const events = text.split(/(?<=\n)\n/).filter((one) => one !== '');
    const timeMs = (event: string): number => Number(/usecs:(\d+)/.exec(event)?.[1]) / 1000;
    endpoint.store.seed(
      group,
      name,
      events.map((message) => ({ timestamp: timeMs(message), message })),
    );
  }
}
