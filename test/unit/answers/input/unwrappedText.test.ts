import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import * as yaml from 'js-yaml';
import { unwrapDocument } from '../../../../src/answers/input/unwrappedText';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { recordForms } from '../../../fixtures/containers/recordForms';
import { sampleEvents } from '../../../fixtures/containers/storedEvents';
import { textForms } from '../../../fixtures/containers/textForms';
import { useLowUnpackFloor } from '../../../fixtures/lowUnpackFloor';

const events = sampleEvents(1, 12);

describe('a log taken out of its container', () => {
  useLowUnpackFloor();

  it('unpacks to no more than a file of its size @slow', () => {
    const data = gzipSync(' '.repeat(17 << 20)).toString('base64');
    const { notes } = unwrapDocument(JSON.stringify({ awslogs: { data } }))!;
    assert.match(notes.join(), /unpacks to more than the limit/);
  });

  for (const { title, container, includes, write, reread } of recordForms) {
    it(`${title}: has one row per event, with its stream and its original position`, () => {
      const text = write(events) as string;
      const unwrapped = unwrapDocument(text, { yaml });
      assert.ok(unwrapped);
      const { log, rawOffset, locationOf } = unwrapped;
      assert.equal(log.length, events.length);
      events.forEach(({ message, stream }, row) => {
        assert.equal(log.eventText(row), message);
        assert.equal(log.table.stream(row), includes.stream ? stream : undefined);
        const start = rawOffset(row);
        assert.equal(locationOf(row).line === undefined, start === undefined);
        if (reread === undefined) {
          assert.equal(start, undefined);
          return;
        }
        // The string that holds the event begins there.
        const literal = text.slice(start).replace(/^#012/, '');
        const first = message.split('\n')[0]?.slice(0, 12) ?? '';
        const isQuoted = !container.startsWith('aws-cli') && container !== 'escaped-lines';
        if (isQuoted) assert.match(literal, /^"/);
        const inside = message.startsWith('Time') ? literal.slice(isQuoted ? 1 : 0) : first;
        assert.equal(inside.slice(0, 12), first);
      });
    });
  }

  it('keeps apart more streams than 16 bits can number @slow', () => {
    const message = events[0]?.message ?? '';
    const streams = Array.from({ length: 50_000 }, (_, index) => `hsm-${index}`);
    const records = streams.map((logStreamName) => ({ logStreamName, timestamp: 1, message }));
    const { log } = unwrapDocument(JSON.stringify({ events: records }))!;
    assert.ok(streams.every((stream, row) => log.table.stream(row) === stream));
    assert.ok(streams.every((_, row) => log.eventText(row) === message));
    assert.equal(log.table.opcode(streams.length - 1), log.table.opcode(0));
  });

  describe('of several HSMs', () => {
    const all = sampleEvents(1, 200).filter(({ message }) => message.startsWith('Time'));
    const streams = [...new Set(all.map(({ stream }) => stream))];
    const hsmsWith = (isNamed: (index: number) => boolean): readonly string[] => {
      const records = all.map(({ stream, timestamp, message }, index) => ({
        timestamp,
        message,
        ...(isNamed(index) && { logStreamName: stream }),
      }));
      const { table } = unwrapDocument(JSON.stringify({ events: records }))!.log;
      return new ClusterRecord([{ table, name: 'file' }]).hsms.map(({ name }) => name);
    };

    it('tells them apart by session handles if no record names a stream', () => {
      const hsms = hsmsWith(() => false);
      assert.equal(hsms.filter((name) => name.startsWith('hsm-0x')).length, streams.length);
    });

    it('keeps their names if only the first record lacks one @slow', () => {
      assert.deepEqual(new Set(hsmsWith((index) => index > 0)), new Set(['file', ...streams]));
    });
  });

  it('finds an event’s position after non-ASCII text', () => {
    const message = events[0]?.message ?? '';
    const text = JSON.stringify([
      { timestamp: 1, message: 'é 😀' },
      { timestamp: 2, message },
      { timestamp: 3, message: '€' },
      { timestamp: 4, message },
    ]);
    for (const content of [text, `\ufeff${text}`]) {
      const unwrapped = unwrapDocument(content);
      assert.ok(unwrapped);
      // Ask for the later row first: the order must not matter.
      assert.equal(unwrapped.rawOffset(1), content.lastIndexOf('"Time'));
      assert.equal(unwrapped.rawOffset(0), content.indexOf('"Time'));
    }
  });

  it('adds a note for each thing in the container that is not an event', () => {
    const control = JSON.stringify({ messageType: 'CONTROL_MESSAGE', logEvents: [] });
    const response = (message: string): string =>
      JSON.stringify({ events: [{ timestamp: 1, message }] });
    const parts = [
      response(events[0]?.message ?? ''),
      response('GET /\u001b[2J'),
      '{"events": [x}',
    ];
    const unwrapped = unwrapDocument([...parts, control].join('\n'));
    assert.ok(unwrapped);
    const { notes } = unwrapped;
    assert.equal(notes[0], 'line 2 is not an audit event: GET /\\u001b[2J');
    assert.match(notes[1] ?? '', /^Skipped 1 control record/);
    assert.match(notes[2] ?? '', /^line 3, byte \d+: this is not valid JSON/);
    assert.ok(notes.slice(2).every((note) => note.startsWith('line 3, ')));
  });

  it('lists the first 100 places with other text, and counts the rest', () => {
    const texts = Array.from({ length: 103 }, (_, index) => `junk ${index}`);
    const messages = [events[0]?.message ?? '', ...texts];
    const text = JSON.stringify({ events: messages.map((message) => ({ timestamp: 1, message })) });
    const { notes } = unwrapDocument(text)!;
    assert.deepEqual(
      [notes.length, notes.at(-1)],
      [101, 'More places with text that is not an audit event: 3.'],
    );
  });

  it('is not created if the events can be read in place', () => {
    for (const { write } of textForms) assert.equal(unwrapDocument(write(events)), undefined);
    for (const text of ['', 'hello\n', '{"a":1}']) assert.equal(unwrapDocument(text), undefined);
  });
});
