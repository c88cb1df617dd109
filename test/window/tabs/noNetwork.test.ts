import * as assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { until } from '../../host/until';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { labCluster, TabLab } from './tabLab';

const stream = labHsm(1);
const emptyStream = labHsm(3);

describe('a tab that is restored while AWS does not answer', () => {
  const lab = new TabLab();
  const { window, explorer } = lab;
  const toasts = (text: string | RegExp): Locator =>
    window().page.locator('.notification-toast', { hasText: text });
  const incomplete = (): Locator =>
    window().page.locator('.statusbar-item', { hasText: 'Incomplete fetch' });

  async function openRaw(name: string): Promise<void> {
    await lab.showStreams();
    await rowMenu(window(), name, 'Open Stream as Raw Text');
    await window().waitForEditor(name);
    const lens = name === stream ? /begins\shere/ : /no\sevents/;
    await window().goToLine(1);
    await window()
      .page.locator('.codelens-decoration:visible', { hasText: lens })
      .first()
      .waitFor();
  }

  async function openDecoded(): Promise<void> {
    await lab.showStreams();
    await explorer.open(stream);
    await explorer.waitForReplay();
  }

  async function showAsText(): Promise<void> {
    await window().runCommand('CloudHSM: Show as Text');
    await window().waitForEditor('.hsmdecoded');
  }

  /** @returns a function that lets AWS answer again */
  async function reloadOffline(name = stream): Promise<() => void> {
    const answer = lab.endpoint.faults.hold();
    await window().reload();
    await window().notification(`Still fetching ${name}.`);
    return answer;
  }

  async function cancel(): Promise<void> {
    assert.equal(await toasts('Still fetching').count(), 1);
    await toasts('Still fetching').getByRole('button', { name: 'Cancel' }).click();
  }

  function waitForLine(wanted: RegExp): Promise<void> {
    return until(`a line matches ${String(wanted)}`, async () =>
      (await window().lineTexts()).some((line) => wanted.test(line.replace(/\s/g, ' '))),
    );
  }

  function waitForNoLine(unwanted: RegExp): Promise<void> {
    return until(`no line matches ${String(unwanted)}`, async () =>
      (await window().lineTexts()).every((line) => !unwanted.test(line.replace(/\s/g, ' '))),
    );
  }

  it('shows a stream’s cached events on Cancel, and fetches the rest later', async () => {
    await openRaw(stream);
    const answer = await reloadOffline();
    await takePicture(window(), 'offline-waiting');
    await cancel();
    await waitForLine(/CN_LOGIN/);
    await incomplete().waitFor();
    await takePicture(window(), 'offline-raw');
    assert.match(await window().hover('CN_LOGIN', 5), /log(?:s|ged) in/i);
    answer();
    await incomplete().click();
    await incomplete().waitFor({ state: 'hidden' });
  });

  it('shows a time range’s cached events on Cancel', async () => {
    await openDecoded();
    await explorer.row('app').click({ position: { x: 60, y: 8 } });
    await window().runCommand('CloudHSM: Go to Raw Event');
    await window().waitForEditor('.hsmaudit');
    await reloadOffline();
    await cancel();
    await waitForLine(/CN_LOG/);
    await incomplete().waitFor();
  });

  it('has one notification for the raw and the decoded text of a stream, and fetches the rest from the decoded one', async () => {
    await openRaw(stream);
    await showAsText();
    await window().runCommand('View: Move Editor into Next Group');
    await window().page.locator('.editor-group-container').nth(1).waitFor();
    const answer = await reloadOffline();
    await cancel();
    await waitForLine(/was not fully read/);
    await waitForLine(/^\d{4}-.* app/);
    await takePicture(window(), 'offline-both');
    answer();
    await incomplete().click();
    await waitForNoLine(/was not fully read/);
    await incomplete().waitFor({ state: 'hidden' });
  });

  it('shows the cached events of an explorer’s text on Cancel, says what was not read, and fetches that later', async () => {
    await openDecoded();
    await showAsText();
    lab.deliver(1, 2);
    const answer = await reloadOffline();
    await cancel();
    await waitForLine(/^\d{4}-.* app/);
    await waitForLine(/Not read: since \d.*was cancelled/);
    await incomplete().waitFor();
    await takePicture(window(), 'offline-decoded');

    await window().runCommand('CloudHSM: Fetch Newer Events');
    await toasts('Fetching newer events').getByRole('button', { name: 'Cancel' }).click();
    await waitForLine(/Not read: since \d.*was cancelled/);

    answer();
    await incomplete().click();
    await window().page.locator('.statusbar-item', { hasText: 'The text is up to date' }).waitFor();
    await waitForNoLine(/Not read/);
    await incomplete().waitFor({ state: 'hidden' });
    const lines = await window().lineTexts();
    assert.equal(lines.filter((line) => /^\d{4}-/.test(line)).length, 8);
    await takePicture(window(), 'offline-decoded-again');
  });

  it('shows an explorer’s cached events on Cancel, and fetches the rest with Try Again', async () => {
    await openDecoded();
    lab.deliver(1, 2);
    const answer = await reloadOffline();
    await takePicture(window(), 'offline-explorer-waiting');
    await cancel();
    await explorer.waitForCoverage(/^6 events.*was cancelled/s);
    await explorer.row('app').waitFor();
    await takePicture(window(), 'offline-explorer');
    answer();
    await explorer.page.getByRole('button', { name: 'Try Again' }).click();
    await explorer.waitForCoverage(/^8 events/);
  });

  it('offers Cancel again if the explorer tries again in vain, and keeps its events', async () => {
    await openDecoded();
    await reloadOffline();
    await cancel();
    await explorer.waitForCoverage(/^6 events.*was cancelled/s);
    await toasts('Still fetching').waitFor({ state: 'detached' });
    await explorer.page.getByRole('button', { name: 'Try Again' }).click();
    await window().notification(`Still fetching ${stream}.`);
    await takePicture(window(), 'offline-explorer-again');
    await cancel();
    await explorer.waitForCoverage(/^6 events.*was cancelled/s);
  });

  it('offers Cancel again if the explorer’s cached events are then shown as text', async () => {
    await openDecoded();
    await reloadOffline();
    await cancel();
    await explorer.waitForCoverage(/^6 events.*was cancelled/s);
    await toasts('Still fetching').waitFor({ state: 'detached' });
    await window().runCommand('CloudHSM: Show as Text');
    await window().notification(`Still fetching ${stream}.`);
    await cancel();
    await waitForLine(/^\d{4}-.* app/);
    await incomplete().waitFor();
  });

  it('shows the cached events of a cluster that was live on Cancel', async () => {
    await lab.showStreams();
    await explorer.open(labCluster);
    await explorer.waitForReplay();
    await explorer.page.getByRole('button', { name: 'Live', exact: true }).click();
    await lab.waitForBilledSessions(1);
    await reloadOffline(labCluster);
    await cancel();
    await explorer.waitForCoverage(/^16 events/);
    await takePicture(window(), 'offline-explorer-live');
  });

  it('takes an explorer’s notification away while the tab is hidden, and once AWS answers', async () => {
    await openDecoded();
    const answer = await reloadOffline();
    await lab.hide();
    await toasts('Still fetching').waitFor({ state: 'detached' });
    await lab.clickTab(stream);
    await toasts('Still fetching').waitFor();
    answer();
    await explorer.waitForCoverage(/^6 events/);
    await toasts('Still fetching').waitFor({ state: 'detached' });
  });

  it('goes on waiting until AWS answers', async () => {
    await openRaw(stream);
    const answer = await reloadOffline();
    answer();
    await waitForLine(/CN_LOGIN/);
    await toasts('Still fetching').waitFor({ state: 'detached' });
    assert.equal(await incomplete().count(), 0);
  });

  it('takes its notification away when it closes, even after an edit of its connection', async () => {
    await openRaw(stream);
    await reloadOffline();
    await lab.connect(lab.otherAccount);
    await window().runCommand('View: Close Editor');
    await toasts('Still fetching').waitFor({ state: 'detached' });
    assert.deepEqual(await window().notifications(), []);
  });

  it('takes the notification of an explorer’s text away when it closes', async () => {
    await openDecoded();
    await showAsText();
    await explorer.open(labCluster);
    await lab.clickTab('.hsmdecoded');
    await reloadOffline();
    // The explorer below it then fetches the same cluster, and goes first.
    await window().runCommand('View: Move Editor into Next Group');
    await explorer.search.waitFor();
    await window().page.locator('.tab', { hasText: '.hsmdecoded' }).click({ button: 'middle' });
    await toasts(`Still fetching ${stream}`).waitFor({ state: 'detached' });
  });

  describe('and has no cached events', () => {
    beforeEach(() => lab.endpoint.store.seed(`/aws/cloudhsm/${labCluster}`, emptyStream, []));

    async function assertOnlyReason(reason: RegExp): Promise<void> {
      await window().page.locator('.monaco-editor-pane-placeholder').waitFor();
      await window().notification(reason);
      assert.equal((await window().notifications()).length, 1);
    }

    const reason = /No cached events to show\. Fetching [\w-]+ was cancelled/;
    const deliver = (logGroup: string): void =>
      lab.endpoint.store.seed(logGroup, emptyStream, labEntries(Date.now() - 10_000));

    it('says so on Cancel in a stream’s raw and decoded text, and fetches the events later', async () => {
      await openRaw(emptyStream);
      await showAsText();
      await window().runCommand('View: Move Editor into Next Group');
      await window().page.locator('.editor-group-container').nth(1).waitFor();
      const answer = await reloadOffline(emptyStream);
      await cancel();
      await waitForLine(reason);
      await waitForNoLine(/This log is empty/);
      const lens = window().page.locator('.codelens-decoration', { hasText: /No\scached\sevents/ });
      await lens.waitFor();
      await takePicture(window(), 'offline-nothing');
      deliver(`/aws/cloudhsm/${labCluster}`);
      answer();
      await window().page.locator('.statusbar-item', { hasText: 'Not up to date' }).click();
      await waitForLine(/^\d{4}-.* app/);
      await waitForNoLine(reason);
      await lens.waitFor({ state: 'detached' });
    });

    it('says so on Cancel in a cluster’s text, and fetches the events later', async () => {
      const cluster = 'cluster-emptyemptye';
      lab.endpoint.store.seed(`/aws/cloudhsm/${cluster}`, emptyStream, []);
      await lab.showStreams();
      await explorer.open(cluster);
      await explorer.waitForCoverage(/\b(?:0|No) events/);
      await showAsText();
      const answer = await reloadOffline(cluster);
      await cancel();
      await waitForLine(reason);
      await waitForNoLine(/This log is empty/);
      await takePicture(window(), 'offline-nothing-decoded');
      deliver(`/aws/cloudhsm/${cluster}`);
      answer();
      await incomplete().click();
      await waitForLine(/^\d{4}-.* app/);
      await waitForNoLine(reason);
      await incomplete().waitFor({ state: 'hidden' });
    });

    for (const [source, open] of [
      ['an explorer', openDecoded],
      ['a stream', () => openRaw(stream)],
    ] as const)
      it(`says so on Cancel in the decoded text of ${source} that had been scrolled`, async () => {
        lab.deliver(1, 200);
        await open();
        await showAsText();
        await window().goToLine(150);
        await lab.connect(lab.otherAccount);
        lab.otherAccount.faults.hold();
        await reloadOffline();
        await cancel();
        await waitForLine(reason);
        await takePicture(window(), 'offline-nothing-scrolled');
      });

    it('gives the reason once if AWS then refuses', async () => {
      await openRaw(emptyStream);
      lab.endpoint.faults.add({ kind: 'accessDenied' });
      await window().reload();
      await assertOnlyReason(/logs:GetLogEvents/);
    });
  });
});
