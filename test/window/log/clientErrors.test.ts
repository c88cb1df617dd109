import * as assert from 'node:assert/strict';
import { clientRecord } from '../../fixtures/clientLines';
import { themeSetting } from '../../host/themeSetting';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const log = [
  'com.amazonaws.cloudhsm.jce.jni.exception.ProviderException: Cannot perform the requested key operation as the key must be available on at least 2 HSMs. Either increase the number of HSMs in the cluster, or disable the key availability check.',
  clientRecord({ message: 'Incorrect authentication credentials' }),
  clientRecord({ message: 'C_Login failed, returning 0x000000a0' }),
  clientRecord({ thread: 2, message: 'HSM 10.0.0.5:2223 is disconnected' }),
].join('\n');

describe('a client error in the window', () => {
  const window = useWindow(() => ({
    files: { 'cloudhsm-pkcs11.log': log },
    size: { width: 1280, height: 800 },
  }));
  const explorer = new ExplorerPage(window);

  it('is said once in its hover and its details, with the remedy in sight', async () => {
    const { page } = window();
    await window().openFile('cloudhsm-pkcs11.log');
    await page.locator('.squiggly-error').first().waitFor();
    await window().runCommand('Show or Focus Hover');
    const hover = page.locator('.monaco-hover:visible', { hasText: 'What to do' });
    const text = await hover.innerText();
    await takePicture(window(), 'client-hover');
    for (const part of ['Cannot perform the requested', 'The client SDK refuses'])
      assert.equal(text.split(part).length, 2, text);
    const box = (await hover.boundingBox())!;
    const remedy = (await hover.locator('p', { hasText: 'What to do' }).boundingBox())!;
    assert.ok(remedy.y + remedy.height <= box.y + box.height, 'the hover shows the whole remedy');

    await changeSettings(window(), { 'workbench.colorTheme': themeSetting('Light Modern') });
    await page.getByRole('button', { name: 'Open Log Decoded' }).click();
    await explorer.row('Incorrect authentication').locator('.time').click();
    const meaning = explorer.page.locator('.details .meaning');
    const advice = (await meaning.locator('p', { hasText: 'What to do' }).boundingBox())!;
    const pane = (await meaning.boundingBox())!;
    await takePicture(window(), 'client-details');
    assert.ok(
      advice.y + advice.height <= pane.y + pane.height,
      'the details show the whole remedy',
    );
    assert.doesNotMatch(await meaning.innerText(), /Incorrect authentication/);
  });

  it('is reached with F8 in its text tab', async () => {
    const { page } = window();
    await window().openFile('cloudhsm-pkcs11.log');
    await page.locator('.squiggly-error').first().waitFor();
    await window().goToLine(3);
    await page.keyboard.press('F8');
    await page.locator('[id="status.editor.selection"]', { hasText: 'Ln 4,' }).waitFor();
  });
});
