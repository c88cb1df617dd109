import assert from 'node:assert/strict';
import { HumanError } from '../../../src/sources/humanError';
import type { ExplorerSource } from '../../../src/vscode/explorer/explorerSource';
import type { ExplorerTab } from '../../../src/vscode/explorer/explorerTab';
import { readAhead } from '../../../src/vscode/explorer/readAhead';

describe('reading a tab’s events with new settings, if that ends in an error', () => {
  const loadedWith = (length: number) => ({ logs: [{ log: { length } }] });

  /** @returns whether the tab may be replaced, and the note that it gets */
  async function read(newEvents: number): Promise<readonly [boolean, string]> {
    let note = '';
    const former = { loaded: loadedWith(6), suspend: ({ message }: Error) => (note = message) };
    const source = { connection: { isOutdated: true }, loading: former };
    const tab = { document: { source }, closed: new AbortController().signal };
    const loading = {
      loadFor: () => Promise.resolve(),
      loaded: loadedWith(newEvents),
      error: new HumanError('There is no such file.'),
    };
    const successor = { loading } as unknown as ExplorerSource;
    return [await readAhead(tab as unknown as ExplorerTab, successor), note];
  }

  it('keeps the tab and says why if no event has arrived', async () => {
    const [isReplaced, note] = await read(0);
    assert.equal(isReplaced, false);
    assert.match(note, /These are the earlier events\. There is no such file\.$/);
  });

  it('replaces the tab if events have arrived, since the error may come with every attempt', async () => {
    assert.deepEqual(await read(4), [true, '']);
  });
});
