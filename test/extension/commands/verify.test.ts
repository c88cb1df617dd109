import * as assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { sampleConnectionName } from '../../../src/sources/model/connection';
import { clusterUri, logsUri } from '../../../src/vscode/addresses/explorerAddress';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { type Endpoint, startEndpoint } from '../../endpoint/server';
import { projectRoot } from '../../host/projectPaths';
import { runOnDisk } from '../../unit/cli/fakeIo';
import { acceptQuestions, stubPrompt, restorePrompts } from '../answers';
import { auditLog, certificateText, loginOf, someTimeUsecs } from '../auditTexts';
import {
  activateExtension,
  activeEditor,
  closeEditors,
  writeWorkspaceFile,
  writeAndOpen,
  resetSettings,
  setSetting,
  until,
} from '../openDocuments';

const connection = 'verified';
const logGroup = '/aws/cloudhsm/cluster-verifiedlog';
const stream = 'hsm-aaaaaaaaaaa';

const eventsOf = (...users: readonly string[]) =>
  users.map((user, sequence) => ({
    timestamp: Number(someTimeUsecs / 1000n) + sequence * 1000,
    message: loginOf(user, { sequence, usecs: someTimeUsecs + BigInt(sequence) * 1_000_000n }),
  }));

describe('Verify Logs…', () => {
  let endpoint: Endpoint;
  let notifications: string[];

  before(async () => {
    await activateExtension();
    endpoint = await startEndpoint();
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'LookupEvents' });
    await setSetting('cloudhsm.connections', [
      { name: connection, region: 'us-east-1', endpoint: endpoint.url },
    ]);
  });
  beforeEach(() => {
    notifications = [];
    for (const name of [
      'showInformationMessage',
      'showWarningMessage',
      'showErrorMessage',
    ] as const)
      stubPrompt(
        name,
        (message: string) => void notifications.push(`${name.slice(4, -7)}: ${message}`),
      );
    acceptQuestions();
  });
  afterEach(async () => {
    restorePrompts();
    await closeEditors();
  });
  after(async () => {
    await resetSettings();
    await endpoint.stop();
  });

  /** @returns the text that the command shows */
  async function runVerify(uri: vscode.Uri, reference: string): Promise<string> {
    await vscode.commands.executeCommand('vscode.open', uri);
    const isFolder = !reference.endsWith('.json');
    stubPrompt('showQuickPick', (items: readonly unknown[]) => items.at(isFolder ? -2 : -1));
    stubPrompt('showOpenDialog', ({ canSelectFolders }: vscode.OpenDialogOptions) =>
      canSelectFolders === isFolder ? [vscode.Uri.file(reference)] : undefined,
    );
    await vscode.commands.executeCommand('cloudhsm.verify');
    return activeEditor().document.getText();
  }

  async function exportEvidence(uri: vscode.Uri, name: string): Promise<string> {
    const parent = vscode.Uri.joinPath(await writeWorkspaceFile(`verify/${name}/.keep`, ''), '..');
    await vscode.window.showTextDocument(uri);
    stubPrompt('showOpenDialog', () => [parent]);
    await vscode.commands.executeCommand('cloudhsm.exportEvidence');
    return path.join(parent.fsPath, (await readdir(parent.fsPath)).sort().at(-1)!);
  }

  it('gives the same result as the command line, against evidence and against its checkpoint', async () => {
    const textOf = (...users: readonly string[]): string =>
      auditLog(...eventsOf(...users).map(({ message }) => message));
    const { uri } = await writeAndOpen(`verify/a/${stream}.hsmaudit`, textOf('alice', 'bob'));
    const evidence = await exportEvidence(uri, 'of-file');
    const changed = await writeWorkspaceFile(
      `verify/b/${stream}.hsmaudit`,
      textOf('alice', 'eve', 'bob'),
    );
    for (const reference of [evidence, path.join(evidence, 'checkpoint.json')]) {
      for (const [log, message] of [
        [uri, /^Warning: The checkpoint is too new to prove anything: the log matches /],
        [changed, /^Error: Changed: /],
      ] as const) {
        const { stdout, stderr } = await runOnDisk(['verify', log.fsPath, '--against', reference]);
        assert.equal(
          await runVerify(log, reference),
          stdout.replaceAll(evidence, path.basename(evidence)),
        );
        assert.match(notifications.at(-1)!, message);
        assert.equal(stderr, '');
      }
    }
  });

  it('fetches a cluster again instead of trusting the events in its tab or the cache', async () => {
    endpoint.store.seed(logGroup, stream, eventsOf('alice', 'bob'));
    const uri = streamUri({ connection, logGroup, stream });
    const evidence = await exportEvidence(uri, 'of-stream');
    const checkpoint = path.join(evidence, 'checkpoint.json');
    assert.match(await readFile(checkpoint, 'utf8'), /"cluster": "cluster-verifiedlog"/);
    assert.match(
      await readFile(path.join(evidence, 'report.html'), 'utf8'),
      /has no deletion protection/,
    );
    const explorer = clusterUri(connection, logGroup);
    assert.match(await runVerify(explorer, checkpoint), /^Events: 2 same\.$/m);
    endpoint.store.deleteStream(logGroup, stream);
    endpoint.store.seed(logGroup, stream, eventsOf('alice', 'eve'));
    assert.match(await runVerify(uri, evidence), /- User Name : bob\n +\+ User Name : eve\n/);
    assert.match(await runVerify(explorer, checkpoint), /^Events: 2 changed\.$/m);
  });

  it('is offered again by Write Report, which verifies and writes the next checkpoint', async () => {
    const group = '/aws/cloudhsm/cluster-reportedlog';
    endpoint.store.seed(group, stream, eventsOf('alice', 'bob'));
    const evidence = await exportEvidence(
      streamUri({ connection, logGroup: group, stream }),
      'report',
    );
    await runVerify(clusterUri(connection, group), evidence);
    const folder = path.dirname(evidence);
    const name = 'cluster-reportedlog-2026-Q1';
    const report = async (reference: string): Promise<string> => {
      stubPrompt('showQuickPick', (items: readonly vscode.QuickPickItem[]) =>
        items.find(({ label, description }) => label === '2026-Q1' || description === reference),
      );
      stubPrompt('showSaveDialog', () => vscode.Uri.file(path.join(folder, `${name}-report.html`)));
      await vscode.commands.executeCommand('cloudhsm.writeAuditReport', {
        kind: 'cluster',
        connection: { kind: 'connection', name: connection },
        cluster: { logGroup: group, name: 'cluster-reportedlog' },
      });
      return readFile(path.join(folder, `${name}-report.html`), 'utf8');
    };
    const unchanged = await report('used last time');
    assert.match(unchanged, /all 2 events, dated [^,]*, are unchanged since the checkpoint/);
    assert.match(
      unchanged,
      new RegExp(`<b>E1</b> ${stream}</p>|<td>${stream}</td><td class="number">2<`),
    );
    assert.doesNotMatch(unchanged, /\.hsmaudit/);
    assert.match(
      notifications.at(-1)!,
      /^Warning: The checkpoint is too new to prove anything\..*2026-Q1-checkpoint\.json/,
    );

    endpoint.store.deleteStream(group, stream);
    endpoint.store.seed(group, stream, eventsOf('alice', 'eve'));
    const changed = await report('written with the last report');
    assert.match(changed, /<div class="verdict">\n<p><\w+ class="alarm">The log has changed:/);
    assert.match(
      notifications.at(-1)!,
      /^Error: The log has changed\..*2026-Q1-checkpoint-2\.json/,
    );
    // The rewritten log does not become the reference.
    assert.match(await report('written with the last report'), /The log has changed:/);
  });

  it('verifies a folder against evidence that was exported to the default location', async () => {
    const log = await writeWorkspaceFile(
      `verify/default/logs/${stream}.log`,
      auditLog(loginOf('alice')),
    );
    const [logs, beside] = [vscode.Uri.joinPath(log, '..'), path.join(log.fsPath, '../..')];
    await vscode.commands.executeCommand('cloudhsm.explore', logs);
    stubPrompt('showOpenDialog', ({ defaultUri }: vscode.OpenDialogOptions) => [defaultUri]);
    await until('the evidence is exported', async () => {
      await vscode.commands.executeCommand('cloudhsm.exportEvidence');
      return notifications.some((message) => message.includes('The evidence is in'));
    });
    const [evidence = ''] = (await readdir(beside)).filter((name) => name !== 'logs');
    const checkpoint = path.join(beside, evidence, 'checkpoint.json');
    assert.match(
      await runVerify(logsUri([logs]), checkpoint),
      /^Events: 1 same\.\nThe checkpoint is too new/m,
    );
  });

  it('verifies a log with only certificate events, and explains why it has no report', async () => {
    const { uri } = await writeAndOpen('verify/certificates/a.hsmaudit', auditLog(certificateText));
    const evidence = await exportEvidence(uri, 'of-certificates');
    assert.ok(!(await readdir(evidence)).includes('report.html'));
    assert.match(await readFile(path.join(evidence, 'README.txt'), 'utf8'), /There is no report/);
    await vscode.commands.executeCommand('cloudhsm.writeAuditReport');
    assert.match(notifications.at(-1)!, /^Error: These logs have only certificate storage events/);
    assert.match(await runVerify(uri, evidence), /^Events: 1 same/m);
  });

  it('accepts evidence that earlier versions exported', async () => {
    const released = path.join(projectRoot, 'test/fixtures/released');
    const log = vscode.Uri.file(path.join(released, 'hsm-a4tzqk7wnme.hsmaudit'));
    assert.match(
      await runVerify(log, path.join(released, 'evidence')),
      /^Events: 4 same\.\nVerified/m,
    );
    const both = logsUri([log, vscode.Uri.file(path.join(released, 'export.json'))]);
    const withReport = path.join(released, 'evidenceWithReport');
    assert.match(await runVerify(both, withReport), /^Events: 6 same\.\nVerified/m);
  });

  it('verifies the sample cluster against a folder of its logs', async () => {
    const sample = clusterUri(sampleConnectionName, '/aws/cloudhsm/cluster-sampledemo2');
    const folder = path.join(projectRoot, 'sample/cluster-sampledemo2');
    assert.match(await runVerify(sample, folder), /^Events: \d+ same\.\nVerified/m);
  });

  it('refuses a log with unsaved changes, and names an unusable reference', async () => {
    const { uri } = await writeAndOpen(`verify/c/${stream}.hsmaudit`, auditLog(loginOf('alice')));
    await runVerify(
      uri,
      (await writeWorkspaceFile('verify/other.json', '{"format":"cloudhsm-checkpoint/9"}')).fsPath,
    );
    assert.match(notifications.at(-1)!, /^Error: .*other\.json/);
    await activeEditor().edit((edit) => edit.insert(new vscode.Position(0, 0), ' '));
    await runVerify(uri, 'unused');
    assert.match(notifications.at(-1)!, /^Error: Only a stored log can be verified/);
    await vscode.commands.executeCommand('workbench.action.files.revert');
  });
});
