import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { logsOf, onEach } from '../findings/detect/scripts';

function unnamedLog(name: string, start: number) {
  const script = [0, 10, 20].map((second) => onEach('ab', start + second));
  return { ...logsOf(script, { isGuessed: true })[0]!, name };
}

/** The record of a file that has the log of one HSM after that of the other. */
function joinedRecord(script: readonly string[]): ClusterRecord {
  const { table } = AuditLog.of([...scriptedTexts(script).values()].join(''));
  return new ClusterRecord([{ name: 'all.log', table }]);
}

const namesOf = ({ hsms }: ClusterRecord) => hsms.map(({ name }) => name);

describe('HSMs that are guessed from session handles', () => {
  it('are named after the first byte of those handles', () => {
    const record = new ClusterRecord([unnamedLog('a/long/path.log', 0)]);
    assert.deepEqual(namesOf(record), ['hsm-0xa', 'hsm-0xb']);
  });

  for (const [when, startOfB] of [
    ['at the same time', 0],
    ['one after the other', 1000],
  ] as const) {
    it(`are found in joined logs that have one reboot counter and were written ${when}`, () => {
      const script = [0, 100, 200].flatMap((at) => [
        ...onEach('a', at),
        ...onEach('b', startOfB + at + 1),
      ]);
      assert.deepEqual(namesOf(joinedRecord(script)), ['hsm-0xa', 'hsm-0xb']);
    });
  }

  it('do not include one that only goes on with the numbers of another after a gap', () => {
    const skipped = [0, 1, 2, 3].flatMap((at) => onEach('b', at, '0.0 -'));
    const record = joinedRecord([
      ...onEach('a', 0),
      ...onEach('a', 100),
      ...skipped,
      ...onEach('bb', 1000),
    ]);
    assert.deepEqual([namesOf(record), record.isMixed], [['all.log'], true]);
  });

  it('are kept apart from those of a log that is added later', () => {
    const logs = [unnamedLog('one.log', 0), unnamedLog('two.log', 100)];
    const record = atOnce(ClusterRecord.buildInSteps(logs, new ClusterRecord(logs.slice(0, 1))));
    assert.deepEqual(namesOf(record), [
      'hsm-0xa (one.log)',
      'hsm-0xb (one.log)',
      'hsm-0xa (two.log)',
      'hsm-0xb (two.log)',
    ]);
  });
});
