import assert from 'node:assert/strict';
import { ExplorerModel } from '../../../src/answers/explorerModel/explorerModel';
import { atOnce, type Steps } from '../../../src/log/collections/slices';
import { InventoryTab } from '../../../src/vscode/explorer/inventoryTab';
import type { ViewContext } from '../../../src/vscode/explorer/tabView';
import type { ToInventory } from '../../../src/webview/explorer/inventory/inventoryMessages';
import { scriptedLogs } from '../../fixtures/cluster/scriptedLog';
import { usedMemory } from '../../fixtures/usedMemory';
import { until } from '../openDocuments';

describe('the Users view in Live', () => {
  let model: ExplorerModel;
  let tab: InventoryTab;
  let isVisible: boolean;
  let posted: ToInventory[];

  /** Grows the log to one login for each of so many users, and checks it. */
  function growTo(users: number): void {
    const lines = Array.from({ length: users }, (_, at) => `${at} a ${at + 1}.1 LOGIN app_${at}`);
    atOnce(model.setLogs(scriptedLogs(...lines)));
    atOnce(model.replay());
    atOnce(model.checkRules());
    tab.update();
  }

  function search(text: string): void {
    atOnce(model.search(text));
    tab.update();
  }

  async function waitUntilFreed(earlier: WeakRef<object>): Promise<void> {
    await until('its memory is freed', () => {
      usedMemory(); // collects the garbage
      return earlier.deref() === undefined;
    });
  }

  beforeEach(() => {
    model = new ExplorerModel({ nowMs: () => 0, locale: 'en-GB' });
    model.setState({ ...model.facts.state, isReading: false, isGrowing: true });
    isVisible = true;
    posted = [];
    const context = {
      model,
      host: { listings: { of: () => [] } },
      document: {},
      isVisible: () => isVisible,
      ask: (question: () => Steps<unknown>) => Promise.resolve(atOnce(question())),
      post: (message: ToInventory) => posted.push(message),
      setBadge: () => undefined,
    };
    tab = new InventoryTab('users', context as unknown as ViewContext<ToInventory>);
    growTo(2);
  });

  it('keeps no earlier verdict in memory while it is hidden', async () => {
    const verdict = new WeakRef(model.facts.verdict!);
    isVisible = false;
    growTo(3);
    await waitUntilFreed(verdict);
  });

  it('keeps no earlier logs for a search that was cleared', async () => {
    const logs = new WeakRef(model.facts.logs);
    search('is:failed');
    search('');
    growTo(3);
    await waitUntilFreed(logs);
  });

  it('comes back with the new users, and no empty table before them', () => {
    isVisible = false;
    growTo(3);
    posted = [];
    isVisible = true;
    tab.update();
    assert.deepEqual(
      posted.map((message) => message.type === 'inventory' && message.inventory.lines),
      [3],
    );
  });
});
