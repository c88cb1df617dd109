import * as assert from 'node:assert/strict';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { themeSetting, type Theme } from '../../host/themeSetting';
import { listedItems } from '../../fixtures/listedItems';
import { ExplorerPage } from '../explorerPage';
import { boxOfText, plainText } from '../pageText';
import { takePicture } from '../pictures';
import { editorAction, menuItem } from '../treeActions';
import { openDecodedText } from '../decodedText';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

/** The sample's HSM streams by file name. The first two overlap in time. */
async function sampleFiles(): Promise<Readonly<Record<string, string>>> {
  const source = new SampleSource();
  const files: [string, string][] = [];
  for (const cluster of await listedItems(source.clusters())) {
    for (const stream of await listedItems(source.streams(cluster))) {
      if (stream.kind !== 'hsm') continue;
      let text = '';
      for await (const { events } of source.read(stream, { direction: 'newer' })) {
        text += events.map(({ message }) => `${message.trimEnd()}\n\n`).join('');
      }
      files.push([`${stream.name}.hsmaudit`, text]);
    }
  }
  return Object.fromEntries(files.sort(([one], [other]) => one.localeCompare(other)));
}

const usualSize = { width: 1280, height: 800 };

/** Runs in the page: whether any editor line has a coloured failure bar. */
const failureBar = `[...document.querySelectorAll('.view-overlays .cdr')].some((line) => {
  const { borderLeftWidth, borderLeftColor, color } = getComputedStyle(line);
  return borderLeftWidth === '3px' && borderLeftColor !== color;
})`;

describe('decoded views in a window of usual width', () => {
  let files: readonly string[] = [];
  const window = useWindow(async () => {
    const logs = await sampleFiles();
    files = Object.keys(logs);
    return { files: logs, size: usualSize };
  });

  async function openDecoded(): Promise<void> {
    await window().openFile(files[0]!);
    await openDecodedText(window());
    await window().waitForEditor('.hsmdecoded');
  }

  it('show time, outcome and meaning beside the sidebar, without scrolling', async () => {
    await openDecoded();
    const header = await window().line('Outcome');
    const editor = await window().page.locator('.editor-group-container.active').boundingBox();
    assert.ok(editor);
    assert.match(plainText(await header.innerText()), /^Time \(UTC\) +Outcome +Meaning +By /);
    const next = await boxOfText(header, 'By');
    assert.ok(next && next.x < editor.x + editor.width, `the meaning ends at ${next?.x} px`);
    await takePicture(window(), 'decoded-usual');
  });

  it('count what is selected in the status bar', async () => {
    await openDecoded();
    const { page } = window();
    await window().goToLine(2);
    await page.keyboard.press('Shift+ArrowDown');
    await page.keyboard.press('Shift+ArrowDown');
    await page.locator('.statusbar-item', { hasText: /^2 events, over / }).waitFor();
  });

  it('merge several logs by time, and mark the events that belong to the same action', async () => {
    await window().openFile(files[0]!);
    await window().openFile(files[1]!);
    const { page } = window();
    await editorAction(window(), 'More Actions');
    await menuItem(window(), 'Explore All Open Logs');
    await new ExplorerPage(window).waitForCoverage('Both HSMs');
    await editorAction(window(), 'Show as Text');
    await window().waitForEditor('.hsmdecoded');
    await window().goToLine(1);
    await window().line('Same action (inferred)');
    await window().goToLine(16);
    await takePicture(window(), 'merged');
    await window().runCommand('View: Toggle Primary Side Bar Visibility');
    await page.keyboard.press('End');
    const copy = await window().line('login of ');
    assert.match(plainText(await copy.innerText()), /\+\d+\.\d ms/);
    await takePicture(window(), 'merged-end');
    assert.match(await window().hover('login of '), /Inferred: matching events/);
    await takePicture(window(), 'merged-hover');
  });

  for (const theme of ['Light Modern', 'Dark High Contrast'] as Theme[]) {
    it(`are readable in ${theme}`, async () => {
      await changeSettings(window(), { 'workbench.colorTheme': themeSetting(theme) });
      await openDecoded();
      await window().goToLine(2);
      await window().line('Outcome');
      await window().page.keyboard.press('Control+Alt+W');
      // A theme that omits a colour could hide the failure bar.
      await window().page.waitForFunction(failureBar);
      await takePicture(window(), `decoded-${theme.toLowerCase().replaceAll(' ', '-')}`);
    });
  }
});
