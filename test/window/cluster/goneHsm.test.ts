import * as assert from 'node:assert/strict';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { seedScript } from '../../fixtures/cluster/seededScript';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { editorAction, rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const ClusterId = 'cluster-abcdefghij2';
const staying = 'hsm-aaaaaaaaaaa';

describe('the findings of a cluster with an HSM that AWS no longer lists', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    const logins = [0, 1, 2, 3, 4, 5].map((hour) => `${hour * 3600} a ${hour + 1}.1 LOGIN bob`);
    seedScript(
      endpoint,
      `/aws/cloudhsm/${ClusterId}`,
      ['0 b 1.1 LOGIN bob', ...logins],
      Date.now() - 8 * 3_600_000,
    );
    endpoint.surroundings.clusters.push({
      ClusterId,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms: [{ HsmId: staying, State: 'ACTIVE', AvailabilityZone: 'us-east-1a' }],
    });
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    size: { width: 1280, height: 800 },
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'ours', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));
  const explorer = new ExplorerPage(window);

  it('say that it no longer exists, and not that this is happening now', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('ours');
    await window().expandTreeRow(ClusterId);
    await rowMenu(window(), staying, 'Open Stream Decoded');
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    await explorer.scope.getByRole('button', { name: 'Show the whole cluster' }).click();
    const { findings } = explorer;
    await findings
      .getByRole('region', { name: 'Needs attention' })
      .getByText('hsm-bbbbbbbbbbb no longer exists, and its log may be cut off')
      .first()
      .waitFor();
    await takePicture(window(), 'gone-hsm');
    assert.equal(await findings.getByRole('region', { name: 'Happening now' }).count(), 0);
  });

  it('learn of its deletion from Reload Events', async () => {
    const { clusters } = endpoint.surroundings;
    const cluster = clusters[0]!;
    const listAs = (State: string): void => {
      const hsm = { HsmId: 'hsm-bbbbbbbbbbb', State, AvailabilityZone: 'us-east-1a' };
      clusters[0] = { ...cluster, Hsms: [...cluster.Hsms, hsm] };
    };
    listAs('ACTIVE');
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('ours');
    await rowMenu(window(), ClusterId, 'Open Cluster Decoded');
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    await explorer.findings.getByText('hsm-bbbbbbbbbbb has been silent').first().waitFor();
    listAs('DELETED');
    await editorAction(window(), 'Reload Events');
    await explorer.findings.getByText('hsm-bbbbbbbbbbb no longer exists').first().waitFor();
  });
});
