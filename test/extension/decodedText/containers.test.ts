import * as assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import * as vscode from 'vscode';
import { decodedViewUri } from '../../../src/vscode/addresses/decodedAddress';
import { recordForms } from '../../fixtures/containers/recordForms';
import { sampleEvents } from '../../fixtures/containers/storedEvents';
import { textForms } from '../../fixtures/containers/textForms';
import {
  activeEditor,
  closeEditors,
  writeWorkspaceFile,
  waitForLanguageFeatures,
  until,
} from '../openDocuments';

const events = sampleEvents(1, 3);

/** One of each kind; the readers' tests cover the rest. */
const forms = [...textForms, ...recordForms].filter(({ title }) =>
  [
    'raw text',
    'aws logs tail --format short',
    'aws logs filter-log-events',
    'aws logs filter-log-events --output yaml',
    'Logs Insights results as CSV',
  ].includes(title),
);

/** The lines of a decoded view that show an event. */
function eventLines(text: string): readonly string[] {
  return text.split('\n').filter((line) => /^\d{4}-/.test(line));
}

describe('a log in a container', () => {
  before(waitForLanguageFeatures);
  afterEach(closeEditors);

  async function openDecoded(uri: vscode.Uri): Promise<string> {
    await vscode.commands.executeCommand('cloudhsm.openAsText', uri);
    const { document } = activeEditor();
    assert.equal(document.uri.scheme, 'cloudhsm-decoded');
    await until(
      'all events are shown',
      () => eventLines(document.getText()).length === events.length,
    );
    return document.getText();
  }

  for (const [index, { title, includes, write }] of forms.entries()) {
    it(`opens decoded, with one line per event, from ${title}`, async () => {
      const uri = await writeWorkspaceFile(`containers/form${index}`, write(events));
      const lines = eventLines(await openDecoded(uri));
      if (!includes.stream) return;
      events.forEach(({ stream }, row) => assert.ok(lines[row]?.includes(stream), lines[row]));
    });
  }

  it('opens decoded if it is compressed', async () => {
    const records = recordForms.find(({ title }) => title.startsWith('subscription'));
    const content = gzipSync(records?.write(events) ?? '');
    const lines = eventLines(
      await openDecoded(await writeWorkspaceFile('containers/records.gz', content)),
    );
    assert.equal(lines.length, events.length);
  });

  it('opens decoded if it is compressed and in UTF-16, as PowerShell writes it', async () => {
    const text = recordForms.find(({ title }) => title.startsWith('subscription'))?.write(events);
    const content = gzipSync(Buffer.from(`\ufeff${String(text)}`, 'utf16le'));
    const lines = eventLines(
      await openDecoded(await writeWorkspaceFile('containers/utf16.gz', content)),
    );
    assert.equal(lines.length, events.length);
  });

  it('opens decoded from the active editor', async () => {
    const answer = recordForms.find(({ title }) => title === 'aws logs filter-log-events');
    await vscode.window.showTextDocument(
      await writeWorkspaceFile('containers/active.json', answer?.write(events) ?? ''),
    );
    await vscode.commands.executeCommand('cloudhsm.openAsText');
    assert.equal(activeEditor().document.uri.scheme, 'cloudhsm-decoded');
  });

  it('takes its HSM from the export’s folder name in a merged view', async () => {
    const hsms = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb'];
    const files = hsms.map((hsm) =>
      writeWorkspaceFile(`containers/${hsm}/000000.log`, `${events[0]?.message ?? ''}\n`),
    );
    await vscode.window.showTextDocument(
      decodedViewUri({ sources: await Promise.all(files), search: '' }),
    );
    const lines = eventLines(activeEditor().document.getText());
    assert.equal(lines.length, hsms.length);
    hsms.forEach((hsm, row) => assert.ok(lines[row]?.includes(hsm), lines[row]));
  });

  it('goes from a decoded line to the JSON string that holds the event', async () => {
    const answer = recordForms.find(({ title }) => title === 'aws logs filter-log-events');
    const uri = await writeWorkspaceFile('containers/answer.json', answer?.write(events) ?? '');
    await openDecoded(uri);
    const decoded = activeEditor();
    const line = decoded.document
      .getText()
      .split('\n')
      .findIndex((text) => /^\d{4}-/.test(text));
    const place = new vscode.Position(line + 1, 0);
    decoded.selection = new vscode.Selection(place, place);
    await vscode.commands.executeCommand('cloudhsm.goToRawEvent');
    const raw = activeEditor();
    assert.equal(raw.document.uri.toString(), uri.toString());
    const rest = raw.document.getText().slice(raw.document.offsetAt(raw.selection.active));
    const literal = JSON.stringify(events[1]?.message);
    assert.equal(rest.slice(0, literal.length), literal);
  });
});
