import * as assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { refusedLoginsText } from '../../fixtures/refusedLogins';
import { until } from '../../host/until';
import { assertAccessible } from '../accessibility';
import { takePicture } from '../pictures';
import { shortcuts } from '../shortcuts';
import { labCluster, labFile, TabLab } from './tabLab';

describe('a jump to an event inside a collapsed row', () => {
  const lab = new TabLab();
  const { window, explorer } = lab;
  const press = (key: string) => explorer.page.locator('.events .grid').press(key);

  /** Only rows that are in sight exist in the page. */
  async function waitForEvent(sequence: string): Promise<void> {
    const number = new RegExp(String.raw`Sequence No\s*: ${sequence}(?![\da-f])`);
    await explorer.page.locator('.details pre', { hasText: number }).waitFor();
    await explorer.page.locator('.row.selected[aria-level="2"]').waitFor();
  }

  async function goToSequence(sequence: string): Promise<void> {
    await window().runCommand('CloudHSM: Go to Event by Sequence Number…');
    await window().page.locator('.quick-input-title', { hasText: 'Sequence' }).waitFor();
    await window().enter(sequence);
    await waitForEvent(sequence);
  }

  async function decodeFrom(sequence: string): Promise<void> {
    const text = refusedLoginsText();
    await writeFile(lab.filePath, text);
    await window().openFile(labFile);
    await window().page.getByText('Open log decoded').waitFor();
    await window().goToLine(text.split(`: ${sequence}\n`)[0]!.split('\n').length);
    await window().page.keyboard.press(shortcuts.rawOrDecoded);
    await waitForEvent(sequence);
  }

  it('ends on that event, which a reload keeps and the keyboard collapses', async () => {
    await decodeFrom('0x14');
    await takePicture(window(), 'jump-into-row');
    await assertAccessible(explorer.page);
    await window().reload();
    await waitForEvent('0x14');
    await press('ArrowLeft');
    await explorer.page.locator('.row.selected[aria-expanded="true"]').waitFor();
    await press('ArrowLeft');
    await explorer.page.locator('.row.selected[aria-expanded="false"]').waitFor();
  });

  it('gives the table the keyboard, from another view and from the search box', async () => {
    const { keyboard } = window().page;
    await decodeFrom('0x14');
    await explorer.page.getByRole('tab', { name: /^Users/ }).click();
    await goToSequence('0x20');
    await explorer.page.locator('.events .grid:focus').waitFor();
    await explorer.search.click();
    await window().runCommand('CloudHSM: Go to Event by Sequence Number…');
    await window().page.locator('.quick-input-title', { hasText: 'Sequence' }).waitFor();
    await keyboard.press('Escape');
    await explorer.search.and(explorer.page.locator(':focus')).waitFor();
    await goToSequence('0x40');
    await explorer.page.locator('.events .grid:focus').waitFor();
    await keyboard.press('ArrowLeft');
    await explorer.page.locator('.row.selected[aria-expanded="true"]').waitFor();
  });

  it('stays in sight when the order is turned', async () => {
    await decodeFrom('0x64');
    for (const order of ['ascending', 'descending']) {
      await explorer.page.locator('.events [aria-sort] button').first().click();
      await explorer.page.locator(`.events [aria-sort="${order}"]`).waitFor();
      await waitForEvent('0x64');
    }
  });

  it('is left by a new search, and found again by Back', async () => {
    await decodeFrom('0x14');
    await explorer.find('failed');
    await explorer.page.locator('.row[aria-expanded="false"]').first().waitFor();
    await goToSequence('0x40');
    await explorer.page.locator('.row.selected .link', { hasText: 'bob' }).click();
    await explorer.page.locator('.row[aria-expanded="false"]').first().waitFor();
    await explorer.page.locator('button.back').click();
    await waitForEvent('0x40');
    assert.equal(await explorer.search.inputValue(), 'failed');
  });

  it('stays on that event while Live adds more than a screen of rows above it', async () => {
    const startMs = Date.now() - 50_000;
    const entries = labEntries(startMs, 100).map((entry, at) => ({
      timestamp: startMs + at * 100,
      // A user of its own gives each later event a row.
      message: at < 8 ? entry.message : entry.message.replace(/\bapp\b/, `user${at}`),
    }));
    const seed = (from: number, to?: number) =>
      lab.endpoint.store.seed(`/aws/cloudhsm/${labCluster}`, labHsm(3), entries.slice(from, to));
    seed(0, 8);
    await lab.showStreams();
    await explorer.open(labHsm(3));
    await explorer.waitForCoverage(/^8 events/);
    await explorer.page.getByRole('button', { name: 'Live', exact: true }).click();
    await lab.waitForBilledSessions(1);
    await goToSequence('0x5');
    seed(8);
    await explorer.waitForCoverage(/^100 events/);
    await until('the table has scrolled', () => explorer.row('user8').isVisible());
    await waitForEvent('0x5');
  });
});
