import * as assert from 'node:assert/strict';
import { StreamText } from '../../../../src/vscode/streams/streamText';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';

const minuteMs = 60_000;

function events(...times: readonly number[]): readonly StoredEvent[] {
  return times.map((timestamp) => ({ timestamp, message: `at ${timestamp}` }));
}

function messagesOf({ text }: StreamText): readonly string[] {
  return text.split('\n\n').slice(0, -1);
}

describe('the text of a stream', () => {
  it('adds only the new events when the last minute is delivered again', () => {
    const text = new StreamText();
    text.addOlder(events(1 * minuteMs, 2 * minuteMs, 2 * minuteMs + 5), false);
    const add = text.startNewerRead();
    assert.equal(add(events(2 * minuteMs, 2 * minuteMs + 5, 2 * minuteMs + 9)), 1);
    assert.equal(add(events(3 * minuteMs)), 1);
    assert.deepEqual(
      messagesOf(text),
      [1 * minuteMs, 2 * minuteMs, 2 * minuteMs + 5, 2 * minuteMs + 9, 3 * minuteMs].map(
        (t) => `at ${t}`,
      ),
    );
    assert.equal(text.eventCount, 5);
  });

  it('shows an event twice if it is stored twice', () => {
    const text = new StreamText();
    text.addOlder(events(1, 5), true);
    assert.equal(text.startNewerRead()(events(1, 5, 5)), 1);
    assert.deepEqual(messagesOf(text), ['at 1', 'at 5', 'at 5']);
    assert.equal(text.startNewerRead()(events(1, 5, 5)), 0);
  });

  it('inserts a late event in time order', () => {
    const text = new StreamText();
    text.addOlder(events(10, 20, 50), true);
    assert.equal(text.newerFromMs, 0);
    assert.equal(text.startNewerRead()(events(10, 20, 30, 50)), 1);
    assert.deepEqual(messagesOf(text), ['at 10', 'at 20', 'at 30', 'at 50']);
  });

  it('polls from just after its first millisecond, because an older page may share that millisecond', () => {
    const text = new StreamText();
    text.addOlder(events(10, 20), false);
    assert.equal(text.newerFromMs, 11);
    text.addOlder(events(5, 10), true);
    assert.equal(text.newerFromMs, 11);
    assert.equal(text.startNewerRead()(events(20)), 0);
    assert.deepEqual(messagesOf(text), ['at 5', 'at 10', 'at 10', 'at 20']);
  });

  it('rereads only the last minute, so that memory stays flat', () => {
    const text = new StreamText();
    text.addOlder(events(1), true);
    text.startNewerRead()(events(1, 5 * minuteMs, 9 * minuteMs));
    assert.equal(text.newerFromMs, 8 * minuteMs);
    assert.equal(text.startNewerRead()(events(9 * minuteMs)), 0);
  });

  it('starts empty for an empty stream, and adds the first event that arrives', () => {
    const text = new StreamText();
    text.addOlder([], true);
    assert.equal(text.text, '');
    assert.equal(text.startNewerRead()(events(7)), 1);
    assert.deepEqual(messagesOf(text), ['at 7']);
  });
});
