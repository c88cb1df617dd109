import { appendFile, rename, symlink } from 'node:fs/promises';
import * as path from 'node:path';
import { auditLog, loginOf, someTimeUsecs } from '../../extension/auditTexts';
import { skipOnWindows } from '../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../host/temporaryFolder';
import { ExplorerPage } from '../explorerPage';
import { shortcuts } from '../shortcuts';
import { useWindow } from '../useWindow';

const login = (name: string, sequence: number): string =>
  auditLog(loginOf(name, { sequence, usecs: someTimeUsecs + BigInt(sequence) * 1_000_000n }));

describe('the explorer on a file behind a symbolic link', () => {
  const window = useWindow();
  const explorer = new ExplorerPage(window);
  let outside: TemporaryFolder;
  const target = (name: string): string => path.join(outside.path, name);
  const inWorkspace = (name: string): string => path.join(window().folder ?? '', name);

  before(function () {
    skipOnWindows(this, 'links');
  });
  beforeEach(async () => {
    outside = await temporaryFolder('cloudhsm-linked');
    await appendFile(target('audit.log'), login('alice', 0));
  });
  afterEach(() => outside.remove());

  async function explore(file: string): Promise<void> {
    await window().openFile(file);
    await window().page.getByText('Open log decoded').waitFor();
    await window().page.keyboard.press(shortcuts.rawOrDecoded);
    await explorer.row('alice').waitFor();
  }

  it('follows a file in a linked folder', async () => {
    await symlink(outside.path, inWorkspace('linked'));
    await explore('linked/audit.log');
    await appendFile(target('audit.log'), login('bob', 1));
    await explorer.row('bob').waitFor();
  });

  it('follows a link to a file, also when it is pointed at the next one', async () => {
    await symlink(target('audit.log'), inWorkspace('current.log'));
    await explore('current.log');
    await appendFile(target('audit.log'), login('bob', 1));
    await explorer.row('bob').waitFor();
    await appendFile(target('next.log'), login('carol', 2));
    await symlink(target('next.log'), inWorkspace('new'));
    await rename(inWorkspace('new'), inWorkspace('current.log'));
    await explorer.row('carol').waitFor();
    await appendFile(target('next.log'), login('dave', 3));
    await explorer.row('dave').waitFor();
  });
});
