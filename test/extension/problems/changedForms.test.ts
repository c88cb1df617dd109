import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { grepMatch } from '../../fixtures/containers/changedForms';
import { auditLog, loginOf, someTimeUsecs } from '../auditTexts';
import { closeEditors, until, waitForLanguageFeatures, writeAndOpen } from '../openDocuments';

const response = { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' } as const;
const loginsOf = (...names: readonly string[]): readonly string[] =>
  names.map((name, sequence) =>
    loginOf(name, { sequence, usecs: someTimeUsecs + BigInt(sequence), response }),
  );
const log = auditLog(...loginsOf('alice', 'bob', 'carol'));

/** Opens a text, and returns what Problems, the outline and the count above it say. */
async function readViews(name: string, text: string) {
  const { uri } = await writeAndOpen(`forms/${name}.log`, text);
  const problems = () =>
    vscode.languages.getDiagnostics(uri).filter(({ source }) => source === 'CloudHSM');
  await until('it has a problem', () => problems().length > 0);
  const { executeCommand } = vscode.commands;
  const symbols = await executeCommand<unknown[] | undefined>(
    'vscode.executeDocumentSymbolProvider',
    uri,
  );
  const lenses = await executeCommand<vscode.CodeLens[]>('vscode.executeCodeLensProvider', uri);
  return {
    problems: problems(),
    outlined: symbols?.length ?? 0,
    counts: lenses.map(({ command }) => command?.title ?? '').filter((title) => /^\d/.test(title)),
  };
}

describe('a log that a tool has changed', () => {
  before(waitForLanguageFeatures);
  afterEach(closeEditors);

  for (const [tool, text, reason] of [
    ['grep', log.replaceAll('RET_USER', grepMatch('$&')), 'it has the colour codes of a terminal'],
    [
      'grep far down',
      auditLog(
        ...loginsOf(...Array<string>(300).fill('alice')),
        log.replace('CN_LOGIN', grepMatch('$&')),
      ),
      'it has the colour codes of a terminal',
    ],
    ['fold', log.replace(/ (?=usecs:|RET_)/g, ' \n'), 'its long lines are wrapped'],
    ['tac', log.split('\n').toReversed().join('\n'), 'its lines are in reverse order'],
    ['cat', log.replaceAll('\n', '^M\n'), 'its lines have a mark at the end'],
    ['aws', log.replace(/^User Type.*/gm, '$&\t1772441836082'), 'its events have other columns'],
    ['mail', log.replace(/^(?=.)/gm, '> '), 'its lines have a prefix'],
  ] as const) {
    it(`has only a note with the reason, and no outline or count, after ${tool}`, async () => {
      const { problems, outlined, counts } = await readViews(tool, text);
      assert.equal(problems.length, 1);
      assert.equal(problems[0]?.severity, vscode.DiagnosticSeverity.Information);
      assert.match(problems[0].message, new RegExp(`not checked in this form: ${reason}`));
      assert.deepEqual({ outlined, counts }, { outlined: 0, counts: [] });
    });
  }

  const [first = '', second = '', third = ''] = loginsOf(grepMatch('mallory'), 'bob', 'carol');
  for (const [where, text, message] of [
    [
      'beside a damaged event',
      auditLog(first, second.replace('(0xd)', '(0xe)'), third),
      /CN_LOGIN/,
    ],
    [
      'below a heading',
      auditLog('Logins of Monday', first, second, third),
      /is not an audit event/,
    ],
  ] as const) {
    it(`is not assumed for colour codes in a user name ${where}`, async () => {
      const { problems, outlined, counts } = await readViews(where, text);
      assert.equal(problems[0]?.severity, vscode.DiagnosticSeverity.Warning);
      assert.match(problems[0].message, message);
      assert.deepEqual({ outlined, counts }, { outlined: 3, counts: ['3 events · 3 failed'] });
    });
  }
});
