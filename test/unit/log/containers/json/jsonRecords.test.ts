import assert from 'node:assert/strict';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { subscriptionRecord } from '../../../../fixtures/containers/recordForms';
import { sampleEvents } from '../../../../fixtures/containers/storedEvents';

describe('JSON that is truncated inside a message', () => {
  it('counts no byte twice if the message contains other JSON', () => {
    const record = JSON.stringify({ timestamp: 1, message: '{"other":1}', ingestionTime: 2 });
    const cut = record.slice(0, -3);
    const { reading } = readBytes(cut);
    assert.deepEqual([reading.foreignCount, reading.damaged.length], [1, 1]);
    const trailingBytes = cut.length - cut.indexOf(',"ingestionTime');
    assert.equal(reading.foreignBytes, '{"other":1}'.length + trailingBytes);
  });
});

describe('a message that is an object', () => {
  it('has the stream of its record', () => {
    const message = { object_handle: 7, op_code: 'CreateObject', response: 'OK' };
    const { records } = readBytes(
      JSON.stringify({ logStreamName: 'cluster-abcdefghij2', message }),
    );
    assert.deepEqual(
      records.map(({ stream }) => stream),
      ['cluster-abcdefghij2'],
    );
  });
});

describe('lines that grep took from a JSON response', () => {
  const events = sampleEvents(1, 6);
  const responseLines = JSON.stringify(
    { events: events.map(({ message, timestamp }) => ({ timestamp, message, ingestionTime: 1 })) },
    null,
    4,
  ).split('\n');

  it('yield their events, with or without context lines', () => {
    for (const [before, after] of [
      [0, 0],
      [1, 0],
      [0, 1],
      [2, 2],
    ] as const) {
      const found = responseLines.flatMap((line, at) =>
        line.includes('"message"')
          ? [...responseLines.slice(at - before, at + after + 1), '--']
          : [],
      );
      for (const size of [Infinity, 50]) {
        const { records } = readBytes(
          found.join('\n').replace(/\n--(?=\n)/g, before + after > 0 ? '$&' : ''),
          [size],
        );
        assert.deepEqual(
          records.map(({ message }) => message),
          events.map(({ message }) => message),
        );
      }
    }
  });
});

describe('event lines in quotes', () => {
  it('are joined into their events @slow', () => {
    const events = sampleEvents().filter(({ message }) => message.startsWith('Time'));
    const lines = events.flatMap(({ message }) => [...message.split('\n'), '']);
    for (const end of ['', ',']) {
      const { records } = readBytes(
        lines.map((line) => `${JSON.stringify(line)}${end}\n`).join(''),
      );
      assert.deepEqual(
        records.map(({ message }) => message),
        events.map(({ message }) => message),
      );
    }
  });
});

describe('a list that lost its brackets', () => {
  it('has no foreign text between its events', () => {
    const events = sampleEvents(1, 5);
    for (const write of [
      ({ message }: (typeof events)[0]) => JSON.stringify(message),
      ({ message, timestamp }: (typeof events)[0]) => JSON.stringify({ timestamp, message }),
    ]) {
      const { records, reading } = readBytes(
        events.map((event) => `${write(event)},\n`).join(''),
        [100],
      );
      assert.equal(records.length, events.length);
      assert.equal(reading.foreignCount, 0);
    }
  });
});

describe('damaged JSON', () => {
  const events = sampleEvents(1, 3).slice(0, 3);
  const responseWith = (message: string): string =>
    JSON.stringify({ events: [{ timestamp: 1, message }] });
  const [one, two] = events.map(({ message }) => responseWith(message));

  it('is reported as one fault, and its bytes belong to no event', () => {
    for (const wrong of ['{"events": [x}', '{"events": [{"a" 1}]}', '{"message":"cut']) {
      const { records, reading } = readBytes(`${one}\n${wrong}\n${two}`);
      assert.deepEqual(
        records.map(({ message }) => message),
        events.slice(0, 2).map(({ message }) => message),
      );
      assert.deepEqual(
        reading.damaged.map(({ damage, location }) => [damage, location?.line]),
        [['json', 2]],
        wrong,
      );
      assert.ok(reading.foreignBytes > 0 && reading.foreignBytes <= wrong.length, wrong);
    }
  });

  it('does not include plain text on separate lines, which is reported as foreign text', () => {
    for (const text of [
      '// exported 2026-03-12',
      '[2026-03-12] page 2',
      'nonsense',
      '# a\n# {b}',
    ]) {
      for (const sizes of [undefined, [7]]) {
        const { records, reading } = readBytes(`${text}\n${one}\n${text}\n${two}\n`, sizes);
        assert.equal(records.length, 2);
        assert.deepEqual(reading.damaged, []);
        assert.deepEqual(
          reading.foreign.map((foreign) => foreign.text),
          [text, text],
        );
      }
    }
  });

  it('does not hide a response that follows an unterminated one', () => {
    const { records, reading } = readBytes(`${one!.slice(0, -1)}\n${two}`);
    assert.equal(records.length, 2);
    assert.deepEqual(
      reading.damaged.map(({ damage, location }) => [damage, location?.line]),
      [['json', 2]],
    );
  });

  it('is reported as cut off if a list or a response does not end', () => {
    const whole = responseWith(events[0]!.message);
    for (const content of [whole.slice(0, -1), whole.slice(0, -2), `[${whole},`]) {
      const { records, reading } = readBytes(content);
      assert.equal(records.length, 1);
      assert.deepEqual(
        reading.damaged.map(({ damage, location }) => [damage, location?.offset]),
        [['cut', content.length]],
      );
    }
  });
});

describe('subscription records', () => {
  it('are skipped and counted if their type is not DATA_MESSAGE', () => {
    const control =
      '{"messageType":"CONTROL_MESSAGE","owner":"CloudwatchLogs","logEvents":[{"id":"","timestamp":1,"message":"CWL CONTROL MESSAGE: Checking health of destination Firehose."}]}';
    const events = sampleEvents(1, 1).slice(0, 1);
    const { records, reading } = readBytes(control + subscriptionRecord(events) + control);
    assert.deepEqual(
      records.map(({ message }) => message),
      events.map(({ message }) => message),
    );
    assert.deepEqual([...reading.skipped], [['CONTROL_MESSAGE', 2]]);
  });

  it('are still read after a damaged one', () => {
    const [one, two, three] = sampleEvents(1, 3).map((event) => [event]);
    const parts = [subscriptionRecord(one!), subscriptionRecord(two!), subscriptionRecord(three!)];
    const broken = parts[1]!.slice(0, parts[1]!.indexOf('Time') + 20);
    const { records, reading } = readBytes(`${parts[0]}\n${broken}\n${parts[2]}`);
    assert.deepEqual(
      records.map(({ message }) => message),
      [one![0]!.message, three![0]!.message],
    );
    assert.equal(reading.damaged.length, 1);
    assert.equal(reading.damaged[0]?.location?.line, 2);
  });
});

describe('a message', () => {
  it('is reported as foreign text, with its position, if it contains no event', () => {
    const content = '{"events":[{"timestamp":1,"message":"hello"}]}';
    const { records, reading } = readBytes(content);
    assert.equal(records.length, 0);
    assert.deepEqual(
      [reading.foreignBytes, reading.foreign],
      [5, [{ location: { offset: 36, length: 7, line: 1 }, text: 'hello' }]].map((part) => part),
    );
  });

  it('is unwrapped if it is itself JSON', () => {
    const flat = JSON.stringify({
      opcode: 'CN_LOGIN (0xd)',
      sequence_number: '0x1',
      response: '0',
    });
    const content = JSON.stringify({
      events: [{ timestamp: 5, logStreamName: 'hsm-abcdefghij2', message: flat }],
    });
    const [record] = readBytes(content).records;
    assert.equal(record?.message, 'Sequence No : 0x1\nOpcode : CN_LOGIN (0xd)\nResponse : 0');
    assert.equal(record.stream, 'hsm-abcdefghij2');
    assert.equal(
      JSON.parse(
        content.slice(record.source!.offset, record.source!.offset + record.source!.length),
      ),
      flat,
    );
  });
});

describe('a data frame that is saved by column', () => {
  const messages = sampleEvents(1, 4).map(({ message }) => message);
  const streams = messages.map((_, at) => (at % 2 ? 'hsm-aaaaaaaaaaa' : 'hsm-bbbbbbbbbbb'));
  const indexed = (cells: readonly unknown[]) => Object.fromEntries(cells.entries());
  const pairs = (field: string, cells: readonly string[]) =>
    indexed(cells.map((value) => ({ field, value })));
  const frames = {
    'numbered rows': { logStream: indexed(streams), message: indexed(messages) },
    'scalars beside the columns': { group: 'x', hsm: streams, text: messages, next: '', rows: 4 },
    'lists, the messages first': { text: messages, hsm: streams },
    'the cells of Logs Insights': [pairs('@logStream', streams), pairs('@message', messages)],
  };
  for (const [form, columns] of Object.entries(frames)) {
    it(`gives each event the stream of its row: ${form}`, () => {
      const { records } = readBytes(JSON.stringify(Object.fromEntries(Object.entries(columns))));
      assert.deepEqual(
        records.map(({ stream, message }) => [stream, message]),
        messages.map((message, at) => [streams[at], message]),
      );
    });
  }

  it('takes the cluster from a scalar', () => {
    const frame = { logGroup: '/aws/cloudhsm/cluster-aaaaaaaaaaa', hsm: streams, text: messages };
    assert.deepEqual(
      readBytes(JSON.stringify(frame)).records.map(({ cluster, stream }) => [cluster, stream]),
      streams.map((stream) => ['cluster-aaaaaaaaaaa', stream]),
    );
  });

  const [extra, ...others] = messages;
  const places = { 'a scalar': extra, 'a nested cell': others.map(() => ({ text: extra })) };
  for (const [place, more] of Object.entries(places)) {
    it(`keeps an event in ${place}`, () => {
      const { records } = readBytes(JSON.stringify({ hsm: streams.slice(1), text: others, more }));
      assert.ok(records.some(({ message }) => message === extra));
    });
  }

  it('does not take the tags of a record for a column', () => {
    const record = { timestamp: 1, tags: ['prod', streams[0]], message: messages.slice(0, 2) };
    assert.deepEqual(
      readBytes(JSON.stringify(record)).records.map(({ stream }) => stream),
      [streams[0], streams[0]],
    );
  });

  it('takes no names from a list of another length', () => {
    const { records } = readBytes(JSON.stringify({ hsm: streams.slice(1), text: messages }));
    assert.deepEqual(
      records.map(({ stream }) => stream),
      messages.map(() => undefined),
    );
  });
});
