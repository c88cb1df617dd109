import * as assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { labHsm } from '../../fixtures/labStreams';
import { until } from '../../host/until';
import { editorAction, rowAction, rowMenu } from '../treeActions';
import { labCluster, labFile, type TabLab } from './tabLab';

/** Long enough for the extension to react, and for a failed read to start another. */
const quietMs = 2000;

/** Opens a kind of tab, and returns how to make it fetch again. */
type OpenTab = (lab: TabLab) => Promise<() => Promise<unknown>>;

function explore(row: string): OpenTab {
  return async (lab) => {
    await lab.showStreams();
    await lab.explorer.open(row);
    await lab.explorer.waitForCoverage(/None missing/);
    return () => editorAction(lab.window(), 'Reload Events');
  };
}

const tabKinds = {
  'a decoded stream': explore(labHsm(1)),
  'a cluster': explore(labCluster),
  async 'an explored file'({ window, explorer }) {
    await window().showSideBar('Explorer');
    await rowMenu(window(), labFile, /CloudHSM/);
    await explorer.waitForCoverage(/^6 events/);
    return () => editorAction(window(), 'Reload Events');
  },
  async 'a raw stream'(lab) {
    await lab.showStreams();
    await rowMenu(lab.window(), labHsm(1), 'Open Stream as Raw Text');
    await lab.window().waitForEditor(`${labHsm(1)}.hsmaudit`);
    return () => lab.window().runCommand('CloudHSM: Reload Stream');
  },
  async 'Show as Text'(lab) {
    await explore(labCluster)(lab);
    await lab.window().runCommand('CloudHSM: Show as Text');
    await lab.window().waitForEditor('.hsmdecoded');
    // Without an explorer, the text fetches by itself when it is opened again.
    await lab.window().runCommand('View: Close Other Editors in Group');
    await lab.window().runCommand('View: Close Editor');
    return () => lab.window().runCommand('View: Reopen Closed Editor');
  },
  async Health(lab) {
    await lab.showStreams();
    await rowAction(lab.window(), 'Health', 'Show Health');
    await lab.explorer.page.locator('.status', { hasText: 'Read on' }).waitFor();
    return () => lab.explorer.page.getByRole('button', { name: 'Refresh' }).click();
  },
} satisfies Record<string, OpenTab>;

export type TabKind = keyof typeof tabKinds;

/** Closes a tab while a read of its events is about to fail, and then changes everything that it depended on. */
export async function closeDuringFetch(lab: TabLab, kind: TabKind): Promise<void> {
  const { window, endpoint, otherAccount } = lab;
  const fetch = await tabKinds[kind](lab);
  // The tree would list the clusters of each new connection.
  await window().showSideBar('Explorer');
  const countReads = (): number =>
    [...endpoint.requests, ...otherAccount.requests].filter(({ operation }) =>
      /LogEvents|LiveTail|MetricData/.test(operation),
    ).length;
  const before = countReads();
  const release = endpoint.faults.hold({ operation: 'GetLogEvents' });
  endpoint.faults.add({ kind: 'expiredToken' }, { operation: 'GetLogEvents' });
  await fetch();
  if (kind !== 'an explored file') await until('a read begins', () => countReads() > before);
  // Health asks for several things at once.
  await setTimeout(quietMs);
  await window().closeAll();
  const asked = countReads();

  await rm(lab.filePath);
  // The extension hears of the closed tab after the window has shown it.
  await setTimeout(quietMs);
  release();
  await setTimeout(quietMs);
  for (const next of [undefined, otherAccount, endpoint]) {
    await lab.connect(next);
    await setTimeout(500);
  }
  assert.equal(countReads(), asked);
  await window().log.assertNoErrors();
}
