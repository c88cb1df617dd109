import assert from 'node:assert/strict';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { joinLogs } from '../../../../src/log/table/joinedLog';
import { sampleEvents } from '../../../fixtures/containers/storedEvents';

describe('logs that are joined', () => {
  const texts = sampleEvents().map(({ message }, at) => message + '\n'.repeat(at % 3));

  it('have the same events, offsets and lines as their joined text', () => {
    const joined = joinLogs(texts.map((text) => AuditLog.of(text)));
    assert.equal(joined.length, texts.length);
    assert.deepEqual([...joined.events()], [...AuditLog.of(joined.text).events()]);
  });

  it('may together exceed the maximum length of a string @slow', () => {
    const log = AuditLog.of(`${' '.repeat(1 << 20)}\n${texts[0]}`);
    const joined = joinLogs(Array<AuditLog>(5000).fill(log));
    assert.equal(joined.eventText(4999), log.eventText(0));
  });
});
