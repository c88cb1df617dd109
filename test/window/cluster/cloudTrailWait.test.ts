import * as assert from 'node:assert/strict';
import * as path from 'node:path';
import { hourMs, minuteMs } from '../../../src/log/time/units';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { seedScript } from '../../fixtures/cluster/seededScript';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { editorAction, rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const ClusterId = 'cluster-abcdefghij2';
const lookUps = { operation: 'LookupEvents' };

describe('the findings of a cluster whose log has no incident', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    const logins = ['0 a 1.1 LOGIN bob', '60 a 2.1 LOGIN bob'];
    seedScript(endpoint, `/aws/cloudhsm/${ClusterId}`, logins, Date.now() - hourMs / 2);
    endpoint.surroundings.clusters.push({
      ClusterId,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms: [{ HsmId: 'hsm-aaaaaaaaaaa', State: 'ACTIVE', AvailabilityZone: 'us-east-1a' }],
    });
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    size: { width: 1280, height: 800 },
    files: {},
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'ours', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));
  const explorer = new ExplorerPage(window);
  const tab = () => explorer.page.getByRole('tab', { name: /^Findings/ });
  const heading = (name: string) => explorer.findings.getByRole('heading', { name, exact: true });
  const waitForText = (text: string) => explorer.findings.getByText(text).first().waitFor();

  async function openFindings(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('ours');
    await rowMenu(window(), ClusterId, 'Open Cluster Decoded');
    await tab().click();
  }

  function deleteBackup(
    userName: string,
    userIdentity: object = { type: 'IAMUser', userName },
  ): void {
    const backupId = `backup-${userName.padEnd(11, 'x')}`;
    const call = {
      eventID: backupId,
      eventTime: new Date(Date.now() - minuteMs).toISOString(),
      eventSource: 'cloudhsm.amazonaws.com',
      eventName: 'DeleteBackup',
      userIdentity,
      requestParameters: { backupId },
      responseElements: { backup: { backupId, clusterId: ClusterId } },
    };
    endpoint.surroundings.trail.push(call);
  }

  it('wait for CloudTrail before they give the all-clear, and say if it fails', async () => {
    const release = endpoint.faults.hold(lookUps);
    await openFindings();
    await heading('Waiting for CloudTrail…').waitFor();
    await explorer.page
      .locator('[aria-live]', { hasText: 'CloudTrail is being read' })
      .waitFor({ state: 'attached' });
    assert.match((await tab().getAttribute('aria-label')) ?? '', /CloudTrail is being read/);
    await takePicture(window(), 'cloudtrail-waiting');
    release();
    await heading('No open incidents').waitFor();

    const allow = endpoint.faults.add({ kind: 'accessDenied' }, lookUps);
    await editorAction(window(), 'Reload Events');
    await heading('No open incidents in what could be read').waitFor();
    await waitForText('CloudTrail could not be read');
    await takePicture(window(), 'cloudtrail-denied');
    allow();
    await explorer.findings.getByRole('button', { name: 'Reload Events' }).click();
    await heading('No open incidents').waitFor();
  });

  it('show all of “Nothing is failing” below a warning that stays in sight', async () => {
    deleteBackup('eve');
    await openFindings();
    await waitForText('eve deleted');
    endpoint.faults.add({ kind: 'accessDenied' }, lookUps);
    await editorAction(window(), 'Reload Events');
    await waitForText('CloudTrail could not be read');
    await takePicture(window(), 'below-warning');
    const notices = (await explorer.findings.locator('.notices').boundingBox())!;
    const line = (await explorer.findings.getByText('Nothing is failing').boundingBox())!;
    const overlap = notices.y + notices.height - line.y;
    assert.ok(overlap <= 0, `the warning covers ${overlap} pixels of the line`);
  });

  it('keep the exact time of a call after a fetch has failed', async () => {
    deleteBackup('eve');
    await openFindings();
    const when = explorer.findings
      .locator('.incident', { hasText: 'eve deleted' })
      .locator('.when');
    await when.waitFor();
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents' });
    await editorAction(window(), 'Reload Events');
    await waitForText('UTC may be missing');
    assert.doesNotMatch(await when.innerText(), /At least/);
  });

  it('name two people of one role whole, and still fit a narrow window', async () => {
    const role = 'AWSReservedSSO_AWSAdministratorAccess_0123456789abcdef';
    for (const person of ['one', 'two'])
      deleteBackup(person, {
        arn: `arn:aws:sts::111122223333:assumed-role/${role}/accounting.${person}@example.org`,
        sessionContext: { sourceIdentity: `<b>${person}</b>` },
      });
    await openFindings();
    await waitForText(`${role}/accounting.two@example.org" (source identity "<b>two</b>")`);
    await takePicture(window(), 'callers');
    await window().page.setViewportSize({ width: 700, height: 800 });
    try {
      await takePicture(window(), 'callers-narrow');
      const overflow = await explorer.findings.evaluate(
        (view: Record<'scrollWidth' | 'clientWidth', number>) =>
          view.scrollWidth - view.clientWidth,
      );
      assert.equal(overflow, 0);
    } finally {
      await window().page.setViewportSize({ width: 1280, height: 800 });
    }
  });

  it('open a grown incident from the link with its earlier id, and show its review', async () => {
    const card = (text: string) => explorer.findings.locator('.incident', { hasText: text });
    deleteBackup('eve');
    await openFindings();
    await card('eve deleted').getByRole('button', { name: 'Copy link' }).click();
    const link = await explorer.waitForCopiedLink();
    await card('eve deleted').getByRole('button', { name: 'Mark as reviewed…' }).click();
    await window().page.getByText('What did the review find').first().waitFor();
    await window().enter('Ticket 4711');
    await window().page.getByText('Who reviewed it?').first().waitFor();
    await window().enter('Security');
    await heading('No open incidents').waitFor();

    deleteBackup('second', { type: 'IAMUser', userName: 'eve' });
    await editorAction(window(), 'Reload Events');
    await waitForText('eve deleted 2 backups');
    await window().runCommand('View: Close All Editors');
    await explorer.openLink(link);
    const grown = card('eve deleted 2 backups').and(explorer.page.locator('.isChosen'));
    await grown.getByText('1 more call (eve deleted backup-secondxxxxx).').waitFor();
    await grown.getByText('Ticket 4711 (Security').waitFor();
    await grown.getByRole('button', { name: 'Mark as reviewed…' }).waitFor();
    await takePicture(window(), 'grown-incident');
  });

  it('say that Reload Events waits for CloudTrail, and keep their incidents meanwhile', async () => {
    const text = 'CloudTrail is being read again';
    const notice = explorer.findings.getByText(text);
    await openFindings();
    await heading('No open incidents').waitFor();
    let release = endpoint.faults.hold(lookUps);
    await editorAction(window(), 'Reload Events');
    await heading('Waiting for CloudTrail…').waitFor();
    await explorer.page.locator('[aria-live]', { hasText: text }).waitFor({ state: 'attached' });
    assert.match((await tab().getAttribute('aria-label')) ?? '', new RegExp(text));
    deleteBackup('eve');
    release();
    await waitForText('eve deleted');
    await notice.waitFor({ state: 'hidden' });

    release = endpoint.faults.hold(lookUps);
    await editorAction(window(), 'Reload Events');
    await notice.waitFor();
    assert.ok(await explorer.findings.getByText('eve deleted').first().isVisible());
    await takePicture(window(), 'cloudtrail-reloading');
    release();
    await notice.waitFor({ state: 'hidden' });
  });

  it('gain the calls that Reload Events, a report or Health has read', async () => {
    await openFindings();
    await heading('No open incidents').waitFor();
    deleteBackup('eve');
    await editorAction(window(), 'Reload Events');
    await waitForText('eve deleted');

    deleteBackup('trudy');
    const release = endpoint.faults.hold(lookUps);
    await window().runCommand('CloudHSM: Write Report…');
    const list = window().page.locator('.quick-input-list');
    await list.getByText('The whole log').click();
    await list.getByText('Do not verify').click();
    await window().saveAs('report.html', path.join(window().folder!, 'report.html'));
    await window().notification('Waiting for CloudTrail…');
    await takePicture(window(), 'cloudtrail-progress');
    release();
    await waitForText('trudy deleted');

    deleteBackup('mallory');
    await window().runCommand('CloudHSM: Show Health');
    await explorer.page.locator('.timeline canvas[style*="width"]').waitFor();
    await explorer.page.getByText('CloudTrail is still being read').waitFor({ state: 'hidden' });
    await window().runCommand('View: Close Editor');
    await waitForText('mallory deleted');
  });
});
