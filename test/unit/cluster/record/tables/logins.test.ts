import assert from 'node:assert/strict';
import { Replay } from '../../../../../src/cluster/record/replay/replay';
import { atOnce } from '../../../../../src/log/collections/slices';
import { daySeconds } from '../../../../../src/log/time/units';
import { scriptedLogs, scriptedRecord } from '../../../../fixtures/cluster/scriptedLog';

const yearBack = -365 * daySeconds;
const gapCount = 40;

function repeat(count: number, linesAt: (second: number) => readonly string[]): readonly string[] {
  return Array.from({ length: count }, (_, at) => linesAt(100 * at)).flat();
}

const logins = (count: number): readonly string[] =>
  repeat(count, (second) => [`${second} a 1.1 LOGIN app`, `${second} b 1.1 LOGIN app`]);

const gaps = (from: number, event: string): readonly string[] =>
  repeat(gapCount, (second) => [`${from + second} a 9.1 -`, `${from + second} a ${event}`]);

/** How often a replay looks at the time of a login. */
function countSteps(...lines: readonly string[]): number {
  const replay = new Replay('senders');
  const { clusterKnown } = replay.tables.logins.all;
  const read = clusterKnown.at.bind(clusterKnown);
  let steps = 0;
  clusterKnown.at = (login) => {
    steps++;
    return read(login);
  };
  atOnce(replay.readNew(scriptedLogs(...lines)));
  return steps;
}

describe('the search for a login in a gap, if a clock was set back by a year', () => {
  const scripts: Record<string, (count: number) => readonly string[]> = {
    'before the gaps': (count) => [...logins(count), ...gaps(yearBack, '3.1 WRAP_KEY 7')],
    'before logouts that follow gaps': (count) => [
      ...logins(count),
      ...gaps(yearBack, '3.1 LOGOUT bob'),
    ],
    'after the gaps': (count) => [
      ...logins(1),
      ...gaps(100, '3.1 WRAP_KEY 7'),
      ...repeat(count, (second) => [`${yearBack + second} a 1.1 LOGIN app`]),
      `${daySeconds} b 9.1 BACKUP_BEGIN`,
    ],
  };

  for (const [when, script] of Object.entries(scripts)) {
    it(`does not visit every login for each gap, ${when} @slow`, () => {
      const stepsPerLogin = (countSteps(...script(400)) - countSteps(...script(200))) / 200;
      assert.ok(stepsPerLogin < gapCount / 2, `${stepsPerLogin} steps`);
    });
  }

  it('still finds one behind many later logins of a clock that was not set back', () => {
    const record = scriptedRecord(
      '0 a 9.1 BACKUP_BEGIN',
      '10 a 2.1 -',
      '10 b 2.1 LOGIN eve',
      '20 a 9.1 BACKUP_BEGIN',
      ...logins(150).slice(2),
      `${daySeconds} a 2.1 LOGOUT eve`,
    );
    assert.equal(record.logins.filter(({ user }) => user === 'eve').length, 1);
  });
});
