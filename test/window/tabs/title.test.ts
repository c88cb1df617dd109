import { labHsm } from '../../fixtures/labStreams';
import { until } from '../../host/until';
import { takePicture } from '../pictures';
import { labCluster, TabLab } from './tabLab';

describe('the title of a cluster’s tab', () => {
  const lab = new TabLab();
  const { window, explorer } = lab;

  function setName(Value: string): void {
    lab.endpoint.surroundings.clusters[0] = {
      ClusterId: labCluster,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms: [],
      TagList: [{ Key: 'Name', Value }],
    };
  }

  function waitForTitle(title: string): Promise<void> {
    const label = window().page.locator('.tab.active .label-name');
    return until(`the title is ${title}`, async () => (await label.textContent()) === title);
  }

  it('has the name as text, keeps it after a reload that AWS refuses, and drops it with the tag', async () => {
    const title = `$\u200b(zap)\\u202eprod (${labCluster})`;
    setName('$(zap)\u202eprod');
    await lab.showStreams();
    await explorer.open(labCluster);
    await waitForTitle(title);
    await explorer.waitForReplay();
    await takePicture(window(), 'explorer-title');
    await explorer.open(labHsm(1));
    await waitForTitle(labHsm(1));
    await explorer.waitForCoverage('6 events');

    const recover = lab.endpoint.faults.add({ kind: 'expiredToken' });
    await window().reload();
    await explorer.waitForCoverage('expired');
    await explorer.page.getByText('u202eprod').waitFor();
    await lab.clickTab(labCluster);
    await explorer.waitForCoverage(/16 events.*expired/);
    await waitForTitle(title);

    recover();
    setName('');
    await window().reload();
    await waitForTitle(labCluster);
  });
});
