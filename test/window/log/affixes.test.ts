import * as assert from 'node:assert/strict';
import { auditText } from '../../extension/auditTexts';
import {
  type AffixedForm,
  consoleHeadings,
  scriptPrefixes,
  streamColumns,
  writeAffixed,
} from '../../fixtures/affixedForms';
import { themeSetting } from '../../host/themeSetting';
import { colourOf } from '../colours';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

/** Event 2 is missing. */
const events = [
  auditText({ sequence: 0 }),
  auditText({
    sequence: 1,
    response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' },
  }),
  auditText({ sequence: 3, opcode: { name: 'CN_LOGOUT', code: 0xe } }),
].map((text) => ({ hsm: 'hsm-q7w2e4r5t6y', text }));

const { epoch, dash, bar, level, nul, lineNumber, brackets, labels } = scriptPrefixes;
const pasted: AffixedForm = ({ text }) => `${text.replace(/[ \t]/g, '\u00a0')}\n\n`;
const forms = { epoch, dash, bar, level, nul, lineNumber, brackets, labels, pasted };
const files: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    Object.entries<AffixedForm>(forms).map(([name, form]) => [
      `${name}.txt`,
      writeAffixed(events, form),
    ]),
  ),
  'column.txt': writeAffixed(events, streamColumns.column),
  'console.txt': consoleHeadings + writeAffixed(events, streamColumns.oneLine),
};

describe('an audit log that a script has saved', () => {
  const window = useWindow(() => ({ files }));

  /** VS Code takes a file with a NUL for binary. */
  async function openAnyway(file: string): Promise<void> {
    const { page } = window();
    await page.locator('.explorer-item', { hasText: file }).click();
    await page.getByRole('button', { name: 'Open Anyway' }).click();
    await window().pick('Text Editor');
  }

  async function assertColours(): Promise<void> {
    const time = await window().tokens('usecs:', 3);
    assert.notEqual(colourOf(time, '03/12/26'), colourOf(time, 'usecs:'));
    const opcode = await window().tokens('CN_LOGIN', 3);
    assert.notEqual(colourOf(opcode, 'CN_LOGIN'), colourOf(opcode, 'Opcode'));
  }

  for (const file of Object.keys(files)) {
    it(`has its events, colours and hovers in ${file}`, async () => {
      await (file === 'nul.txt' ? openAnyway(file) : window().openFile(file));
      const status = window().page.locator('.part.statusbar .statusbar-item');
      await status.filter({ hasText: 'CloudHSM Audit Log' }).waitFor();
      await assertColours();
      await window()
        .page.locator('.codelens-decoration', { hasText: '3 events · 1 failed' })
        .waitFor();
      assert.match(await window().hover('usecs:'), /UTC/);
      if (file !== 'console.txt')
        assert.match(await window().hover('CN_LOGIN'), /User login · CN_LOGIN/);
      await takePicture(window(), `affixes-${file}`);
    });
  }

  for (const theme of ['Light Modern', 'Dark High Contrast'] as const) {
    it(`has colours in ${theme}`, async () => {
      await changeSettings(window(), { 'workbench.colorTheme': themeSetting(theme) });
      await window().page.locator('.monaco-workbench:not(.vs-dark)').waitFor();
      await window().openFile('labels.txt');
      await assertColours();
      await takePicture(window(), `affixes-${theme.toLowerCase().replaceAll(' ', '-')}`);
    });
  }
});
