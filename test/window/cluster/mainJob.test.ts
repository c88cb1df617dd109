import * as assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { hsmNames, logFiles } from '../../fixtures/cluster/clusterStory';
import { partialRollout } from '../../fixtures/cluster/partialRollout';
import { themeSetting } from '../../host/themeSetting';
import { until } from '../../host/until';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const cluster = 'cluster-abcdefghij2';
const { hsms } = partialRollout();
const { first: refusing, second: resetting, third: replaced } = hsmNames;
const eventsOf = (stream: string) => hsms.find(({ name }) => name === stream)!.events;
const total = hsms.reduce((sum, { events }) => sum + events.length, 0);

async function numberOn(link: Locator, form = /(\d+)/): Promise<number> {
  return Number(form.exec(await link.innerText())?.[1]);
}

describe('a cluster with a replaced HSM and a password that only some clients got', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    for (const { name, events } of hsms) {
      const entries = events.map(({ text: message }) => ({
        message,
        timestamp: Number(/usecs:(\d{13})/.exec(message)?.[1]),
      }));
      endpoint.store.seed(`/aws/cloudhsm/${cluster}`, name, entries);
    }
    endpoint.surroundings.clusters.push({
      ClusterId: cluster,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms: hsms
        .filter(({ isEnded }) => !isEnded)
        .map(({ name }) => ({ HsmId: name, State: 'ACTIVE', AvailabilityZone: 'us-east-1a' })),
    });
  });
  afterEach(() => endpoint.stop());

  const settings = () => ({
    'cloudhsm.showSample': false,
    'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
  });
  const window = useWindow(() => ({
    files: logFiles(hsms),
    size: { width: 1280, height: 800 },
    settings: settings(),
  }));
  const explorer = new ExplorerPage(window);
  const viewTab = (name: string) =>
    explorer.page.getByRole('tab', { name: new RegExp(`^${name}`) });
  const back = () => explorer.page.getByRole('button', { name: /^Back/ });

  async function showStreams(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await window().expandTreeRow(cluster);
  }

  function waitForTabs(...names: readonly string[]): Promise<void> {
    const isSo = async () => (await window().tabs()).toSorted().join() === names.toSorted().join();
    return until(`the tabs are ${names.join()}`, isSo);
  }

  /** Waits for a stream's tab without a search, and with the numbers of its views. */
  async function waitForStream(stream: string): Promise<void> {
    await explorer.scope.getByText(stream).waitFor();
    await explorer.waitForCoverage(new RegExp(`^${eventsOf(stream).length} events`));
    for (const name of ['Findings', 'Users', 'Keys']) await viewTab(`${name}, \\d`).waitFor();
  }

  function waitForMatches(count: number, all: number): Promise<void> {
    return explorer.waitForCoverage(
      new RegExp(`^(?:${count} of )${count === all ? '?' : ''}${all} events`),
    );
  }

  /** Follows the link of an incident to the cluster, and closes that tab. */
  async function followIncident(link: Locator, stream: string): Promise<void> {
    assert.match(await link.innerText(), /^Show \d+ events? in the cluster$/);
    const count = await numberOn(link);
    await link.click();
    await waitForTabs(cluster, stream);
    await waitForMatches(count, total);
    assert.equal(await explorer.scope.isVisible(), false);
    await takePicture(window(), 'main-job-incident');
    await window().page.locator('.tab.active').click({ button: 'middle' });
    await waitForTabs(stream);
    await waitForStream(stream);
  }

  async function followEvents(stream: string): Promise<void> {
    const all = eventsOf(stream).length;
    const link = explorer.page.locator('.banners .follow');
    if ((await link.count()) > 0) await followIncident(link, stream);
    for (const filter of await explorer.page.locator('.facets [aria-pressed]').all()) {
      const count = await numberOn(filter, /(\d+)$/);
      await filter.click();
      await explorer.page.locator('.facets [aria-pressed="true"]').waitFor();
      await waitForMatches(count, all);
      await explorer.search.fill('');
      await explorer.page.locator('.facets [aria-pressed="true"]').waitFor({ state: 'detached' });
      await explorer.search.press('Enter');
    }
    await explorer.search.fill('failed user:pay');
    const completion = explorer.page.getByRole('option', { name: /^user:payments_app/ });
    const count = await numberOn(completion, /(\d+) events?$/);
    await takePicture(window(), `main-job-completion-${stream}`);
    await completion.click();
    await waitForMatches(count, all);
    await explorer.search.fill('');
    await explorer.search.press('Enter');
    await waitForStream(stream);
  }

  async function followFindings(stream: string): Promise<void> {
    const count = await numberOn(viewTab('Findings'));
    await viewTab('Findings').click();
    const cards = explorer.findings.locator('.incident');
    await explorer.findings.locator('.incident, .allClear').first().waitFor();
    assert.equal(await cards.count(), count);
    for (const card of await cards.all()) {
      const toggle = card.locator('.disclosure').first();
      if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
      await followIncident(card.getByRole('button', { name: /^Show \d/ }), stream);
    }
  }

  /** @returns the names of the rows */
  async function followInventory(view: 'Users' | 'Keys'): Promise<string> {
    const count = await numberOn(viewTab(view));
    await viewTab(view).click();
    const rows = explorer.page.locator('.inventory:visible .rows .entry:not(.heading)');
    await rows.first().waitFor();
    assert.equal(await rows.count(), count);
    return (await rows.allInnerTexts()).join();
  }

  /** Follows the link of a group below a table, whose number is that of the values of a filter. */
  async function followGroup(title: RegExp, field: string): Promise<void> {
    const group = explorer.page.locator('.inventory:visible .groups h2', { hasText: title });
    const count = await numberOn(group);
    await group.getByRole('button', { name: 'Show events' }).click();
    await explorer.waitForCoverage(/^\d+ of /);
    const values = await explorer.page.locator(`.facets [data-term^="${field}:"]`).allInnerTexts();
    const others = Number(/^(\d+) more$/.exec(values.at(-1) ?? '')?.[1] ?? 1) - 1;
    assert.equal(values.length + others, count, values.join());
    await back().click();
    await explorer.waitForCoverage(/^\d+ events/);
  }

  it('explains a refusal in the file of one HSM', async () => {
    const text = logFiles(hsms)[`${refusing}.log`]!;
    const line =
      text.split('\n').findLastIndex((one) => one.includes('RET_USER_LOGIN_FAILURE')) + 1;
    await window().openFile(`${refusing}.log`);
    await window().goToLine(line);
    assert.match(await window().hover('RET_USER_LOGIN_FAILURE', line), /^Wrong password/);
    await takePicture(window(), 'main-job-file');
  });

  for (const { name: stream } of hsms) {
    it(`leads from each number in the tab of ${stream} to that many`, async () => {
      await showStreams();
      await rowMenu(window(), stream, 'Open Stream as Raw Text');
      await window().line('Sequence No');
      await takePicture(window(), `main-job-raw-${stream}`);
      await window().runCommand('View: Close All Editors');
      await rowMenu(window(), stream, 'Open Stream Decoded');
      await waitForStream(stream);
      await takePicture(window(), `main-job-decoded-${stream}`);
      await followEvents(stream);
      await followFindings(stream);

      const users = await followInventory('Users');
      assert.equal(users.includes('report_app'), stream !== replaced, 'created after its end');
      await takePicture(window(), `main-job-users-${stream}`);
      if (stream === replaced || stream === resetting) await followGroup(/unknown name/, 'by');
      await followInventory('Keys');
      await takePicture(window(), `main-job-keys-${stream}`);
      await followGroup(/session key/, 'key');
    });
  }

  for (const theme of ['Dark Modern', 'Light Modern', 'Dark High Contrast'] as const) {
    it(`opens the incident of a headline, in ${theme}`, async () => {
      await changeSettings(window(), {
        ...settings(),
        'workbench.colorTheme': themeSetting(theme),
      });
      await showStreams();
      await explorer.open(cluster);
      const headline = explorer.page
        .locator('.banners')
        .getByRole('button', { name: /payments_app/ });
      const card = explorer.findings.locator('.incident.isChosen', { hasText: 'payments_app' });
      await headline.hover();
      await assertAccessible(explorer.page);
      await takePicture(window(), `main-job-headline-${theme.replaceAll(' ', '-')}`);
      await headline.click();
      await card.getByRole('button', { name: /^Show \d+ events$/ }).waitFor();
      await takePicture(window(), `main-job-card-${theme.replaceAll(' ', '-')}`);
      await card.locator('.disclosure').first().click();
      await back().click();
      await explorer.waitForCoverage(new RegExp(`^${total} events`));
      await headline.click();
      await card.getByRole('button', { name: /^Show \d+ events$/ }).waitFor();
    });
  }

  it('opens a stream’s incident in the cluster’s tab without Live, where Back restores the search', async () => {
    await showStreams();
    await rowMenu(window(), cluster, 'Open Cluster Decoded');
    await explorer.waitForCoverage(new RegExp(`^${total} events`));
    await explorer.find('logout');
    await rowMenu(window(), refusing, 'Open Stream Decoded');
    await waitForStream(refusing);
    // The cluster's tab is then not restored until the link leads to it.
    await window().reload();
    await waitForStream(refusing);
    await explorer.page.getByRole('button', { name: 'Live', exact: true }).click();
    await explorer.page.locator('.live .dot.on').waitFor();
    await explorer.page.locator('.banners .opensCard').click();
    await explorer.findings.locator('.incident.isChosen').waitFor();
    await explorer.page.locator('.live .dot.off').waitFor();
    await back().click();
    await until(
      'its search is back',
      async () => (await explorer.search.inputValue()) === 'logout',
    );
    await waitForTabs(cluster, refusing);

    await window().page.locator('.tab', { hasText: refusing }).click();
    await waitForStream(refusing);
    assert.equal(await viewTab('Events').getAttribute('aria-selected'), 'true');
    await window().runCommand('CloudHSM: Stop Live Events');
    await until('no live tail is open', () => endpoint.live.count === 0);
  });
});
