import assert from 'node:assert/strict';
import { listRepeatedCommands } from '../../../../../src/cluster/findings/incidents/repeatedCommands';
import { daySeconds as day, hourSeconds as hour } from '../../../../../src/log/time/units';
import { atSecond } from '../detect/contexts';
import { auditScript, onEach } from '../detect/scripts';
import { times } from '../scenarios/scenario';

describe('the commands that were repeated since a baseline', () => {
  const start = 10 * day;

  /** The baseline has four exports. A fifth follows, and then the cluster is idle until its log group is read. */
  function countRepeated(readAfterSeconds: number): number {
    const script = [
      ...times(11, (at) => onEach('ab', at * day - 60, `${at + 1}.1 LOGIN bob`)),
      times(5, (at) => `${start + at * 600} a 11.1 WRAP_KEY 7`),
    ];
    const readAtUsecs = atSecond(start + readAfterSeconds);
    const { findings, context } = auditScript(script, { readAtUsecs });
    const { plain } = findings.find(({ rule }) => rule.id === 'key-exported')!;
    const lastUsecs = atSecond(start + 3 * 600);
    return listRepeatedCommands(plain, lastUsecs + 1, lastUsecs, context).length;
  }

  it('are all told to a daily job, also if the cluster has logged nothing since', () => {
    assert.equal(countRepeated(day), 1);
  });

  it('are not told to a frequent job before their number has doubled', () => {
    assert.equal(countRepeated(hour), 0);
  });
});
