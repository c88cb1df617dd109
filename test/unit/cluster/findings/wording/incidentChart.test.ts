import assert from 'node:assert/strict';
import { buildIncidentChart } from '../../../../../src/cluster/findings/wording/incidentChart';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { runCommand } from '../../../cli/fakeIo';
import {
  hourSeconds,
  daily,
  exportKeys,
  guessPassword,
  auditScenario,
  makeKeys,
  play,
  times,
  auditEvents,
  asUser,
} from '../scenarios/scenario';

function chartOf(verdict: Verdict, rule: string): ReturnType<typeof buildIncidentChart> {
  const incident = verdict.incidents.findLast(({ lead }) => lead?.rule.id === rule);
  return buildIncidentChart(incident ?? assert.fail(`no incident is led by ${rule}`), verdict);
}

/** One export a day, and then 40 more. */
function theft(cluster: SimulatedCluster): void {
  const [wrapping = 0, ...keys] = makeKeys(cluster, 61);
  daily(cluster, 20, (day) => exportKeys(cluster, keys.slice(day, day + 1), wrapping));
  exportKeys(cluster, keys.slice(20), wrapping);
}

function hourly(cluster: SimulatedCluster, hours: number, work: () => unknown): void {
  const start = cluster.now;
  times(hours, (hour) => {
    work();
    cluster.now = start + BigInt((hour + 1) * hourSeconds * 1e6);
  });
}

describe('the chart of an incident', () => {
  it('compares a burst with the other days, also in its text and in the HTML report @slow', async () => {
    const cluster = play(theft);
    const verdict = auditEvents(cluster.events);
    const { bars, marked, scale, text, title } = chartOf(verdict, 'burst')!;
    assert.deepEqual(bars.slice(-22), [0, ...times(20, () => 1), 40]);
    assert.deepEqual(marked, [{ bar: bars.length - 1, count: 40 }]);
    assert.equal(scale, 'per day, up to 40');
    assert.match(title, /payments_app exported/);
    assert.match(text, /40 during the incident, and up to 1 at other times/);
    assert.equal(chartOf({ ...verdict, isPart: true }, 'burst'), undefined);

    const files = Object.fromEntries(
      cluster.hsms.map(({ name, events }) => [
        name,
        events.map((one) => `${one.text}\n\n`).join(''),
      ]),
    );
    const { stdout } = await runCommand(
      ['audit', '--format', 'html', ...Object.keys(files)],
      files,
    );
    assert.ok(stdout.includes(`aria-label="${text}"`));
    assert.match(stdout, /<path class="marked"/);
    assert.match(stdout, /exported 40 keys.*<span class="why">/);
  });

  it('shows in hourly bars that the successful logins of a refused user have stopped', () => {
    const verdict = auditScenario((cluster) => {
      cluster.now += BigInt(hourSeconds * 1e6) - (cluster.now % BigInt(hourSeconds * 1e6));
      cluster.pass(600);
      hourly(cluster, 50, () => asUser(cluster, 'signing_app'));
      hourly(cluster, 3, () => guessPassword(cluster, 'signing_app', 10));
    });
    const { bars, marked, isHourly, title } = chartOf(verdict, 'refused-logins')!;
    assert.match(title, /signing_app logged in/);
    assert.ok(isHourly);
    assert.deepEqual(bars, [...times(48, () => 1), 0, 0, 0, 0]);
    assert.deepEqual(
      marked,
      [48, 49, 50].map((bar) => ({ bar, count: 0 })),
    );
  });

  it('marks the empty bars after a routine has stopped @slow', () => {
    const verdict = auditScenario((cluster) => {
      hourly(cluster, 10 * 24, () => asUser(cluster, 'signing_app'));
      hourly(cluster, 30, () => asUser(cluster, 'payments_app'));
    });
    const { bars, marked } = chartOf(verdict, 'routine-stopped')!;
    assert.ok(marked.length > 20 && marked.every(({ bar }) => bars[bar] === 0));
    assert.equal(marked.at(-1)?.bar, bars.length - 1);
  });

  it('is left out if there is no earlier activity to compare with', () => {
    const verdict = auditScenario((cluster) => {
      const [wrapping = 0, ...keys] = makeKeys(cluster, 2);
      exportKeys(cluster, keys, wrapping);
    });
    assert.equal(chartOf(verdict, 'key-exported'), undefined);
    const brief = auditScenario((cluster) => {
      daily(cluster, 8, () => asUser(cluster, 'signing_app'));
      guessPassword(cluster, 'signing_app', 8);
      asUser(cluster, 'signing_app');
    });
    assert.equal(chartOf(brief, 'login-after-failures'), undefined);
  });
});
