import * as assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import type { Locator } from 'playwright-core';
import { auditLogText } from '../../bench/fixtures/auditLog';
import {
  auditLog,
  auditText,
  hostileNames,
  loginOf,
  someTimeUsecs,
} from '../../extension/auditTexts';
import { themeSetting, type Theme } from '../../host/themeSetting';
import { plainText } from '../pageText';
import { takePicture } from '../pictures';
import { shortcuts } from '../shortcuts';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';
import { until } from '../../host/until';

const failure = { code: 163, verdict: 'error' as const, text: 'RET_USER_LOGIN_FAILURE' };
const key = { kind: 'keys', secret: 262_152, public: 0 } as const;
const secondUsecs = 1_000_000n;

const log = auditLog(
  auditText(),
  auditText({
    sequence: 1,
    usecs: someTimeUsecs + 2n * secondUsecs,
    opcode: { name: 'CN_GENERATE_KEY', code: 0x17 },
    logType: { name: 'MGMT_KEY_DETAILS_LOG', code: 1 },
    details: key,
  }),
  auditText({ sequence: 2, usecs: someTimeUsecs + 60n * secondUsecs, response: failure }),
  auditText({
    sequence: 9,
    usecs: someTimeUsecs + 3600n * secondUsecs,
    opcode: { name: 'CN_WRAP_KEY', code: 0x1a },
    logType: { name: 'MGMT_KEY_DETAILS_LOG', code: 1 },
    details: key,
  }),
);

/** A small night-shift log for the outline and Problems. */
const shift = auditLog(
  ...(
    [
      [0, 'CN_LOGIN', 0xd, 'payments_app'],
      [1, 'CN_GENERATE_KEY', 0x17, key],
      [2, 'CN_WRAP_KEY', 0x1a, key],
      [3, 'CN_LOGOUT', 0xe, 'payments_app'],
      [4, 'CN_LOGIN', 0xd, 'crypto_officer', failure],
      [5, 'CN_LOGIN', 0xd, 'crypto_officer', failure],
      [6, 'CN_LOGIN', 0xd, 'crypto_officer'],
      [7, 'CN_CREATE_USER', 0x3, 'night_batch'],
      [12, 'CN_DELETE_USER', 0xa1, 'night_batch'],
      [13, 'CN_DESTROY_OBJECT', 0x11, key],
      [14, 'CN_LOGOUT', 0xe, 'crypto_officer'],
    ] as const
  ).map(([sequence, name, code, about, response]) =>
    auditText({
      sequence,
      usecs: someTimeUsecs + BigInt(sequence) * 47n * secondUsecs,
      opcode: { name, code },
      ...(response === undefined ? {} : { response }),
      ...(about === key
        ? { details: key, logType: { name: 'MGMT_KEY_DETAILS_LOG', code: 1 } }
        : {
            details: {
              kind: 'user' as const,
              user: { name: about as string, type: { name: 'CN_CRYPTO_USER', code: 1 } },
            },
          }),
    }),
  ),
);

/** Enough events for the outline to group them. */
const grouped = auditLogText(5000, 7);

/** More lines than VS Code highlights. */
const largeLog = auditLogText(30_000, 7);

const themes: readonly Theme[] = ['Light Modern', 'Dark High Contrast'];

describe('reading an audit log with the tools of the editor', () => {
  const window = useWindow(() => ({
    files: {
      'way.hsmaudit': log,
      'shift.hsmaudit': shift,
      'opcodes.hsmaudit': auditLog(
        ...hostileNames.map((name, sequence) =>
          loginOf(name, { sequence, opcode: { name, code: 0x7777 } }),
        ),
      ),
      'small.hsmaudit': auditLogText(60, 7),
      'grouped.hsmaudit': grouped,
      'large.hsmaudit': largeLog,
    },
  }));

  async function waitForBreadcrumb(name: string): Promise<void> {
    const shown = window().page.locator('.breadcrumbs-control', { hasText: name });
    await shown.first().waitFor();
  }

  it('lists the events in Go to Symbol, and hostile names as text', async () => {
    const { page } = window();
    await window().openFile('way.hsmaudit');
    await waitForBreadcrumb('CN_LOGIN'); // wait for symbols
    await page.keyboard.press(shortcuts.goToSymbol);
    const rows = await window().pickRows();
    assert.ok(
      rows.some((row) => row.includes('03:12:07.140 CN_LOGIN')),
      rows.join('\n'),
    );
    assert.ok(
      rows.some((row) => row.includes('03:13:07.140 CN_LOGIN failed')),
      rows.join('\n'),
    );
    await takePicture(window(), 'symbols');
    await page.keyboard.press('Escape');
    await window().openFile('opcodes.hsmaudit');
    await page.keyboard.press(shortcuts.goToSymbol);
    const hostile = (await window().pickRows()).join('\n');
    assert.ok(hostile.includes('$(alert) $(sync~spin)'), hostile);
    assert.ok(hostile.includes('<img src=x onerror=alert(1)>'), hostile);
    assert.equal(await page.locator('.quick-input-list .codicon-alert').count(), 0);
    await page.keyboard.press('Escape');
  });

  it('shows the event at the cursor in the breadcrumbs', async () => {
    await window().openFile('way.hsmaudit');
    await window().goToLine(14);
    await waitForBreadcrumb('CN_GENERATE_KEY');
    // Sticky scroll appears only after scrolling.
    await window().page.keyboard.press(shortcuts.scrollLineDown);
    await window().page.keyboard.press(shortcuts.scrollLineDown);
    const sticky = window().page.locator('.sticky-widget .sticky-line-content');
    await sticky.filter({ hasText: /Time/ }).first().waitFor();
    await takePicture(window(), 'sticky');
  });

  it('shows only the top event’s time in sticky scroll, in a grouped log', async () => {
    await window().openFile('grouped.hsmaudit');
    const lines = grouped.split('\n');
    const first = lines.findIndex((line, at) => at > lines.length / 2 && line.startsWith('Time'));
    await window().goToLine(first + 1);
    const { page } = window();
    const sticky = page.locator('.sticky-widget .sticky-line-content');
    const time = page.locator('.view-line', { hasText: lines[first] ?? '' });
    await until('the time is scrolled out of sight', async () => {
      if ((await time.count()) === 0) return true;
      await page.keyboard.press(shortcuts.scrollLineDown);
      await page.waitForTimeout(50); // it may be drawn a moment later, and the event has 14 lines
      return false;
    });
    await sticky.first().waitFor();
    assert.deepEqual((await sticky.allTextContents()).map(plainText), [lines[first]]);
  });

  it('lists every event on a key by its opcode in Peek References', async () => {
    const { page } = window();
    await window().openFile('way.hsmaudit');
    const line = log.slice(0, log.indexOf('262152')).split('\n').length;
    await window().goToLine(line);
    await page.keyboard.press('End');
    await page.keyboard.press('Shift+F12');
    const list = page.locator('.reference-zone-widget .ref-tree .monaco-list-row');
    await list.first().waitFor();
    const opcodes = (await list.allTextContents()).map((row) => /CN_\w+/.exec(row)?.[0]);
    assert.deepEqual(opcodes, ['CN_GENERATE_KEY', 'CN_WRAP_KEY']);
    await takePicture(window(), 'references');
    await page.keyboard.press('Escape');
  });

  /** Filters, because the list draws only the rows that fit. */
  async function showProblems(filter: string): Promise<void> {
    const { page } = window();
    await page.keyboard.press(shortcuts.problems);
    await page.locator('.part.panel').getByPlaceholder('Filter').fill(filter);
  }

  it('reports a gap in Problems, with a link and the previous event', async () => {
    const { page } = window();
    await window().openFile('way.hsmaudit');
    await showProblems('way.hsmaudit');
    const panel = page.locator('.markers-panel-container');
    const problem = panel.locator('.monaco-list-row', { hasText: 'sequence-gap' });
    await problem.first().waitFor();
    const problemText = plainText(await problem.first().textContent());
    assert.match(problemText, /CloudHSM/);
    const link = problem.first().locator('a', { hasText: 'sequence-gap' });
    assert.match((await link.getAttribute('href')) ?? '', /^https:\/\/docs\.aws\.amazon\.com\//);
    const before = panel.locator('.monaco-list-row', { hasText: 'Compared with this event' });
    assert.match(plainText(await before.first().textContent()), /03:13:07\.140 CN_LOGIN failed/);
    await takePicture(window(), 'problems');
  });

  it('lists the events in the outline, and a gap in Problems @journey @mac', async () => {
    const { page } = window();
    await window().openFile('shift.hsmaudit');
    await window().goToLine(1);
    await window().runCommand('Explorer: Focus on Outline View');
    // Collapse the file list to make room.
    const files = page.locator('.pane-header[aria-label^="Explorer Section"]');
    await files.click();
    const rows = page.locator('.outline-tree .monaco-list-row');
    await rows.filter({ hasText: 'CN_DELETE_USER' }).first().waitFor();
    const shown = (await rows.allTextContents()).map(plainText).join('\n');
    assert.match(shown, /03:12:07\.140 CN_LOGIN ?payments_app/);
    assert.match(shown, /CN_LOGIN failed ?crypto_officer/);
    await showProblems('are not here');
    const problems = page.locator('.markers-panel-container .monaco-list-row');
    await problems.filter({ hasText: 'are not here' }).first().waitFor();
    await problems.filter({ hasText: 'shift.hsmaudit' }).first().waitFor();
    await takePicture(window(), 'outline');
    await files.click();
  });

  /** Types into a command's input box and waits for the message below it. */
  async function typeIntoPrompt(
    command: string,
    text: string,
    expectedMessage: string,
  ): Promise<Locator> {
    await window().openFile('way.hsmaudit');
    await window().runCommand(command);
    const input = window().page.locator('.quick-input-widget input[type="text"]').first();
    await input.fill(text);
    const message = window().page.locator('.quick-input-message', { hasText: expectedMessage });
    await message.waitFor();
    return input;
  }

  /** Waits until the cursor is at the start of the event. */
  async function waitForCursorAt(text: string): Promise<void> {
    const start = log.split('\n').findIndex((line) => line.includes(text)) + 1;
    await window()
      .page.locator('.active-line-number')
      .filter({ hasText: new RegExp(`^${start}$`) })
      .first()
      .waitFor();
  }

  it('previews the next event for a typed time, and goes to it', async () => {
    await typeIntoPrompt(
      'CloudHSM: Go to Event by Time…',
      '04:00',
      'the next event is at 2026-03-12T04:12:07',
    );
    await takePicture(window(), 'go-to-time');
    await window().page.keyboard.press('Enter');
    await waitForCursorAt('04:12:07');
  });

  it('goes to a sequence number, and reports one that no event has', async () => {
    const input = await typeIntoPrompt(
      'CloudHSM: Go to Event by Sequence Number…',
      '0x77',
      'No event that is shown here has this',
    );
    await input.fill('9');
    await window().page.keyboard.press('Enter');
    await waitForCursorAt('04:12:07');
  });

  it('exports the events as CSV to the chosen file, and reports how many', async () => {
    const { page, folder } = window();
    await window().openFile('way.hsmaudit');
    await window().runCommand('CloudHSM: Export Events…');
    await window().pick('CSV');
    const input = page.locator('.quick-input-widget input[type="text"]').first();
    // The input still shows the format picker until the file dialog opens.
    await page.locator('.quick-input-title', { hasText: 'Export events' }).waitFor();
    await takePicture(window(), 'export');
    const file = path.join(folder ?? '', 'way-events.csv');
    // The dialog selects the proposed name a moment after it opens, which can spoil what is typed.
    while ((await input.inputValue()) !== file) await input.fill(file);
    await page.keyboard.press('Enter');
    assert.match(await window().notification('way-events.csv'), /^4 events are in way-events\.csv/);
    const lines = (await readFile(file, 'utf8')).trimEnd().split('\r\n');
    assert.equal(lines.length, 5, 'a header and four events');
    assert.match(lines[2] ?? '', /CN_GENERATE_KEY/);
  });

  it('goes to the next failure with a shortcut, and counts selected events in the status bar', async () => {
    const { page } = window();
    await window().openFile('way.hsmaudit');
    await window().goToLine(1);
    await page.keyboard.press('Control+Alt+W');
    await waitForCursorAt('RET_USER_LOGIN_FAILURE');
    await page.keyboard.press(shortcuts.selectAll);
    const status = page.locator('.statusbar-item', { hasText: '4 events' });
    await status.waitFor();
    assert.match(plainText(await status.textContent()), /4 events, over 1 h 0 min, 1 failure/);
    assert.match((await status.locator('a').getAttribute('aria-label')) ?? '', /In the selection/);
    await takePicture(window(), 'selection');
  });

  for (const theme of themes) {
    it(`has whole hints after values in ${theme}, and none when they are off`, async () => {
      const colours = { 'workbench.colorTheme': themeSetting(theme) };
      await changeSettings(window(), { ...colours, 'cloudhsm.inlayHints': 'on' });
      await window().openFile('way.hsmaudit');
      await window().goToLine(1);
      for (const hinted of [
        /\(0x17\)\s*Generate symmetric key/,
        /usecs:\d+\s*\+2\.0 s$/,
        /RET_USER_LOGIN_FAILURE\s*The .* the password was wrong$/, // VS Code would otherwise truncate it
      ]) {
        await until(`a line matches ${hinted}`, async () =>
          (await window().lineTexts()).some((line) => hinted.test(line)),
        );
      }
      await takePicture(window(), `hints-${theme.toLowerCase().replaceAll(' ', '-')}`);
      await changeSettings(window(), { ...colours, 'cloudhsm.inlayHints': 'off' });
      await until('the editor shows only the text of the log', async () => {
        const shown = await window().lineTexts();
        return shown.length > 20 && shown.every((line) => log.includes(line));
      });
    });

    it(`has the same colours in a document too large for VS Code to highlight, in ${theme}`, async () => {
      await changeSettings(window(), { 'workbench.colorTheme': themeSetting(theme) });
      const colours = async (file: string): Promise<ReadonlyMap<string, string>> => {
        await window().openFile(file);
        await window().goToLine(1);
        const found = new Map<string, string>();
        for (const text of ['Time', 'Opcode', 'Session Handle', 'Response', 'Log type']) {
          const looks = (await window().tokens(text))
            .filter((token) => !/^[\s:,]*$/.test(token.text))
            .map((token) => `${token.text.trim()} ${token.color}${token.bold ? ' bold' : ''}`)
            .join('|');
          found.set(text, looks);
        }
        return found;
      };
      const small = await colours('small.hsmaudit');
      const large = await colours('large.hsmaudit');
      await takePicture(window(), `large-${theme.toLowerCase().replaceAll(' ', '-')}`);
      assert.deepEqual([...large], [...small]);
    });
  }
});
