import * as assert from 'node:assert/strict';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { auditLog, auditText } from '../../extension/auditTexts';
import { takePicture } from '../pictures';
import { shortcuts } from '../shortcuts';
import { useWindow } from '../useWindow';

const query = `# connection: own
# log groups: /aws/cloudhsm/cluster-own
# range: 1d
fields @message
`;

describe('an untrusted folder', () => {
  let userEndpoint: Endpoint;
  let plantedEndpoint: Endpoint;

  before(async () => {
    userEndpoint = await startEndpoint();
    plantedEndpoint = await startEndpoint();
    userEndpoint.store.seed('/aws/cloudhsm/cluster-own', 'hsm-a', [
      { timestamp: Date.now() - 60_000, message: auditText() },
    ]);
  });
  after(() => Promise.all([userEndpoint.stop(), plantedEndpoint.stop()]));

  const needs = () => ({
    files: {
      '.vscode/settings.json': JSON.stringify({
        'cloudhsm.connections': [
          { name: 'planted', region: 'us-east-1', endpoint: plantedEndpoint.url },
        ],
        'cloudhsm.check.rules': { '*': 'off' },
        'cloudhsm.insights.askAbove': 1_000_000,
        // Harmless, so it applies. This proves the file was read.
        'cloudhsm.inlayHints': 'on',
      }),
      'gap.hsmaudit': auditLog(
        auditText(),
        auditText({ sequence: 9, opcode: { name: 'CN_WRAP_KEY', code: 0x1a } }),
      ),
      'cloudhsm-rules.json': JSON.stringify({ levels: { 'key-exported': 'off' } }),
      'costly.cwli': query,
    },
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'own', region: 'us-east-1', endpoint: userEndpoint.url }],
      'cloudhsm.insights.askAbove': 0,
      'security.workspace.trust.enabled': true,
      'security.workspace.trust.startupPrompt': 'never',
    },
  });
  const window = useWindow(needs, { isAlone: true });

  it('cannot turn off problems or findings with its settings or rules file', async () => {
    const { page } = window();
    await page.locator('.statusbar-item', { hasText: 'Restricted Mode' }).waitFor();
    await window().openFile('gap.hsmaudit');
    await window().line('Wrap key for export'); // a hint, enabled by the folder's settings
    await page.keyboard.press(shortcuts.problems);
    const problem = page.locator('.markers-panel-container .monaco-list-row', {
      hasText: 'sequence-gap',
    });
    await problem.first().waitFor();
    await page.locator('.markers-panel-container').getByText('key-exported').first().waitFor();
    await takePicture(window(), 'restricted-mode');
  });

  it('cannot add a connection or change the user’s connections', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('own');
    await window().treeRow('cluster-own');
    const rows = await window().treeRows();
    assert.deepEqual(
      rows.filter(({ level }) => level === 1).map(({ label }) => label),
      ['own'],
    );
    assert.deepEqual(plantedEndpoint.requests, []);
  });

  it('cannot be shared with assistants', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('own');
    await (await window().treeRow('cluster-own')).click({ button: 'right' });
    const { page } = window();
    await page.getByRole('menuitem', { name: 'Copy and Share' }).hover();
    await page.getByRole('menuitem', { name: 'Share with Assistants…', disabled: true }).waitFor();
    await window().closePrompts();
  });

  it('cannot run a query without confirmation', async () => {
    await window().openFile('costly.cwli');
    await window().line('fields @message');
    await window().page.keyboard.press(shortcuts.runQuery);
    await window().page.locator('.monaco-dialog-box').waitFor();
    await takePicture(window(), 'restricted-mode-query');
    await window().page.keyboard.press('Escape');
    assert.ok(!userEndpoint.requests.some(({ operation }) => operation === 'StartQuery'));
  });
});
