import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { LoadedDocuments } from '../../../src/vscode/files/loadedDocuments';

describe('a document that is loaded once', () => {
  it('keeps the text that its editors show if a reload fails', async () => {
    const texts = ['first', undefined, 'third'];
    const documents = new LoadedDocuments(String, () => {
      const text = texts.shift();
      return text === undefined
        ? Promise.reject(new Error('No network.'))
        : Promise.resolve({ text, changedMs: 0 });
    });
    const uri = vscode.Uri.parse('loaded:/a');
    await documents.open(uri);
    await assert.rejects(documents.reload(uri), /No network/);
    const kept = await documents.open(uri);
    const reloaded = await documents.reload(uri);
    documents.dispose();
    assert.deepEqual([kept.text, reloaded.text], ['first', 'third']);
  });
});
