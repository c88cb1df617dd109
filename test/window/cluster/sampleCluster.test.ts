import * as assert from 'node:assert/strict';
import { until } from '../../host/until';
import { ExplorerPage } from '../explorerPage';
import { plainText } from '../pageText';
import { takePicture } from '../pictures';
import { colourOf } from '../colours';
import { shortcuts } from '../shortcuts';
import { rowMenu } from '../treeActions';
import { openDecodedText } from '../decodedText';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const cluster = 'cluster-sampledemo2';
/** The HSM with the newest event. */
const hsm = 'hsm-a4tzqk7wnme';

describe('the sample cluster in the window', () => {
  const window = useWindow();

  it('appears in the extension’s own side bar', async () => {
    await window().showSideBar('CloudHSM');
    await window().treeRow(cluster);
    const [, sample, first] = await window().treeRows();
    assert.deepEqual(sample, {
      level: 1,
      label: 'Sample cluster',
      description: 'bundled, no network',
      expanded: true,
    });
    assert.equal(first?.label, cluster);
    assert.equal(typeof first.expanded, 'boolean', 'it cannot be opened');
  });

  it('lists its streams, the one with the newest event first', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow(cluster);
    await window().page.locator('.monaco-list-row[aria-level="3"]').first().waitFor();
    const [health, ...streams] = (await window().treeRows()).filter(({ level }) => level === 3);
    assert.equal(health?.label, 'Health');
    await takePicture(window(), 'sidebar');
    assert.equal(streams.length, 4);
    const hsms = streams.filter(({ label }) => label.startsWith('hsm-'));
    for (const { description } of hsms)
      assert.match(
        description,
        /^(ended · \w{3} \d+, [\d:]{5} UTC|[\d:]{5} UTC, \w{3} \d+ · [\w-]+)$/,
      );
    const certificates = streams.filter(({ description }) => description === 'certificates');
    assert.deepEqual(
      certificates.map(({ label }) => label),
      [cluster],
    );
    assert.equal(hsms[0]?.label, hsm);
  });

  it('opens a stream as text, coloured and at its newest event', async () => {
    await openRaw();
    await window().line('RET_USER_LOGIN_FAILURE'); // the end of the sample
    const opcode = 'CN_LOGIN';
    const tokens = await window().tokens(opcode);
    assert.notEqual(colourOf(tokens, opcode), colourOf(tokens, 'Opcode'));
    const ruler = window().page.locator('.editor-group-container.active .line-numbers').first();
    assert.ok(Number(await ruler.innerText()) > 100, 'the first line on the screen');
    await takePicture(window(), 'stream-raw');
  });

  it('opens a stream decoded @journey', async () => {
    await openDecoded();
    await window().waitForLastLine(new RegExp(`^20\\d\\d-\\S+Z .* ${hsm} +0x`));
    await window()
      .page.locator('.editor-actions .action-label[aria-label^="Open Older Events"]')
      .waitFor();
    await takePicture(window(), 'stream-decoded');
  });

  it('explains a cell of the decoded view', async () => {
    await openDecoded();
    await window().goToLine(40); // the newest events are all alike
    const lines = (await window().lineTexts()).filter((line) => line.includes(hsm));
    // The opcode is off screen at normal widths.
    const line = lines[Math.floor(lines.length / 2)] ?? '';
    const [, , meaning = '', , , opcode = ''] = line.split(/\s{2,}/);
    const hover = await window().hover(meaning);
    assert.match(hover, new RegExp(`\\b${opcode}\\b`));
    await takePicture(window(), 'decoded-hover');
    await window().page.keyboard.press('Escape');
  });

  it('goes by keyboard to the raw event and the explorer, and keeps these tabs read-only through a reload', async () => {
    await openDecoded();
    await window().goToLine(5);
    const decoded = await lineAtCursor();
    const sequence = /0x[0-9a-f]+/.exec(decoded)?.[0] ?? '';
    await window().page.keyboard.press(shortcuts.rawOrDecoded);
    await window().waitForEditor(`${hsm}.hsmaudit`);
    assert.match(await lineAtCursor(), /^Time: /);
    await window().line(`Sequence No : ${sequence}`);
    await takePicture(window(), 'raw-event');
    await window().page.keyboard.press(shortcuts.rawOrDecoded);
    const explorer = new ExplorerPage(window);
    await explorer.page.locator('.details', { hasText: decoded.slice(11, 17) }).waitFor();
    await explorer.scope.getByText(hsm).waitFor();
    assert.equal(await explorer.search.inputValue(), '');

    await window().runCommand('View: Keep Editor');
    await rowMenu(window(), hsm, 'Open Stream as Raw Text');
    await window().waitForEditor(`${hsm}.hsmaudit`);
    const tabs = await window().tabs();
    assert.equal(tabs.length, 3, tabs.join());
    const { page } = window();
    await window().reload();
    await window().waitForEditor(`${hsm}.hsmaudit`);
    assert.deepEqual(await window().tabs(), tabs);
    const tokens = await window().tokens('Sequence No');
    assert.ok(new Set(tokens.map(({ color }) => color)).size > 1, 'it has one colour');
    await window().treeRow(hsm); // VS Code uses its own wording until the extension loads
    await window().goToLine(2);
    await window().page.keyboard.type('x');
    await window()
      .page.locator('.monaco-editor-overlaymessage', { hasText: 'Save As makes a copy.' })
      .waitFor();
    assert.equal(await page.locator('.tab.dirty').count(), 0);
    await takePicture(window(), 'reloaded');
    await window()
      .page.locator('.tab', { hasText: `${hsm}.hsmdecoded` })
      .click();
    await window().waitForEditor(`${hsm}.hsmdecoded`);
    await window().line('CN_');
  });

  it('is shared with assistants after a warning that answers are sent to their provider', async () => {
    await window().showSideBar('CloudHSM');
    const { page } = window();
    await rowMenu(window(), cluster, 'Share with Assistants…', 'Copy and Share');
    const dialog = page.locator('.monaco-dialog-box', { hasText: 'sent to the provider' });
    await dialog.waitFor();
    await takePicture(window(), 'share-with-assistants');
    await dialog.getByRole('button', { name: 'Share' }).click();
    const message = await window().notification(/can now ask|mcp\.json/);
    if (message.includes('mcp.json')) {
      await page.getByRole('button', { name: 'Copy for VS Code' }).click();
      await window().runCommand('File: New Untitled Text File');
      await window().waitForEditor('Untitled');
      await page.keyboard.press(shortcuts.paste);
      await window().line('"--sample"');
      await window().runCommand('View: Revert and Close Editor');
      return;
    }
    await window().runCommand('CloudHSM: Stop Sharing with Assistants…');
    await window().pick(cluster);
    await until('nothing is left to stop', async () => {
      const offered = await window().offeredCommands('CloudHSM: with Assistants');
      return !offered.includes('CloudHSM: Stop Sharing with Assistants…');
    });
  });

  it('opens in the explorer at a click on its top row', async () => {
    await window().showSideBar('CloudHSM');
    await (await window().treeRow('Sample cluster')).click();
    await window().page.locator('.tab.active', { hasText: cluster }).waitFor();
    assert.equal((await window().treeRows())[1]?.expanded, true);
  });

  it('is replaced by a welcome view when it is hidden and there is no connection', async () => {
    await window().showSideBar('CloudHSM');
    const welcome = window().page.locator('.part.sidebar .welcome-view-content');
    await changeSettings(window(), { 'cloudhsm.showSample': false });
    await welcome.waitFor();
    assert.match(await welcome.innerText(), /Browse the audit logs of your HSMs/);
    await takePicture(window(), 'welcome');
    await welcome.locator('a.monaco-button', { hasText: 'Add AWS Connection' }).click();
    assert.ok((await window().pickRows()).includes('Default credentials'));
    await takePicture(window(), 'add-connection');
    await window().page.keyboard.press('Escape');
    await changeSettings(window(), {});
    await window().treeRow('Sample cluster');
  });

  it('is opened from the walkthrough', async () => {
    await window().runCommand('Welcome: Open Walkthrough...');
    await window().pick('Read AWS CloudHSM logs');
    const { page } = window();
    await page.getByText('Explore the sample cluster').first().waitFor();
    await takePicture(window(), 'walkthrough');
    await window().showSideBar('Explorer');
    await page.getByText('Open the Sample Cluster').first().click();
    await window().treeRow('Sample cluster');
    await page.locator('.tab.active', { hasText: cluster }).waitFor();
    await page.locator('.tab', { hasText: /Welcome|Walkthrough/ }).click();
    await page.getByText('See what needs attention').first().click();
    await page.getByText('Show Findings', { exact: true }).click();
    await new ExplorerPage(window).findings.getByText('Happening now').waitFor();
  });

  async function openRaw(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await rowMenu(window(), hsm, 'Open Stream as Raw Text');
    await window().waitForEditor(hsm);
  }

  async function openDecoded(): Promise<void> {
    await openRaw();
    await window().goToLine(2);
    await openDecodedText(window());
    await window().waitForEditor(`${hsm}.hsmdecoded`);
  }

  async function lineAtCursor(): Promise<string> {
    const { page } = window();
    const number = page.locator('.editor-group-container.active .active-line-number').first();
    // The editor may still be scrolling.
    for (let tries = 0; tries < 50; tries++) {
      const at = await number.boundingBox();
      const text = await window()
        .lines()
        .evaluateAll(
          (lines: { innerText: string; getBoundingClientRect(): { y: number } }[], y) =>
            lines.find((line) => Math.abs(line.getBoundingClientRect().y - y) < 4)?.innerText,
          at?.y ?? NaN,
        );
      if (text !== undefined) return plainText(text);
      await page.waitForTimeout(100);
    }
    throw new Error('The cursor is not on a line of the screen.');
  }
});
