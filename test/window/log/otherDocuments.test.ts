import * as assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { auditLog, auditText, loginOf, someTimeUsecs } from '../../extension/auditTexts';
import { subscriptionRecord } from '../../fixtures/containers/recordForms';
import { themeSetting } from '../../host/themeSetting';
import { until } from '../../host/until';
import { colourOf } from '../colours';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { editorAction } from '../treeActions';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const messages = [
  auditText({ response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' } }),
  loginOf('night_batch', { sequence: 1, usecs: someTimeUsecs + 5_000_000n }),
];
const log = auditLog(...messages);
const events = messages.map((message) => ({ timestamp: 1_773_285_127_140, message }));
const table = `timestamp,message\n${events.map((one) => `${one.timestamp},"${one.message}"\n`).join('')}`;
const stored = events.map((one) => ({ ...one, stream: 'hsm-abcdefghij2' }));
const packed = gzipSync(subscriptionRecord(stored)).toString('base64');

describe('events in files of other formats', () => {
  const window = useWindow(() => ({
    settings: { 'editor.wordWrap': 'on' },
    files: {
      'page.json': JSON.stringify({ events }, undefined, 4),
      'other.json': '{ "Opcode": "ADD" }',
      'claimed.csv': table,
      'console.csv': table,
      'ticket.md': `# Login fails\n\nWe saw this:\n\n\`\`\`cloudhsm\n${log.trim()}\n\`\`\`\n\nWhy?\n`,
      'fence.md': `# Login fails\n\nAfter a CN_WRAP_KEY, we saw this:\n\n~~~\n${log}~~~\n`,
      'syslog.log': log.replace(/^(?=.)/gm, 'Mar 12 04:12:08 fwd app: '),
      'late.md': `${'A line of the ticket.\n'.repeat(1000)}${log}`,
      'lambda.json': JSON.stringify({ awslogs: { data: packed } }),
      'record.b64': packed,
      'claimed.log': log,
      'associated.log': log,
      'chosen.log': log,
      '000000.gz': gzipSync(log),
      'other.gz': gzipSync('Opcode: ADD\n'),
    },
  }));
  const explorer = new ExplorerPage(window);
  const waitForLanguage = (name: string) =>
    window().page.locator('[id="status.editor.mode"]', { hasText: name }).waitFor();
  const decodeCommand = 'Open Log Decoded';

  for (const [file, name] of [
    ['page.json', 'JSON'],
    ['claimed.csv', 'Rival Table'],
    ['console.csv', 'Plain Text'],
    ['ticket.md', 'Markdown'],
  ] as const) {
    it(`have hovers in ${file}, which stays ${name} and opens decoded with a click`, async () => {
      await window().openFile(file);
      await window().page.getByRole('button', { name: decodeCommand }).waitFor();
      assert.match(await window().hover('CN_LOGIN'), /The login of \w+ failed: wrong password/);
      await takePicture(window(), `embedded-${file}`);
      await waitForLanguage(name);
      await window().page.keyboard.press('Escape');
      await window().pointAt('night_batch');
      await window().page.mouse.down();
      await window().page.mouse.up();
      await editorAction(window(), decodeCommand);
      await explorer.waitForCoverage('2 events');
      await explorer.waitForSelection('night_batch');
    });
  }

  const colourOfWord = async (word: string) => colourOf(await window().tokens(word, 1), word);
  const untilColoured = (word: string, colour: string) =>
    until(`${word} has the colour ${colour}`, async () => (await colourOfWord(word)) === colour);

  for (const [theme, opcode, failure] of [
    ['Dark Modern', 'rgb(220, 220, 170)', 'rgb(244, 71, 71)'],
    ['Light Modern', 'rgb(121, 94, 38)', 'rgb(205, 49, 49)'],
    ['Dark High Contrast', 'rgb(220, 220, 170)', 'rgb(244, 71, 71)'],
  ] as const) {
    it(`have the colours of a raw log in ${theme}, unlike an opcode outside an event`, async () => {
      await changeSettings(window(), {
        'editor.wordWrap': 'on',
        'workbench.colorTheme': themeSetting(theme),
      });
      for (const file of [
        'claimed.log',
        'ticket.md',
        'page.json',
        'claimed.csv',
        'syslog.log',
        'fence.md',
      ]) {
        await window().openFile(file);
        await untilColoured('CN_LOGIN', opcode);
        await untilColoured('RET_USER', failure);
        await takePicture(window(), `colours-${file}-${theme.toLowerCase().replaceAll(' ', '-')}`);
      }
      assert.notEqual(await colourOfWord('CN_WRAP_KEY'), opcode);
      assert.match(await window().hover('CN_WRAP_KEY'), /export/i);
      await takePicture(window(), `name-${theme.toLowerCase().replaceAll(' ', '-')}`);
    });
  }

  it('get decorations when they scroll into view, unless a grammar colours them or detection is off', async () => {
    const blue = 'rgb(0, 0, 255)';
    const colours = { 'workbench.colorCustomizations': { 'cloudhsm.opcodeForeground': '#00f' } };
    await changeSettings(window(), colours);
    for (const file of ['ticket.md', 'claimed.log']) {
      await window().openFile(file);
      await window().hover('CN_LOGIN');
      assert.notEqual(await colourOfWord('CN_LOGIN'), blue);
    }
    await window().openFile('late.md');
    await window().goToLine(1005);
    await untilColoured('CN_LOGIN', blue);
    await changeSettings(window(), { ...colours, 'cloudhsm.detectLogFiles': false });
    await until('the colour is gone', async () => (await colourOfWord('CN_LOGIN')) !== blue);
  });

  for (const file of ['lambda.json', 'record.b64']) {
    it(`open decoded with a click although they are packed, in ${file}`, async () => {
      await window().openFile(file);
      await editorAction(window(), decodeCommand);
      await explorer.waitForCoverage('2 events');
    });
  }

  it('get Open Log Decoded in the palette, unlike an unrelated file', async () => {
    for (const [file, name, entry] of [
      ['claimed.log', 'CloudHSM Audit Log', decodeCommand],
      ['other.json', 'JSON', 'Choose Logs to Decode…'],
      ['page.json', 'JSON', decodeCommand],
    ] as const) {
      await window().openFile(file);
      await waitForLanguage(name);
      const state = entry === decodeCommand ? 'visible' : 'hidden';
      await window().page.getByRole('button', { name: decodeCommand }).waitFor({ state });
      const offered = await window().offeredCommands('CloudHSM: Log Decode');
      assert.ok(offered.includes('CloudHSM: Choose Logs to Decode…'), file);
      assert.equal(offered.includes(`CloudHSM: ${decodeCommand}`), entry === decodeCommand, file);
    }
    await window().runCommand(`CloudHSM: ${decodeCommand}`);
    await explorer.waitForCoverage('2 events');
  });

  it('trigger an offer to decode a .gz file, unlike an unrelated .gz file', async () => {
    await window().showSideBar('Explorer');
    for (const file of ['other.gz', '000000.gz']) await (await window().treeRow(file)).dblclick();
    await window().notification('000000.gz is a compressed CloudHSM audit log');
    assert.equal((await window().notifications()).length, 1);
    await takePicture(window(), 'embedded-gz');
    await editorAction(window(), decodeCommand);
    await explorer.waitForCoverage('2 events');
  });

  it('are detected as a raw log even if another extension claims the file', async () => {
    for (const file of ['claimed.log', 'associated.log']) {
      await window().openFile(file);
      await waitForLanguage('CloudHSM Audit Log');
      await window().closeAll();
    }
  });

  it('keep the language that the user chose, after a reload too', async () => {
    await window().openFile('chosen.log');
    await waitForLanguage('CloudHSM Audit Log');
    await window().page.locator('[id="status.editor.mode"]').click();
    await window().pick('Rival Log');
    await waitForLanguage('Rival Log');
    await window().reload();
    // Detection has run once the button is there.
    await window().page.getByRole('button', { name: decodeCommand }).waitFor();
    await waitForLanguage('Rival Log');
  });
});
