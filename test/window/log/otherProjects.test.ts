import * as assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { auditLog, auditText } from '../../extension/auditTexts';
import { trailRecords } from '../../../generators/sample/trailStory';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { editorAction, menuItem, rowMenu } from '../treeActions';
import { changeSettings } from '../userSettings';
import { useWindow } from '../useWindow';

const entry = 'Open in CloudHSM Log Explorer';
const log = auditLog(auditText(), auditText({ sequence: 1 }));
const trail = JSON.stringify({ Records: trailRecords() });

const files = {
  'audit.log': log,
  'events.json': JSON.stringify({ events: [{ timestamp: 1, message: auditText() }] }),
  'calls.json': trail,
  'packed.json.gz': gzipSync(trail),
  'other.json': '{ "name": "shop" }',
  'Named.txt': log,
};

describe('the extension among other files', () => {
  // A window asks only once before it shares logs.
  const window = useWindow(() => ({ files }), { isAlone: true });
  const explorer = new ExplorerPage(window);

  it('adds one entry to a file’s context menu, and is not listed in Open With', async () => {
    await window().openFile('other.json');
    await (await window().treeRow('other.json')).click({ button: 'right' });
    const ours = window().page.getByRole('menuitem', { name: /Cloud|Decoded|Assistants/ });
    await ours.first().waitFor();
    assert.deepEqual(await ours.allInnerTexts(), [entry]);
    await takePicture(window(), 'file-menu');
    await menuItem(window(), 'Open With...');
    assert.doesNotMatch((await window().pickRows()).join(), /CloudHSM/);
  });

  it('opens CloudTrail files from the context menu', async () => {
    for (const name of ['calls.json', 'packed.json.gz']) {
      await rowMenu(window(), name, entry);
      await window().waitForEditor('.hsmtrail');
      await window().line('CreateCluster');
      await window().closeAll();
    }
  });

  it('restores the explorer of a .json file after a window reload', async () => {
    await rowMenu(window(), 'events.json', entry);
    await explorer.row('payments_app').waitFor();
    await window().reload();
    await explorer.row('payments_app').waitFor();
  });

  it('opens a .log file in the explorer if workbench.editorAssociations says so', async () => {
    const associations = { '*.log': 'cloudhsm.explorer.file' };
    await changeSettings(window(), { 'workbench.editorAssociations': associations });
    await (await window().treeRow('audit.log')).click();
    await explorer.row('payments_app').waitFor();
  });

  it('keeps a language that another extension assigns by exact file name', async () => {
    await window().openFile('Named.txt');
    await window().page.getByRole('button', { name: 'Open Log Decoded' }).first().waitFor();
    await window().page.locator('.statusbar-item', { hasText: 'Rival Log' }).waitFor();
  });

  it('offers to share an open log or cluster, and names it', async () => {
    const askToShare = async (name: string): Promise<void> => {
      await explorer.row('payments_app').waitFor();
      await editorAction(window(), 'More Actions');
      await menuItem(window(), 'Share with Assistants…');
      const dialog = window().page.locator('.monaco-dialog-box', { hasText: name });
      await dialog.getByRole('button', { name: 'Cancel' }).click();
      await window().closeAll();
    };
    await rowMenu(window(), 'audit.log', entry);
    await askToShare('audit');
    await window().runCommand('CloudHSM: Show the Sample Cluster');
    await askToShare('cluster-sampledemo2');
  });
});
