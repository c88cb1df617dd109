import { readdirSync, readlinkSync } from 'node:fs';
import * as vscode from 'vscode';
import { zipOf } from '../../fixtures/archives';
import { skip } from '../../host/skips';
import { auditLog, auditText } from '../auditTexts';
import { closeEditors, file, until } from '../openDocuments';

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
    const own = () => listScratchFiles().filter((name) => !others.includes(name));
    const uri = await file('archives/sent.zip', zipOf({ 'a.log': auditLog(auditText({})) }));
    await vscode.commands.executeCommand('cloudhsm.exploreFiles', uri);
    await until('the archive is unpacked', () => own().length === 1);
    const [first] = own();
    await vscode.commands.executeCommand('cloudhsm.reloadStream');
    await until('only a new file is left', () => own().length === 1 && own()[0] !== first);
    await closeEditors();
    await until('no file is left', () => own().length === 0);
  });
});
