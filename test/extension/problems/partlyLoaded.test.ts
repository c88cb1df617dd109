import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { AuditDocuments } from '../../../src/vscode/editor/reading/auditDocuments';
import { RawLogLenses, type FetchedDocument } from '../../../src/vscode/streams/rawLogLenses';
import { uncheckedExcerptMessage } from '../../../src/vscode/problems/excerptRules';
import { ProblemFixes } from '../../../src/vscode/problems/problemFixes';
import { partlyLoadedCode } from '../../../src/vscode/problems/problemSource';
import { problemSource } from '../../../src/vscode/problems/problemSource';
import { auditLog, auditText } from '../auditTexts';
import { activateExtension, writeAndOpen } from '../openDocuments';

const whole: FetchedDocument = {
  eventCount: 1,
  hasOlder: false,
  isRange: false,
  missing: undefined,
};
const part: FetchedDocument = { ...whole, hasOlder: true };
const never: vscode.Event<unknown> = () => new vscode.Disposable(() => undefined);

/** The titles and commands of a problem's quick fixes. */
async function fixes(fetched: FetchedDocument | undefined, code: string) {
  const document = await writeAndOpen('partly/fix.hsmaudit', auditLog(auditText()));
  const range = new vscode.Range(0, 0, 0, 4);
  const problem = new vscode.Diagnostic(range, 'Something is wrong');
  problem.source = problemSource;
  problem.code = code;
  const context: vscode.CodeActionContext = {
    diagnostics: [problem],
    only: undefined,
    triggerKind: vscode.CodeActionTriggerKind.Invoke,
  };
  const offered = new ProblemFixes(() => fetched, new AuditDocuments()).provideCodeActions(
    document,
    range,
    context,
  );
  return offered.map(({ title, command, isPreferred = false }) => ({
    title,
    command: command?.command,
    isPreferred,
  }));
}

async function lenses(fetched: FetchedDocument | undefined) {
  const document = await writeAndOpen('partly/lens.hsmaudit', auditLog(auditText()));
  const provider = new RawLogLenses(() => fetched, never);
  const { lineCount } = document;
  return provider.provideCodeLenses(document).map(({ range, command }) => ({
    atEnd: range.start.line >= lineCount - 2,
    title: command?.title ?? '',
    command: command?.command,
  }));
}

describe('a document that holds a part of its stream', () => {
  before(activateExtension);

  for (const code of [partlyLoadedCode, 'late-start', 'filtered-log']) {
    it(`offers to open older events as the quick fix for ${code}`, async () => {
      const [first] = await fixes(part, code);
      assert.deepEqual(first, {
        title: 'Open older events',
        command: 'cloudhsm.openOlderEvents',
        isPreferred: true,
      });
    });
  }

  for (const [isRange, what] of [
    [true, 'range'],
    [false, 'stream'],
  ] as const) {
    it(`offers to fetch the missing part of its ${what} as the quick fix for a gap`, async () => {
      const [first] = await fixes(
        { ...part, isRange, missing: 'An hour is not here.' },
        'sequence-gap',
      );
      assert.deepEqual(first, {
        title: `Fetch what is missing from the ${what}`,
        command: 'cloudhsm.openNewerEvents',
        isPreferred: true,
      });
    });
  }

  it('offers only to hide a problem that older events cannot fix', async () => {
    for (const [fetched, code] of [
      [part, 'time-backwards'],
      // The gap is between two loaded events.
      [part, 'sequence-gap'],
      [whole, 'sequence-gap'],
      [undefined, 'sequence-gap'],
    ] as const) {
      assert.deepEqual(
        (await fixes(fetched, code)).map(({ command }) => command),
        ['cloudhsm.hideProblems', 'workbench.action.openSettings'],
      );
    }
  });

  it('has lenses at both ends that say it is partial, and offer older events and decoding', async () => {
    const shown = await lenses({ ...part, eventCount: 250 });
    assert.deepEqual(
      shown.map(({ atEnd, command }) => [atEnd, command]),
      [
        [false, 'cloudhsm.openOlderEvents'],
        [false, 'cloudhsm.openDecoded'],
        [true, 'cloudhsm.openOlderEvents'],
        [true, 'cloudhsm.openNewerEvents'],
        [true, 'cloudhsm.openDecoded'],
      ],
    );
    assert.match(shown[2]!.title, /Showing the newest 250 events\. Open older events$/);
  });

  it('differs from a file, whose only lens opens the decoded view', async () => {
    assert.deepEqual(await lenses(undefined), [
      { atEnd: false, title: '$(table) Open log decoded', command: 'cloudhsm.openDecoded' },
    ]);
  });

  it('marks the start of the stream once that is loaded', async () => {
    const [top] = await lenses(whole);
    assert.equal(top?.command, '');
    assert.match(top.title, /^The stream begins here/);
  });

  it('has one link if it is empty because a fetch did not finish', async () => {
    const shown = await lenses({ ...part, isRange: true, eventCount: 0, missing: 'Cancelled.' });
    assert.deepEqual(
      shown.map(({ title }) => title),
      ['$(warning) Cancelled. Fetch what is missing'],
    );
  });

  it('names the light bulb in Problems where a file names the quick fix', () => {
    assert.match(
      uncheckedExcerptMessage(8, { isStream: true, isReadOnly: true }),
      /other text\. Use the light bulb in Problems to check it\.$/,
    );
    assert.equal(
      uncheckedExcerptMessage(8, { isStream: false, isReadOnly: false }),
      'May be an excerpt: not checked for gaps, order, other text or incidents. Use the quick fix to check it.',
    );
  });

  it('shows what could not be fetched at the top, as plain text', async () => {
    const [top] = await lenses({ ...part, missing: 'An hour of $(alert)\u202e is not here.' });
    assert.equal(top?.command, 'cloudhsm.openNewerEvents');
    assert.match(top.title, /^\$\(warning\) An hour of \$\u200b\(alert\)\\u202e is not here\./);
  });
});
