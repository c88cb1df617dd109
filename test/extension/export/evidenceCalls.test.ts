import * as assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { hourMs } from '../../../src/log/time/units';
import { clusterUri } from '../../../src/vscode/addresses/explorerAddress';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { acceptQuestions, stubPrompt, restorePrompts } from '../answers';
import { loginOf } from '../auditTexts';
import {
  activateExtension,
  closeEditors,
  writeWorkspaceFile,
  resetSettings,
  setSetting,
  until,
} from '../openDocuments';

const connection = 'with calls';
const cluster = 'cluster-withcalls22';
const logGroup = `/aws/cloudhsm/${cluster}`;

describe('the evidence of a cluster with calls in CloudTrail', () => {
  let endpoint: Endpoint;
  before(async () => {
    await activateExtension();
    endpoint = await startEndpoint();
    await setSetting('cloudhsm.connections', [
      { name: connection, region: 'us-east-1', endpoint: endpoint.url },
    ]);
  });
  after(async () => {
    restorePrompts();
    await closeEditors();
    await resetSettings();
    await endpoint.stop();
  });

  it('announces and holds the calls of that cluster alone, without the user agent', async () => {
    const events = [3, 1].map((hours, sequence) => {
      const timestamp = Date.now() - hours * hourMs;
      return { timestamp, message: loginOf('bob', { sequence, usecs: BigInt(timestamp) * 1000n }) };
    });
    endpoint.store.seed(logGroup, 'hsm-aaaaaaaaaaa', events);
    for (const [at, clusterId] of [cluster, 'cluster-otherstore22'].entries())
      endpoint.surroundings.trail.push({
        eventID: `call-${at}`,
        eventTime: new Date(Date.now() - 2 * hourMs).toISOString(),
        eventSource: 'cloudhsm.amazonaws.com',
        eventName: 'CreateHsm',
        userAgent: 'janes-laptop',
        requestParameters: { clusterId },
      });
    const parent = path.dirname((await writeWorkspaceFile(`calls/${Date.now()}/x`, '')).fsPath);
    const questions = acceptQuestions();
    stubPrompt('showInformationMessage', () => undefined);
    stubPrompt('showOpenDialog', () => [vscode.Uri.file(parent)]);
    await vscode.commands.executeCommand('vscode.open', clusterUri(connection, logGroup));
    await until('the evidence is exported', () =>
      Promise.resolve(vscode.commands.executeCommand('cloudhsm.exportEvidence')).then(
        () => questions.length > 0,
      ),
    );
    const folder = (await readdir(parent)).find((name) => name.startsWith('cloudhsm-evidence-'))!;
    const read = (name: string) => readFile(path.join(parent, folder, name), 'utf8');
    assert.match(questions.join(), /The calls that were looked up in CloudTrail/);
    const calls = await read('report-calls.json');
    assert.deepEqual(calls.match(/call-\d|janes-laptop/g), ['call-0']);
    assert.match(await read('SHA256SUMS'), / report-calls\.json$/m);
  });
});
