import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { startEndpoint } from '../../endpoint/server';
import { auditLog, auditText, someTimeUsecs } from '../auditTexts';
import {
  activeEditor,
  closeEditors,
  writeWorkspaceFile,
  isOpen,
  waitForLanguageFeatures,
  writeAndOpen,
  openDecodedOnly,
  resetSettings,
  setSetting,
  until,
  decodedUri,
  forgetLargeLogs,
} from '../openDocuments';

const withGap = auditLog(
  auditText(),
  auditText({ sequence: 1 }),
  auditText({ sequence: 5 }),
  auditText({ sequence: 6 }),
);

/** Unix µs. */
function usecsOf(sequence: number): number {
  return Date.UTC(2026, 1, 3) * 1000 + sequence * 60_000_000;
}

function problemsOf({ uri }: Pick<vscode.TextDocument, 'uri'>): readonly vscode.Diagnostic[] {
  return vscode.languages.getDiagnostics(uri).filter(({ source }) => source === 'CloudHSM');
}

function codeOf({ code }: vscode.Diagnostic): unknown {
  return typeof code === 'object' ? code.value : code;
}

async function waitForProblem(
  document: Pick<vscode.TextDocument, 'uri'>,
  code: string,
): Promise<vscode.Diagnostic> {
  const find = () => problemsOf(document).find((problem) => codeOf(problem) === code);
  await until(`${code} is among the problems`, () => find() !== undefined);
  return find()!;
}

async function fixesOf(
  document: vscode.TextDocument,
  { range }: vscode.Diagnostic,
): Promise<readonly vscode.CodeAction[]> {
  return vscode.commands.executeCommand('vscode.executeCodeActionProvider', document.uri, range);
}

describe('the problems of an audit log', () => {
  before(waitForLanguageFeatures);
  afterEach(forgetLargeLogs);
  afterEach(async () => {
    await resetSettings();
    await closeEditors();
  });

  it('report a gap at its line, with the previous event and a link to AWS’s documentation', async () => {
    const document = await writeAndOpen('problems/gap.hsmaudit', withGap);
    const gap = await waitForProblem(document, 'sequence-gap');
    assert.equal(gap.severity, vscode.DiagnosticSeverity.Warning);
    assert.match(document.lineAt(gap.range.start.line).text, /0x5/);
    assert.match(gap.relatedInformation?.[0]?.message ?? '', /CN_LOGIN/);
    assert.ok(typeof gap.code === 'object');
    assert.match(gap.code.target.toString(), /^https:\/\/docs\.aws\.amazon\.com\//);
  });

  it('offer to fetch a gap in a stream again, for exactly that time', async () => {
    const endpoint = await startEndpoint();
    const logGroup = '/aws/cloudhsm/cluster-late';
    const seed = (...sequences: readonly number[]): void =>
      endpoint.store.seed(
        logGroup,
        'hsm-late',
        sequences.map((sequence) => ({
          timestamp: Math.floor(usecsOf(sequence) / 1000),
          message: auditText({ sequence, usecs: BigInt(usecsOf(sequence)) }),
        })),
      );
    try {
      await setSetting('cloudhsm.connections', [
        { name: 'late', region: 'us-east-1', endpoint: endpoint.url },
      ]);
      seed(0, 1, 4, 5);
      const uri = streamUri({ connection: 'late', logGroup, stream: 'hsm-late' });
      const editor = await vscode.window.showTextDocument(uri);
      const { document } = editor;
      const gap = await waitForProblem(document, 'sequence-gap');
      seed(2, 3);
      endpoint.requests.length = 0;
      const fix = (await fixesOf(document, gap)).find(({ title }) =>
        title.includes('this gap again'),
      );
      assert.equal(fix?.command?.command, 'cloudhsm.fetchGap');
      assert.equal(fix.isPreferred, true);
      // From the palette, it fixes the problem at the cursor.
      editor.selection = new vscode.Selection(gap.range.start, gap.range.start);
      await vscode.commands.executeCommand('cloudhsm.fetchGap');
      await until(
        'the gap is closed',
        () => !problemsOf(document).some((problem) => codeOf(problem) === 'sequence-gap'),
      );
      const inputs = endpoint.requests
        .filter(({ operation }) => operation === 'GetLogEvents')
        .map(({ input }) => Object(input) as { readonly startTime?: number });
      // The request reaches back to the event before, once that is cached.
      const starts = [0, 1].map((sequence) => Math.floor(usecsOf(sequence) / 1000));
      assert.ok(inputs.some(({ startTime = 0 }) => starts.includes(startTime)));
    } finally {
      await closeEditors();
      await endpoint.stop();
    }
  });

  it('mark a fetched stream as partly loaded until its start is loaded, then check it as a whole', async () => {
    const endpoint = await startEndpoint();
    const logGroup = '/aws/cloudhsm/cluster-begun';
    try {
      await setSetting('cloudhsm.connections', [
        { name: 'begun', region: 'us-east-1', endpoint: endpoint.url },
      ]);
      endpoint.store.seed(
        logGroup,
        'hsm-begun',
        [3, 4].map((sequence) => ({
          timestamp: Math.floor(usecsOf(sequence) / 1000),
          message: auditText({ sequence, usecs: BigInt(usecsOf(sequence)) }),
        })),
      );
      // The tab's own question whether the stream begins there gets no answer.
      endpoint.faults.add(
        { kind: 'accessDenied' },
        { operation: 'GetLogEvents', after: 1, next: 1 },
      );
      const uri = streamUri({ connection: 'begun', logGroup, stream: 'hsm-begun' });
      const { document } = await vscode.window.showTextDocument(uri);
      const part = await waitForProblem(document, 'partly-loaded');
      assert.match(part.message, /^These are the newest events of their stream\./);
      assert.deepEqual(problemsOf(document).map(codeOf), ['partly-loaded'], 'it is said once');
      await vscode.commands.executeCommand('cloudhsm.openOlderEvents');
      await until('it is no part any more', () => {
        const codes = problemsOf(document).map(codeOf);
        return !codes.includes('partly-loaded') && codes.includes('late-start');
      });
      const late = await waitForProblem(document, 'late-start');
      assert.equal(late.severity, vscode.DiagnosticSeverity.Information);
      const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>(
        'vscode.executeCodeLensProvider',
        uri,
      );
      const titles = lenses.map(({ command }) => command?.title);
      assert.ok(titles.includes('The stream begins here.'), titles.join());
    } finally {
      await closeEditors();
      await endpoint.stop();
    }
  });

  it('mark a time range of a stream as partly loaded', async () => {
    const endpoint = await startEndpoint();
    const logGroup = '/aws/cloudhsm/cluster-ranged';
    try {
      await setSetting('cloudhsm.connections', [
        { name: 'ranged', region: 'us-east-1', endpoint: endpoint.url },
      ]);
      const msOf = (sequence: number): number => Math.floor(usecsOf(sequence) / 1000);
      endpoint.store.seed(
        logGroup,
        'hsm-ranged',
        [0, 1, 2].map((sequence) => ({
          timestamp: msOf(sequence),
          message: auditText({ sequence, usecs: BigInt(usecsOf(sequence)) }),
        })),
      );
      const range = { from: msOf(1), to: msOf(3) };
      const uri = streamUri({ connection: 'ranged', logGroup, stream: 'hsm-ranged', range });
      const { document } = await vscode.window.showTextDocument(uri);
      const part = await waitForProblem(document, 'partly-loaded');
      assert.match(part.message, /^These are the events of a time range\./);
    } finally {
      await closeEditors();
      await endpoint.stop();
    }
  });

  it('are reported for a stream that is only open decoded, and cleared when that view closes', async () => {
    const endpoint = await startEndpoint();
    const logGroup = '/aws/cloudhsm/cluster-decoded';
    try {
      await setSetting('cloudhsm.connections', [
        { name: 'decoded', region: 'us-east-1', endpoint: endpoint.url },
      ]);
      endpoint.store.seed(
        logGroup,
        'hsm-decoded',
        [0, 5].map((sequence) => ({
          timestamp: Math.floor(usecsOf(sequence) / 1000),
          message: auditText({ sequence, usecs: BigInt(usecsOf(sequence)) }),
        })),
      );
      const uri = streamUri({ connection: 'decoded', logGroup, stream: 'hsm-decoded' });
      await vscode.window.showTextDocument(decodedUri(uri));
      const gap = await waitForProblem({ uri }, 'sequence-gap');
      assert.ok(!isOpen(uri), 'the text is open too');
      await closeEditors();
      await until('the problems are gone', () => problemsOf({ uri }).length === 0);
      const document = await vscode.workspace.openTextDocument(uri);
      assert.match(document.lineAt(gap.range.start.line).text, /0x5/);
    } finally {
      await closeEditors();
      await endpoint.stop();
    }
  });

  it('stay while a decoded view shows the log whose text was closed', async () => {
    const uri = await openDecodedOnly('gap.hsmaudit', withGap);
    // Any rule change rechecks all open logs.
    await setSetting('cloudhsm.check.rules', { 'sequence-gap': 'error' });
    await until('it is an error', () =>
      problemsOf({ uri }).some(({ severity }) => severity === vscode.DiagnosticSeverity.Error),
    );
    await closeEditors();
    await until('the problems are gone', () => problemsOf({ uri }).length === 0);
  });

  it('report text that is not an event at its first occurrence', async () => {
    const event = auditText({ sequence: 0 });
    const next = auditText({ sequence: 1, usecs: someTimeUsecs + 1000n });
    const document = await writeAndOpen(
      'problems/other.hsmaudit',
      `${event}\n\n  +++ removed +++ \n\n${next}\n\n-- end --\n`,
    );
    const problem = await waitForProblem(document, 'other-text');
    assert.equal(document.getText(problem.range), '+++ removed +++');
    assert.match(problem.message, /^Text in 2 places is not an audit event/);
  });

  it('count the events that were not understood, at the first of them', async () => {
    const [time = ''] = auditText({ sequence: 1 }).split('\n');
    const text = auditLog(auditText({ sequence: 0 }), time, `${time}\nhello`);
    const document = await writeAndOpen('problems/unclear.hsmaudit', text);
    const problem = await waitForProblem(document, 'not-understood');
    assert.equal(document.getText(problem.range), time);
    assert.match(problem.message, /^2 events \(from line \d+ on\) could not be understood/);
  });

  it('are empty for an intact log', async () => {
    const document = await writeAndOpen(
      'problems/whole.hsmaudit',
      auditLog(auditText(), auditText({ sequence: 1 })),
    );
    const other = await writeAndOpen('problems/gap2.hsmaudit', withGap);
    await waitForProblem(other, 'sequence-gap'); // so that both have been checked
    assert.deepEqual(problemsOf(document), []);
  });

  it('have the severity that the setting gives them, or are turned off', async () => {
    const document = await writeAndOpen('problems/rules.hsmaudit', withGap);
    await waitForProblem(document, 'sequence-gap');
    await setSetting('cloudhsm.check.rules', { 'sequence-gap': 'error' });
    await until('it is an error', () =>
      problemsOf(document).some(({ severity }) => severity === vscode.DiagnosticSeverity.Error),
    );
    await setSetting('cloudhsm.check.rules', { '*': 'off' });
    await until('it is gone', () => problemsOf(document).length === 0);
  });

  it('are capped below 1,000, with a count of those left out', async () => {
    const events = Array.from({ length: 12_000 }, (_, sequence) =>
      auditText({ sequence, usecs: someTimeUsecs - (sequence % 11 === 5 ? 1n : 0n) }),
    );
    const document = await writeAndOpen('problems/many.hsmaudit', auditLog(...events));
    await waitForProblem(document, 'time-backwards');
    const problems = problemsOf(document);
    const [more] = problems.filter(({ code }) => code === undefined);
    const left = Number(/There are (\d+) more problems/.exec(more?.message ?? '')?.[1]);
    assert.equal(problems.length - 1 + left, 1091);
    assert.ok(problems.length < 1000);
  });

  it('ignore an invalid setting', async () => {
    await setSetting('cloudhsm.check.rules', 'no object');
    const document = await writeAndOpen('problems/nonsense.hsmaudit', withGap);
    const gap = await waitForProblem(document, 'sequence-gap');
    assert.equal(gap.severity, vscode.DiagnosticSeverity.Warning);
  });

  it('are hidden in a file by a quick fix, and shown again by a command', async () => {
    const document = await writeAndOpen('problems/hide.hsmaudit', withGap);
    await vscode.window.showTextDocument(document);
    const gap = await waitForProblem(document, 'sequence-gap');
    const hide = (await fixesOf(document, gap)).find(({ title }) => title.startsWith('Hide'));
    assert.equal(hide?.title, 'Hide “sequence-gap” in this file');
    const { command = '', arguments: args = [] } = hide.command ?? {};
    await vscode.commands.executeCommand(command, ...(args as unknown[]));
    await until('it is hidden', () => problemsOf(document).length === 0);
    await vscode.commands.executeCommand('cloudhsm.showHiddenProblems');
    await waitForProblem(document, 'sequence-gap');
  });

  it('update after an edit, and are cleared when the document closes', async () => {
    // Open it as a user would: VS Code holds documents opened by extensions for minutes.
    const uri = await writeWorkspaceFile('problems/typed.hsmaudit', auditLog(auditText()));
    await vscode.commands.executeCommand('vscode.open', uri);
    const { document } = activeEditor();
    const edit = new vscode.WorkspaceEdit();
    edit.insert(
      document.uri,
      document.lineAt(document.lineCount - 1).range.end,
      withGap.slice(auditLog(auditText()).length),
    );
    await vscode.workspace.applyEdit(edit);
    await waitForProblem(document, 'sequence-gap');
    await document.save();
    await closeEditors();
    await until('the problems are gone', () => problemsOf(document).length === 0);
  });
});
