import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { fillWithHealth } from '../../endpoint/sampleData';
import { writeAndOpen, until } from '../openDocuments';
import { useSampleEndpoint } from '../sampleEndpoint';
import { hoverOn } from '../hovers/hovers';

const configuration = `{
  "clusters": [
    {
      "cluster": {
        "servers": [{ "hostname": "%%HSM_IP_ADDRESS%%" }],
        "options": { "disable_key_availability_check": true }
      }
    }
  ]
}
`;

describe('the configuration of a client', () => {
  const served = useSampleEndpoint();

  it('warns of an unwritable log file and, on request, of an address that no HSM has', async () => {
    await fillWithHealth(served().endpoint, new SampleSource(), 1);
    const servers = [{ hostname: '10.0.1.17' }, { hostname: '10.0.9.9' }];
    const text = JSON.stringify({
      clusters: [{ cluster: { servers } }],
      logging: { log_file: __dirname },
    });
    const { uri } = await writeAndOpen('client/cloudhsm-jce.cfg', text);
    const problemText = () =>
      vscode.languages
        .getDiagnostics(uri)
        .map(({ message }) => message)
        .join('\n');
    await until('the log is checked', () => problemText().startsWith('You cannot write this log'));
    const [lens] = await vscode.commands.executeCommand<vscode.CodeLens[]>(
      'vscode.executeCodeLensProvider',
      uri,
    );
    await vscode.commands.executeCommand(lens?.command?.command ?? '', uri);
    assert.match(
      problemText(),
      /^No HSM of cluster-sampledemo2 has the address 10\.0\.9\.9.*\nYou cannot/,
    );
  });

  it('opens as JSON, with hovers on its members and warnings for risky settings', async () => {
    const document = await writeAndOpen('client/cloudhsm-pkcs11.cfg', configuration);
    assert.equal(document.languageId, 'json');
    // VS Code checks only the JSON that a tab shows.
    await vscode.window.showTextDocument(document);
    const diagnostics = () => vscode.languages.getDiagnostics(document.uri);
    await until('the warnings are there', () => diagnostics().length === 2);
    assert.match(diagnostics()[0]?.message ?? '', /never told the address of an HSM/);
    assert.match(diagnostics()[1]?.message ?? '', /availability check is off/);
    for (const { severity } of diagnostics()) {
      assert.equal(severity, vscode.DiagnosticSeverity.Warning);
    }
    assert.match((await hoverOn(document, 'hostname')).visibleText, /The address of an HSM/);
  });
});
