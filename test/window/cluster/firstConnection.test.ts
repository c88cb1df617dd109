import * as assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { type Endpoint, startEndpoint } from '../../endpoint/server';
import { type TemporaryFolder, temporaryFolder } from '../../host/temporaryFolder';
import { until } from '../../host/until';
import { companion } from '../companionRequest';
import { openWindow } from '../openWindow';
import { takePicture } from '../pictures';
import { changeSettings } from '../userSettings';
import type { VSCodeWindow } from '../vscodeWindow';

const profiles = `
[profile prod]
aws_access_key_id = local
aws_secret_access_key = local
[profile blank]
region = us-east-1
[profile sso]
sso_start_url = http://127.0.0.1/start
sso_region = us-east-1
sso_account_id = 111122223333
sso_role_name = Auditor
`;

// Each test has its own window, whose environment sends every region to the local endpoint.
describe('connecting to AWS in the sidebar', () => {
  let endpoint: Endpoint;
  let folder: TemporaryFolder;
  let window: VSCodeWindow;

  beforeEach(async () => {
    endpoint = await startEndpoint({ isRegional: true });
    folder = await temporaryFolder('aws');
    const config = path.join(folder.path, 'config');
    await writeFile(config, profiles);
    const env = { AWS_ENDPOINT_URL: endpoint.url, AWS_CONFIG_FILE: config };
    window = await openWindow({ env, companions: [companion] });
    await window.showSideBar('CloudHSM');
  });
  afterEach(async () => {
    await window.close();
    await endpoint.stop();
    await folder.remove();
  });

  const clickRow = async (label: string) => (await window.treeRow(label)).click();
  const clickButton = (name: string) =>
    window.page.getByRole('button', { name, exact: true }).click();
  const waitForText = (text: string) =>
    window.page.getByText(text).filter({ visible: true }).first().waitFor();
  const seed = (region: string, cluster: string) =>
    endpoint.storeIn(region).seed(`/aws/cloudhsm/${cluster}`, 'hsm-a', []);
  const untick = (region: string) =>
    window.page.locator('.quick-input-list').getByText(region).click();
  const topRows = async () =>
    (await window.treeRows())
      .filter(({ level }) => level === 1)
      .map(({ label, expanded }) => [label, expanded === true]);

  it('finds clusters in all regions, adds those picked, and puts the sample last', async () => {
    seed('eu-west-1', 'cluster-ireland');
    seed('us-west-2', 'cluster-oregon');
    seed('sa-east-1', 'cluster-unwanted');
    endpoint.faults.add({ kind: 'unrecognizedClient' }, { region: 'ap-east-1' });
    endpoint.faults.add({ kind: 'accessDenied' }, { region: 'eu-west-3' });
    endpoint.faults.add({ kind: 'dropBeforeAnswer' }, { region: 'me-south-1' });
    endpoint.faults.add({ kind: 'latency', milliseconds: 3000 }, { region: 'us-west-2', next: 1 });
    endpoint.faults.add({ kind: 'latency', milliseconds: 600_000 }, { region: 'ca-west-1' });
    await window.treeRow('cluster-sampledemo2');
    assert.deepEqual(await topRows(), [
      ['Connect to AWS…', false],
      ['Sample cluster', true],
    ]);
    await clickRow('Connect to AWS…');
    await window.pick('prod');
    await waitForText('Look in all regions…');
    await takePicture(window, 'regions-offer');
    await window.pick('Look in all regions…');
    await waitForText(`a DescribeLogGroups request for /aws/cloudhsm/ to ${endpoint.url}`);
    await takePicture(window, 'regions-question');
    assert.equal(endpoint.requests.length, 0);
    await clickButton('Look in All Regions');
    await untick('sa-east-1');
    await waitForText(
      'Checked 30 of 34 regions · 1 rejected the credentials · 1 denied · 1 did not answer',
    );
    await takePicture(window, 'regions-found');
    await clickButton('Cancel');
    await waitForText('1 did not answer · 1 cancelled');
    assert.equal(new Set(endpoint.requests.map(({ region }) => region)).size, 34);
    assert.ok(endpoint.requests.every(({ operation }) => operation === 'DescribeLogGroups'));
    await clickButton('OK');
    await window.treeRow('cluster-ireland');
    await window.treeRow('cluster-oregon');
    await takePicture(window, 'regions-added');
    assert.deepEqual(await topRows(), [
      ['prod@eu-west-1', true],
      ['prod@us-west-2', true],
      ['Sample cluster', false],
    ]);
    await clickRow('Sample cluster');
    await window.treeRow('hsm-a4tzqk7wnme');
  });

  it('adds every region that has clusters on Enter', async () => {
    const regions = ['eu-west-1', 'eu-west-2', 'eu-west-3', 'us-east-2', 'us-west-1', 'us-west-2'];
    for (const region of regions) seed(region, `cluster-${region}`);
    await window.runCommand('CloudHSM: Add AWS Connection…');
    await window.pick('prod');
    await window.pick('Look in all regions…');
    await clickButton('Look in All Regions');
    await waitForText('Checked 34 of 34 regions');
    await waitForText('6 Selected');
    await window.page.keyboard.press('Enter');
    await until('all are added', async () => {
      const settings = await readFile(window.settingsFile, 'utf8');
      return regions.every((region) => settings.includes(`prod@${region}`));
    });
  });

  it('searches all regions from an empty one, and distinguishes no clusters from failed requests', async () => {
    await changeSettings(window, {
      'cloudhsm.connections': [{ name: 'sandbox', region: 'us-gov-west-1' }],
    });
    await window.expandTreeRow('sandbox');
    const search = async (outcome: string) => {
      await clickRow('Look in all regions…');
      await clickButton('Look in All Regions');
      await waitForText(outcome);
    };
    await search('No clusters in the regions that were checked');
    await window.page.keyboard.press('Escape');
    endpoint.faults.add({ kind: 'unrecognizedClient' }, { next: 2 });
    await search('No region could be checked');
    await waitForText('Checked 0 of 2 regions · 2 rejected the credentials');
    await takePicture(window, 'regions-unchecked');
    await window.page.keyboard.press('Escape');
    seed('us-gov-east-1', 'cluster-east');
    await search('cluster-east');
    await window.page.keyboard.press('Enter');
    await window.treeRow('cluster-east');
  });

  it('drops a failed connection test’s row once a request succeeds, and lists only problems in Health', async () => {
    const clusters = { 'cluster-calm': 0, 'cluster-troubled': 1 };
    for (const [ClusterId, unhealthy] of Object.entries(clusters)) {
      seed('us-east-1', ClusterId);
      const Hsms = [{ HsmId: 'hsm-a', State: 'ACTIVE' }];
      const { surroundings } = endpoint;
      surroundings.clusters.push({
        ClusterId,
        State: 'ACTIVE',
        HsmType: 'hsm2m.medium',
        CreateTimestamp: new Date(0),
        Hsms,
      });
      for (const [name, value] of Object.entries({
        HsmUnhealthy: unhealthy,
        HsmKeysTokenOccupied: 3000 * unhealthy,
      })) {
        const dimensions = { ClusterId, HsmId: 'hsm-a' };
        surroundings.metrics.push({
          namespace: 'AWS/CloudHSM',
          name,
          dimensions,
          points: [[Date.now() - 120_000, value]],
        });
      }
    }
    endpoint.faults.add({ kind: 'expiredToken' }, { operation: 'GetLogEvents' });
    await clickRow('Connect to AWS…');
    await window.pick('prod');
    await window.pick('us-east-1');
    await waitForText('The name to show in the sidebar');
    await window.page.keyboard.press('Enter');
    const failure = await window.treeRow('AWS credentials expired');
    endpoint.faults.clear();
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeAlarms' });
    await window.expandTreeRow('cluster-troubled');
    await failure.waitFor({ state: 'detached' });
    await window.expandTreeRow('Health');
    await window.treeRow('Unhealthy');
    await window.expandTreeRow('cluster-calm');
    await window.expandTreeRow('Health');
    await window.expandTreeRow('The HSMs are healthy');
    await window.treeRow('Allow cloudwatch:DescribeAlarms');
    const rows = (await window.treeRows()).filter(({ level }) => level === 4);
    assert.deepEqual(
      rows.map(({ label }) => label),
      ['The HSMs are healthy', 'Unhealthy', 'Warning level: Persistent keys', 'Incomplete'],
    );
    await clickRow('Unhealthy');
    await window.page.locator('.tab.active', { hasText: 'Health of cluster-troubled' }).waitFor();
    await takePicture(window, 'health-rows');
  });

  it('shows each connection error and its remedy in rows that are not cut off', async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { region: 'eu-west-1' });
    endpoint.faults.add({ kind: 'expiredToken' }, { region: 'eu-west-2' });
    endpoint.faults.add({ kind: 'dropBeforeAnswer' }, { region: 'eu-west-3' });
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogStreams' });
    seed('us-west-2', 'cluster-a');
    const cases = [
      ['noperm', 'prod', 'eu-west-1', 'No permission', 'Allow logs:DescribeLogGroups'],
      ['temp', 'prod', 'eu-west-2', 'AWS credentials expired', 'Renew them, then try again'],
      ['offline', 'prod', 'eu-west-3', 'Network not responding', 'Check it, then try again'],
      ['corp', 'sso', 'us-east-1', 'Sign-in expired', 'Sign in…'],
      ['new', 'blank', 'us-east-1', 'No credentials', 'Sign in…'],
      [
        'sandbox',
        'prod',
        'us-east-1',
        'No clusters in this region',
        'Look in all regions…',
        'Change the region…',
      ],
      [
        'partial',
        'prod',
        'us-west-2',
        'cluster-a',
        'Health',
        'No permission',
        'Allow logs:DescribeLogStreams',
      ],
    ] as const;
    const connections = cases.map(([name, profile, region]) => ({ name, profile, region }));
    await changeSettings(window, { 'cloudhsm.connections': connections });
    for (const { name } of connections) await window.expandTreeRow(name);
    await window.expandTreeRow('cluster-a');
    await window.page.mouse.move(1, 1);
    await takePicture(window, 'causes');
    const rows = (await window.treeRows()).filter(
      ({ level, label }) => level > 1 && label !== endpoint.url,
    );
    assert.deepEqual(
      rows.map(({ label }) => label),
      cases.flatMap((one) => one.slice(3)),
    );
    const cut = await window.page
      .locator('.part.sidebar .monaco-icon-label-container', { hasNotText: /127\.0|cluster-a/ })
      .evaluateAll((labels: { scrollWidth: number; clientWidth: number; innerText: string }[]) =>
        labels.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.innerText),
      );
    assert.deepEqual(cut, []);
    assert.deepEqual(await window.notifications(), []);

    await clickRow('Allow logs:DescribeLogGroups');
    await window.page.locator('.tab.active', { hasText: 'connections.md' }).waitFor();
    endpoint.faults.clear();
    await clickRow('Renew them, then try again');
    await until('the errors of that profile are gone', async () =>
      (await window.treeRows()).every(({ label }) => !/permission|Keys|Network/.test(label)),
    );
  });
});
