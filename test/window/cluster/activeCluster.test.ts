import * as assert from 'node:assert/strict';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { auditText } from '../../extension/auditTexts';
import { until } from '../../host/until';
import { ExplorerPage } from '../explorerPage';
import { useWindow } from '../useWindow';

describe('the cluster of the active tab', () => {
  let endpoint: Endpoint;

  beforeEach(async () => {
    endpoint = await startEndpoint();
    for (const id of ['cluster-a', 'cluster-b']) {
      const events = [{ timestamp: Date.now(), message: auditText() }];
      endpoint.store.seed(`/aws/cloudhsm/${id}`, 'hsm-a', events);
      const facts = { State: 'ACTIVE', HsmType: 'hsm2m.medium', CreateTimestamp: new Date() };
      endpoint.surroundings.clusters.push({ ...facts, ClusterId: id, Hsms: [] });
    }
  });
  afterEach(() => endpoint.stop());

  // Its documents outlive their tabs, and log an error once their connection is gone.
  const window = useWindow(
    () => ({
      settings: {
        'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
      },
    }),
    { isAlone: true },
  );
  const waitForActiveTab = (hasText: string) =>
    window().page.locator('.tab.active', { hasText }).waitFor();

  /** Waits for both clusters, and chooses the first row. */
  async function pickFirst(wanted: string): Promise<void> {
    await until('the clusters are listed', async () =>
      (await window().pickRows()).includes('cluster-a'),
    );
    const first = window().page.locator('.quick-input-list [data-index="0"] .label-name');
    assert.equal(await first.innerText(), wanted);
    await window().enter('');
  }

  it('is taken by commands about a cluster, and listed first by those that open a stream', async () => {
    await window().runCommand('CloudHSM: Show Health');
    await window().pick('cluster-b');
    await waitForActiveTab('Health of cluster-b');
    await window().runCommand('CloudHSM: Open Stream as Raw Text');
    await pickFirst('cluster-b');
    await window().pick('hsm-a');
    await window().waitForEditor('hsm-a');
    await window().runCommand('CloudHSM: Open Stream Decoded');
    await pickFirst('cluster-b');
    await window().pick('hsm-a');
    await new ExplorerPage(window).row('Logged in').waitFor();
    await window().runCommand('CloudHSM: Show as Text');
    await window().waitForEditor('.hsmdecoded');
    await window().runCommand('CloudHSM: Show Health');
    await waitForActiveTab('Health of cluster-b');
    await window().runCommand('CloudHSM: Why Are There No Logs?');
    await waitForActiveTab('cluster-b logs');
  });

  it('is taken from its health for the explorer, Live, alarms and queries', async () => {
    const explorer = new ExplorerPage(window);
    const waitForPrompt = (hasText: string) =>
      window().page.locator('.quick-input-title', { hasText }).waitFor();
    await window().runCommand('CloudHSM: Show Health');
    await window().pick('cluster-b');
    await waitForActiveTab('Health of cluster-b');
    await window().runCommand('CloudHSM: Show Users');
    await window().page.locator('.tab.active[data-resource-name="cluster-b"]').waitFor();
    await window().runCommand('CloudHSM: Show Live Events');
    await explorer.page.locator('.live[aria-pressed="true"]').waitFor();
    await window().runCommand('CloudHSM: Write Recommended Alarms…');
    await waitForPrompt('cluster-b');
    await window().closePrompts();
    await window().runCommand('CloudHSM: Query with Logs Insights…');
    await waitForPrompt('Query cluster-b');
  });

  it('is not taken for the check of missing logs while it is the sample', async () => {
    await window().runCommand('CloudHSM: Show the Sample Cluster');
    await new ExplorerPage(window).waitForFindings();
    await window().runCommand('CloudHSM: Why Are There No Logs?');
    await window().pick('cluster-b');
    await waitForActiveTab('cluster-b logs');
  });

  it('is taken from its CloudTrail events, and for them', async () => {
    await window().runCommand('CloudHSM: Open CloudTrail Events');
    await window().pick('prod');
    await until('the clusters are listed', async () => (await window().pickRows()).length > 2);
    await window().pick('cluster-b');
    await waitForActiveTab('cluster-b CloudTrail');
    await window().runCommand('CloudHSM: Show Health');
    await waitForActiveTab('Health of cluster-b');
    await window().runCommand('CloudHSM: Open CloudTrail Events');
    await waitForActiveTab('cluster-b CloudTrail');
  });
});
