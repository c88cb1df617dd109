import * as assert from 'node:assert/strict';
import * as path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { clusterStory } from '../../fixtures/cluster/clusterStory';
import { knownClusters } from '../../fixtures/workloads/knownClusters';
import { launchBrowser } from '../../host/browser';
import { runCommand, runOnDisk } from '../../unit/cli/fakeIo';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';

const [hsm] = clusterStory().hsms;
const file = `${hsm?.name}.hsmaudit`;
const text = (hsm?.events ?? []).map((event) => `${event.text}\n\n`).join('');

describe('the audit report in the editor', () => {
  const window = useWindow(() => ({ files: { [file]: text } }));

  it('opens rendered, and links a step to its event @journey', async () => {
    await window().openFile(file);
    await window().runCommand('CloudHSM: Write Report…');
    const list = window().page.locator('.quick-input-list');
    await list.getByText('2026-03', { exact: true }).click();
    await list.getByText('Do not verify').click();
    const name = `${hsm?.name}-2026-03-report.html`;
    await window().saveAs(name, path.join(window().folder!, name));
    await window().notification(
      `The report is in ${name}. Keep ${hsm?.name}-2026-03-checkpoint.json`,
    );
    await takePicture(window(), 'report-written');
    await window()
      .page.locator('.notification-list-item')
      .getByText('Open', { exact: true })
      .click();
    const page = window()
      .page.frameLocator('iframe.webview.ready >> nth=-1')
      .frameLocator('iframe#active-frame');
    await page.locator('h1', { hasText: path.basename(window().folder!) }).waitFor();
    await takePicture(window(), 'report');
    await page.locator('a[href="#e1"]').first().click();
    const event = page.locator('#e1');
    assert.match(await event.innerText(), /Opcode : CN_/);
    const { y = Infinity } = (await event.boundingBox()) ?? {};
    assert.ok(y < (window().page.viewportSize()?.height ?? 0), `the event is at ${y}`);
  });
});

describe('the printed audit report', () => {
  let browser: Browser;
  let page: Page;
  before(async () => {
    browser = await launchBrowser();
    page = await browser.newPage();
  });
  after(() => browser.close());

  /** @param hidden a CSS selector for the parts to leave out of the page count */
  async function pagesOf(html: string, hidden: string): Promise<number> {
    await page.setContent(html);
    await page.addStyleTag({ content: `${hidden} { display: none }` });
    const pdf = await page.pdf({ preferCSSPageSize: true });
    return pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0;
  }

  it('keeps each name in the Routine table on one line', async () => {
    await page.setContent((await runOnDisk(['audit', '--sample', '--format', 'html'])).stdout);
    await page.setViewportSize({ width: 658, height: 964 });
    await page.emulateMedia({ media: 'print' });
    const names = await page.evaluate<string[]>(`
      Array.from(document.querySelectorAll('#routine td:first-child'), (cell) => {
        const range = new Range();
        range.selectNodeContents(cell);
        return cell.textContent + ': ' + range.getClientRects().length;
      })`);
    assert.ok(names.includes('payments_app: 1'), names.join());
    assert.deepEqual(
      names.filter((name) => !name.endsWith(': 1')),
      [],
    );
  });

  for (const name of ['change-of-applications', 'key-per-tenant']) {
    it(`has a one-page summary, and at most 12 pages before the appendices, for 90 days of ${name}`, async () => {
      const { logs } = knownClusters.find((one) => one.name === name)!.generate();
      const files = Object.fromEntries(logs.map((log) => [`${log.hsm}.log`, log.text]));
      const { stdout } = await runCommand(
        ['audit', '--format', 'html', ...Object.keys(files)],
        files,
      );
      assert.equal(await pagesOf(stdout, 'main > section'), 1);
      await page.setViewportSize({ width: 658, height: 964 });
      await page.emulateMedia({ media: 'print' });
      const free = await page.evaluate<string>(
        "getComputedStyle(document.querySelector('.attestation')).marginTop",
      );
      assert.ok(
        !stdout.includes('in full from page 2') || parseFloat(free) < 100,
        `${free} are free`,
      );
      const pages = await pagesOf(stdout, '.appendix');
      assert.ok(pages > 3 && pages <= 12, `${pages} pages`);
    });
  }
});
