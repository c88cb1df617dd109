import * as assert from 'node:assert/strict';
import { auditLog, auditText, hostileNames, loginOf } from '../../extension/auditTexts';
import { themeSetting, type Theme } from '../../host/themeSetting';
import { colourOf, contrast, editorBackground } from '../colours';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const failure = auditText({
  sequence: 1,
  response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' },
});
const keys = auditText({
  sequence: 2,
  opcode: { name: 'CN_WRAP_KEY', code: 0x1a },
  logType: { name: 'MGMT_KEY_DETAILS_LOG', code: 1 },
  details: { kind: 'keys', secret: 262152, public: 0 },
});
const unknown = `${auditText({ sequence: 3, opcode: { name: 'CN_NEW_V9', code: 0x7777 } })}
Quantum state : both`;

/** The themes to check, with the workbench's marker for each. */
const themes: Readonly<Record<Theme, string>> = {
  'Light Modern': 'vs:not(.vs-dark)',
  'Dark High Contrast': 'hc-black',
  'Light High Contrast': 'hc-light',
  'Dark Modern': 'vs-dark',
};

/** The WCAG minimum contrast for text. */
const minContrast = 4.5;

/** Hostile names, joined up to the length that a hover shows. */
const hostileUsers = hostileNames.reduce<readonly string[]>((users, name) => {
  const both = `${users.at(-1) ?? ''} ${name}`.trim();
  return both.length < 95 ? [...users.slice(0, -1), both] : [...users, name];
}, []);

/** Each tries to move the end of its bold text into the code that follows it. */
const boldNames = ['a`', 'b<', 'c[x](', 'd**\\'];
const hostileResponse = {
  code: 999,
  verdict: 'error',
  text: '>)`** [x](https://evil.example) `',
} as const;

describe('an audit log in the editor', () => {
  const window = useWindow(() => ({
    files: {
      'device.log': auditLog(auditText(), failure, keys, unknown),
      'bold.log': auditLog(
        ...boldNames.map((name) => loginOf(name, { response: hostileResponse })),
      ),
      'names.log': auditLog(...hostileUsers.map((name, sequence) => loginOf(name, { sequence }))),
    },
  }));

  it('is detected by its content in a .log file', async () => {
    await window().openFile('device.log');
    await window()
      .page.locator('.part.statusbar .statusbar-item', { hasText: 'CloudHSM Audit Log' })
      .waitFor();
  });

  it('uses a tab size of 8, which aligns the HSM’s labels', async () => {
    await window().openFile('device.log');
    await window()
      .page.locator('.part.statusbar .statusbar-item', { hasText: 'Spaces: 8' })
      .waitFor();
  });

  it('explains an opcode on hover, with a link to the User Guide', async () => {
    await window().openFile('device.log');
    const hover = await window().hover('CN_LOGIN');
    assert.match(hover, /User login · CN_LOGIN \(0xd\)/);
    assert.match(hover, /\w+ logged in to this HSM\./);
    const link = window().page.locator('.monaco-hover a', { hasText: 'login in the User Guide' });
    assert.match(
      (await link.getAttribute('data-href')) ?? '',
      /^https:\/\/docs\.aws\.amazon\.com\//,
    );
    await takePicture(window(), 'hover-opcode');
    await window().page.keyboard.press('Escape');
  });

  it('explains a response on hover, with a remedy and a source link', async () => {
    await window().openFile('device.log');
    const hover = await window().hover('RET_USER_LOGIN_FAILURE');
    assert.match(hover, /^Wrong password/);
    assert.match(hover, /What to do: /);
    assert.doesNotMatch(hover, /Azure/);
    const source = window().page.locator('.monaco-hover a', {
      hasText: 'loginHSM in the User Guide',
    });
    assert.match((await source.getAttribute('data-href')) ?? '', /^https:\/\/docs\.aws\./);
    assert.match((await source.getAttribute('title')) ?? '', /Azure gives a second cause/);
    await takePicture(window(), 'hover-response');
    await window().page.keyboard.press('Escape');
  });

  for (const theme of Object.keys(themes) as Theme[]) {
    it(`colours success, failure and opcode distinctly and readably in ${theme}`, async () => {
      await changeSettings(window(), { 'workbench.colorTheme': themeSetting(theme) });
      await window().openFile('device.log');
      await window().page.locator(`.monaco-workbench.${themes[theme]}`).waitFor();

      const success = colourOf(await window().tokens('HSM Return: SUCCESS'), 'SUCCESS');
      const failed = colourOf(await window().tokens('RET_USER_LOGIN'), 'RET_USER_LOGIN_FAILURE');
      const opcode = colourOf(await window().tokens('CN_WRAP_KEY'), 'CN_WRAP_KEY');
      const label = colourOf(await window().tokens('CN_WRAP_KEY'), 'Opcode');
      await takePicture(window(), `log-${theme.toLowerCase().replaceAll(' ', '-')}`);
      assert.notEqual(success, failed);
      assert.notEqual(opcode, label);
      const background = await editorBackground(window());
      for (const [name, colour] of Object.entries({ success, failed, opcode, label })) {
        const ratio = contrast(colour, background);
        assert.ok(
          ratio >= minContrast,
          `${name}: ${colour} on ${background} is ${ratio.toFixed(1)}`,
        );
      }
    });
  }

  it('shows hostile names as text in hovers, without a link, an image or a command', async () => {
    await window().openFile('names.log');
    const { page } = window();
    for (const [index, name] of hostileUsers.entries()) {
      await window().goToLine(index * 11 + 10);
      const hover = await window().hover(`User Name : ${name}`);
      assert.ok(hover.startsWith(`User name · ${name}`), hover);
      const contents = page.locator('.monaco-hover:not(.hidden) .hover-contents');
      assert.equal(await contents.locator('img, .codicon, h1, table, .katex, del').count(), 0);
      // The title.
      assert.equal(await contents.locator('strong').count(), 1);
      const links = contents.locator('a[data-href], a[href]');
      assert.deepEqual(await links.allTextContents(), ['Interpreting audit logs']);
      if (index === 0) await takePicture(window(), 'hover-hostile');
      await page.keyboard.press('Escape');
      await page.mouse.move(5, 5);
      await contents.first().waitFor({ state: 'hidden' });
    }
    assert.equal(await page.locator('.monaco-editor .detected-link').count(), 0);
  });

  it('keeps hostile text inside bold text and code', async () => {
    await window().openFile('bold.log');
    for (const [index, name] of boldNames.entries()) {
      await window().goToLine(index * 11 + 5);
      await window().runCommand('Show or Focus Hover');
      const sentence = window().page.locator('.monaco-hover p', { hasText: `login of ${name}` });
      assert.equal(await sentence.locator('strong').textContent(), name);
      assert.equal(
        await sentence.locator('code').textContent(),
        `999:HSM Error: ${hostileResponse.text}`,
      );
      assert.equal(await sentence.locator('a').count(), 0);
      await window().page.keyboard.press('Escape');
    }
  });

  it('fits its hover into a narrow window', async () => {
    const { page } = window();
    await page.setViewportSize({ width: 700, height: 900 });
    await window().openFile('device.log');
    const hover = await window().hover('CN_WRAP_KEY');
    assert.match(hover, /export · CN_WRAP_KEY/);
    const box = await page.locator('.monaco-hover:not(.hidden)').first().boundingBox();
    assert.ok(box && box.x >= 0 && box.x + box.width <= 700, 'the hover is cut off');
    await takePicture(window(), 'narrow');
  });
});
