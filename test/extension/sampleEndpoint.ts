import { SampleSource } from '../../src/sources/sample/sampleSource';
import { fillWithSample } from '../endpoint/sampleData';
import { startEndpoint, type Endpoint } from '../endpoint/server';
import { activateExtension, closeEditors, resetSettings, setSetting } from './openDocuments';
import { storedStreams, type StoredStream } from './storedStreams';

/** A local endpoint that serves the sample, and what it holds. */
export interface SampleEndpoint {
  readonly endpoint: Endpoint;
  readonly streams: readonly StoredStream[];
}

/** The name of the connection to that endpoint in the settings. */
export const sampleConnection = 'local';

/**
 * Registers hooks that serve the sample during a suite, and clear faults and editors after each test.
 * @returns a getter for use in hooks and tests
 */
export function useSampleEndpoint(
  options?: Parameters<typeof startEndpoint>[0],
  connection = sampleConnection,
): () => SampleEndpoint {
  let running: SampleEndpoint | undefined;
  before(async () => {
    await activateExtension();
    await closeEditors();
    const endpoint = await startEndpoint(options);
    const sample = new SampleSource();
    await fillWithSample(endpoint, sample);
    running = { endpoint, streams: await storedStreams(sample) };
    await setSetting('cloudhsm.connections', [
      { name: connection, region: 'us-east-1', endpoint: endpoint.url },
    ]);
  });
  afterEach(async () => {
    running?.endpoint.faults.clear();
    await closeEditors();
  });
  after(async () => {
    await resetSettings();
    await running?.endpoint.stop();
  });
  return () => {
    if (running === undefined) throw new Error('The endpoint is not there outside of a test.');
    return running;
  };
}
