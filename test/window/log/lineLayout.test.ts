import * as assert from 'node:assert/strict';
import { scriptedTexts } from '../../fixtures/cluster/scriptedLog';
import { themeSetting } from '../../host/themeSetting';
import { until } from '../../host/until';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const [log = ''] = scriptedTexts(['0 a 1.1 LOGIN alice', '5 a 1.2 DESTROY_OBJECT 131079']).values();
const longText = 'word '.repeat(100);
const clientLine = `2026-03-12T03:12:07.140Z ERROR [1234] ThreadId(1) [cloudhsm_provider::hsm1::session] ${longText}\n`;

describe('the lines of a raw log', () => {
  const window = useWindow(() => ({
    files: {
      'double-spaced.log': log.replaceAll('\n', '\n\n'),
      'two-returns.log': log.replaceAll('\n', '\r\r\n'),
      'double-spaced.md': `# Ticket\n\n${log.replaceAll('\n', '\n\n')}`,
      'long.hsmaudit': `${longText}\n${log}`,
      'cloudhsm-pkcs11.log': clientLine,
    },
  }));
  const waitForLanguage = (name: string) =>
    window().page.locator('[id="status.editor.mode"]', { hasText: name }).waitFor();

  async function hoverOnDeletion(): Promise<string> {
    await window().goToLine(30);
    return window().hover('CN_DESTROY_OBJECT');
  }

  for (const file of ['double-spaced.log', 'two-returns.log']) {
    it(`make one event for a hover in ${file}`, async () => {
      await window().openFile(file);
      await waitForLanguage('CloudHSM Audit Log');
      for (const theme of ['Light Modern', 'Dark High Contrast', 'Dark Modern'] as const) {
        await changeSettings(window(), { 'workbench.colorTheme': themeSetting(theme) });
        assert.match(await hoverOnDeletion(), /alice \(inferred from .*\) deleted key 131079/);
        await takePicture(window(), `${file}-${theme}`);
      }
    });
  }

  it('are not joined across blank lines in another language', async () => {
    await window().openFile('double-spaced.md');
    await waitForLanguage('Markdown');
    const hover = await hoverOnDeletion();
    assert.match(hover, /Deletes a key/);
    assert.doesNotMatch(hover, /131079/);
  });

  for (const [file, language] of [
    ['long.hsmaudit', 'CloudHSM Audit Log'],
    ['cloudhsm-pkcs11.log', 'CloudHSM Client Log'],
  ] as const) {
    it(`wrap in a ${language} if the user has set that`, async () => {
      await window().openFile(file);
      await waitForLanguage(language);
      const countRows = async () =>
        (await window().lineTexts()).filter((text) => text.includes('word')).length;
      await until('the long line takes one row', async () => (await countRows()) === 1);
      await changeSettings(window(), { 'editor.wordWrap': 'on' });
      await until('the long line takes several rows', async () => (await countRows()) > 1);
    });
  }
});
