import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { Replay } from '../../../../../src/cluster/record/replay/replay';
import { atOnce } from '../../../../../src/log/collections/slices';
import { scriptedLogs } from '../../../../fixtures/cluster/scriptedLog';

const handles = Array.from({ length: 40 }, (_, at) => at + 1);
const copies = handles.flatMap((key) => [
  `${key} a 1.1 EXTRACT_MASKED_OBJECT_USER ${key}`,
  `${key}.1 b 2.1 INSERT_MASKED_OBJECT_USER ${key}`,
]);

/** Each key is deleted a minute after the one before. */
function deletions(...events: readonly string[]): readonly string[] {
  return handles.flatMap((key) => events.map((event) => `${60 * key} ${event} ${key}`));
}

function replay(...lines: readonly string[]): Replay {
  const replayed = new Replay('senders');
  atOnce(replayed.readNew(scriptedLogs('0 a 1.1 LOGIN bob', ...copies, ...lines)));
  return replayed;
}

const countRemembered = (...lines: readonly string[]): number =>
  replay(...lines).tables.copiedKeys.size;

describe('a key that was copied between HSMs', () => {
  const onFirst = 'a 1.1 DESTROY_OBJECT';

  it('is remembered until it is deleted', () => {
    assert.equal(countRemembered('9999 a 1.1 LOGIN bob', '9999 b 1.1 LOGIN bob'), handles.length);
  });

  it('is forgotten once every holder has deleted it', () => {
    assert.equal(countRemembered(...deletions(onFirst, 'b 2.1 DESTROY_OBJECT')), 0);
  });

  it('is forgotten once a holder that missed its deletion has logged beyond it', () => {
    assert.ok(countRemembered(...deletions(onFirst, 'b 2.1 WRAP_KEY')) < handles.length / 4);
  });

  it('is forgotten once the other holder has ended', () => {
    assert.equal(countRemembered('50 b 0.0 END_MARKER_OPCODE', ...deletions(onFirst)), 0);
  });

  it('is remembered while a holder’s stream lags, however far the others have come', () => {
    assert.equal(countRemembered(...deletions(onFirst, 'c 2.1 WRAP_KEY')), handles.length);
  });

  it('still names the sender if the holders destroy it after tombstoning it', () => {
    const commands = ['TOMBSTONE_OBJECT', 'DESTROY_OBJECT'];
    const replayed = replay(
      ...commands.flatMap((one, at) => [`10${at} a 1.1 ${one} 7`, `10${at}.1 b 2.1 ${one} 7`]),
    );
    const record = new ClusterRecord(replayed.logs, replayed);
    assert.equal(record.senderAt(1, handles.length + 1).name, 'bob');
  });
});
