import * as assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { generateSampleStreams } from '../../../generators/sample/story';
import { namesLog, passwordParts } from '../../fixtures/passwordsAsNames';
import { themeSetting } from '../../host/themeSetting';
import { until } from '../../host/until';
import { runCommand } from '../../unit/cli/fakeIo';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

/** The sample without its first days and its outage, so that the audit has notes and nothing is failing. */
function sampleFiles(): Record<string, string> {
  const [from, to] = [Date.UTC(2026, 2, 6), Date.UTC(2026, 3, 17, 18)];
  return Object.fromEntries(
    generateSampleStreams(1).map(({ name, events }) => [
      `exported/${name}.log`,
      events
        .filter(({ timestamp }) => timestamp > from && timestamp < to)
        .map(({ message }) => `${message}\n\n`)
        .join(''),
    ]),
  );
}

describe('the Findings view in the window', () => {
  const window = useWindow(() => ({ files: sampleFiles(), size: { width: 1280, height: 800 } }));
  const explorer = new ExplorerPage(window);

  async function showFindings(): Promise<void> {
    await rowMenu(window(), 'exported', 'Open in CloudHSM Log Explorer');
    await explorer.waitForFindings();
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    await explorer.findings.locator('.steps').first().waitFor();
  }

  it('has one line above the incidents, which opens, and explains dotted names once', async () => {
    await showFindings();
    const { findings, page } = explorer;
    const expired = findings.getByText('The beginning of the log has expired');
    const [line, heading] = (await findings.innerText()).split('\n').filter(Boolean);
    assert.match(line ?? '', /^Nothing is failing at the end .*\. \d notes? on this audit$/);
    assert.match(heading ?? '', /^Needs attention/);
    await findings.locator('.disclosure').nth(1).click();
    assert.equal(await findings.getByText('Dotted names are inferred').count(), 1);
    await takePicture(window(), 'findings-small-print');
    await findings.locator('summary').press('Enter');
    await expired.waitFor();
    await explorer.find('key:262155');
    await findings.getByText('The search hides open incidents').waitFor();
    assert.ok(await expired.isVisible(), 'the notes stay open');
    await assertAccessible(page);
    await changeSettings(window(), { 'workbench.colorTheme': themeSetting('Light Modern') });
    await page.locator('body.vscode-light').waitFor();
    await assertAccessible(page);
    await takePicture(window(), 'findings-small-print-open');
  });

  it('offers the review instead of an exception for a deleted key', async () => {
    await showFindings();
    const deleted = explorer.findings.locator('.incident', { hasText: 'deleted key 262152' });
    await deleted.locator('.disclosure').click();
    await deleted.getByRole('button', { name: 'This is normal here…' }).click();
    const picker = window().page.locator('.quick-input-widget');
    await picker.getByText('would silence nothing new').waitFor();
    assert.equal(await picker.getByText('For 90 days').count(), 0);
    await takePicture(window(), 'findings-normal-deleted');
    await window().pick('Mark as reviewed…');
    await picker.getByText('What did the review find?').waitFor();
  });

  it('copies an incident as `audit --incident` prints it, followed by its caveats and what could not be read', async () => {
    const files = sampleFiles();
    const cut = gzipSync(Object.values(files).join('')).subarray(0, 40);
    await writeFile(path.join(window().folder ?? '', 'exported', 'more.log.gz'), cut);
    await showFindings();
    const stolen = explorer.findings.locator('.incident', { hasText: 'exported key 262155' });
    const toggle = stolen.locator('.disclosure');
    if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
    await stolen.getByRole('button', { name: 'Copy as text' }).click();
    const read = () => window().page.evaluate<string>('navigator.clipboard.readText()');
    await until('the incident is copied', async () => (await read()).includes('Incident:'));
    const [incident = '', caveats = ''] = (await read()).split('\nWhat was audited\n');
    const id = (await stolen.getAttribute('data-key')) ?? '';
    const all = { ...files, 'exported/more.log.gz': cut };
    const { stdout } = await runCommand(['audit', '--incident', id, ...Object.keys(all)], all);
    const printed = stdout.slice(stdout.indexOf('\n\n') + 2);
    assert.equal(incident, printed.replace('\n', '\nCluster: cluster-sampledemo2\n'));
    assert.match(caveats, /^From [^]*beginning of the log has expired[^]*\n! more\.log\.gz: .*\n$/);
  });
});

describe('the Findings view with passwords that were typed as user names', () => {
  const files = { 'exported/hsm-aaaaaaaaaaa.log': namesLog };
  const window = useWindow(() => ({ files, size: { width: 1280, height: 800 } }));
  const explorer = new ExplorerPage(window);

  it('hides them, also in a copy, and offers no exception that would store one', async () => {
    await rowMenu(window(), 'exported', 'Open in CloudHSM Log Explorer');
    await explorer.waitForFindings();
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    const job = explorer.findings.locator('.incident', { hasText: 'was refused 12 times' });
    const toggle = job.locator('.disclosure');
    if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
    await job.getByRole('button', { name: 'Copy as text' }).click();
    const read = () => window().page.evaluate<string>('navigator.clipboard.readText()');
    await until('the incident is copied', async () => (await read()).includes('hidden name'));
    await takePicture(window(), 'findings-hidden-name');
    assert.doesNotMatch((await read()) + (await explorer.findings.innerHTML()), passwordParts);
    assert.equal(await job.getByRole('button', { name: 'This is normal here…' }).count(), 0);
  });
});
