import assert from 'node:assert/strict';
import { eventsContradict } from '../../../../src/cluster/check/contradiction';
import { AuditLog } from '../../../../src/log/table/auditLog';

interface EventCopy {
  readonly time?: string;
  readonly user?: string;
}

const exact = '03/12/26 03:12:07.140812, usecs:1773285127140812';

function contradict(one: EventCopy, other: EventCopy): boolean {
  const texts = [one, other].map(({ time = exact, user = 'alice' }) =>
    [`Time: ${time}`, 'Sequence No : 0x1', 'Opcode : CN_LOGIN (0xd)', `User Name : ${user}`].join(
      '\n',
    ),
  );
  const log = AuditLog.of(`${texts.join('\n\n')}\n`);
  return eventsContradict(log, 0, log, 1);
}

describe('two copies of an event', () => {
  it('agree if one has a less precise time', () => {
    for (const time of [
      '03/12/26 03:12:07.140, usecs:1773285127140000',
      '03/12/26 03:12:07.141, usecs:1773285127141000',
      '03/12/26 03:12:07, usecs:1773285127000000',
      '03/12/26 03:12',
      exact,
    ]) {
      assert.equal(contradict({ time }, {}), false, time);
      assert.equal(contradict({}, { time }), false, time);
    }
  });

  it('contradict each other if their times differ within the precision of both', () => {
    for (const time of [
      '03/12/26 03:12:07.140811, usecs:1773285127140811',
      '03/12/26 03:12:07.142, usecs:1773285127142000',
      '03/12/26 03:12:09',
      '03/12/26 03:14',
    ]) {
      assert.equal(contradict({ time }, {}), true, time);
    }
  });

  it('agree if one has lost the non-ASCII letters of a name', () => {
    assert.equal(contradict({ user: 'Müller' }, { user: 'M\ufffdller' }), false);
    assert.equal(contradict({ user: '田中' }, { user: '??' }), false);
    assert.equal(contradict({ user: 'Müller' }, { user: 'Möller' }), true);
    assert.equal(contradict({ user: 'Maller' }, { user: 'M\ufffdller' }), true);
  });
});
