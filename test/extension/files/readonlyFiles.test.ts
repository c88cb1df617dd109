import * as vscode from 'vscode';
import { ReadonlyFiles, type VirtualFile } from '../../../src/vscode/files/readonlyFiles';
import { closeEditors, until } from '../openDocuments';

const scheme = 'cloudhsm-test-held';

/** A file whose text and read timing the test controls. */
class HeldFile extends ReadonlyFiles {
  /** Callbacks that complete the pending reads, in order. */
  readonly reads: (() => void)[] = [];
  isHeld = false;

  override async readFile(uri: vscode.Uri): Promise<Uint8Array> {
    const bytes = await super.readFile(uri);
    if (this.isHeld) await new Promise<void>((resolve) => this.reads.push(resolve));
    return bytes;
  }
}

describe('a read-only file', () => {
  afterEach(closeEditors);

  it('shows its newest text even if an older read was still in progress', async () => {
    let content: VirtualFile = { text: 'first\n', changedMs: 1 };
    const changes = new vscode.EventEmitter<vscode.Uri>();
    const contents = { read: () => Promise.resolve(content), onDidChange: changes.event };
    const held = new HeldFile(
      scheme,
      () => Promise.resolve(contents),
      () => undefined,
    );
    const registration = vscode.workspace.registerFileSystemProvider(scheme, held);
    try {
      const uri = vscode.Uri.from({ scheme, path: `/${Date.now()}.txt` });
      const document = await vscode.workspace.openTextDocument(uri);
      held.isHeld = true;
      content = { text: 'second\n', changedMs: 2 };
      // Revealing a file starts a read in parallel with the one for the change.
      await vscode.window.showTextDocument(document);
      await until('it is read for the screen', () => held.reads.length === 1);
      content = { text: 'third\n', changedMs: 3 };
      changes.fire(uri);
      await until('it is read for the change', () => held.reads.length === 2);
      held.isHeld = false;
      held.reads[0]?.();
      await until('the older text is shown', () => document.getText() === 'second\n');
      held.reads[1]?.();
      await until('the newest text is shown', () => document.getText() === 'third\n');
    } finally {
      vscode.Disposable.from(registration, changes, held).dispose();
    }
  });
});
