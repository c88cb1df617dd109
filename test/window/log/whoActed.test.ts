import * as assert from 'node:assert/strict';
import { clusterStory } from '../../fixtures/cluster/clusterStory';
import { themeSetting } from '../../host/themeSetting';
import { takePicture } from '../pictures';
import { openDecodedText } from '../decodedText';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const [hsm] = clusterStory().hsms;
const events = hsm?.events ?? [];
const file = `${hsm?.name}.hsmaudit`;
const text = events.map((event) => `${event.text}\n\n`).join('');

/** The 1-based start lines of events that contain the text. */
function linesOf(part: string): readonly number[] {
  let line = 1;
  return events.flatMap((event) => {
    const startLine = line;
    line += event.text.split('\n').length + 1;
    return event.text.includes(part) ? [startLine] : [];
  });
}

const deletion = linesOf('CN_DELETE_USER')[0] ?? 0;

describe('the inferred sender in the editor', () => {
  const window = useWindow(() => ({ files: { [file]: text }, size: { width: 1500, height: 860 } }));

  /** Waits until the cursor is on the line of another event. */
  async function lineAfter(from: number): Promise<number> {
    const place = window().page.locator('.statusbar-item', { hasText: /^Ln \d+/ });
    await place.filter({ hasNotText: new RegExp(`^Ln ${from},`) }).waitFor();
    return Number(/^Ln (\d+)/.exec(await place.innerText())?.[1]);
  }

  it('appears after a command that does not print its sender, and links to the login', async () => {
    await changeSettings(window(), { 'cloudhsm.inlayHints': 'on' });
    await window().openFile(file);
    await window().goToLine(deletion + 4);
    const { page } = window();
    const hint = page.getByText('by security_officer (inferred)').first();
    await hint.waitFor();
    const hover = await window().hover('CN_DELETE_USER');
    assert.match(hover, /security_officer \(inferred from the login on line \d+\) deleted/);
    await takePicture(window(), 'who-hover');
    await page.locator('.monaco-hover:not(.hidden) a', { hasText: /line \d+/ }).click();
    const line = await lineAfter(deletion + 4);
    assert.ok(linesOf('CN_LOGIN').includes(line), String(line));
    assert.ok(line < deletion);
  });

  it('is a column of decoded views, from which the login can be opened', async () => {
    const { page } = window();
    for (const theme of ['Light Modern', 'Dark Modern'] as const) {
      await changeSettings(window(), { 'workbench.colorTheme': themeSetting(theme) });
      await window().openFile(file);
      await openDecodedText(window());
      await window().waitForEditor('.hsmdecoded');
      const row = events.findIndex(({ opcode }) => opcode === 'CN_DELETE_USER');
      await window().goToLine(row + 2);
      await window().line('security_officer (inferred)');
      const hover = await window().hover('security_officer (inferred)');
      assert.match(hover, /logged in on the same connection/);
      await takePicture(window(), `who-decoded-${theme.toLowerCase().replace(' ', '-')}`);
      await page.locator('.monaco-hover:not(.hidden) a', { hasText: /line \d+/ }).click();
      const line = await lineAfter(row + 2);
      assert.equal(events[line - 2]?.opcode, 'CN_LOGIN');
    }
  });
});
