import * as path from 'node:path';
import * as assert from 'node:assert/strict';
import { appendFile } from 'node:fs/promises';
import { loginOf } from '../../extension/auditTexts';
import { tellStory } from '../../fixtures/sample/story';
import { ExplorerPage } from '../explorerPage';
import { picture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

/** The sample logs as exported: one file per HSM. */
function sampleFiles(): Record<string, string> {
  return Object.fromEntries(
    tellStory(1).map(({ name, events }) => [
      `exported/${name}.log`,
      events.map(({ message }) => `${message}\n\n`).join(''),
    ]),
  );
}

describe('the explorer in the window', () => {
  const window = useWindow(() => ({ files: sampleFiles(), size: { width: 1280, height: 800 } }));

  const explorer = new ExplorerPage(window);

  it('opens from the text of a log, follows its file, and leads back by the same keys', async () => {
    const [name = ''] = Object.keys(sampleFiles());
    await window().openFile(name);
    await window().line('Time');
    await window().page.getByRole('button', { name: 'Explore…' }).click();
    await explorer.row('Logged in').waitFor();
    await picture(window(), 'explorer-file');
    await explorer.explained();
    const count = parseInt(await explorer.page.locator('.coverage strong').innerText());
    await appendFile(
      path.join(window().folder ?? '', name),
      `${loginOf('newcomer', { sequence: count, usecs: 1_776_500_000_000_000n })}\n\n`,
    );
    await explorer.covered(`${count + 1} events`);
    await explorer.row('newcomer').locator('.time').click();
    await window().page.keyboard.press('Control+Alt+R');
    await window().line('newcomer');
    await window().page.keyboard.press('Control+Alt+R');
    await explorer.selected('newcomer');
  });

  it('shows all logs of a folder as one', async () => {
    await rowMenu(window(), 'exported', 'Explore…');
    await explorer.explained();
    assert.match(await explorer.page.locator('.coverage').innerText(), /^\d+ events\s+All 3 HSMs/);
    await explorer.page
      .locator('.banners', { hasText: 'signing_app exported key 262155' })
      .waitFor();
    await picture(window(), 'explorer-folder');
  });

  it('adds the columns that the settings choose', async () => {
    await changeSettings(window(), { 'cloudhsm.decoded.columns': ['time', 'sequence'] });
    await explorer.page.getByRole('columnheader', { name: 'Sequence' }).waitFor();
    await explorer.row(/0x[0-9a-f]+$/).waitFor();
    await picture(window(), 'explorer-columns');
  });
});
