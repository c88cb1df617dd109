import assert from 'node:assert/strict';
import { SenderAttribution } from '../../../../src/answers/logSet/senderAttribution';
import { SenderFetch } from '../../../../src/answers/logSet/senderFetch';
import { atOnce } from '../../../../src/log/collections/slices';
import { noSearch } from '../../../../src/log/search/search';
import { EventSpool } from '../../../../src/sources/fetch/eventSpool';
import { allTime } from '../../../../src/sources/model/timeRange';
import { scriptedTexts, scriptStartUsecs } from '../../../fixtures/cluster/scriptedLog';
import { MemorySource } from '../../sources/fetch/memorySource';

const cluster = { logGroup: '/aws/cloudhsm/cluster-a', name: 'cluster-a', arn: '' };
const work = Array.from({ length: 3000 }, (_, at) => `${1 + at} a 2.1 WRAP_KEY 7`);

/** The sender of the first export, and whether it was yielded before all events were looked at. */
async function readFirstExport(lines: readonly string[], spool: EventSpool) {
  const [text = ''] = scriptedTexts(lines).values();
  const events = text.split(/(?<=\n\n)/).map((message, at) => {
    const timestamp = scriptStartUsecs / 1000 + at * 1000;
    return { timestamp, ingestionTime: timestamp, message };
  });
  let read = 0;
  const senders = new SenderFetch({
    source: new MemorySource(events, 200),
    range: allTime,
    spool,
    signal: new AbortController().signal,
    search: noSearch,
    shows: 'name',
    isBrief: false,
    listStreams: () => Promise.resolve([{ cluster, name: 'hsm-aaaaaaaaaaa' }]),
    createAttribution: (names) => new SenderAttribution(names, false, (steps) => atOnce(steps)),
    onRead: (table) => (read += table.length),
  });
  for await (const entries of senders.events()) {
    const first = entries.find(({ event }) => event.message.includes('CN_WRAP_KEY'));
    if (first) return { name: first.senders?.[0]?.name, isEarly: read < events.length };
  }
  return undefined;
}

describe('SenderFetch in a long log', () => {
  let spool: EventSpool;
  beforeEach(() => (spool = new EventSpool()));
  afterEach(() => spool.remove());

  it('yields an event at once if its sender is certain', async () => {
    const first = await readFirstExport(['0 a 2.1 LOGIN bob', ...work], spool);
    assert.deepEqual(first, { name: 'bob', isEarly: true });
  });

  it('holds an event whose sender a later logout names', async () => {
    const lines = ['0 a 2.1 LOGIN alice', '0 a 2.1 -', ...work, '4000 a 2.1 LOGOUT bob'];
    assert.deepEqual(await readFirstExport(lines, spool), { name: 'bob', isEarly: false });
  });
});
