import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { auditText, someTimeUsecs } from '../auditTexts';
import { closeEditors, writeWorkspaceFile, waitForLanguageFeatures, until } from '../openDocuments';
import { rangeUri } from '../releasedUris';

const minuteUsecs = 60_000_000n;

function eventAt(minutes: number): string {
  return auditText({ sequence: minutes, usecs: someTimeUsecs + BigInt(minutes) * minuteUsecs });
}

function rangeOf(source: vscode.Uri, from: number, to: number): vscode.Uri {
  const usecs = (minutes: number): number => Number(someTimeUsecs + BigInt(minutes) * minuteUsecs);
  return rangeUri({ source, span: { from: usecs(from), to: usecs(to) } });
}

async function textOf(uri: vscode.Uri): Promise<string> {
  return (await vscode.workspace.openTextDocument(uri)).getText();
}

describe('a time range of a file', () => {
  before(waitForLanguageFeatures);
  after(closeEditors);

  it('contains the events of that time unchanged, with the text between them', async () => {
    const odd = 'a line that belongs to no event';
    const untimed = 'Opcode : CN_LOGIN (0xd)\nSession Handle : 0x7014006';
    const inside = [eventAt(1), odd, untimed, eventAt(2)].join('\n\n');
    const text = [eventAt(0), inside, eventAt(3), eventAt(4)].join('\n\n');
    const source = await writeWorkspaceFile('ranges/one.log', text);
    assert.equal(await textOf(rangeOf(source, 1, 2)), `${inside}\n\n`);
    assert.equal(await textOf(rangeOf(source, 5, 6)), '');
    const wide = await writeWorkspaceFile(
      'ranges/wide.log',
      Buffer.from(`\ufeff${text}`, 'utf16le'),
    );
    assert.equal(await textOf(rangeOf(wide, 1, 2)), `${inside}\n\n`);
  });

  it('keeps the file’s order, even if the times are out of order', async () => {
    const source = await writeWorkspaceFile(
      'ranges/mixed.log',
      [2, 9, 1].map(eventAt).join('\n\n'),
    );
    assert.equal(await textOf(rangeOf(source, 1, 2)), `${eventAt(2)}\n\n${eventAt(1)}\n\n`);
  });

  it('is noted as a time range in Problems, with no gap reported for the events outside it', async () => {
    const source = await writeWorkspaceFile(
      'ranges/checked.log',
      [5, 6, 7].map(eventAt).join('\n\n'),
    );
    const uri = rangeOf(source, 6, 7);
    await vscode.workspace.openTextDocument(uri);
    await until('it is checked', () => vscode.languages.getDiagnostics(uri).length > 0);
    const problems = vscode.languages.getDiagnostics(uri);
    assert.match(problems[0]?.message ?? '', /^These are the events of a time range\./);
    for (const { severity, message } of problems) {
      assert.equal(severity, vscode.DiagnosticSeverity.Information, message);
    }
  });

  it('is reloaded when the file changes', async () => {
    const source = await writeWorkspaceFile('ranges/grown.log', eventAt(0));
    assert.equal(await textOf(rangeOf(source, 0, 1)), `${eventAt(0)}\n\n`);
    await writeWorkspaceFile('ranges/grown.log', [0, 1].map(eventAt).join('\n\n'));
    assert.match(await textOf(rangeOf(source, 0, 2)), /Sequence No : 0x1/);
  });
});
