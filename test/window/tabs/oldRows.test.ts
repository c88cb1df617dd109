import * as assert from 'node:assert/strict';
import { dayMs, hourMs, secondMs } from '../../../src/log/time/units';
import { until } from '../../host/until';
import { askCompanion } from '../companionRequest';
import { takePicture } from '../pictures';
import { labCluster, TabLab } from './tabLab';

describe('an explorer that stays open for days', () => {
  const lab = new TabLab();
  const { window, explorer } = lab;
  const setClockAhead = (clockAheadMs: number): Promise<void> =>
    askCompanion(window().settingsFile, { clockAheadMs });

  it('dates its rows in every view without a request, until they are reloaded, and again when paused', async () => {
    const note = explorer.page
      .locator('.coverage')
      .getByText(/^Read up to \w+ \d+, \d{4}, \d\d:\d\d UTC\./);
    const recentDay = explorer.page.locator('.row.day', { hasText: /today|yesterday/ });
    const fetches = (): number =>
      lab.endpoint.requests.filter(({ operation }) => operation.endsWith('LogEvents')).length;
    await lab.showStreams();
    await explorer.open(labCluster);
    await explorer.waitForCoverage(/^16 events.*None missing/);
    const laterSecondMs = (Math.floor(Date.now() / secondMs) + 2) * secondMs;
    await recentDay.first().waitFor();
    try {
      const before = fetches();
      await setClockAhead(2 * dayMs);
      await note.waitFor();
      await recentDay.first().waitFor({ state: 'detached' });
      await takePicture(window(), 'explorer-old-rows');
      for (const name of [/^Findings/, /^Users/, /^Keys/, /^Events/]) {
        await explorer.page.getByRole('tab', { name }).click();
        assert.ok(await note.isVisible(), String(name));
      }
      assert.equal(fetches(), before);

      // With a wrong clock, the cache dates a read by the Date header, which has whole seconds. A read in the same second
      // as the first would look older than that one, and its events would show only after another reload. One more
      // second allows for the request's duration, which is subtracted from that date.
      await until('a later second than the first read', () => Date.now() >= laterSecondMs);
      lab.deliver(1, 2);
      await note.getByRole('button', { name: 'Reload Events' }).click();
      await explorer.waitForCoverage(/^18 events(?!.*Later events)/);

      await explorer.page.getByRole('button', { name: 'Live' }).click();
      await lab.waitForBilledSessions(1);
      await window().runCommand('CloudHSM: Pause Live Events');
      await explorer.waitForCoverage(/Paused/);
      await setClockAhead(2 * dayMs + hourMs);
      await note.waitFor();
      await takePicture(window(), 'explorer-old-pause');
      await explorer.page.getByRole('button', { name: 'Resume' }).click();
      await note.waitFor({ state: 'detached' });
    } finally {
      await setClockAhead(0);
    }
  });
});
