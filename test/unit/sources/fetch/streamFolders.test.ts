import assert from 'node:assert/strict';
import { cp } from 'node:fs/promises';
import * as path from 'node:path';
import { systemClock } from '../../../../src/sources/clock';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import { archiveNotes } from '../../../../src/answers/input/archiveNotes';
import { ArchivedStreams } from '../../../../src/sources/archive/archivedStreams';
import { RangeReader } from '../../../../src/sources/fetch/rangeReader';
import { listAllStreams } from '../../../../src/sources/model/logSource';
import { folderName } from '../../../../src/sources/cache/cacheDirectory';
import { allTime } from '../../../../src/sources/model/timeRange';
import type { Endpoint } from '../../../endpoint/server';
import { numberedEvents } from '../../../fixtures/clusterTab';
import { eagerRates } from '../../../fixtures/eagerRates';
import { projectRoot } from '../../../host/projectPaths';
import { useGroupEndpoint } from '../../cli/cloudwatch/groupEndpoint';
import { type ScratchCache, scratchCache, stream } from './scratchCache';

const { cluster } = stream;
const region = 'us-east-1';
const released = path.join(projectRoot, 'test/fixtures/released');

describe('the folder of a cached stream', () => {
  let endpoint: Endpoint;
  let source: CloudWatchSource;
  let scratch: ScratchCache;
  useGroupEndpoint(cluster.logGroup, (started) => (endpoint = started));
  beforeEach(async () => {
    const connection = { name: 'test', region, endpoint: endpoint.url };
    source = new CloudWatchSource(connection, { rates: eagerRates() });
    scratch = await scratchCache(systemClock);
    // The stream of the fixtures. Its events have expired, so they can only come from a cache.
    const group = endpoint.store.createGroup(cluster.logGroup);
    endpoint.store.createStream(group, stream.name, Date.UTC(2024, 2, 1));
  });
  afterEach(() => scratch.remove());

  describe('that --cache of 0.4.0 wrote under AWS_ENDPOINT_URL', () => {
    const url = 'http://127.0.0.1:35505';
    const other = 'http://127.0.0.1:1';
    beforeEach(() => {
      const target = path.join(scratch.folder, 'cloudhsm-logs-cache');
      return cp(path.join(released, 'cache-0.4.0'), target, { recursive: true });
    });

    async function read(logsEndpoint: string, endpoints: readonly string[]) {
      source.service = () => Promise.resolve({ name: 'test', region, endpoint: logsEndpoint });
      const listed = await listAllStreams(source, cluster);
      const messages: string[] = [];
      const cache = new ArchivedStreams({
        source,
        cluster,
        folder: scratch.folder,
        key: [region, ...endpoints],
        listed,
        clock: systemClock,
        random: () => 0.5,
        tell: (sentence) => messages.push(sentence),
      });
      let count = 0;
      for await (const events of cache.events()) count += events.length;
      return {
        count,
        messages: messages
          .concat(archiveNotes(cache.report).map(({ sentence }) => sentence))
          .join(),
      };
    }

    for (const [what, endpoints] of [
      ['with the same settings', ['', url]],
      ['after a CloudTrail endpoint was added', ['', url, other]],
      ['with --endpoint instead', [url]],
    ] as const) {
      it(`opens ${what}, and afterwards with the original settings`, async () => {
        assert.deepEqual(await read(url, endpoints), { count: 5, messages: '' });
        assert.deepEqual(await read(url, ['', url]), { count: 5, messages: '' });
      });
    }

    it('opens through another CloudWatch Logs endpoint that lists its stream', async () => {
      assert.deepEqual(await read(other, [other]), { count: 5, messages: '' });
      assert.deepEqual(await read(url, ['', url]), { count: 5, messages: '' });
    });
  });

  describe('that a window up to 0.4.0 named after the connection', () => {
    beforeEach(() => {
      const target = path.join(scratch.folder, folderName(['prod']));
      return cp(path.join(released, 'cache'), target, { recursive: true });
    });

    async function count(connection = 'prod'): Promise<number> {
      const reader = new RangeReader(scratch.other(), systemClock, () => 0.5);
      const { events } = await reader.read({ source, stream, key: [connection], range: allTime });
      return events.length;
    }

    it('opens, and afterwards also under another connection name', async () => {
      assert.deepEqual([await count(), await count('edited')], [3, 3]);
    });

    for (const wasOpened of [false, true]) {
      it(`is not used for a new stream of the same name ${wasOpened ? 'later' : 'at first'}, even offline`, async () => {
        if (wasOpened) await count();
        endpoint.store.deleteStream(cluster.logGroup, stream.name);
        endpoint.store.seed(cluster.logGroup, stream.name, numberedEvents(1, Date.now(), 0));
        assert.equal(await count(), 1);
        endpoint.faults.add({ kind: 'accessDenied' });
        assert.equal(await count(), 1);
      });
    }
  });
});
