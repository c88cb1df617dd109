import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { sampleClusterName } from '../../../src/sources/sample/sampleFiles';
import { sampleConnectionName } from '../../../src/sources/model/connection';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { itKeepsTextInert } from '../../fixtures/hostileSurfaces';
import {
  hostileLabels,
  type LabelledCluster,
  labelledCluster,
} from '../../fixtures/labelledCluster';
import {
  closeEditors,
  decodedUri,
  writeWorkspaceFile,
  waitForLanguageFeatures,
  writeAndOpen,
  resetSettings,
  setSetting,
  until,
} from '../openDocuments';
import { hoverAt, liveMarkup } from '../hovers/hovers';

function handleLines(document: vscode.TextDocument): readonly vscode.TextLine[] {
  const lines = Array.from({ length: document.lineCount }, (_, line) => document.lineAt(line));
  return lines.filter(({ text }) => text.startsWith('Priv/Secret Key Handle'));
}

/** The hint after each key handle, or ''. */
async function hintsOf(document: vscode.TextDocument): Promise<readonly string[]> {
  const hints = await vscode.commands.executeCommand<vscode.InlayHint[]>(
    'vscode.executeInlayHintProvider',
    document.uri,
    new vscode.Range(0, 0, document.lineCount, 0),
  );
  const byLine = new Map(hints.map(({ position, label }) => [position.line, label]));
  return handleLines(document).map(({ lineNumber }) => {
    const label = byLine.get(lineNumber);
    return typeof label === 'object' ? label.map(({ value }) => value).join('') : '';
  });
}

async function outlineOf({ uri }: vscode.TextDocument): Promise<readonly string[]> {
  const symbols = await vscode.commands.executeCommand<vscode.DocumentSymbol[] | undefined>(
    'vscode.executeDocumentSymbolProvider',
    uri,
  );
  return (symbols ?? []).map(({ detail }) => detail);
}

async function hoversOf(document: vscode.TextDocument): Promise<readonly string[]> {
  const hovers = handleLines(document).map(({ range }) => hoverAt(document, range.end));
  return (await Promise.all(hovers)).map((hover) => hover?.markdown ?? '');
}

async function openLabelledLog(folder: string, { events, keys }: LabelledCluster) {
  await writeWorkspaceFile(`${folder}/keys.json`, keys);
  const document = await writeAndOpen(`${folder}/hsm-aaaaaaaaaaa.hsmaudit`, events);
  await until('there are labels', async () => (await hintsOf(document)).some(Boolean));
  await until('the outline has them', async () =>
    (await outlineOf(document)).some((one) => / \d+$/.test(one)),
  );
  return document;
}

describe('labels in a raw log', () => {
  before(waitForLanguageFeatures);
  before(() => setSetting('cloudhsm.inlayHints', 'on'));
  after(resetSettings);
  afterEach(closeEditors);

  it('come from the key lists in its folder, and update when those change', async () => {
    const document = await openLabelledLog('labels', labelledCluster);
    assert.deepEqual((await hintsOf(document)).slice(0, 5), [
      '',
      '',
      'tls-root',
      'tls-root',
      'ledger master',
    ]);
    assert.deepEqual((await outlineOf(document)).slice(0, 4), ['bob', '', '', 'tls-root 7']);
    const hovers = await hoversOf(document);
    assert.doesNotMatch(hovers[0] ?? '', /tls/);
    assert.match(
      hovers[4] ?? '',
      /^\*\*Key ledger master\*\* · `8`[^]*inferred\\: `keys.*Owner\\: `bob`/,
    );
    await until('a finding names the key', () =>
      vscode.languages
        .getDiagnostics(document.uri)
        .some(({ message }) => message.includes('tls-root')),
    );
    const decoded = await vscode.workspace.openTextDocument(decodedUri(document.uri));
    await vscode.window.showTextDocument(decoded, { preview: false });
    assert.match(decoded.getText(), /key 8 "ledger master"/);

    await writeWorkspaceFile(
      'labels/keys.json',
      labelledCluster.keys.replace('ledger master', 'renamed'),
    );
    await until('the hint follows', async () => (await hintsOf(document)).includes('renamed'));
    await until('the outline follows', async () =>
      (await outlineOf(document)).includes('renamed 8'),
    );
    await until('the decoded view follows', () => decoded.getText().includes('key 8 "renamed"'));
    await writeWorkspaceFile('labels/keys.json', '');
    await until('the labels are gone', async () => !(await hintsOf(document)).some(Boolean));
  });

  it('come from the lists of the sample for its streams', async () => {
    const logGroup = `/aws/cloudhsm/${sampleClusterName}`;
    const document = await vscode.workspace.openTextDocument(
      streamUri({ connection: sampleConnectionName, logGroup, stream: 'hsm-b6jx3rfdhyu' }),
    );
    await until('there are labels', async () =>
      (await hintsOf(document)).includes('payments-wrap'),
    );
  });

  describe('stay plain text', () => {
    const document = () => openLabelledLog('hostile-labels', hostileLabels);
    itKeepsTextInert({
      'an inlay hint': { holds: 'all', longest: 200, texts: async () => hintsOf(await document()) },
      'the outline': {
        holds: 'all',
        longest: 200,
        icons: true,
        texts: async () => outlineOf(await document()),
      },
      'a hover': {
        holds: 'all',
        longest: 1000,
        also: (text) => assert.equal(liveMarkup(text), '', text),
        texts: async () => (await hoversOf(await document())).flatMap((one) => one.split('\n')),
      },
    });
  });
});
