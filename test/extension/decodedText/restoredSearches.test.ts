import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { clusterUri } from '../../../src/vscode/addresses/explorerAddress';
import { parseStreamUri } from '../../../src/vscode/addresses/streamAddress';
import { systemClock } from '../../../src/sources/clock';
import type { StoredEvent } from '../../../src/sources/model/logGroup';
import type { Endpoint } from '../../endpoint/server';
import { activeEditor, until, decodedUri } from '../openDocuments';
import { type ReleasedSearch, searchUri } from '../releasedUris';
import { sampleConnection as connection, useSampleEndpoint } from '../sampleEndpoint';
import { messages, shownEvents, type StoredStream } from '../storedStreams';

describe('a restored search whose results are not cached', () => {
  const sample = useSampleEndpoint({ pageLimits: { events: 60 } });
  let endpoint: Endpoint;
  let streams: readonly StoredStream[];
  let search: ReleasedSearch;

  before(() => {
    ({ endpoint, streams } = sample());
    const stored = streams.find(({ stream }) => stream.kind === 'hsm');
    assert.ok(stored);
    const times = streams.flatMap(({ events }) => events.map(({ timestamp }) => timestamp));
    search = {
      connection,
      logGroup: stored.stream.cluster.logGroup,
      searched: undefined,
      stream: stored.stream.name,
      query: { filter: { opcodes: ['CN_LOGIN'], outcomes: ['failure'] } },
      range: { from: Math.min(...times), to: Math.max(...times) + 1 },
    };
  });

  const isFailedLogin = ({ message }: StoredEvent): boolean =>
    message.includes('CN_LOGIN') && message.includes('HSM Error');
  const failedLogins = (stream: string): readonly string[] =>
    messages(
      (streams.find((one) => one.stream.name === stream)?.events ?? []).filter(isFailedLogin),
    );

  it('opens as an audit log with the matching events of its stream', async () => {
    const document = await vscode.workspace.openTextDocument(searchUri(search));
    assert.equal(document.languageId, 'cloudhsm-audit');
    assert.ok(failedLogins(search.stream).length > 0);
    assert.deepEqual(shownEvents(document), failedLogins(search.stream));
  });

  it('goes from a result to the event in its stream, however far back that is', async () => {
    await vscode.window.showTextDocument(decodedUri(searchUri(search)));
    const editor = activeEditor();
    editor.selection = new vscode.Selection(1, 0, 1, 0);
    await vscode.commands.executeCommand('cloudhsm.goToStoredEvent');
    const { document, selection } = activeEditor();
    assert.equal(parseStreamUri(document.uri)?.stream, search.stream);
    const text = document.getText();
    const [first = ''] = failedLogins(search.stream);
    assert.equal(document.offsetAt(selection.active), text.indexOf(first));
  });

  it('can be written as an alarm in an untitled document', async () => {
    await vscode.window.showTextDocument(decodedUri(searchUri(search)));
    const running = vscode.commands.executeCommand('cloudhsm.writeSearchAlarm');
    await until('the alarm is written', async () => {
      await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
      return activeEditor().document.isUntitled;
    });
    await running;
    const text = activeEditor().document.getText();
    assert.match(text, /AWS::CloudWatch::LogAlarm/);
    assert.ok(text.includes(search.logGroup) && text.includes('CN_LOGIN'));
    await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
  });

  it('can also be written as an alarm from the explorer', async () => {
    const uri = clusterUri(connection, search.logGroup, 'failed opcode:login -user:app_user');
    await vscode.commands.executeCommand('vscode.openWith', uri, 'cloudhsm.explorer');
    await until('the alarm is written', async () => {
      // The page takes focus when it loads, which closes the prompt.
      void vscode.commands.executeCommand('cloudhsm.writeSearchAlarm');
      await systemClock.sleep(1000);
      await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
      await systemClock.sleep(500);
      return vscode.window.activeTextEditor?.document.isUntitled === true;
    });
    const text = activeEditor().document.getText();
    assert.match(text, /filter ispresent\(failure\).*CN_LOGIN/);
    assert.match(text, /filter not .*app_user/);
    await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
  });

  it('fails with a readable error if the search is denied', async () => {
    endpoint.faults.add({ kind: 'accessDenied' });
    const address = { ...search, range: { ...search.range, from: search.range.from + 1 } };
    await assert.rejects(
      Promise.resolve(vscode.workspace.openTextDocument(searchUri(address))),
      /do not allow logs:FilterLogEvents/,
    );
  });
});
