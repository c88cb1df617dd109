import assert from 'node:assert/strict';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { sampleEvents } from '../../../../fixtures/containers/storedEvents';

const messages = sampleEvents(1, 4)
  .map(({ message }) => message)
  .filter((message) => message.startsWith('Time'));
const lines = messages.flatMap((message) => [...message.split('\n'), '']);

/** How container runtimes and collectors wrap each line of output. */
const writers: Readonly<Record<string, (line: string) => object>> = {
  'the json-file driver of Docker': (line) => ({ log: `${line}\n`, stream: 'stdout', time: 'x' }),
  'CRI as JSON': (line) => ({ time: 'x', stream: 'stdout', _p: 'F', message: line }),
  'an agent of CloudWatch Logs': (line) => ({ timestamp: 1, message: line, ingestionTime: 2 }),
};

describe('events that are split into one record per line', () => {
  for (const [title, write] of Object.entries(writers)) {
    it(`are reassembled: ${title}`, () => {
      const records = lines.filter((line) => line !== '' || title.includes('Docker')).map(write);
      const content = records.map((record) => `${JSON.stringify(record)}\n`).join('');
      for (const size of [Infinity, 60]) {
        const { records: found, reading } = readBytes(content, [size]);
        assert.deepEqual(
          found.map(({ message }) => message),
          messages,
        );
        assert.deepEqual([reading.foreign, reading.damaged], [[], []]);
      }
    });
  }

  it('are reassembled from a table with one row per line', () => {
    const rows = lines.filter((line) => line !== '').map((line) => `"${line}",x`);
    const { records } = readBytes(`line,note\n${rows.join('\n')}\n`);
    assert.deepEqual(
      records.map(({ message }) => message),
      messages,
    );
  });

  it('are kept apart when two streams interleave, and take their stream from a tool’s prefix', () => {
    const [one = '', two = ''] = messages;
    const streams = ['hsm-abcdefghij2', 'hsm-zyxwvut7654'];
    const record = (at: number, line = ''): string =>
      JSON.stringify({ message: line, log_stream: streams[at] });
    const first = one.split('\n');
    const second = two.split('\n');
    const content = Array.from({ length: Math.max(first.length, second.length) }, (_, at) => [
      ...(at < first.length ? [record(0, first[at])] : []),
      ...(at < second.length ? [record(1, second[at])] : []),
    ]);
    const { records } = readBytes(content.flat().join('\n'));
    assert.deepEqual(
      records.map(({ message, stream }) => [message, stream]),
      [
        [one, streams[0]],
        [two, streams[1]],
      ],
    );
    const tail = `2026-03-12T03:12:07.140000+00:00 ${streams[0]} ${one}`.split('\n');
    const [found] = readBytes(tail.map((log) => JSON.stringify({ log })).join('\n')).records;
    assert.deepEqual([found?.message, found?.stream], [one, streams[0]]);
  });

  it('are not joined from lines that come newest first', () => {
    const content = [...lines]
      .reverse()
      .filter((line) => line !== '')
      .map((log) => JSON.stringify({ log }));
    const { records, reading } = readBytes(content.join('\n'));
    assert.ok(records.every(({ message }) => !message.includes('\n')));
    assert.ok(reading.foreignCount > 0);
  });
});
