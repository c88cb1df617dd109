import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { auditLog, auditText, loginOf, someTimeUsecs } from '../auditTexts';
import {
  closeEditors,
  waitForLanguageFeatures,
  writeAndOpen,
  resetSettings,
  setSetting,
  waitForWindow,
  showLine,
  until,
} from '../openDocuments';

const failure = { code: 163, verdict: 'error' as const, text: 'RET_USER_LOGIN_FAILURE' };

const log = auditLog(
  auditText(),
  auditText({ sequence: 1, usecs: someTimeUsecs + 2_100_000n, response: failure }),
  auditText({
    sequence: 2,
    usecs: someTimeUsecs + 60_000_000n,
    opcode: { name: 'CN_GENERATE_KEY', code: 0x17 },
    details: { kind: 'keys', secret: 262_152, public: 0 },
  }),
  loginOf('bob', { sequence: 3, usecs: someTimeUsecs + 120_000_000n, response: failure }),
);

async function hintsIn(
  document: vscode.TextDocument,
  range: vscode.Range,
): Promise<readonly string[]> {
  const hints = await vscode.commands.executeCommand<vscode.InlayHint[] | undefined>(
    'vscode.executeInlayHintProvider',
    document.uri,
    range,
  );
  return (hints ?? []).map(({ label, position }) => {
    const line = document.lineAt(position.line).text;
    assert.equal(position.character, line.trimEnd().length, 'a hint stands at the end of its line');
    const hintText = typeof label === 'string' ? label : label.map(({ value }) => value).join('');
    return `${line.split(':')[0]?.trim()}: ${hintText}`;
  });
}

function wholeRange(document: vscode.TextDocument): vscode.Range {
  return new vscode.Range(0, 0, document.lineCount, 0);
}

describe('inlay hints in an audit log', () => {
  before(waitForLanguageFeatures);
  beforeEach(() => setSetting('cloudhsm.inlayHints', 'on'));
  afterEach(async () => {
    await resetSettings();
    await closeEditors();
  });

  it('show an opcode’s meaning, a failure’s reason and the elapsed time', async () => {
    const document = await writeAndOpen('hints/all.hsmaudit', log);
    const hints = await hintsIn(document, wholeRange(document));
    assert.ok(hints.includes('Opcode: Generate symmetric key · by payments_app (inferred)'));
    assert.ok(hints.includes('Time: +2.1 s'));
    assert.ok(hints.some((hint) => hint.startsWith('Response: ')));
    assert.equal(hints.filter((hint) => hint.startsWith('Response: ')).length, 2, 'failures only');
  });

  it('are omitted where they would only repeat the value, or no time has passed', async () => {
    const logins = ['CN_CRYPTO_USER (1)', 'CN_CRYPTO_OFFICER (2)'].map((type) =>
      auditText().replace('CN_CRYPTO_USER (1)', type),
    );
    const document = await writeAndOpen('hints/repeats.hsmaudit', auditLog(...logins));
    assert.deepEqual(await hintsIn(document, wholeRange(document)), ['User Type: role: admin']);
  });

  it('name the inferred sender of a command, and link to the login', async () => {
    const document = await writeAndOpen('hints/who.hsmaudit', log);
    const hints = await vscode.commands.executeCommand<vscode.InlayHint[]>(
      'vscode.executeInlayHintProvider',
      document.uri,
      wholeRange(document),
    );
    const parts = hints.flatMap(({ label }) => (typeof label === 'string' ? [] : label));
    assert.deepEqual(
      parts
        .filter(({ location }) => location)
        .map(({ value, location }) => [value, location?.range.start.line]),
      [['by payments_app (inferred)', 0]],
    );
  });

  it('are returned only for the requested lines', async () => {
    const document = await writeAndOpen('hints/range.hsmaudit', log);
    const line = document.positionAt(log.indexOf('CN_GENERATE_KEY')).line;
    const hints = await hintsIn(document, new vscode.Range(line, 0, line, 40));
    assert.deepEqual(hints, ['Opcode: Generate symmetric key · by payments_app (inferred)']);
  });

  it('can be turned off by a setting', async () => {
    await setSetting('cloudhsm.inlayHints', 'off');
    const document = await writeAndOpen('hints/off.hsmaudit', log);
    assert.deepEqual(await hintsIn(document, wholeRange(document)), []);
  });
});

describe('navigation in an audit log', () => {
  before(waitForLanguageFeatures);
  after(closeEditors);

  /** The lines that repeated runs of a command go to. */
  async function lines(name: string, from: number, runs: number): Promise<readonly number[]> {
    const editor = await showLine(await writeAndOpen('go/log.hsmaudit', log), from);
    const reached: number[] = [];
    for (let run = 0; run < runs; run++) {
      await vscode.commands.executeCommand(`cloudhsm.${name}`);
      await waitForWindow();
      reached.push(editor.selection.active.line);
    }
    return reached;
  }

  function lineOf(event: number): number {
    const places = [...log.matchAll(/^Time/gm)];
    return log.slice(0, places[event]!.index).split('\n').length - 1;
  }

  it('goes from one failure’s response to the next, both ways, and stays at the last one', async () => {
    const responseLine = log.split('\n').findIndex((line) => line.startsWith('Response'));
    const [first, last] = [lineOf(1) + responseLine, lineOf(3) + responseLine];
    assert.deepEqual(await lines('goToNextFailure', 0, 3), [first, last, last]);
    assert.deepEqual(await lines('goToPreviousFailure', lineOf(3) + 2, 2), [first, first]);
  });

  it('does not skip a failure with which the log begins', async () => {
    const text = auditLog(...[0, 1].map((sequence) => auditText({ sequence, response: failure })));
    const editor = await showLine(await writeAndOpen('go/first.hsmaudit', text), 0);
    await vscode.commands.executeCommand('cloudhsm.goToNextFailure');
    assert.equal(editor.document.offsetAt(editor.selection.active), text.indexOf('163:'));
  });

  it('goes to the next event of the same session or user as the event at the cursor', async () => {
    assert.deepEqual(await lines('goToNextOfSession', 0, 2), [lineOf(1), lineOf(2)]);
    assert.deepEqual(await lines('goToNextOfUser', 0, 2), [lineOf(1), lineOf(1)]);
    assert.deepEqual(await lines('goToPreviousOfUser', lineOf(1), 1), [lineOf(0)]);
  });

  it('skips the events of other sessions and other boots, in both directions', async () => {
    const [one, other] = [0x7014006, 0x9014001];
    const texts = [one, other, one, other, one, one].map((sessionHandle, sequence) =>
      loginOf(sessionHandle === one ? 'alice' : 'bob', {
        sequence,
        sessionHandle,
        usecs: someTimeUsecs + BigInt(sequence) * 1_000_000n,
        ...(sequence % 6 < 2
          ? {}
          : { opcode: { name: 'CN_FIND_OBJECTS_USING_COUNT', code: 0x1f } }),
        // Handles restart when an HSM reboots.
        ...(sequence === 5 ? { rebootCounter: 0x108 } : {}),
      }),
    );
    const text = auditLog(...texts);
    const starts = text
      .split('\n')
      .flatMap((line, index) => (line.startsWith('Time') ? [index] : []));
    const document = await writeAndOpen('go/sessions.hsmaudit', text);
    const eventsVisited = async (command: string, from: number, runs: number) => {
      const editor = await showLine(document, starts[from]!);
      const events: number[] = [];
      for (let run = 0; run < runs; run++) {
        await vscode.commands.executeCommand(`cloudhsm.${command}`);
        await waitForWindow();
        events.push(starts.indexOf(editor.selection.active.line));
      }
      return events;
    };
    assert.deepEqual(await eventsVisited('goToNextOfSession', 0, 3), [2, 4, 4]);
    assert.deepEqual(await eventsVisited('goToPreviousOfSession', 4, 3), [2, 0, 0]);
    assert.deepEqual(await eventsVisited('goToNextOfSession', 1, 2), [3, 3]);
    assert.deepEqual(await eventsVisited('goToPreviousOfSession', 5, 1), [5]);
  });

  it('rejects a time zone abbreviation, and suggests an offset', async () => {
    let validationMessage: unknown;
    const { showInputBox } = vscode.window;
    Object.assign(vscode.window, {
      showInputBox: async (options: vscode.InputBoxOptions) => {
        validationMessage = await options.validateInput?.('2026-03-12 03:12:07 PDT');
      },
    });
    try {
      await showLine(await writeAndOpen('go/log.hsmaudit', log), 0);
      await vscode.commands.executeCommand('cloudhsm.goToTime');
    } finally {
      Object.assign(vscode.window, { showInputBox });
    }
    assert.match(String(validationMessage), /^PDT is not supported: .*\+01:00/);
  });

  it('goes to the next and previous event of the key at the cursor', async () => {
    const key = (sequence: number, secret: number) =>
      auditText({
        sequence,
        opcode: { name: 'CN_WRAP_KEY', code: 0x1a },
        details: { kind: 'keys', secret, public: 0 },
      });
    const keys = auditLog(key(0, 7), key(1, 8), key(2, 7));
    const third = keys
      .split('\n')
      .reduce((at, line, index) => (line.startsWith('Time') ? index : at), 0);
    const editor = await showLine(await writeAndOpen('go/keys.hsmaudit', keys), 0);
    await vscode.commands.executeCommand('cloudhsm.goToNextOfKey');
    assert.equal(editor.selection.active.line, third);
    await vscode.commands.executeCommand('cloudhsm.goToPreviousOfKey');
    assert.equal(editor.selection.active.line, 0);
    await vscode.commands.executeCommand('cloudhsm.goToNextOfSession');
    await vscode.commands.executeCommand('cloudhsm.goToPreviousOfSession');
    assert.equal(editor.selection.active.line, 0);
  });

  it('does not move to the next event of a key if the current event has no key', async () => {
    assert.deepEqual(await lines('goToNextOfKey', 3, 1), [3]);
  });

  it('folds the events that succeeded, and unfolds them', async () => {
    const editor = await showLine(await writeAndOpen('go/fold.hsmaudit', log), 0);
    const visibleLineCount = () =>
      editor.visibleRanges.reduce((sum, { start, end }) => sum + end.line - start.line + 1, 0);
    const before = visibleLineCount();
    await vscode.commands.executeCommand('cloudhsm.foldSuccessfulEvents');
    await until('lines are hidden', () => editor.visibleRanges.length > 1);
    assert.ok(visibleLineCount() < before);
    assert.ok(
      editor.visibleRanges.some(
        ({ start, end }) => start.line <= lineOf(1) + 5 && end.line >= lineOf(1) + 5,
      ),
    );
    await vscode.commands.executeCommand('cloudhsm.unfoldSuccessfulEvents');
    await until('they are back', () => editor.visibleRanges.length === 1);
  });
});
