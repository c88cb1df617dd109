import assert from 'node:assert/strict';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import {
  logGroup,
  sampleEvents,
  type StoredEvent,
} from '../../../../fixtures/containers/storedEvents';
import { runCommand } from '../../../cli/fakeIo';

describe('output of the AWS command line', () => {
  const [{ message, timestamp }] = sampleEvents(1, 1) as [StoredEvent];
  const row = `EVENTS\t${timestamp}\t${message}\t${timestamp}\n`;
  const insightsTime = '2026-03-02 08:57:16.082';
  const pointer = 'CmAKJwojMTExMTIyMjIzMzMzOmF3cy1jbG91ZGhzbRAAEjUaGAIG+Q==';

  it('keeps line ends and tabs in values, and reports text that is not an event', () => {
    const name = message.replace(/(?=\n|$)/, '\nUser Name : a\t1513717277540');
    const rows = row.replace(message, name) + 'EVENTS\t1513717277590\thello\t1513717277540\nlast\n';
    const { records, reading } = readBytes(rows.replaceAll('\n', '\r\n'));
    assert.deepEqual(
      records.map((record) => record.message),
      [name.replaceAll('\n', '\r\n')],
    );
    assert.deepEqual(
      reading.foreign.map(({ text, location }) => [text, location?.line]),
      [
        ['hello', rows.slice(0, rows.indexOf('hello')).split('\n').length],
        ['last', rows.slice(0, rows.indexOf('last')).split('\n').length],
      ],
    );
  });

  it('is read with blanks at the ends of its lines, as terminals copy them', () => {
    const first = `${message}\t${timestamp}\thsm-abcdefghij2\n`;
    for (const [one, stream] of [
      [row, undefined],
      [first, 'hsm-abcdefghij2'],
    ] as const) {
      const { records, reading } = readBytes(`${one}${one}`.replace(/$/gm, '   '));
      assert.deepEqual(
        records.map((record) => [record.message.replace(/ +$/gm, ''), record.stream]),
        Array(2).fill([message, stream]),
      );
      assert.equal(reading.foreignCount, 0);
    }
  });

  it('takes the stream from a column before the message', () => {
    const { records } = readBytes(`hsm-abcdefghij2\t${timestamp}\t${message}\n`.repeat(2));
    assert.deepEqual(
      records.map(({ stream, message: text }) => [stream, text]),
      Array(2).fill(['hsm-abcdefghij2', message]),
    );
  });

  it('finds the stream among ids and log groups in the same row', () => {
    for (const before of [['37312345678901234567'], ['/aws/cloudhsm/cluster-likphkxygsn', '1']]) {
      const rows = [[...before, 'hsm-abcdefghij2', message]];
      const [record] = readBytes(JSON.stringify([...rows, ...rows])).records;
      assert.equal(record?.stream, 'hsm-abcdefghij2');
    }
    const row = `/aws/cloudhsm/cluster-likphkxygsn\thsm-abcdefghij2\t${timestamp}\t${message}\n`;
    assert.equal(readBytes(row).records[0]?.stream, 'hsm-abcdefghij2');
  });

  it('does not mistake a time or a pointer in an unnamed column for the stream', () => {
    for (const other of [insightsTime, '08:57:16', '2026-03-02', '1772441836.082', pointer]) {
      const [record] = readBytes(JSON.stringify(Array(2).fill([other, message]))).records;
      assert.deepEqual([record?.message, record?.stream], [message, undefined], other);
    }
  });

  for (const fields of [
    'time message',
    'message',
    'time message stream log',
    'message time stream',
  ]) {
    it(`is read as the bare values of a Logs Insights query for: ${fields}`, () => {
      const events = sampleEvents(1, 3);
      const log = `111122223333:${logGroup}`;
      for (const end of ['', '\n']) {
        const rows = events.map(({ message: text, stream }) => {
          const values = new Map(
            Object.entries({ time: insightsTime, message: text.trim() + end, stream, log }),
          );
          return `${fields
            .split(' ')
            .map((field) => values.get(field))
            .join('\t')}\t${pointer}\n`;
        });
        const { records, reading } = readBytes(rows.join(''));
        assert.deepEqual(
          records.map((record) => [record.message, record.stream]),
          events.map((one) => [
            one.message.trim(),
            fields.includes('stream') ? one.stream : undefined,
          ]),
        );
        assert.equal(reading.foreignCount, 0);
      }
    });
  }

  it('is reported as cut off if it ends just after a message', () => {
    const { records, reading } = readBytes(row + row.slice(0, -4));
    assert.deepEqual(
      records.map((record) => record.message),
      [message, message],
    );
    assert.deepEqual(
      reading.damaged.map(({ damage }) => damage),
      ['cut'],
    );
  });

  it('is reported as incomplete if it has a bare next-page token, but not if it has a heading', async () => {
    const filtered = row.replace(message, `${timestamp}\thsm-abcdefghij2\t${message}`);
    const auditStderr = async (line: string) =>
      (await runCommand(['audit', 'page'], { page: `${line}\n${filtered}` })).stderr;
    assert.match(
      await auditStderr('Bxkq6kVGFtq2y_Moig-eqscPOdhXVbhi'),
      /^.*token for the next page.*\n$/,
    );
    for (const heading of ['Monday', 'cluster-abcdefghijk'])
      assert.match(await auditStderr(heading), /^.*is not an audit event.*\n$/);
  });

  it('is not detected just because of tabs in a user name', () => {
    for (const value of ['hsm-abcdefghij2', '1773285127140']) {
      const named = message.replace(
        /$/,
        `\nUser Name : bob\t${value}\nUser Type : CN_CRYPTO_USER (1)`,
      );
      const { container, records } = readBytes(`${named}\n\n${message}\n`);
      assert.equal(container, 'raw');
      assert.deepEqual(
        records.map(({ message: text, stream }) => [text, stream]),
        [
          [named, undefined],
          [message, undefined],
        ],
      );
    }
  });
});
