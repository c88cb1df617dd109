import * as assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { auditLog, auditText, loginOf, someTime } from '../../extension/auditTexts';
import { colourOf } from '../colours';
import { ExplorerPage } from '../explorerPage';
import { picture } from '../pictures';
import { editorAction } from '../treeActions';
import { useWindow } from '../useWindow';

const messages = [
  auditText({ response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' } }),
  loginOf('night_batch', { sequence: 1, usecs: someTime + 5_000_000n }),
];
const log = auditLog(...messages);
const events = messages.map((message) => ({ timestamp: 1_773_285_127_140, message }));
const table = `timestamp,message\n${events.map((one) => `${one.timestamp},"${one.message}"\n`).join('')}`;

describe('events in other people’s files', () => {
  const window = useWindow(() => ({
    settings: { 'editor.wordWrap': 'on' },
    files: {
      'page.json': JSON.stringify({ events }, undefined, 4),
      'other.json': '{ "Opcode": "ADD" }',
      'claimed.csv': table,
      'console.csv': table,
      'ticket.md': `# Login fails\n\nWe saw this:\n\n\`\`\`cloudhsm\n${log.trim()}\n\`\`\`\n\nWhy?\n`,
      'claimed.log': log,
      'associated.log': log,
      'chosen.log': log,
      '000000.gz': gzipSync(log),
      'other.gz': gzipSync('Opcode: ADD\n'),
    },
  }));
  const explorer = new ExplorerPage(window);
  const language = (name: string) =>
    window().page.locator('[id="status.editor.mode"]', { hasText: name }).waitFor();
  const decoded = 'Open Log Decoded';

  for (const [file, name, mark] of [
    ['page.json', 'JSON', ' @journey'],
    ['claimed.csv', 'Rival Table', ''],
    ['console.csv', 'Plain Text', ''],
    ['ticket.md', 'Markdown', ''],
  ] as const) {
    it(`have hovers in ${file}, which stays ${name} and opens decoded with a click${mark}`, async () => {
      await window().openFile(file);
      await window().page.getByRole('button', { name: decoded }).waitFor();
      assert.match(await window().hover('CN_LOGIN'), /The login of \w+ failed: wrong password/);
      await picture(window(), `embedded-${file}`);
      await language(name);
      await window().page.keyboard.press('Escape');
      await window().pointAt('night_batch');
      await window().page.mouse.down();
      await window().page.mouse.up();
      await editorAction(window(), decoded);
      await explorer.covered('2 events');
      await explorer.selected('night_batch');
    });
  }

  it('have colours in JSON and Markdown', async () => {
    for (const file of ['page.json', 'ticket.md']) {
      await window().openFile(file);
      const tokens = await window().tokens('CN_LOGIN', 4);
      assert.equal(colourOf(tokens, 'CN_LOGIN'), 'rgb(220, 220, 170)', file);
    }
  });

  it('get the palette entry of a raw log', async () => {
    for (const [file, name, entry] of [
      ['claimed.log', 'CloudHSM Audit Log', decoded],
      ['other.json', 'JSON', 'Open Logs Decoded…'],
      ['page.json', 'JSON', decoded],
    ] as const) {
      await window().openFile(file);
      await language(name);
      const state = entry === decoded ? 'visible' : 'hidden';
      await window().page.getByRole('button', { name: decoded }).waitFor({ state });
      const offered = await window().offeredCommands('CloudHSM: Open Log');
      assert.ok(offered.includes('CloudHSM: Open Logs Decoded…'), file);
      assert.equal(offered.includes(`CloudHSM: ${decoded}`), entry === decoded, file);
    }
  });

  it('keep the language that the user chose, after a reload too', async () => {
    await window().openFile('chosen.log');
    await language('CloudHSM Audit Log');
    await window().page.locator('[id="status.editor.mode"]').click();
    await window().pick('Rival Log');
    await language('Rival Log');
    await window().reload();
    // Detection has run once the button is there.
    await window().page.getByRole('button', { name: decoded }).waitFor();
    await language('Rival Log');
  });
});
