import * as assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { until } from '../../host/until';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { labCluster, labFile, type TabLab } from './tabLab';
import { describeTabKind } from './tabTable';

interface TextTab {
  readonly title: string;
  readonly open: () => Promise<void>;
  /** Waits until the text ends with that event of `labHsm(1)`, counted from 1. */
  readonly waitForEvents: (count: number) => Promise<void>;
}

/** The tests that are the same for raw and decoded text. Its state is the cursor. */
function createCommonTests(lab: TabLab, { title, open, waitForEvents }: TextTab) {
  const { window } = lab;
  const waitForCursor = () =>
    window().page.locator('.statusbar-item', { hasText: 'Ln 3,' }).waitFor();
  const openWithCursor = async (): Promise<void> => {
    await open();
    await waitForEvents(6);
    await window().goToLine(3);
  };
  return {
    async hidden() {
      await openWithCursor();
      await lab.hide();
      await lab.clickTab(title);
      await waitForCursor();
      await window().runCommand('View: Move Editor into Next Group');
      await window().page.locator('.editor-group-container').nth(1).waitFor();
      await waitForCursor();
      await waitForEvents(6);
    },
    async openedAgain() {
      await openWithCursor();
      await lab.hide();
      const before = await window().tabs();
      await open();
      await waitForEvents(6);
      assert.deepEqual(await window().tabs(), before);
    },
    async closed() {
      await open();
      await window().closeAll();
      lab.deliver(1, 2);
      await open();
      await waitForEvents(8);
    },
    async reloaded() {
      await openWithCursor();
      lab.deliver(1, 2);
      await window().reload();
      await waitForCursor();
      await waitForEvents(8);
    },
    async hostRestarted() {
      await openWithCursor();
      lab.deliver(1, 2);
      await lab.restartHost();
      // VS Code reads the text again by itself.
      await waitForEvents(8);
      await window().reload(); // allows further restarts
    },
  };
}

/** Scrolls to the end until the last sequence number is that of the given event. */
function waitForLastEvent({ window }: TabLab, sequences: RegExp, count: number): Promise<void> {
  return until(`the text ends with event ${count}`, async () => {
    await window().page.locator('.editor-group-container.active .tab.active').click();
    await window().page.keyboard.press('Control+End');
    const text = (await window().lineTexts()).join('\n');
    return Number(text.match(sequences)?.at(-1)) === count - 1;
  });
}

describeTabKind('a raw stream', (lab) => {
  const { window } = lab;
  const title = `${labHsm(1)}.hsmaudit`;
  const open = async (): Promise<void> => {
    await lab.showStreams();
    await rowMenu(window(), labHsm(1), 'Open Stream as Raw Text');
    await window().waitForEditor(title);
  };
  const waitForEvents = (count: number) =>
    waitForLastEvent(lab, /(?<=Sequence\sNo\s+:\s)0x\w+/g, count);
  const lens = (text: RegExp) =>
    window().page.locator('.codelens-decoration a:visible', { hasText: text }).last();
  const status = (text: string) => window().page.locator('.statusbar-item', { hasText: text });
  const common = createCommonTests(lab, { title, open, waitForEvents });
  return {
    ...common,
    async closed() {
      await common.closed();
      await window().runCommand('View: Close Editor');
      lab.deliver(1, 2);
      await window().runCommand('View: Reopen Closed Editor');
      await waitForEvents(10);
    },
    async refused() {
      await open();
      await waitForEvents(6);
      const recover = lab.endpoint.faults.add({ kind: 'expiredToken' });
      lab.deliver(1, 2);
      await window().reload();
      await status('Incomplete fetch').waitFor();
      await window().goToLine(1);
      await lens(/expired.*Missing: .*\d:\d/).waitFor();
      await waitForEvents(6);
      recover();
      await status('Incomplete fetch').click();
      await waitForEvents(8);
    },
    async fetchFailed() {
      await open();
      lab.deliver(1, 2);
      const recover = lab.endpoint.faults.add({ kind: 'expiredToken' });
      await open();
      await waitForEvents(6);
      await lens(/Not up to date.*expired/).waitFor();
      await takePicture(window(), 'raw-not-up-to-date');
      await window().runCommand('CloudHSM: Reload Stream');
      await window().notification(/expired/);
      recover();
      const resume = lab.endpoint.faults.add({ kind: 'latency', milliseconds: 3_600_000 });
      await window().runCommand('CloudHSM: Reload Stream');
      await window().page.getByRole('button', { name: 'Cancel' }).click();
      resume();
      await window().runCommand('CloudHSM: Fetch Newer Events');
      await status('2 newer events came in').waitFor();
      await waitForEvents(8);
      await status('Not up to date').waitFor({ state: 'hidden' });
    },
    async sourceChanged() {
      await open();
      await waitForEvents(6);
      await lab.connect(undefined);
      await lens(/There is no connection "prod"/).waitFor();
      await lab.connect(lab.endpoint);
      await status('Not up to date').waitFor({ state: 'hidden' });
      await window().runCommand('CloudHSM: Fetch Newer Events');
      await status('No new events').waitFor();
      await waitForEvents(6);
      await window().goToLine(1);
      await lab.connect(lab.otherAccount);
      await lens(/The connection has changed\. Run Reload Stream/).waitFor();
      await waitForEvents(6);
      await window().runCommand('CloudHSM: Reload Stream');
      await window()
        .page.locator('.codelens-decoration', { hasText: /^2\sevents/ })
        .last()
        .waitFor();
      await status('Not up to date').waitFor({ state: 'hidden' });
    },
  };
});

describeTabKind('Show as Text', (lab) => {
  const { window, explorer } = lab;
  const title = '.hsmdecoded';
  const showAsText = async (): Promise<void> => {
    await window().runCommand('CloudHSM: Show as Text');
    await window().waitForEditor(title);
  };
  const open = async (coverage = /None missing/): Promise<void> => {
    await lab.showStreams();
    await explorer.open(labHsm(1));
    await explorer.waitForCoverage(coverage);
    await showAsText();
  };
  const waitForEvents = (count: number, note?: RegExp): Promise<void> =>
    until(`the text has ${count} events, and the note ${String(note)}`, async () => {
      const lines = (await window().lineTexts()).map((line) => line.replace(/\s/g, ' '));
      const hasNote = (pattern: RegExp) => lines.some((line) => pattern.test(line));
      const events = lines.filter((line) => /^\d{4}-/.test(line));
      return (
        events.length === count &&
        (note ? hasNote(note) : !hasNote(/expired|connection|deleted or/))
      );
    });
  const common = createCommonTests(lab, { title, open, waitForEvents });
  return {
    ...common,
    async reloaded() {
      await common.reloaded();
      await window().closeAll();
      const [afterGap] = labEntries(Date.now() - 40_000, 21).slice(20);
      lab.endpoint.store.seed(`/aws/cloudhsm/${labCluster}`, labHsm(2), [afterGap!]);
      await lab.showStreams();
      await explorer.open(labCluster);
      await explorer.page.getByText('Show 2 events').first().click();
      await explorer.waitForCoverage(/^2 of /);
      await showAsText();
      await waitForEvents(2, /incident:/);
      await window().reload();
      await waitForEvents(2, /incident:/);
    },
    async refused() {
      await open();
      const recover = lab.endpoint.faults.add({ kind: 'expiredToken' });
      lab.deliver(1, 2);
      await window().reload();
      await waitForEvents(6, /Not read: since \d.*expired/);
      await window().expandTreeRow('prod');
      const retry = await window().treeRow('Renew them, restart VS Code');
      recover();
      await retry.click();
      await waitForEvents(8);
    },
    fetchFailed: 'The test of a refusal goes on to a fetch that succeeds.',
    async sourceChanged() {
      await open();
      await lab.connect(undefined);
      await waitForEvents(6, /There is no connection "prod"/);
      await lab.connect(lab.endpoint);
      await waitForEvents(6);
      await lab.connect(lab.otherAccount);
      await waitForEvents(6, /has changed/);
      await open(/^2 events/);
      await waitForEvents(2);

      await window().openFile(labFile);
      await showAsText();
      await waitForEvents(6);
      await rm(lab.filePath);
      await waitForEvents(6, /lab\.hsmaudit was deleted or moved/);
      await lab.writeFile(8);
      await waitForEvents(8);
    },
  };
});
