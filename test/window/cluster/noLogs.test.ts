import type { Locator } from 'playwright-core';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';

const why = 'Why Are There No Logs?';

describe('a cluster without streams', () => {
  let endpoint: Endpoint;

  beforeEach(async () => {
    endpoint = await startEndpoint();
    const facts = { State: 'UNINITIALIZED', HsmType: 'hsm2m.medium', CreateTimestamp: new Date() };
    for (const ClusterId of ['cluster-new', 'cluster-empty'])
      endpoint.surroundings.clusters.push({ ...facts, ClusterId, Hsms: [] });
    endpoint.store.createGroup('/aws/cloudhsm/cluster-empty');
  });
  afterEach(() => endpoint.stop());

  // Its reports outlive their tabs, and log an error once their connection is gone.
  const window = useWindow(
    () => ({
      settings: {
        'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
      },
    }),
    { isAlone: true },
  );
  const explorer = new ExplorerPage(window);

  async function followCheck(button: Locator, cluster: string): Promise<void> {
    await button.click();
    await window()
      .page.locator('.tab.active', { hasText: `${cluster} logs` })
      .waitFor();
    await window().runCommand('View: Close Editor');
  }

  for (const [cluster, lack, sentence] of [
    ['cluster-new', 'log group', /cluster-new has no HSM/],
    ['cluster-empty', 'stream', /has no logs|has no log streams/],
  ] as const) {
    it(`is explained alike in the tree, Health, the explorer and the report if it has no ${lack}`, async () => {
      await window().showSideBar('CloudHSM');
      await window().expandTreeRow('prod');
      await window().treeRow('cluster-new');
      await window().expandTreeRow(cluster);
      await window().treeRow('No HSM.');
      await followCheck(await window().treeRow(why), cluster);

      await window().runCommand('CloudHSM: Show Health');
      await window().pick(cluster);
      await explorer.page.locator('.faults', { hasText: sentence }).waitFor();
      await takePicture(window(), `no-logs-health-${cluster}`);
      await followCheck(explorer.page.getByRole('button', { name: why }), cluster);

      await window().runCommand('CloudHSM: Write Report…');
      await window().notification(sentence);
      await followCheck(window().page.getByRole('button', { name: why }), cluster);

      await window().runCommand('CloudHSM: Open a Time Range…');
      await explorer.page.locator('.empty', { hasText: sentence }).waitFor();
      await takePicture(window(), `no-logs-explorer-${cluster}`);
      await followCheck(explorer.page.getByRole('button', { name: why }), cluster);
      await window().log.expectError(sentence);
    });
  }
});
