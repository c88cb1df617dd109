import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { indexFetchedEvents } from '../../../../src/answers/input/fetchedBatch';
import { withSettledSenders } from '../../../../src/cli/input/settledSenders';
import { noSearch } from '../../../../src/log/search/search';
import type { Endpoint } from '../../../endpoint/server';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { seedTexts, useGroupEndpoint } from '../cloudwatch/groupEndpoint';

const logGroup = '/aws/cloudhsm/cluster-a';

describe('decode of a log group in which only a much later logout names a sender @slow', () => {
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint(logGroup, (one) => (endpoint = one));
  const table = ['--columns', 'opcode,by'];

  beforeEach(() => {
    const work = Array.from({ length: 4500 }, (_, at) => `${3 + at} a 2.1 WRAP_KEY 7`);
    const start = ['0 a 1.1 -', '1 a 1.1 DESTROY_OBJECT 8', '2 a 2.1 LOGIN bob'];
    seedTexts(endpoint, logGroup, scriptedTexts([...start, ...work, '9000 a 1.1 LOGOUT alice']));
  });

  for (const args of [
    [],
    ['--limit', '1'],
    ['--where', 'key:8'],
    ['--until', '2026-03-02T08:00:02Z'],
  ]) {
    it(`shows that sender with [${args.join(' ')}]`, async () => {
      const { stdout } = await run(['decode', ...table, ...args]);
      assert.match(stdout, /^CN_DESTROY_OBJECT +alice/m);
    });
  }

  for (const search of ['by:alice', 'alic']) {
    it(`finds the command by ${search}, in a format without senders`, async () => {
      const { stdout, stderr } = await run(['decode', '--format', 'csv', '--where', search]);
      assert.match(stdout, /CN_DESTROY_OBJECT/);
      assert.doesNotMatch(stderr, /unknown/);
    });
  }

  it('names the sender with --who and --cache', async () => {
    const cache = mkdtempSync(join(tmpdir(), 'settled-'));
    try {
      const { stdout } = await run(['decode', '--format', 'csv', '--who', '--cache', cache]);
      assert.match(stdout, /CN_DESTROY_OBJECT.*alice/);
    } finally {
      rmSync(cache, { recursive: true });
    }
  });
});

describe('withSettledSenders', () => {
  const stream = { cluster: { logGroup, name: 'cluster-a', arn: '' }, name: 'hsm-aaaaaaaaaaa' };
  const lines = ['0 a 2.1 -', '1 a 2.1 LOGIN bob', '2 a 1.1 WRAP_KEY 8', '3 a 2.1 WRAP_KEY 7'];

  /** Reads a log of one event a batch, which then fails. Returns how many had been read when each was passed on. */
  async function readUntilFailure(kind: object, limit = Infinity): Promise<readonly number[]> {
    const [text = ''] = scriptedTexts(lines).values();
    let read = 0;
    async function* batches() {
      for (const message of text.trim().split('\n\n')) {
        read++;
        yield indexFetchedEvents([{ stream, event: { timestamp: 0, message } }]);
      }
      await Promise.reject(new Error('Cut off.'));
    }
    const file = { name: 'log', isSingleUse: true, batches, ...kind };
    const settled = withSettledSenders(file, { search: noSearch, shows: 'name', limit }, {});
    const counts: number[] = [];
    await assert.rejects(async () => {
      for await (const _ of settled.batches()) counts.push(read);
    }, /Cut off/);
    return counts;
  }

  it('holds a log group or a cache from the first sender in doubt, and loses nothing to a failure', async () => {
    assert.deepEqual(await readUntilFailure({ readAtMs: 0 }), [1, 3, 3]);
    assert.deepEqual(await readUntilFailure({ cachedGroup: () => undefined }), [1, 3, 3]);
  });

  it('does not wait for a sender beyond the limit, or for the end of a pipe', async () => {
    assert.deepEqual(await readUntilFailure({ readAtMs: 0 }, 1), [1, 2, 3]);
    assert.deepEqual(await readUntilFailure({}), [1, 2, 3]);
  });
});
