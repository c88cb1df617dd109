import assert from 'node:assert/strict';
import { RecordFacts } from '../../../../../src/cluster/findings/activity/recordFacts';
import { findUnseenCopies } from '../../../../../src/cluster/findings/activity/unseenHsms';
import { atOnce } from '../../../../../src/log/collections/slices';
import { atSecond, secondOf } from '../detect/contexts';
import { heartbeat, gap, contextOfLines, withUnclearHsms } from '../scriptedAudit';

const login = '0 a 1.1 LOGIN bob';

describe('the copies to an HSM whose log is absent', () => {
  const unseenCopyTimes = (lines: readonly string[], isPart = false) =>
    contextOfLines([login, ...lines, ...heartbeat(900)], { isPart }).history.unseenCopiesUsecs.map(
      secondOf,
    );
  const copyAt = (at: number) => [
    '100 a 1.1 GENERATE_KEY 7',
    `${at} a 1.1 EXTRACT_MASKED_OBJECT_USER 7`,
  ];
  const insertion = '50 a 1.1 INSERT_MASKED_OBJECT_USER 8';

  it('include a key that the only HSM copies out within ten seconds of its creation', () => {
    assert.deepEqual(
      [109, 110].map((at) => unseenCopyTimes(copyAt(at))),
      [[109], []],
    );
  });

  it('do not include a copy of a key that is older than the log', () => {
    assert.deepEqual(unseenCopyTimes(copyAt(101).slice(1)), []);
  });

  it('are not inferred if the logs have a second HSM, or if only a part was loaded', () => {
    assert.deepEqual(
      [unseenCopyTimes([...copyAt(101), ...heartbeat(0, 'b')]), unseenCopyTimes(copyAt(101), true)],
      [[], []],
    );
  });

  it('are not inferred within ten seconds of a gap', () => {
    const gaps = [gap(80, 90), gap(80, 91), gap(111, 120), gap(112, 120)];
    assert.deepEqual(
      gaps.map((lines) => unseenCopyTimes([...copyAt(101), ...lines]).length),
      [1, 0, 0, 1],
    );
  });

  it('include an inserted key of unknown origin, in time order', () => {
    assert.deepEqual(unseenCopyTimes([...copyAt(101), insertion]), [50, 101]);
  });

  it('do not include a key that is inserted during a login whose logout is in the logs', () => {
    assert.deepEqual(unseenCopyTimes([insertion, '60 a 1.1 LOGOUT bob']), []);
  });

  it('include a key that is inserted without a login, even if another connection logs out', () => {
    assert.deepEqual(
      unseenCopyTimes(['50 a 2.1 INSERT_MASKED_OBJECT_USER 8', '60 a 0.1 LOGOUT']),
      [50],
    );
  });

  it('do not include a copy that another HSM in the logs received', () => {
    assert.deepEqual(
      unseenCopyTimes([...copyAt(101), '101.1 b 1.1 INSERT_MASKED_OBJECT_USER 7']),
      [],
    );
  });

  it('are not inferred until the events of every HSM have arrived', () => {
    const { record } = contextOfLines([login, ...copyAt(101)]).facts;
    const count = (arrived: number) => {
      const delivery = new Map([[record.hsms[0]!, atSecond(arrived)]]);
      const facts = atOnce(RecordFacts.read(record, -Infinity, Infinity, delivery));
      return atOnce(findUnseenCopies(facts)).length;
    };
    assert.deepEqual([100, 101].map(count), [0, 1]);
  });

  it('do not include an inserted key whose creation is in the logs', () => {
    assert.deepEqual(unseenCopyTimes(['10 a 1.1 GENERATE_KEY 8', insertion]), []);
  });

  it('are not inferred if it is unclear which HSM wrote each event', () => {
    const { facts } = contextOfLines([login, ...copyAt(101)]);
    assert.deepEqual(
      [facts, withUnclearHsms(facts)].map((one) => atOnce(findUnseenCopies(one)).length),
      [1, 0],
    );
  });
});
