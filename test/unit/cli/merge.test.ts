import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { auditLogText } from '../../bench/fixtures/auditLog';
import { runCommand } from './fakeIo';

const countLines = (text: string): number => text.split('\n').length - 1;

describe('merging files', () => {
  const log = auditLogText(200, 5);

  it('prints what can be read of a truncated file that is out of order', async () => {
    const files = { 'a.log': log, 'b.gz': gzipSync(`${log}\n${log}`).subarray(0, -200) };
    const decode = (...names: string[]) =>
      runCommand(['decode', '--format=ndjson', ...names], files);
    const alone = countLines((await decode('b.gz')).output);
    assert.ok(alone > 200);
    const { output, code } = await decode('a.log', 'b.gz');
    assert.equal(countLines(output), 200 + alone);
    assert.equal(code, 2);
  });

  it('prints the last events of a pipe whose text has moved to a temporary file', async () => {
    // The spill starts at 16 MB. Unique opcodes have no template, so printing them rereads their text.
    const piped = auditLogText(70_000, 6).replace(/CN_LOGIN/g, (name, at: number) =>
      at < 17 << 20 ? name : `CN_NEW_${at}`,
    );
    assert.ok(piped.length > 17 << 20);
    // Copies of the last events interleave with the pipe, so the writer still buffers some at the end.
    const tail = piped.slice(piped.indexOf('Time:', piped.length - 200_000));
    const { output, code } = await runCommand(
      ['decode', '--format=csv', 'a.log', '-'],
      {
        'a.log': tail,
        '-': piped,
      },
      { chunkBytes: 1 << 20 },
    );
    assert.equal(code, 0);
    assert.ok(countLines(output) > 70_000);
  }).timeout(30_000);
});
