import * as path from 'node:path';
import * as assert from 'node:assert/strict';
import { appendFile, readFile, rm, writeFile } from 'node:fs/promises';
import { readRules } from '../../../src/cluster/findings/rules/readRules';
import { loginOf } from '../../extension/auditTexts';
import { keyList, plainKey } from '../../fixtures/listings';
import { oldestVSCode, vscodeUnderTest } from '../../host/vscodeVersions';
import { generateSampleStreams } from '../../../generators/sample/story';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { shortcuts } from '../shortcuts';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

/** The sample logs as exported: one file per HSM. */
function sampleFiles(): Record<string, string> {
  return Object.fromEntries(
    generateSampleStreams(1).map(({ name, events }) => [
      `exported/${name}.log`,
      events.map(({ message }) => `${message}\n\n`).join(''),
    ]),
  );
}

describe('the explorer in the window', () => {
  const window = useWindow(() => ({
    files: { ...sampleFiles(), 'soon.txt': 'Time: soon' },
    size: { width: 1280, height: 800 },
  }));

  const explorer = new ExplorerPage(window);

  const rulesFile = (): string => path.join(window().folder ?? '', 'cloudhsm-rules.json');

  async function answer(prompt: string, text: string): Promise<void> {
    await window().page.getByText(prompt).first().waitFor();
    await window().enter(text);
  }

  async function exploreFolder(): Promise<void> {
    await rowMenu(window(), 'exported', 'Open in CloudHSM Log Explorer');
    await explorer.waitForFindings();
  }

  it('opens from a raw log, shows appended events, and toggles back with one shortcut @mac', async () => {
    const [name = ''] = Object.keys(sampleFiles());
    await window().openFile(name);
    await window().line('Time');
    await window().page.getByText('Open log decoded').click();
    await explorer.row('Logged in').waitFor();
    await takePicture(window(), 'explorer-file');
    await explorer.waitForReplay();
    const count = parseInt(await explorer.page.locator('.coverage strong').innerText());
    await appendFile(
      path.join(window().folder ?? '', name),
      `${loginOf('newcomer', { sequence: count, usecs: 1_776_500_000_000_000n })}\n\n`,
    );
    await explorer.waitForCoverage(`${count + 1} events`);
    await explorer.row('newcomer').locator('.time').click();
    await window().page.keyboard.press(shortcuts.rawOrDecoded);
    await window().line('newcomer');
    await window().page.keyboard.press(shortcuts.rawOrDecoded);
    await explorer.waitForSelection('newcomer');
  });

  it('shows all logs of a folder as one', async () => {
    await exploreFolder();
    await explorer.waitForReplay();
    assert.match(
      await explorer.page.locator('.coverage').innerText(),
      /^\d+ events\s+All 3 HSMs \(1 deleted\)/,
    );
    await explorer.page
      .locator('.banners', { hasText: 'payments_app was refused 68 times, after' })
      .waitFor();
    await takePicture(window(), 'explorer-folder');
    // The banner has room for one incident, and an outage that is still going on comes first.
    await explorer.page.getByRole('button', { name: /^and \d+ more$/ }).click();
    const attention = explorer.findings.getByRole('region', { name: 'Needs attention' });
    assert.match(
      await attention.locator('.headline').first().innerText(),
      /signing_app exported key 262155/,
    );
  });

  it('reviews incidents ticked in any group with one reason, and marks one that has reopened', async () => {
    await exploreFolder();
    const { findings, page } = explorer;
    await page.getByRole('tab', { name: /^Findings/ }).click();
    const boxes = findings.locator('.incident').getByRole('checkbox');
    const review = (count: number) =>
      findings.getByRole('button', { name: `Mark ${count} as reviewed…` });
    await boxes.first().click();
    const count = await boxes.count();
    await boxes.last().click({ modifiers: ['Shift'] });
    await review(count).waitFor();
    for (const all of await findings.getByRole('checkbox', { name: /^Tick all/ }).all())
      await all.uncheck();
    await review(0).or(findings.locator(':checked')).waitFor({ state: 'detached' });
    await boxes.nth(count - 2).press('Space');
    await findings.locator(':indeterminate').waitFor();
    await assertAccessible(page);
    for (const key of ['ArrowDown', 'Shift+Space', 'Enter'])
      await window().page.keyboard.press(key);
    await answer('2 incidents. What did the review find?', 'Change 12');
    await answer('Who reviewed it?', 'Security');
    await findings.getByRole('button', { name: /^Reviewed\s*2 incidents/ }).waitFor();
    assert.equal(await boxes.count(), count - 2);
    const text = await readFile(rulesFile(), 'utf8');
    assert.deepEqual(
      readRules(text).reviews?.map(({ reason }) => reason),
      ['Change 12', 'Change 12'],
    );
    await writeFile(rulesFile(), text.replace(/"findings": \d+/, '"findings": 0'));
    await findings.getByRole('button', { name: /Reopened: /, expanded: false }).waitFor();
    assert.equal(await findings.locator(':checked').count(), 0);
  });

  it('sends typed text to each prompt, even if messages to the page and the extension are delayed', async () => {
    await exploreFolder();
    const { page } = window();
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    await page.evaluate(`{
      const delay = ({ prototype }, name, ms) => {
        const own = prototype[name];
        let waiting = 0;
        prototype[name] = function (...given) {
          waiting++;
          setTimeout(() => {
            own.apply(this, given);
            if (--waiting === 0 && !window.isLate) prototype[name] = own;
          }, ms);
        };
      };
      window.isLate = true;
      delay(WebSocket, 'send', 80);
      delay(MessagePort, 'postMessage', 400);
    }`);
    await explorer.findings.getByRole('button', { name: 'Mark as reviewed…' }).first().click();
    for (const question of ['What did the review find?', 'Who reviewed it?']) {
      await page.locator('.quick-input-widget').getByText(question).waitFor();
      await page.keyboard.type('Security\n', { delay: 80 });
    }
    await explorer.findings.getByRole('button', { name: /^Reviewed\s*1 incident/ }).waitFor();
    assert.match(await readFile(rulesFile(), 'utf8'), /"reason": "Security",\s+"by": "Security"/);
    await page.evaluate('window.isLate = false');
  });

  it('adds an exception for only the ticked findings, shows its effect, opens no file, and undoes it', async () => {
    await exploreFolder();
    const { findings, page } = explorer;
    await page.getByRole('tab', { name: /^Findings/ }).click();
    const stolen = findings.locator('.incident', { hasText: 'signing_app exported key 262155' });
    await stolen.getByRole('button', { name: 'This is normal here…' }).click();
    const silenced = '“A key was exported” for commands by signing_app on key 262155';
    const picker = window().page.locator('.quick-input-widget');
    await window().pick('Choose findings and give a reason…');
    await picker.getByText('4 Selected').waitFor();
    for (const other of ['first time', 'reset the password', 'unusual hour'])
      await picker.locator('.monaco-list-row .label-name', { hasText: other }).click();
    await takePicture(window(), 'findings-normal');
    await picker.getByRole('button', { name: 'OK' }).click();
    await answer('Why is this expected?', 'Escrow');
    await picker.getByText('Closes 0 incidents, silences part of 1 more, and leaves').waitFor();
    await window().pick('For 90 days');
    const dialog = window().page.locator('.monaco-dialog-box', { hasText: silenced });
    const until = /through ([\d-]+)/.exec(await dialog.innerText())?.[1];
    await takePicture(window(), 'findings-normal-confirm');
    await dialog.getByRole('button', { name: 'Silence' }).click();
    await window().notification(`Marked as normal through ${until}`);
    await findings
      .getByRole('region', { name: 'Exceptions' })
      .getByText('Reason: Escrow')
      .waitFor();
    assert.deepEqual(JSON.parse(await readFile(rulesFile(), 'utf8')), {
      exceptions: [
        {
          rule: 'key-exported',
          where: {
            by: 'signing_app',
            key: '262155',
            opcode: 'CN_WRAP_KEY',
            keyKind: 'token',
            wrappingKey: '524400',
          },
          reason: 'Escrow',
          since: '2026-04-16',
          until,
        },
      ],
    });
    assert.equal(await window().page.locator('.tab', { hasText: '.json' }).count(), 0);
    await window().page.getByRole('button', { name: 'Undo' }).click();
    await stolen.waitFor();
    assert.deepEqual(readRules(await readFile(rulesFile(), 'utf8')).exceptions, []);
  });

  it('marks an incident as reviewed, and says if the rules file is broken', async () => {
    await exploreFolder();
    const { findings, page } = explorer;
    const rules = rulesFile();
    const rulesTab = window().page.locator('.tab', { hasText: 'cloudhsm-rules.json' });
    await page.getByRole('tab', { name: /^Findings/ }).click();
    await findings.getByRole('button', { name: /logged in after 7 refusals/ }).click();
    const guessed = findings.locator('.incident', { hasText: 'logged in after 7 refusals' });
    await guessed.getByRole('button', { name: 'Mark as reviewed…' }).click();
    await window()
      .page.getByText(/logged in after 7 refusals.* What did the review find/)
      .first()
      .waitFor();
    await takePicture(window(), 'findings-review');
    await window().enter('Ticket 4711');
    await window().page.getByText('Who reviewed it?').first().waitFor();
    await window().enter('Security');
    await findings.getByRole('button', { name: /^Reviewed\s*1 incident/ }).click();
    await findings.locator('.reviewed dd', { hasText: /Ticket 4711 \(Security, 20/ }).waitFor();
    assert.match(await readFile(rules, 'utf8'), /"incident": "20260312-031207-\w+"/);
    await takePicture(window(), 'findings-reviewed');
    assert.equal(await rulesTab.count(), 0);
    await guessed.getByRole('button', { name: 'Reopen…' }).click();
    await window()
      .page.locator('.monaco-dialog-box')
      .getByRole('button', { name: 'Reopen' })
      .click();
    await guessed.getByRole('button', { name: 'Mark as reviewed…' }).waitFor();
    await writeFile(rules, '{\n  "rules": 5\n}\n');
    await findings.getByText(/Only the built-in rules apply.* Correct line 2/).waitFor();
    await takePicture(window(), 'findings-broken-rules');
    await findings.getByRole('button', { name: 'Open the rules file' }).click();
    await window().waitForEditor('cloudhsm-rules.json');
    await rulesTab.click({ button: 'middle' });
    await rm(rules);
    // The page was unloaded while the file covered it.
    await guessed.getByText('19 minutes after the last of these refusals').waitFor();
    await findings.getByText('Only the built-in rules apply').waitFor({ state: 'detached' });
  });

  it('copies a link to an incident, which opens it in the open folder of that name', async () => {
    await exploreFolder();
    const { findings, page } = explorer;
    await page.getByRole('tab', { name: /^Findings/ }).click();
    const guessed = findings.locator('.incident', { hasText: 'logged in after 7 refusals' });
    await findings.getByRole('button', { name: /logged in after 7 refusals/ }).click();
    await guessed.getByRole('button', { name: 'Copy link' }).click();
    const link = await explorer.waitForCopiedLink();
    assert.match(link, /\?files=exported&search=incident:[\w-]+$/);
    await explorer.openLink(link);
    await guessed.and(page.locator('.isChosen')).waitFor();
  });

  it("returns from an event's text to the folder and its search", async () => {
    await exploreFolder();
    await explorer.find('key:262155');
    await explorer.row('Exported').locator('.time').click();
    await window().page.keyboard.press(shortcuts.rawOrDecoded);
    await window().line('CN_WRAP_KEY');
    await window().page.keyboard.press(shortcuts.rawOrDecoded);
    await explorer.waitForSelection('Exported');
    await explorer.waitForCoverage('All 3 HSMs');
    assert.equal(await explorer.search.inputValue(), 'key:262155');
  });

  it('adds a list of 16,666 keys, scrolls and searches it, and removes it again', async () => {
    await exploreFolder();
    const { page } = explorer;
    const list = path.join(window().folder ?? '', 'keys.json');
    const keys = Array.from({ length: 16_666 }, (_, at) => plainKey(262_153 + at, `dek-${at}`));
    await writeFile(list, keyList(keys));
    await page.getByRole('tab', { name: /^Keys/ }).click();
    await page.getByRole('button', { name: 'Add a key list…' }).click();
    const offered = window().page.locator('.quick-input-list .monaco-list-row');
    await offered.first().waitFor();
    await window()
      .page.locator('.quick-input-box input')
      .fill(`${path.dirname(list)}/`);
    await offered.filter({ hasText: 'keys.json' }).click();
    // The newest VS Code only ticks the file, so that several can be chosen.
    if (vscodeUnderTest() !== oldestVSCode)
      await window().page.getByRole('button', { name: 'Add', exact: true }).click();
    await page.getByText('Its time is assumed to be the end of the log').waitFor();
    await page.getByRole('grid', { name: 'Keys' }).press('End');
    await explorer.entry('dek-16665').waitFor();
    assert.ok((await page.locator('.entry').count()) < 60, 'only the visible rows are drawn');
    await takePicture(window(), 'keys-many');
    await explorer.search.fill('key:dek-1234');
    await explorer.entry('dek-1234 263387').waitFor();
    await explorer.search.fill('');
    await explorer.search.press('Enter');
    await page.getByRole('button', { name: 'keys.json' }).click();
    await window().enter('Remove');
    await page.getByText('The log has no labels').waitFor();
    await rm(list);
  });

  it('adds the columns that the settings choose', async () => {
    await exploreFolder();
    await changeSettings(window(), { 'cloudhsm.decoded.columns': ['time', 'sequence'] });
    await explorer.page.getByRole('columnheader', { name: 'Sequence' }).waitFor();
    await explorer.row(/0x[0-9a-f]+$/).waitFor();
    await takePicture(window(), 'explorer-columns');
  });

  it('reports an unreadable event in a file that only begins like a log', async () => {
    await rowMenu(window(), 'soon.txt', 'Open in CloudHSM Log Explorer');
    await explorer.row('Event without an opcode').waitFor();
    await explorer.waitForCoverage('could not be understood');
    await takePicture(window(), 'explorer-soon');
  });
});
