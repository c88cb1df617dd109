import assert from 'node:assert/strict';
import { logsOf, onEach } from '../../cluster/findings/detect/scripts';
import { runCommand } from '../fakeIo';

describe('a log with sequence gaps that does not name its HSMs', () => {
  const script = [
    '50 a 1.1 CREATE_USER bob',
    onEach('ab', 100),
    '150 a 0.0 -',
    onEach('ab', 200),
    onEach('ab', 300),
  ];
  const { content } = logsOf(script, { isGuessed: true })[0]!.log;
  const run = (...args: readonly string[]) =>
    runCommand([...args, 'pasted.log'], { 'pasted.log': content.slice(0, content.length) });

  for (const [args, expected] of [
    [['audit'], /The log skips 1 sequence number, and may be an excerpt/],
    [['audit', '--format', 'md'], /The log may be an excerpt:\W+ its HSMs are only guessed/],
    [['state'], /guessed from session handles\.\nIt may be an excerpt/],
    [['life', '--user', 'bob'], /Sequence numbers that the guessed HSMs skip/],
  ] as const) {
    it(`is not called incomplete by ${args.join(' ')}`, async () => {
      const { code, stdout } = await run(...args);
      assert.equal(code, 0);
      assert.match(stdout, expected);
      assert.doesNotMatch(stdout, /is incomplete|are missing from the log|pasted\.log 0x/);
    });
  }

  it('is reported by audit and state as missing events if it is split over several files', async () => {
    const events = content.slice(0, content.length).split(/(?=^Time:)/m);
    const files = { 'a.log': events.slice(0, 3).join(''), 'b.log': events.slice(3).join('') };
    for (const [command, expected] of [
      ['audit', /high: 1 event is missing from the log of hsm-0xa/],
      ['state', /Events are missing from the log/],
    ] as const) {
      const { stdout } = await runCommand([command, 'a.log', 'b.log'], files);
      assert.match(stdout, expected);
      assert.doesNotMatch(stdout, /excerpt/);
    }
  });

  it('fails --fail-on high, with the reason and a remedy', async () => {
    const { code, stderr } = await run('audit', '--fail-on', 'high');
    assert.equal(code, 1);
    assert.match(stderr, /may be an excerpt.*separate file, or add an exception/);
  });
});
