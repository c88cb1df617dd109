import * as assert from 'node:assert/strict';
import { hourMs } from '../../../src/log/time/units';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { auditLog, loginOf } from '../../extension/auditTexts';
import { until } from '../../host/until';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';

const cluster = 'cluster-abcdefghij2';
const response = { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' } as const;

describe('what a screen reader is told', () => {
  let endpoint: Endpoint;
  let sequence: number;
  let startMs: number;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    sequence = 0;
    startMs = Date.now() - 60_000;
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    size: { width: 1280, height: 900 },
    files: {
      'hsm.log': auditLog(
        loginOf('alice'),
        loginOf('bob', { response }),
        loginOf('carol', { response }),
      ),
    },
    settings: {
      'editor.accessibilitySupport': 'on',
      'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));
  const explorer = new ExplorerPage(window);
  const at = (selector: string) => explorer.page.locator(selector).first();
  const press = (key: string) => window().page.keyboard.press(key);

  async function explore(connection: string, name: string): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow(connection);
    await explorer.open(name);
    await explorer.waitForReplay();
    await at('body').evaluate(`{
      window.heard = [];
      for (const region of document.querySelectorAll('[aria-live]'))
        new MutationObserver(() => heard.push(region.innerHTML)).observe(region, { childList: true });
    }`);
  }

  async function exploreSample(): Promise<void> {
    await explore('Sample cluster', 'cluster-sampledemo2');
    await explorer.waitForFindings();
  }

  async function countAnnouncements(wanted: RegExp): Promise<number> {
    const heard: string[] = await at('body').evaluate('heard');
    return heard.filter((text) => wanted.test(text)).length;
  }

  const waitForAnnouncement = (wanted: RegExp): Promise<void> =>
    until(`${wanted} is announced`, async () => (await countAnnouncements(wanted)) > 0);

  const waitForSpoken = (
    selector: string,
    part: 'label' | 'description',
    wanted: RegExp,
  ): Promise<void> =>
    until(`the ${part} of ${selector} is ${wanted}`, async () =>
      wanted.test((await at(selector).getAttribute(`aria-${part}`)) ?? ''),
    );

  function sendLogins(
    count: number,
    facts: Parameters<typeof loginOf>[1] = { response },
    user = 'app',
  ): void {
    const events = Array.from({ length: count }, () => {
      const timestamp = startMs + ++sequence * 4000;
      const usecs = BigInt(timestamp) * 1000n;
      return { timestamp, message: loginOf(user, { ...facts, usecs, sequence }) };
    });
    endpoint.store.seed(`/aws/cloudhsm/${cluster}`, 'hsm-a4tzqk7wnme', events);
  }

  async function startLive(): Promise<void> {
    sendLogins(1, {});
    await explore('prod', cluster);
    await at('.coverage:has-text("Checking the rules")').waitFor({ state: 'detached' });
    await at('button.live').click();
    await waitForAnnouncement(/AWS charges/);
  }

  it('has the day and the caveats of a row, then its meaning, its fields and its key', async () => {
    await exploreSample();
    await explorer.find('exported');
    await press('ArrowDown');
    await at('.details h2').waitFor();
    const before = await at('.details').boundingBox();
    await press('ArrowDown');
    await waitForSpoken(
      '.row.active',
      'label',
      /^April 16, 23:44:45, signing_app \(inferred\), Exported key .*, on a4tz, part of an incident \(high\)$/,
    );
    await press('Enter');
    await waitForSpoken('pre:focus', 'description', /Exports a copy.* Who: signing_app, inferred/);
    assert.deepEqual(await at('.details').boundingBox(), before);
    await press('ArrowDown');
    await waitForAnnouncement(/^Time · [^<]+$/);
    await assertAccessible(explorer.page);
    await press('Shift+F12');
    await waitForAnnouncement(/created on March 3 by signing_app \(inferred\)/);
  });

  it('has the story of an expanded incident, and the columns of users and keys', async () => {
    const heading = '.incident .disclosure';
    await exploreSample();
    await at('#tab-findings').click();
    await waitForSpoken(
      heading,
      'description',
      /security_officer \(inferred\) reset .* was refused .* What to do: /,
    );
    await at(heading).press('ArrowLeft');
    await waitForSpoken(heading, 'description', /^$/);
    await at('#tab-users').click();
    await waitForSpoken(
      '#users-0',
      'label',
      /^security_officer\. Role: Admin\. .*admin \(inferred\).* MFA: Off\. Locked: No\. .*In an incident/,
    );
    await at('#tab-keys').click();
    await waitForSpoken('#keys-1', 'label', /^release-signing 262155\. Type: EC private\. Owner: /);
  });

  it('has a new incident once in Live, the count of a search, and the end of Live', async () => {
    await startLive();
    sendLogins(7);
    await waitForAnnouncement(/New incident, \w+: app was refused/);
    sendLogins(4);
    await at('.banners:has-text("11 times")').waitFor();
    await explorer.find('failed');
    await waitForAnnouncement(/^11 of 12 events/);
    assert.equal(await countAnnouncements(/was refused/), 1);
    assert.equal(await countAnnouncements(/AWS charges/), 1);
    assert.equal(await countAnnouncements(/^12 events/), 0);
    await at('button.live').click();
    await waitForAnnouncement(/^Live has stopped/);
  });

  it('has an error of Live in any view', async () => {
    await startLive();
    await at('#tab-users').click();
    endpoint.faults.add({ kind: 'accessDenied' });
    endpoint.live.cut();
    await waitForAnnouncement(/do not allow logs:/);
  });

  /** Shows an incident of seven refused logins in Live, and focuses one of its controls. */
  async function focusLiveIncident(control: string): Promise<void> {
    await startLive();
    await at('#tab-findings').click();
    // These come later than the first verdict, and a further finding is never held.
    await at('.incident:has-text("could not be fully audited")').waitFor();
    await at('.rest:has-text("no deletion protection")').waitFor();
    sendLogins(7);
    await waitForAnnouncement(/app was refused/);
    await at(`.incident:has-text("7 times") ${control}`).focus();
  }

  async function growIncident(count: number, total: number, user?: string): Promise<void> {
    sendLogins(count, { response }, user);
    await at(`.banners:has-text("${total} times")`).waitFor({ state: 'attached' });
  }

  it('keeps the focused incident as it is while its count grows', async () => {
    await focusLiveIncident('.disclosure');
    await growIncident(4, 11);
    await growIncident(1, 12);
    assert.match(await at(':focus').innerText(), /7 times/);
    await explorer.search.focus();
    await at('.disclosure:has-text("12 times")').waitFor();
  });

  /** Stops the timers of a minute, and lists their functions in `minutes` for the test to call. */
  async function stopMinuteTimers(): Promise<void> {
    await at('body').evaluate(`{
      const [set, clear] = [setTimeout, clearTimeout];
      window.minutes = new Map();
      window.setTimeout = (run, ms) => {
        const id = set(ms === 60000 ? () => {} : run, ms);
        if (ms === 60000) minutes.set(id, run);
        return id;
      };
      window.clearTimeout = (id) => (minutes.delete(id), clear(id));
    }`);
  }

  it('draws a newer count a minute after the first that it held, and keeps the focus', async () => {
    await focusLiveIncident('.disclosure');
    await stopMinuteTimers();
    for (const total of [9, 11]) {
      await growIncident(1, total - 1);
      await until('an update is held', () => at('body').evaluate('minutes.size > 0'));
      const timer: number = await at('body').evaluate('[...minutes.keys()][0]');
      await growIncident(1, total);
      await at('body').evaluate(`minutes.get(${timer})()`);
      await at(`.disclosure:focus:not(:has-text("${total - 2} times"))`).waitFor();
    }
  });

  it('leaves the focused incident in place while another changes, and its controls work', async () => {
    const card = '.incident:has-text("app was refused 7")';
    // The incident's story has the length of the log, which must not change with each event.
    startMs -= 5 * hourMs;
    sendLogins(1, {});
    startMs += 5 * hourMs;
    await focusLiveIncident('.disclosure');
    await stopMinuteTimers();
    await at('body').evaluate(`{
      window.heading = document.activeElement;
      window.focusCount = 0;
      document.addEventListener('focusin', () => focusCount++);
    }`);
    const logEnd = at('.incident:has-text("could not be fully audited") time');
    const before = await logEnd.textContent();
    sendLogins(3, {}, 'other');
    await until('the new end of the log is drawn', async () => {
      await at('body').evaluate('[...minutes.values()].forEach((run) => run())');
      return (await logEnd.textContent()) !== before;
    });
    const focus = await at('body').evaluate('[heading === document.activeElement, focusCount]');
    assert.deepEqual(focus, [true, 0]);
    for (const [key, isExpanded] of [
      ['ArrowLeft', false],
      ['ArrowRight', true],
    ] as const) {
      await press(key);
      await at(`${card} .disclosure[aria-expanded=${isExpanded}]`).waitFor();
    }
    assert.equal(await at('body').evaluate('focusCount'), 0);
    await at('section:has(.incident :focus) > header input').check();
    assert.ok(await at(`${card} input`).isChecked());
  });

  for (const [name, control, keys] of [
    ['its button', 'button:text("Mark as reviewed…")', ['Enter']],
    ['its checkbox', 'input', ['Space', 'Enter']],
  ] as const) {
    it(`draws an incident that has grown unheard, instead of reviewing it with ${name}`, async () => {
      const prompt = window().page.getByText('What did the review find?').first();
      await focusLiveIncident(control);
      await growIncident(4, 11);
      await growIncident(1, 12);
      for (const key of keys) await press(key);
      await waitForAnnouncement(/The findings have just changed\. Try again\./);
      assert.doesNotMatch(await at('.incident:has(:focus) .disclosure').innerText(), /7 times/);
      assert.ok(!(await prompt.isVisible()));
      await takePicture(window(), 'findings-grown-before-review');
      await press('Enter');
      await prompt.waitFor();
    });
  }

  it('reviews an unchanged incident while another has grown, and draws that', async () => {
    await focusLiveIncident('.disclosure');
    sendLogins(7, { response }, 'other');
    await at('.incident:has-text("other was refused 7")').waitFor();
    await at('.incident:has-text("app was refused 7") input').focus();
    await growIncident(4, 11, 'other');
    await growIncident(1, 12, 'other');
    await press('Space');
    await press('Enter');
    await window().page.getByText('What did the review find?').first().waitFor();
    await at('.disclosure:has-text("12 times")').waitFor();
  });

  it('has a header for each cell of a row, and shows the time first', async () => {
    await exploreSample();
    const headers = at('#view-events .head').getByRole('columnheader');
    const cells = at('.row.event').getByRole('gridcell');
    await cells.first().waitFor();
    const names = [/^Status$/, /Local|UTC/, /^Who$/, /^What happened/, /^HSM$/];
    assert.deepEqual([await headers.count(), await cells.count()], [names.length, names.length]);
    for (const [column, name] of names.entries())
      assert.match((await headers.nth(column).textContent()) ?? '', name);
    const leftOf = async (all: typeof cells, column: number) =>
      (await all.nth(column).boundingBox())?.x;
    assert.equal(await leftOf(headers, 1), await leftOf(cells, 0));
    assert.equal(await leftOf(headers, 2), await leftOf(cells, 2));
    await takePicture(window(), 'events-headers');
  });

  it('has the failure that Go to Next Failure reaches, or that there is none', async () => {
    await window().openFile('hsm.log');
    await window().page.locator('.statusbar', { hasText: '2 failed' }).waitFor();
    for (const hasText of [
      /Failure 1 of 2: User login, bob, .*password was wrong/,
      /Failure 2 of 2: .*carol/,
      /No failure below/,
    ]) {
      await window().runCommand('CloudHSM: Go to Next Failure');
      await window().page.locator('.monaco-alert', { hasText }).waitFor({ state: 'attached' });
    }
  });
});
