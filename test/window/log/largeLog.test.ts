import * as path from 'node:path';
import * as assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { auditLogOfSize } from '../../bench/fixtures/auditLog';
import { busyHsm, writeBusyYear } from '../../bench/fixtures/busyYear';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

/** VS Code does not pass documents over 50 MB to extensions. */
const bytes = 53_000_000;

describe('a log too large for VS Code to pass to extensions', () => {
  const window = useWindow();

  const explorer = new ExplorerPage(window);

  it('gets a notification, and a status bar item that opens the explorer', async () => {
    writeFileSync(path.join(window().folder ?? '', 'large.log'), auditLogOfSize(bytes, 7).text);
    // The notification may be gone before the text is shown.
    const [notification] = await Promise.all([
      window().notification('is larger than 50 MB'),
      window().openFile('large.log'),
    ]);
    assert.match(notification, /^large\.log is larger/);
    const status = window().page.locator('.statusbar-item', { hasText: 'Large Audit Log' });
    await status.click();
    await explorer.waitForCoverage('53 MB');
    await status.waitFor({ state: 'hidden' });
  });

  it('has its failures in the status bar while smaller, and then gets the notice, under any name', async () => {
    const file = path.join(window().folder ?? '', 'audit.log.1');
    const status = (text: string | RegExp) =>
      window().page.locator('.statusbar-item', { hasText: text });
    // Too long for lenses, but extensions still get it.
    writeFileSync(file, auditLogOfSize(30_000_000, 7).text);
    await window().openFile('audit.log.1');
    await status(/\d failed/).click();
    await status(/Failure 1 of \d/).click();
    await status(/Failure 2 of \d/).waitFor();
    await takePicture(window(), 'failures-long');
    await window().closeAll();
    writeFileSync(file, auditLogOfSize(bytes, 7).text);
    await Promise.all([
      window().notification('audit.log.1 is larger than 50 MB'),
      window().openFile('audit.log.1'),
    ]);
    await status('Large Audit Log').waitFor();
  });

  it('shows incidents, gaps, a key’s history and senders in the explorer at 1 GB', async () => {
    const name = `${busyHsm}.log`;
    const { events, key } = writeBusyYear(path.join(window().folder ?? '', name), 1e9);
    const waitForBanner = (text: RegExp) =>
      explorer.page.locator('.banners p', { hasText: text }).waitFor();
    await rowMenu(window(), name, 'Open in CloudHSM Log Explorer');
    await explorer.waitForCoverage(`${events.toLocaleString('en')} events`);
    await explorer.waitForCoverage('2 missing');
    await waitForBanner(/payments_app was refused 79 times/);
    await takePicture(window(), 'explorer-large');
    await explorer.search.fill('opcode:CN_WRAP_KEY');
    await explorer.search.press('Enter');
    await explorer
      .row('Exported')
      .getByRole('button', { name: String(key) })
      .click();
    await waitForBanner(
      /^Key \d+: created on April 2.* by payments_app, exported on July 31.*, deleted on/,
    );
    await explorer
      .row(/archive_app.*Exported/)
      .locator('.time')
      .click();
    await explorer.page.getByRole('heading', { name: /^Exported/ }).waitFor();
    await takePicture(window(), 'explorer-large-key');
    await explorer.page.getByRole('button', { name: /^the login (at|on) / }).click();
    await explorer.waitForSelection(/archive_app.*Logged in/);
    await window().page.keyboard.press('Escape');
    await explorer.waitForSelection('Exported');
  });
});
