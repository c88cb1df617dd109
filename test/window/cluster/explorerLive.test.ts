import * as assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import { eventText } from '../../../generators/sample/eventText';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowAction, editorAction, menuItem, rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';
import { until } from '../../host/until';

const cluster = 'cluster-abcdefghij2';
const logGroup = `/aws/cloudhsm/${cluster}`;
const startMs = Date.now() - 3_600_000;

describe('the explorer of a cluster in CloudWatch', () => {
  let endpoint: Endpoint;

  beforeEach(async () => {
    endpoint = await startEndpoint();
    // Two events arrive late, after the log has been read.
    for (let number = 0; number < 40; number++) if (number !== 20 && number !== 21) send(number);
    endpoint.surroundings.trail.push({
      eventID: 'deletion',
      eventName: 'DeleteLogStream',
      eventSource: 'logs.amazonaws.com',
      eventTime: new Date(startMs + 600_000).toISOString(),
      userIdentity: { userName: 'mallory' },
      requestParameters: { logGroupName: logGroup, logStreamName: 'hsm-b6jx3rfdhyu' },
    });
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    size: { width: 1280, height: 800 },
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));
  const explorer = new ExplorerPage(window);

  function send(sequence: number, timestamp = startMs + sequence * 60_000): void {
    const message = failedLogin(sequence, timestamp);
    endpoint.store.seed(logGroup, 'hsm-a4tzqk7wnme', [{ timestamp, message }]);
  }

  function failedLogin(sequence: number, timestamp: number): string {
    return eventText({
      usecs: BigInt(timestamp) * 1000n,
      sequence,
      rebootCounter: 0xe8,
      commandType: { name: 'CN_MGMT_CMD', code: 0 },
      opcode: { name: 'CN_LOGIN', code: 0xd },
      sessionHandle: 0x1014006,
      response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' },
      logType: { name: 'MGMT_USER_DETAILS_LOG', code: 2 },
      details: { kind: 'user', user: { name: 'app', type: { name: 'CN_CRYPTO_USER', code: 1 } } },
    });
  }

  async function showCluster(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
  }

  /** Opens the cluster after all 40 events have arrived. */
  async function explore({ isLive = false } = {}): Promise<void> {
    send(20);
    send(21);
    await showCluster();
    await (isLive ? rowAction(window(), cluster, 'Show Live Events') : explorer.open(cluster));
    await explorer.waitForCoverage(/^40 events/);
    await waitForLiveSessions(isLive ? 1 : 0);
  }

  async function linkToAnEvent(): Promise<string> {
    await explore();
    await explorer.row('Login failed').locator('.time').click({ button: 'right' });
    await menuItem(window(), 'Copy Link');
    return explorer.waitForCopiedLink();
  }

  it('reports a gap, goes to it, and fetches the missing events', async () => {
    await showCluster();
    await explorer.open(cluster);
    await explorer.waitForCoverage('38 events');
    await explorer.page.getByRole('button', { name: '2 missing' }).click();
    await explorer.waitForSelection('Gap ends: 2 events missing');
    await takePicture(window(), 'explorer-gap');
    send(20);
    send(21);
    await explorer.page.locator('.coverage').getByRole('button', { name: 'Fetch again' }).click();
    await explorer.waitForCoverage('40 events');
    await explorer.waitForCoverage('None missing');
    await explorer.page.locator('.banners', { hasText: 'app was refused 40 times' }).waitFor();
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    await explorer.findings.getByText('mallory deleted the log stream').first().waitFor();
    await takePicture(window(), 'explorer-deleted-stream');
  });

  const waitForLiveSessions = (count: number): Promise<void> =>
    until(`${count} live tails are open`, () => endpoint.live.count === count);

  it('does not let a link add a connection or start a live tail', async () => {
    const link = await linkToAnEvent();
    await explorer.openLink(`${link.replace('us-east-1', 'eu-west-1')}&endpoint=${endpoint.url}`);
    await window().notification(`None of your connections reads ${logGroup} in eu-west-1`);
    await window().runCommand('Notifications: Clear All Notifications');
    await explorer.openLink(
      `${link.replace('=prod', '=theirs').replace(/event=\d/, 'event=9')}&live=on`,
    );
    await window().pick('prod');
    await explorer.waitForCoverage('The linked event was not found');
    assert.equal(endpoint.live.count, 0);
  });

  it('fetches a linked event that is older than the events it loads at first', async () => {
    const busy = '/aws/cloudhsm/cluster-busybusybu2';
    // One event a day, padded so that the newest ones use up what is fetched without asking.
    const events = Array.from({ length: 240 }, (_, day) => {
      const timestamp = startMs - (240 - day) * 86_400_000;
      return { timestamp, message: failedLogin(day, timestamp) + ' '.repeat(200_000) };
    });
    endpoint.store.seed(busy, 'hsm-a4tzqk7wnme', events);
    const event = [events[1]!.timestamp * 1000, 1, 0x1014006].join('+');
    const link = await linkToAnEvent();
    await explorer.openLink(link.replace(logGroup, busy).replace(/event=[^&]*/, `event=${event}`));
    await explorer.page.locator('.details pre', { hasText: /Sequence No : 0x1\n/ }).waitFor();
    await explorer.waitForCoverage('Read more');
    // The rules run last, and must not scroll the table away.
    await explorer.waitForFindings();
    await explorer.waitForSelection('Login failed');
    await takePicture(window(), 'explorer-old-link');
    await window().runCommand('View: Close Editor');
    await explorer.waitForCoverage('40 events');
  });

  it('shows live failures as they arrive, with their incident and a note on AWS’s charges', async () => {
    await explore({ isLive: true });
    await explorer.waitForCoverage('AWS charges for each minute');
    send(40, Date.now());
    await explorer.waitForCoverage('41 events');
    await explorer.page
      .getByTitle(/app was refused \d+ times/)
      .first()
      .waitFor();
    await takePicture(window(), 'explorer-live');
  });

  it('reviews an incident as the page showed it, although it grows while the review is typed', async () => {
    await explore({ isLive: true });
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    const card = (text: string) => explorer.findings.locator('.incident', { hasText: text });
    await card('refused 40 times').getByRole('button', { name: 'Mark as reviewed…' }).click();
    const prompt = (text: string) => window().page.locator('.quick-input-widget').getByText(text);
    await prompt('What did the review find?').waitFor();
    send(40, Date.now());
    await card('refused 41 times').waitFor();
    await window().enter('An old password');
    await prompt('Who reviewed it?').waitFor();
    await window().enter('Operations');
    const file = path.join(window().folder ?? '', 'cloudhsm-rules.json');
    const read = () => readFile(file, 'utf8').catch(() => '');
    await until('the review is saved', async () => (await read()).includes('Operations'));
    const through = Date.parse(/"through": "(.*?)"/.exec(await read())?.[1] ?? '');
    assert.ok(Math.abs(through - (startMs + 39 * 60_000)) < 1000, await read());
  });

  it('ends the billed session while paused, keeps its rows, and counts the waiting events', async () => {
    await explore({ isLive: true });
    await explorer.row('Login failed').locator('.time').click();
    await window().page.keyboard.press('Control+Alt+P');
    await explorer.waitForCoverage('Paused');
    await waitForLiveSessions(0);
    send(40, Date.now());
    await explorer.waitForCoverage(/^40 events(?!.*(?:charges|restored)).*Events waiting: 1/);
    await takePicture(window(), 'explorer-paused');
    await window().page.keyboard.press('Control+Alt+P');
    await explorer.waitForCoverage('41 events');
    await waitForLiveSessions(1);
  });

  it('polls instead of using Live Tail after a window reload, until Resume is clicked', async () => {
    await explore({ isLive: true });
    await window().reload();
    await explorer.waitForCoverage('Polling');
    send(40, Date.now());
    await explorer.waitForCoverage('41 events');
    await waitForLiveSessions(0);
    await explorer.page.getByRole('button', { name: 'Resume' }).click();
    await waitForLiveSessions(1);
    await explorer.page.getByRole('button', { name: 'Live' }).click();
    await waitForLiveSessions(0);
  });

  it('shows a read error above its rows, and continues once that is fixed', async () => {
    await explore();
    const clearFault = endpoint.faults.add({ kind: 'accessDenied' });
    await editorAction(window(), 'Reload Events');
    await explorer.waitForCoverage(/^40 events.*do not allow/);
    await takePicture(window(), 'explorer-denied');
    clearFault();
    send(40, Date.now());
    await editorAction(window(), 'Reload Events');
    await explorer.waitForCoverage(/^41 events(?!.*do not allow)/);
  });

  it('says in the status bar why a hidden tab fails, until it recovers or gives up', async () => {
    const item = (text: string) => window().page.locator('.statusbar-item', { hasText: text });
    await explore({ isLive: true });
    await window().runCommand('File: New Untitled Text File');
    await item(`Live: ${cluster}`).waitFor();
    const clearFault = endpoint.faults.add({ kind: 'expiredToken' });
    endpoint.live.cut();
    await item(`Live interrupted: ${cluster} · `).filter({ hasText: 'expired' }).waitFor();
    await takePicture(window(), 'live-interrupted');
    clearFault();
    await item(`Live: ${cluster}`).waitFor();
    endpoint.faults.add({ kind: 'accessDenied' });
    endpoint.live.cut();
    await item(`Live stopped: ${cluster} · No permission`).waitFor();
    await takePicture(window(), 'live-stopped');
  });

  it('shows Live only in the tab that restarts it, after access was denied to two', async () => {
    const dot = (state: string) => explorer.page.locator(`.live .dot.${state}`);
    const item = (text: string) => window().page.locator('.statusbar-item', { hasText: text });
    await explore({ isLive: true });
    await window().expandTreeRow(cluster);
    await rowMenu(window(), 'hsm-a4tzqk7wnme', 'Show Live Events');
    await explorer.scope.getByText('hsm-a4tzqk7wnme').waitFor();
    await dot('on').waitFor();
    const clearFault = endpoint.faults.add({ kind: 'accessDenied' });
    endpoint.live.cut();
    await dot('off').waitFor();
    clearFault();
    await explorer.page.getByRole('button', { name: 'Live', exact: true }).click();
    await waitForLiveSessions(1);
    await item(`Live stopped: ${cluster}`).waitFor();
    await window().page.locator('.tab', { hasText: cluster }).first().click();
    await item('Live: hsm-a4tzqk7wnme').waitFor();
    await dot('off').waitFor();
  });

  it('shows a live session in the status bar while its tab is hidden, and ends it with the tab', async () => {
    await explore();
    await explorer.page.getByRole('button', { name: 'Live' }).click();
    await waitForLiveSessions(1);
    await editorAction(window(), 'Show as Text');
    await window()
      .page.locator('.statusbar-item', { hasText: `Live: ${cluster}` })
      .waitFor();
    await window().runCommand('View: Close All Editors');
    await waitForLiveSessions(0);
    assert.deepEqual(await window().notifications(), []);
  });
});
