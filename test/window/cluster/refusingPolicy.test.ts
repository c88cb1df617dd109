import * as assert from 'node:assert/strict';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { themeSetting } from '../../host/themeSetting';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowAction } from '../treeActions';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const cluster = 'cluster-abcdefghij2';

describe('a refusal by a VPC endpoint policy', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    endpoint.store.seed(`/aws/cloudhsm/${cluster}`, labHsm(1), labEntries(Date.now() - 3_600_000));
  });
  afterEach(() => endpoint.stop());

  const settings = () => ({
    'cloudhsm.showSample': false,
    'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
  });
  // A report outlives its tab, and logs an error once its connection is gone.
  const window = useWindow(() => ({ settings: settings(), size: { width: 1280, height: 800 } }), {
    isAlone: true,
  });
  const explorer = new ExplorerPage(window);

  async function connectWithout(...operations: readonly string[]): Promise<void> {
    const reason = 'with an explicit deny in a VPC endpoint policy';
    for (const operation of operations)
      endpoint.faults.add({ kind: 'accessDenied', reason }, { operation });
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
  }

  it('is named in the tree in place of an Allow, also for a screen reader', async () => {
    await connectWithout('DescribeLogGroups');
    const label = 'A VPC endpoint policy blocks logs:DescribeLogGroups';
    const row = await window().treeRow(label);
    assert.deepEqual(
      (await window().treeRows()).map((one) => one.label),
      ['prod', 'No permission', label],
    );
    assert.equal(await row.getAttribute('aria-label'), label);
    assert.match(
      (await (await window().treeRow('No permission')).getAttribute('aria-label')) ?? '',
      /^A VPC endpoint policy denies logs:DescribeLogGroups .* ask the network administrator/,
    );
    for (const theme of ['Light Modern', 'Dark High Contrast', 'Dark Modern'] as const) {
      await changeSettings(window(), {
        ...settings(),
        'workbench.colorTheme': themeSetting(theme),
      });
      await window().page.mouse.move(1, 1);
      await row.hover();
      await window().page.locator('.monaco-hover', { hasText: 'network administrator' }).waitFor();
      await takePicture(window(), `refusing-policy-${theme}`);
    }
  });

  it('is named under Health, which keeps its one quiet row', async () => {
    await connectWithout('ListMetrics', 'DescribeAlarms');
    for (const label of [cluster, 'Health', 'No permission']) await window().expandTreeRow(label);
    await window().treeRow('A VPC endpoint policy blocks cloudwatch:ListMetrics');
    await window().treeRow('A VPC endpoint policy blocks cloudwatch:DescribeAlarms');
    await takePicture(window(), 'refusing-policy-health');
  });

  it('is named in the explorer when Live polls instead, and when the account is not checked', async () => {
    await connectWithout('StartLiveTail', 'DescribeClusters');
    await rowAction(window(), cluster, 'Show Live Events');
    await explorer.waitForCoverage(/Polling.*A VPC endpoint policy denies logs:StartLiveTail/);
    await explorer.waitForCoverage(
      /Could not check that .* A VPC endpoint policy denies cloudhsm:/,
    );
    await takePicture(window(), 'refusing-policy-live');
  });

  it('is named in the explorer and in Why Are There No Logs? when events cannot be read', async () => {
    await connectWithout('GetLogEvents', 'FilterLogEvents');
    await explorer.open(cluster);
    const sentence = /A VPC endpoint policy denies logs:\w+LogEvents/;
    await explorer.page.getByText(sentence).locator('visible=true').first().waitFor();
    await takePicture(window(), 'refusing-policy-explorer');
    await window().runCommand('CloudHSM: Why Are There No Logs?');
    await window()
      .page.locator('.tab.active', { hasText: `${cluster} logs` })
      .waitFor();
    await explorer.page.getByText(sentence).first().waitFor();
    await takePicture(window(), 'refusing-policy-no-logs');
  });
});
