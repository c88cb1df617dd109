import assert from 'node:assert/strict';
import { cpSync, readdirSync, readlinkSync } from 'node:fs';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { zipOf } from '../../fixtures/archives';
import { skip } from '../../host/skips';
import { projectRoot } from '../../host/projectPaths';
import { runOnDisk } from '../../unit/cli/fakeIo';
import { acceptQuestions, stubPrompt, restorePrompts } from '../answers';
import { auditLog, auditText } from '../auditTexts';
import { closeEditors, writeWorkspaceFile, until } from '../openDocuments';

/** The former names of the nameless files that this process has open. */
function listScratchFiles(): readonly string[] {
  return readdirSync('/proc/self/fd').flatMap((descriptor) => {
    try {
      return (
        /cloudhsm-logs-\S+ \(deleted\)/.exec(readlinkSync(`/proc/self/fd/${descriptor}`)) ?? []
      );
    } catch {
      return []; // closed meanwhile
    }
  });
}

describe('an archive in the explorer', () => {
  afterEach(closeEditors);

  it('frees its temporary file when the tab reloads, and when it closes', async function () {
    if (process.platform !== 'linux') skip(this, 'only Linux lists open files in /proc');
    const others = listScratchFiles();
    const newScratchFiles = () => listScratchFiles().filter((name) => !others.includes(name));
    const uri = await writeWorkspaceFile(
      'archives/sent.zip',
      zipOf({ 'a.log': auditLog(auditText({})) }),
    );
    await vscode.commands.executeCommand('cloudhsm.exploreFiles', uri);
    await until('the archive is unpacked', () => newScratchFiles().length === 1);
    const [first] = newScratchFiles();
    await vscode.commands.executeCommand('cloudhsm.reloadStream');
    await until(
      'only a new file is left',
      () => newScratchFiles().length === 1 && newScratchFiles()[0] !== first,
    );
    await closeEditors();
    await until('no file is left', () => newScratchFiles().length === 0);
  });
});

describe('a cache in the explorer', () => {
  afterEach(restorePrompts);
  afterEach(closeEditors);

  it('can be exported as evidence, against which it verifies', async () => {
    const parent = vscode.Uri.joinPath(await writeWorkspaceFile('cached/kept/.keep', ''), '..');
    const cache = vscode.Uri.joinPath(parent, '../cloudhsm-logs-cache');
    const released = path.join(projectRoot, 'test/fixtures/released/cache-0.6.0');
    cpSync(released, cache.fsPath, { recursive: true });
    await vscode.commands.executeCommand('cloudhsm.exploreFiles', cache);
    stubPrompt('showErrorMessage', () => undefined); // until it is read
    stubPrompt('showInformationMessage', () => undefined);
    acceptQuestions();
    stubPrompt('showOpenDialog', () => [parent]);
    await until('it is exported', async () => {
      await vscode.commands.executeCommand('cloudhsm.exportEvidence');
      return readdirSync(parent.fsPath).length > 1;
    });
    const evidence = path.join(parent.fsPath, readdirSync(parent.fsPath).sort().at(-1)!);
    assert.equal((await runOnDisk(['verify', cache.fsPath, '--against', evidence])).code, 0);
    const { stdout } = await runOnDisk(['count', evidence, '--by', 'hsm']);
    assert.match(stdout, /hsm-a+ +9 .*\nhsm-b+ +2 /);
  });
});
