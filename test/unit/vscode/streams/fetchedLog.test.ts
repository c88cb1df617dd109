import assert from 'node:assert/strict';
import { readToStart } from '../../../../src/vscode/streams/fetchedLog';

describe('reading to the start of a stream', () => {
  const streamOf = (pages: number, failure?: Error) => ({
    async loadOlder(): Promise<number> {
      await Promise.resolve();
      pages -= 1;
      if (pages < 0 && failure !== undefined) throw failure;
      return pages < 0 ? 0 : 10;
    },
  });
  const dayOf = (eventCount: number, missing?: string) => () =>
    Promise.resolve({ eventCount, missing });
  const ignore = (): void => undefined;

  it('reads all of a short stream', async () => {
    const never = () => Promise.reject(new Error('The day was asked for.'));
    assert.equal(await readToStart(streamOf(3), never, ignore), 'stream');
  });

  it('reads only the first day of a long stream, and reports if that day is gone', async () => {
    assert.equal(await readToStart(streamOf(99), dayOf(5), ignore), 'firstDay');
    assert.equal(await readToStart(streamOf(99), dayOf(0), ignore), 'gone');
    assert.equal(await readToStart(streamOf(99), dayOf(0, 'Denied.'), ignore), 'firstDay');
  });

  it('reports the events that were loaded before a failure, and then rejects', async () => {
    let loadedCalls = 0;
    const read = readToStart(
      streamOf(2, new Error('cancelled')),
      dayOf(5),
      () => (loadedCalls += 1),
    );
    await assert.rejects(read, /cancelled/);
    assert.equal(loadedCalls, 1);
  });
});
