import assert from 'node:assert/strict';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { listedItems } from '../../../fixtures/listedItems';

describe('a request whose credentials do not arrive', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
  });
  afterEach(() => endpoint.stop());

  for (const when of ['before', 'while'] as const) {
    it(`ends if it is cancelled ${when} the SDK asks for them`, async () => {
      const cancel = new AbortController();
      const source = new CloudWatchSource(
        { name: 'ours', region: 'us-east-1', endpoint: endpoint.url },
        {
          credentials: () => new Promise(() => cancel.abort()),
          watchRequest(): undefined {
            if (when === 'before') cancel.abort();
          },
        },
      );
      await assert.rejects(listedItems(source.clusters(cancel.signal)), { name: 'AbortError' });
      assert.equal(endpoint.requests.length, 0);
    });
  }
});
