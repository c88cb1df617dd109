import assert from 'node:assert/strict';
import { nameAfterPath } from '../../../../src/answers/input/documentOrigin';
import { getSingleLogRecord } from '../../../../src/cluster/subjects/singleLogRecord';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { randomCluster } from '../../../fixtures/cluster/randomCluster';
import { scriptedLogs } from '../../../fixtures/cluster/scriptedLog';
import { caseCount } from '../../../host/caseCount';

const namedPaths = [
  'hsm-aaaaaaaaaaa.log',
  'hsm-aaaaaaaaaaa/audit.log',
  'hsm-investigation.log',
  '/prod/aws/cloudhsm/cluster-abcdefghij2/hsm-aaaaaaaaaaa 2026-03-02 08.00–09.00.hsmaudit',
];

function sendersIn(file: string, text: string): readonly (string | undefined)[] {
  const log = nameAfterPath(AuditLog.of(text), file);
  return Array.from(
    { length: log.length },
    (_, row) => getSingleLogRecord(log).senderAt(0, row).name,
  );
}

describe('the senders in one open file', () => {
  it('survive a gap if the path names the HSM', () => {
    const { text } = scriptedLogs(
      '0 a 1.1 LOGIN bob',
      '1 a 1.1 WRAP_KEY 7',
      '2 a 1.1 -',
      '3 a 1.1 LOGIN eve',
    )[0]!.log;
    for (const file of namedPaths) assert.equal(sendersIn(file, text)[1], 'bob', file);
    assert.equal(sendersIn('audit.log', text)[1], undefined);
  });

  it('are never wrong if the file mixes HSMs, whatever it is called @slow', () => {
    for (let seed = 1; seed <= caseCount(10); seed++) {
      const { events, random } = randomCluster(seed);
      const kept = events.flat().filter(() => random.integer(0, 20) > 0);
      if (seed % 2 === 0) kept.sort((one, other) => Number(one.usecs - other.usecs));
      const text = kept.map((event) => `${event.text}\n\n`).join('');
      for (const file of namedPaths) {
        const wrong = sendersIn(file, text).filter(
          (name, row) => name !== undefined && name !== (kept[row]!.by ?? name),
        );
        assert.deepEqual(wrong, [], `${file}, seed ${seed}`);
      }
    }
  });
});
