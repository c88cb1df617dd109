import * as assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { readRules } from '../../../src/cluster/findings/rules/readRules';
import { bundledRules } from '../../../src/cluster/findings/rules/rule';
import type { ExceptionOffer } from '../../../src/cluster/findings/widerExceptions';
import { problemCode } from '../../../src/vscode/problems/problemSource';
import { clusterStory } from '../../fixtures/cluster/clusterStory';
import { userList } from '../../fixtures/listings';
import { avoidMidnight } from '../../host/avoidMidnight';
import { acceptQuestions, stubPrompt, restorePrompts } from '../answers';
import {
  activeEditor,
  closeEditors,
  writeWorkspaceFile,
  waitForLanguageFeatures,
  resetSettings,
  setSetting,
  until,
} from '../openDocuments';

const { executeCommand } = vscode.commands;

function findingOf(uri: vscode.Uri, rule: string): vscode.Diagnostic | undefined {
  return vscode.languages
    .getDiagnostics(uri)
    .find((one) => one.source === 'CloudHSM audit' && problemCode(one) === rule);
}

function dayAfter(days: number): string {
  return new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
}

describe('the audit of open logs', () => {
  const attack = 'login-after-failures';
  let sources: vscode.Uri[];
  let first: vscode.Uri;

  before(async () => {
    await waitForLanguageFeatures();
    sources = await Promise.all(
      clusterStory().hsms.map(({ name, events }) =>
        writeWorkspaceFile(
          `findings/${name}.hsmaudit`,
          events.map(({ text }) => `${text}\n\n`).join(''),
        ),
      ),
    );
    first = sources[0]!;
  });
  beforeEach(async () => {
    await vscode.window.showTextDocument(first, { preview: false });
    await until('the attack is found', () => findingOf(first, attack) !== undefined);
  });
  // The dates of an exception count from today.
  beforeEach(() => avoidMidnight());
  afterEach(async () => {
    restorePrompts();
    await resetSettings();
    await closeEditors();
  });

  async function incidentHover(): Promise<string> {
    const { start } = findingOf(first, attack)!.range;
    const hovers = await executeCommand<vscode.Hover[]>(
      'vscode.executeHoverProvider',
      first,
      start,
    );
    const texts = hovers.flatMap(({ contents }) => contents as vscode.MarkdownString[]);
    return texts.find(({ value }) => value.includes('Incident'))?.value.replaceAll('\\', '') ?? '';
  }

  it('shows a finding at its event, with its evidence', () => {
    const { message, range, relatedInformation } = findingOf(first, attack)!;
    assert.match(message, /^admin was refused 5 times [^.]* and logged in [^.]*\.$/);
    const event = activeEditor().document.getText(range.with({ end: range.end.translate(9) }));
    assert.match(event, /CN_LOGIN[^]*SUCCESS[^]*admin/);
    assert.equal(relatedInformation?.length, 2);
  });

  it('says in one row what the audit lacked, for as long as it lists a finding', async () => {
    const remarks = (): readonly string[] =>
      vscode.languages
        .getDiagnostics(first)
        .filter(({ source, code }) => source === 'CloudHSM audit' && code === undefined)
        .map(({ message }) => message);
    assert.equal(remarks().length, 1);
    assert.match(
      remarks().join(),
      /may be incomplete[^]*\n.*Learning what is routine needs 7 days/,
    );
    await setSetting('cloudhsm.check.rules', { '*': 'hint' });
    await until('the row is gone', () => remarks().length === 0);
    await setSetting('cloudhsm.check.rules', { '*': 'off', [attack]: 'error' });
    await until('the row is back', () => remarks().length === 1);
  });

  it('names the incident, its level and its id in the hover', async () => {
    assert.match(
      await incidentHover(),
      /^\*\*Incident \d+\*\* \(high\): admin .* after 5 refusals · ID `\d{8}-\d{6}-\w+`$/,
    );
  });

  it('compares HSMs while their logs are explored together', async () => {
    const isFound = (): boolean => findingOf(first, 'user-on-some-hsms') !== undefined;
    await Promise.all(sources.map((source) => vscode.workspace.openTextDocument(source)));
    assert.ok(!isFound());
    await executeCommand('cloudhsm.explore', first, sources);
    await until('a user is found on some HSMs only', isFound);
    await executeCommand('workbench.action.closeActiveEditor');
    await until('that finding is gone', () => !isFound());
  });

  it('uses the user list of an explorer that shows the log, while that is open', async () => {
    const isFound = (): boolean => sources.some((one) => findingOf(one, 'user-locked'));
    const users = await writeWorkspaceFile(
      'findings-elsewhere/users.json',
      userList({ username: 'signing_app', locked: 'true' }),
    );
    await Promise.all(sources.map((source) => vscode.workspace.openTextDocument(source)));
    await executeCommand('cloudhsm.explore', first, [...sources, users]);
    await until('the locked user is found', isFound);
    await executeCommand('workbench.action.closeActiveEditor');
    await until('that finding is gone', () => !isFound());
  });

  it('writes an exception that applies to Problems, the report and evidence', async () => {
    const rules = await writeWorkspaceFile('findings/rules/team.json', '{ "levels": {} }');
    await setSetting('cloudhsm.rulesFile', 'findings/rules/team.json');
    const fixes = await executeCommand<vscode.CodeAction[]>(
      'vscode.executeCodeActionProvider',
      first,
      findingOf(first, attack)?.range,
    );
    const fix = fixes.find(({ title }) => title.includes(`exception to “${attack}”`))?.command;
    const choices = ['Give a reason…', 'For a year'];
    stubPrompt('showWarningMessage', () => 'Silence');
    stubPrompt('showQuickPick', async (items: Promise<readonly vscode.QuickPickItem[]>) => {
      const wanted = choices.shift();
      return (await items).find(({ label }) => label === wanted);
    });
    stubPrompt('showInputBox', () => 'A planned drill');
    await executeCommand(fix?.command ?? '', fix?.arguments?.[0]);
    assert.deepEqual(JSON.parse(await readFile(rules.fsPath, 'utf8')), {
      levels: {},
      exceptions: [
        {
          rule: attack,
          where: { user: 'admin', role: 'crypto officer' },
          reason: 'A planned drill',
          since: '2026-03-02',
          until: dayAfter(365),
        },
      ],
    });
    await until('the finding is gone', () => findingOf(first, attack) === undefined);
    assert.ok(findingOf(first, 'shared-account'));

    const folder = vscode.Uri.joinPath(rules, '..');
    stubPrompt('showInformationMessage', () => undefined);
    stubPrompt('showSaveDialog', () => vscode.Uri.joinPath(folder, 'report.html'));
    stubPrompt('showOpenDialog', () => [folder]);
    stubPrompt('showQuickPick', (items: readonly vscode.QuickPickItem[]) =>
      items.find(({ label }) => /^(?:The whole log|Do not verify)/.test(label)),
    );
    await vscode.window.showTextDocument(first);
    await executeCommand('cloudhsm.writeAuditReport');
    acceptQuestions();
    await executeCommand('cloudhsm.exportEvidence');
    const reports = (await readdir(folder.fsPath, { recursive: true })).filter((name) =>
      name.endsWith('.html'),
    );
    assert.equal(reports.length, 2);
    for (const name of reports) {
      assert.match(
        await readFile(path.join(folder.fsPath, name), 'utf8'),
        /A planned drill[^]*team\.json \(SHA-256 /,
      );
    }
  });

  it('offers an exception for one account first, then for tenant_*, and shows the effect of each', async () => {
    const rules = await writeWorkspaceFile('findings/family.json', '{}');
    await setSetting('cloudhsm.rulesFile', rules.fsPath);
    const rule = bundledRules.find(({ id }) => id === 'key-deleted')!;
    const narrow = { rule, where: { by: 'tenant_1' }, sinceUsecs: 0 };
    const family = { label: 'tenant_*', strangers: ['tenant_admin'] };
    const offer: ExceptionOffer = {
      findings: [{ headline: '', narrow, wide: { ...narrow, where: { by: 'tenant_*' }, family } }],
      effectsOf: (_, changed) =>
        Promise.resolve(changed.map(({ exceptions }) => JSON.stringify(exceptions[0]?.where.by))),
    };
    const shown: string[] = [];
    stubPrompt('showQuickPick', async (offered: Promise<readonly vscode.QuickPickItem[]>) => {
      const items = await offered;
      shown.push(
        ...items.map(({ label, description, detail }) => [label, description, detail].join('|')),
      );
      return items[3];
    });
    stubPrompt('showWarningMessage', () => 'Silence');
    await executeCommand('cloudhsm.addException', offer);
    assert.deepEqual(shown, [
      `For 90 days|through ${dayAfter(90)}|"tenant_1"`,
      `For a year|through ${dayAfter(365)}|`,
      `Until the end of today|through ${dayAfter(0)}|`,
      'For 90 days, for all of tenant_*|including tenant_admin, and any that gets such a name later|"tenant_*"',
      'Give a reason…||',
    ]);
    const [exception] = readRules(await readFile(rules.fsPath, 'utf8')).exceptions;
    assert.deepEqual(exception?.where, { by: 'tenant_*' });
    assert.equal(exception.reason, `Marked as normal on ${dayAfter(0)}`);
  });

  /** Adds an exception with one Enter, edits the rules file without saving, and clicks Undo. */
  async function undoAfter(name: string, change: (text: string) => string) {
    const rules = await writeWorkspaceFile(`findings/${name}.json`, '{}');
    await setSetting('cloudhsm.rulesFile', rules.fsPath);
    const narrow = { rule: bundledRules.find(({ id }) => id === attack), where: {}, sinceUsecs: 0 };
    let click!: (button: string) => void;
    stubPrompt('showQuickPick', async (items: Promise<readonly unknown[]>) => (await items)[0]);
    stubPrompt('showInformationMessage', () => new Promise((resolve) => (click = resolve)));
    stubPrompt('showWarningMessage', () => 'Silence');
    await executeCommand('cloudhsm.addException', { findings: [{ headline: '', narrow }] });
    const editor = await vscode.window.showTextDocument(rules);
    const text = editor.document.getText();
    assert.ok(text.includes(`"until": "${dayAfter(90)}"`), text);
    await editor.edit((edit) => edit.replace(new vscode.Range(0, 0, 99, 0), change(text)));
    click('Undo');
    return editor.document;
  }

  const western = '// \x93ok\x94 \x80\r\n';
  for (const [name, head, encoding, expected] of [
    ['a byte order mark', '\xef\xbb\xbf', undefined, '"\xc5\x81"'],
    ['Windows-1252', western, undefined, '"\\u0141"'],
    ['Windows-1252 with unsaved changes', western, 'windows1252', '"\\u0141"'],
    ['characters that the editor has misread', western, 'utf8', 'wrong encoding'],
  ] as const)
    it(`keeps ${name} in the rules file`, async () => {
      const rules = await writeWorkspaceFile(`findings/${name}.json`, '');
      await vscode.workspace.fs.writeFile(rules, Buffer.from(`${head}{}`, 'latin1'));
      await setSetting('cloudhsm.rulesFile', rules.fsPath);
      if (encoding !== undefined) {
        const document = await vscode.workspace.openTextDocument(rules, { encoding });
        const editor = await vscode.window.showTextDocument(document);
        await editor.edit((edit) => edit.insert(new vscode.Position(1, 0), ' '));
      }
      let error = '';
      stubPrompt('showErrorMessage', (message: string) => void (error = message));
      stubPrompt('showQuickPick', async (items: Promise<readonly unknown[]>) => (await items)[0]);
      const rule = bundledRules.find(({ id }) => id === 'key-deleted');
      const narrow = { rule, where: { by: 'Ł' }, sinceUsecs: 0 };
      stubPrompt('showWarningMessage', () => 'Silence');
      await executeCommand('cloudhsm.addException', { findings: [{ headline: '', narrow }] });
      await executeCommand('workbench.action.files.revert');
      const outcome = (await readFile(rules.fsPath, 'latin1')) + error;
      assert.ok(outcome.startsWith(head) && outcome.includes(expected), outcome);
    });

  it('undoes an exception, and keeps what was typed since', async () => {
    const document = await undoAfter('undone', (text) => `// ours\n${text}`);
    await until('it is saved', () => !document.isDirty);
    assert.equal(document.getText(), '// ours\n{\n  "exceptions": []\n}');
  });

  it('refuses to undo an exception that has since been edited', async () => {
    let error = '';
    stubPrompt('showErrorMessage', (message: string) => void (error = message));
    const document = await undoAfter('edited', (text) => text.replace('Marked', 'Agreed'));
    await until('it refuses', () => error.includes('nothing was undone'));
    assert.match(document.getText(), /Agreed/);
    await document.save();
  });

  it('offers the open incidents of a report for review', async () => {
    const rules = await writeWorkspaceFile('findings/after/rules.json', '{}');
    await setSetting('cloudhsm.rulesFile', rules.fsPath);
    stubPrompt('showSaveDialog', () => vscode.Uri.joinPath(rules, '..', 'report.html'));
    stubPrompt('showInformationMessage', () => 'Review Incidents…');
    stubPrompt('showQuickPick', (items: readonly vscode.QuickPickItem[]) =>
      items.find(({ label }) => /^(?:The whole log|Do not verify|admin created)/.test(label)),
    );
    // The first attempt is cancelled, and the incident is offered again.
    const typed = [undefined, 'A planned drill', 'Security'];
    stubPrompt('showInputBox', () => typed.shift());
    await executeCommand('cloudhsm.writeAuditReport');
    await until('the finding is gone', () => findingOf(first, attack) === undefined);
    assert.match(await readFile(rules.fsPath, 'utf8'), /"reviews"[^]*A planned drill/);
  });

  it('writes a review, which closes every finding of the incident', async () => {
    const rules = await writeWorkspaceFile('findings/reviews.json', '{}');
    await setSetting('cloudhsm.rulesFile', rules.fsPath);
    const { range } = findingOf(first, attack)!;
    const id = /ID `(.*)`$/.exec(await incidentHover())?.[1] ?? '';
    const fixes = await executeCommand<vscode.CodeAction[]>(
      'vscode.executeCodeActionProvider',
      first,
      range,
    );
    const fix = fixes.find(({ title }) =>
      title.startsWith(`Mark incident ${id} as reviewed (high: admin `),
    )?.command;
    stubPrompt('showInputBox', () => 'A planned drill');
    await executeCommand(fix?.command ?? '', fix?.arguments?.[0]);
    assert.match(
      await readFile(rules.fsPath, 'utf8'),
      new RegExp(`"reviews"[^]*${id}[^]*A planned drill[^]*"by"[^]*"date": "\\d{4}-`),
    );
    assert.ok(
      vscode.window.visibleTextEditors.every(({ document }) => document.uri.path !== rules.path),
    );
    await until('the incident is gone', () =>
      vscode.languages.getDiagnostics(first).every((one) => !one.range.isEqual(range)),
    );
  });

  it('leaves out the findings of a rule that the settings turn off', async () => {
    await setSetting('cloudhsm.check.rules', { [attack]: 'off' });
    await until('the finding is gone', () => findingOf(first, attack) === undefined);
    assert.ok(findingOf(first, 'shared-account'));
  });

  it('marks the line of a mistake in the rules file', async () => {
    const rules = await writeWorkspaceFile(
      'findings/wrong.json',
      `{\n"levels": { "${attack}": "of" } }`,
    );
    await setSetting('cloudhsm.rulesFile', rules.fsPath);
    await until('the mistake is shown', () =>
      vscode.languages
        .getDiagnostics(rules)
        .some(({ message, range }) => range.start.line === 1 && message.includes('must be one of')),
    );
  });

  it('shows the cluster’s state at a time, in the explorer or as text, and diffs two times', async () => {
    stubPrompt('showInputBox', () => '2026-03-02 08:05');
    await executeCommand('cloudhsm.showClusterAt');
    await until('the explorer opens', () => {
      const { activeTab } = vscode.window.tabGroups.activeTabGroup;
      return activeTab?.input instanceof vscode.TabInputCustom;
    });

    await closeEditors();
    await setSetting('workbench.editorAssociations', { 'cloudhsm:/**': 'default' });
    await vscode.window.showTextDocument(first);
    await executeCommand('cloudhsm.showClusterAt');
    assert.match(activeEditor().document.getText(), /^At 2026-03-02 08:05:00 UTC\n[^]*Users \(2\)/);

    await vscode.window.showTextDocument(first);
    await executeCommand('cloudhsm.copyShapes');
    assert.match(
      await vscode.env.clipboard.readText(),
      /^known-opcodes: holds[^]* User Name: <text>$/m,
    );
    stubPrompt('showInputBox', () => '08:05 to 09:00');
    await executeCommand('cloudhsm.compareTwoTimes');
    const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
    assert.ok(input instanceof vscode.TabInputTextDiff);
    const before = (await vscode.workspace.openTextDocument(input.original)).getText();
    const after = (await vscode.workspace.openTextDocument(input.modified)).getText();
    assert.ok(after.includes(/^ {2}app_user.*/m.exec(before)![0]));
    assert.deepEqual(
      [before, after].map((text) => text.includes('security_officer')),
      [false, true],
    );
    await closeEditors();
    await until('the texts are deleted', () => !existsSync(input.original.fsPath));
  });
});
