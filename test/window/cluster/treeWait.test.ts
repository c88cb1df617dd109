import * as assert from 'node:assert/strict';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { fillWithSample } from '../../endpoint/sampleData';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { until } from '../../host/until';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const cluster = 'cluster-sampledemo2';
const stream = 'hsm-c2pmvg5lsoa';

describe('the tree of clusters while AWS does not answer', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    await fillWithSample(endpoint, new SampleSource());
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'hanging', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));
  const waitingText = () => window().page.locator('.part.sidebar').getByText('waiting for AWS…');

  it('says on an expanded row that it waits, until its rows arrive', async () => {
    await window().showSideBar('CloudHSM');
    for (const [label, operation, child] of [
      ['hanging', 'DescribeLogGroups', cluster],
      [cluster, 'DescribeLogStreams', stream],
    ] as const) {
      const release = endpoint.faults.hold({ operation });
      const row = await window().treeRow(label);
      if ((await row.getAttribute('aria-expanded')) !== 'true')
        await row.locator('.monaco-tl-twistie').click();
      await row.getByText('waiting for AWS…').waitFor();
      assert.match((await row.getAttribute('aria-label')) ?? '', /waiting for AWS….*VPN/);
      await takePicture(window(), `tree-waiting-${label}`);
      release();
      await window().treeRow(child);
      await waitingText().waitFor({ state: 'hidden' });
    }
  });

  it('says that a refresh waits, and keeps its rows and their menus', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('hanging');
    await window().expandTreeRow(cluster);
    const release = endpoint.faults.hold({ operation: 'DescribeLogGroups' });
    await window().runCommand('CloudHSM: Refresh');
    await (await window().treeRow('hanging')).getByText('waiting for AWS…').waitFor();
    await rowMenu(window(), stream, 'Copy Name');
    const readClipboard = () => window().page.evaluate('navigator.clipboard.readText()');
    await until('the name is copied', async () => (await readClipboard()) === stream);
    release();
    await waitingText().waitFor({ state: 'hidden' });
    await window().treeRow(stream);
  });
});
