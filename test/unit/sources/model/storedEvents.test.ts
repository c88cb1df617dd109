import assert from 'node:assert/strict';
import { sortStoredEvents } from '../../../../src/sources/model/storedEvents';

function event(timestamp: number, usecs: number | undefined, sequence: string, label = 'usecs') {
  const time = usecs === undefined ? '' : `Time: 12/19/17 21:01:16.9, ${label}:${usecs}\n`;
  return { timestamp, message: `${time}Sequence No : 0x${sequence}\nOpcode : CN_LOGIN (0xd)` };
}

describe('the order of events', () => {
  it('is by timestamp, then by the usecs in the message, then by sequence number', () => {
    const sorted = [
      event(1000, 1_000_000, '9'),
      event(1000, 1_000_001, '3'),
      event(1000, 1_000_001, 'a'),
      event(1000, 1_000_001, 'ffffffffffffffff', 'usec'),
      event(1001, 1_000_000, '1'),
    ];

    assert.deepEqual(sortStoredEvents([...sorted].reverse()), sorted);
  });

  it('stays as the service gave it if the text has no time or sequence number', () => {
    const events = [
      { timestamp: 5, message: 'b' },
      { timestamp: 5, message: 'a' },
    ];

    assert.equal(sortStoredEvents(events), events);
  });

  it('ignores a sequence number that is far into a long message', () => {
    const late = { timestamp: 5, message: `${'x'.repeat(500)}\nSequence No : 0x1` };
    const early = { timestamp: 5, message: 'Sequence No : 0x2' };

    assert.deepEqual(sortStoredEvents([early, late]), [late, early]);
  });
});
