import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../src/log/collections/slices';
import { logsOf, onEach } from '../findings/detect/scripts';

function unnamedLog(name: string, start: number) {
  const script = [0, 10, 20].map((second) => onEach('ab', start + second));
  return { ...logsOf(script, { isGuessed: true })[0]!, name };
}

const namesOf = ({ hsms }: ClusterRecord) => hsms.map(({ name }) => name);

describe('HSMs that are guessed from session handles', () => {
  it('are named after the first byte of those handles', () => {
    const record = new ClusterRecord([unnamedLog('a/long/path.log', 0)]);
    assert.deepEqual(namesOf(record), ['hsm-0xa', 'hsm-0xb']);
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
