import assert from 'node:assert/strict';
import { buildAuditAlarms } from '../../../../src/cluster/alarms/auditAlarms';
import { eventText } from '../../../../generators/sample/eventText';
import { parseFilterPattern } from '../../../endpoint/filterPattern';

/** The alarms whose filters match an event. */
function matchingAlarms(opcode: string, code = 0, text = 'SUCCESS'): readonly string[] {
  const message = eventText({
    usecs: 1_516_815_699_037_255n,
    sequence: 4,
    rebootCounter: 0x107,
    commandType: { name: 'CN_MGMT_CMD', code: 0 },
    opcode: { name: opcode, code: 13 },
    sessionHandle: 0xc008002,
    response: { code, verdict: code === 0 ? 'return' : 'error', text },
    logType: { name: 'MGMT_USER_DETAILS_LOG', code: 2 },
  });
  return buildAuditAlarms('cluster-a').flatMap(({ alarm, filters }) =>
    filters.some(({ pattern }) => parseFilterPattern(pattern)(message)) ? [alarm.id] : [],
  );
}

describe('the filters of the audit log alarms', () => {
  it('match the events that AWS documents and those that firmware prints', () => {
    assert.deepEqual(matchingAlarms('CN_CREATE_CO'), ['CryptoOfficerCreated']);
    assert.deepEqual(matchingAlarms('CN_CREATE_USER'), ['UserCreated']);
    assert.deepEqual(matchingAlarms('CN_DELETE_USER'), ['UserDeleted']);
    assert.deepEqual(matchingAlarms('CN_LOGIN', 163, 'RET_USER_LOGIN_FAILURE'), ['LoginFailed']);
    const unknown = "user isn't initialized or user with this name doesn't exist";
    assert.deepEqual(matchingAlarms('CN_LOGIN', 157, unknown), ['LoginOfUnknownUser']);
    const other = "Error: This user doesn't exist";
    assert.deepEqual(matchingAlarms('CN_LOGIN', 206, other), ['LoginOfUnknownUser']);
    assert.deepEqual(matchingAlarms('CN_DESTROY_OBJECT'), ['KeyDestroyed']);
    assert.deepEqual(matchingAlarms('CN_TOMBSTONE_OBJECT'), ['KeyDestroyed']);
  });

  it('exclude a successful login and a failed key deletion', () => {
    assert.deepEqual(matchingAlarms('CN_LOGIN'), []);
    assert.deepEqual(matchingAlarms('CN_DESTROY_OBJECT', 5, 'RET_OBJECT_NOT_FOUND'), []);
  });
});
