import * as assert from 'node:assert/strict';
import { auditLog, auditText, loginOf } from '../../extension/auditTexts';
import { themeSetting } from '../../host/themeSetting';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { shortcuts } from '../shortcuts';
import { editorAction } from '../treeActions';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const stackTrace = [
  'com.amazonaws.cloudhsm.jce.jni.exception.InternalException: The HSM could not queue the request for processing.',
  '\tat org.example.Receipts.sign(Receipts.java:40)',
].join('\n');
const records = [
  { level: 'info', msg: 'started' },
  { level: 'error', msg: 'cannot log in', error: 'pkcs11: 0xA0: CKR_PIN_INCORRECT' },
  { level: 'info', msg: 'order accepted' },
  { level: 'error', msg: 'cannot sign receipt', stack_trace: stackTrace },
  { level: 'info', msg: 'request served' },
].map((record, at) => ({ time: `2026-03-12T03:12:0${at}.000Z`, ...record }));
const jsonLines = records.map((record) => `${JSON.stringify(record)}\n`).join('');
const user = { username: 'admin', role: 'admin', locked: 'false', 'cluster-coverage': 'full' };
const decodeCommand = 'Open Log Decoded';

describe('the failures of a client that logs JSON', () => {
  const window = useWindow(() => ({
    size: { width: 1280, height: 800 },
    files: {
      'app.jsonl': jsonLines,
      'lines.json': jsonLines,
      'array.json': JSON.stringify(records, undefined, 2),
      'app.log': jsonLines,
      'untimed.json': JSON.stringify({ LogLevel: 'Error', Message: records[1]?.error }),
      'stack.json': JSON.stringify({ service: 'cloudhsm', level: 'error', msg: 'HSM is slow' }),
      'users.json': JSON.stringify({ error_code: 0, data: { users: [user] } }, undefined, 2),
      'last.jsonl': jsonLines.split('\n', 2).join('\n'),
      'events.json': JSON.stringify({ events: [{ timestamp: 1, message: loginOf('alice') }] }),
    },
  }));
  const explorer = new ExplorerPage(window);
  const button = () => window().page.getByRole('button', { name: decodeCommand });
  const waitForStatus = (hasText: string) =>
    window().page.locator('.statusbar', { hasText }).waitFor();
  const waitForAlert = (hasText: RegExp) =>
    window().page.locator('.monaco-alert', { hasText }).waitFor({ state: 'attached' });

  async function open(file: string): Promise<void> {
    await window().openFile(file);
    await button().waitFor();
  }

  for (const [file, language] of [
    ['app.jsonl', 'JSON Lines'],
    ['lines.json', 'JSON'],
    ['array.json', 'JSON'],
    ['untimed.json', 'JSON'],
  ] as const) {
    it(`open with the button of ${file}, which stays ${language}`, async () => {
      await open(file);
      const mode = window().page.locator('[id="status.editor.mode"]');
      assert.equal((await mode.innerText()).trim(), language);
      await takePicture(window(), `client-button-${file}`);
      await editorAction(window(), decodeCommand);
      await explorer.row('CKR_PIN_INCORRECT').waitFor();
    });
  }

  it('open with the key at the cursor’s line, and from the palette', async () => {
    await open('app.jsonl');
    await window().goToLine(2);
    await window().page.keyboard.press(shortcuts.rawOrDecoded);
    await explorer.waitForSelection('CKR_PIN_INCORRECT');
    await window().closeAll();
    await open('array.json');
    await window().runCommand(`CloudHSM: ${decodeCommand}`);
    await explorer.row('CKR_PIN_INCORRECT').waitFor();
  });

  it('open in the explorer even if text is the default', async () => {
    await changeSettings(window(), {
      'workbench.editorAssociations': { 'cloudhsm:/**': 'default' },
    });
    await open('app.jsonl');
    await editorAction(window(), decodeCommand);
    await explorer.row('CKR_PIN_INCORRECT').waitFor();
  });

  it('are not offered as text, and other JSON or a list of users gets no button', async () => {
    for (const file of ['stack.json', 'users.json']) await window().openFile(file);
    for (const file of ['events.json', 'app.jsonl']) {
      await open(file);
      const offered = await window().offeredCommands('CloudHSM: Show');
      assert.equal(offered.includes('CloudHSM: Show as Text'), file === 'events.json', file);
    }
    for (const file of ['stack.json', 'users.json']) {
      await open('app.jsonl');
      await window().openFile(file);
      await button().waitFor({ state: 'hidden' });
    }
  });

  it('are reached in the first row, if the user has selected none', async () => {
    await changeSettings(window(), { 'editor.accessibilitySupport': 'on' });
    await open('last.jsonl');
    await editorAction(window(), decodeCommand);
    await explorer.row('CKR_PIN_INCORRECT').waitFor();
    await window().runCommand('CloudHSM: Go to Next Failure');
    await waitForAlert(/Failure 1 of 1: /);
  });

  it('are reached with the keys in the explorer, and announced', async () => {
    await changeSettings(window(), { 'editor.accessibilitySupport': 'on' });
    await open('app.jsonl');
    await editorAction(window(), decodeCommand);
    await explorer.row('request served').locator('.time').click();
    const { keyboard } = window().page;
    await keyboard.press('Control+Alt+W');
    await explorer.waitForSelection('could not queue');
    await waitForAlert(/Failure 1 of 2: .*03:12:03, app\.jsonl, .*could not queue/);
    await keyboard.press('Control+Alt+W');
    await explorer.waitForSelection('CKR_PIN_INCORRECT');
    await keyboard.press('Control+Alt+W');
    await waitForStatus('No failure below.');
    await takePicture(window(), 'client-next-failure');
    await changeSettings(window(), { 'workbench.colorTheme': themeSetting('Light Modern') });
    await window().runCommand('CloudHSM: Go to Previous Failure');
    await explorer.waitForSelection('could not queue');
    await window().runCommand('CloudHSM: Go to Previous Failure');
    await waitForStatus('No failure above.');
    await takePicture(window(), 'client-previous-failure');
  });

  it('have a hover that does not link to its own line', async () => {
    await open('app.log');
    await window().page.locator('.squiggly-error, .squiggly-warning').first().waitFor();
    const text = await window().hover('cannot sign receipt');
    await takePicture(window(), 'client-json-hover');
    assert.match(text, /What to do/);
    assert.doesNotMatch(text, /The cause is on/);
  });
});

describe('the note at the end of the explorer’s list', () => {
  const wrap = auditText({
    sequence: 1,
    opcode: { name: 'CN_WRAP_KEY', code: 0x1a },
    details: { kind: 'keys', secret: 7, public: 0 },
  });
  const window = useWindow(() => ({ files: { 'hsm.log': auditLog(loginOf('alice'), wrap) } }));
  const explorer = new ExplorerPage(window);

  it('says below or above, because the list may be newest first', async () => {
    await window().openFile('hsm.log');
    await editorAction(window(), decodeCommand);
    for (const [row, command, hasText] of [
      [/export/i, 'Next Event on This Key', 'No event below on this key.'],
      [/export/i, 'Previous Event on This Key', 'No event above on this key.'],
      [/logged in/i, 'Next Event of This User', 'No event below names this user.'],
      [/export/i, 'Previous Event of This User', 'No event above names this user.'],
      [/logged in/i, 'Next Event of This Session (Inferred)', 'No event below in this session'],
      [/export/i, 'Previous Event of This Session (Inferred)', 'No event above in this session'],
    ] as const) {
      await explorer.row(row).locator('.time').click();
      await explorer.waitForSelection(row);
      await window().runCommand(`CloudHSM: Go to ${command}`);
      await window().page.locator('.statusbar', { hasText }).waitFor();
    }
  });
});
