import * as path from 'node:path';
import * as assert from 'node:assert/strict';
import { auditLogOfSize, auditEvents } from '../../bench/fixtures/auditLog';
import { writeLog } from '../../bench/fixtures/writeLog';
import { ExplorerPage } from '../explorerPage';
import { picture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

/** VS Code hands no more than 50 MB to an extension. */
const bytes = 53_000_000;

describe('a log that VS Code hands to no extension', () => {
  const window = useWindow(() => ({
    files: { 'large.log': auditLogOfSize(bytes, 7).text },
  }));

  const explorer = new ExplorerPage(window);

  it('says so in a notification and in the status bar, which leads to the explorer', async () => {
    await window().openFile('large.log');
    assert.match(await window().notification('is larger than 50 MB'), /^large\.log is larger/);
    const status = window().page.locator('.statusbar-item', { hasText: 'Large Audit Log' });
    await status.click();
    await explorer.covered('53 MB');
    await status.waitFor({ state: 'hidden' });
    await window().closeAll();
  });

  it('of 1 GB answers what is wrong, what is missing, what happened to a key and who did it', async () => {
    writeLog(path.join(window().folder ?? '', 'huge.log'), auditEvents(7), 1e9);
    await rowMenu(window(), 'huge.log', 'Explore…');
    await explorer.covered(/^2,\d{3},\d{3} events.*None missing/);
    await explorer.page.locator('.findings', { hasText: /failed logins/ }).waitFor();
    await picture(window(), 'explorer-large');
    await explorer.search.fill('opcode:CN_WRAP_KEY');
    await explorer.covered(' of 2,');
    await explorer.search.press('Enter');
    await explorer.selected('Exported');
    await window().page.keyboard.press('Shift+F12');
    await explorer.page.locator('.findings', { hasText: /Key \d+: / }).waitFor();
    await explorer.page.locator('.rows .who .inferred').first().waitFor();
    await picture(window(), 'explorer-large-key');
  });
});
