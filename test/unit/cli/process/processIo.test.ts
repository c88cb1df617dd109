import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { mock } from 'node:test';
import { WriteStream } from 'node:tty';
import { isScript } from '../../../../src/cli/options/whereOption';
import { processIo } from '../../../../src/cli/process/processIo';

describe('a terminal', () => {
  const { env } = process;
  afterEach(() => (process.env = env));

  it('gets a notice while standard input is silent, but redirected standard error does not', async () => {
    const stderrOf = async (isTTY: boolean, silentMs: number): Promise<string> => {
      const stdin = new PassThrough();
      const stderr = Object.assign(new PassThrough(), { isTTY });
      const streams = { stdin, stdout: process.stdout, stderr } as unknown as NodeJS.Process;
      const waiting = processIo(streams, { onInterrupt: () => () => undefined }).hasPipedInput?.();
      mock.timers.tick(silentMs);
      stdin.write('Time');
      await waiting;
      mock.timers.tick(5000);
      return String(stderr.read() ?? '');
    };
    mock.timers.enable({ apis: ['setTimeout'] });
    try {
      assert.match(await stderrOf(true, 5000), /Waiting for data from standard input/);
      assert.deepEqual([await stderrOf(true, 0), await stderrOf(false, 5000)], ['', '']);
    } finally {
      mock.timers.reset();
    }
  });

  it('gets no notice about standard input that has ended without data', async () => {
    const stdin = new PassThrough();
    const stderr = Object.assign(new PassThrough(), { isTTY: true });
    const streams = { stdin, stdout: process.stdout, stderr } as unknown as NodeJS.Process;
    stdin.end();
    mock.timers.enable({ apis: ['setTimeout'] });
    try {
      await Array.fromAsync(processIo(streams, { onInterrupt: () => () => undefined }).read('-'));
      mock.timers.tick(5000);
      assert.equal(stderr.read(), null);
    } finally {
      mock.timers.reset();
    }
  });

  it('gets neither a status line nor colours if it is dumb, but is not taken for a script', () => {
    const stdout = Object.create(WriteStream.prototype) as typeof process.stdout;
    mock.timers.enable({ apis: ['Date'] });
    try {
      const abilities = ['xterm', 'dumb'].map((TERM) => {
        process.env = { TERM };
        const stderr = Object.assign(new PassThrough(), { isTTY: true });
        const streams = { stdin: process.stdin, stdout, stderr } as unknown as NodeJS.Process;
        const io = processIo(streams, { onInterrupt: () => () => undefined });
        mock.timers.tick(2000);
        io.status?.('Reading');
        return [stderr.read() !== null, io.hasColours, isScript(io)];
      });
      assert.deepEqual(abilities, [
        [true, true, false],
        [false, false, false],
      ]);
    } finally {
      mock.timers.reset();
    }
  });

  it('has its colours turned off by NO_COLOR only if that is not empty', () => {
    const stdout = Object.create(WriteStream.prototype) as typeof process.stdout;
    const streams = { stdin: process.stdin, stdout, stderr: process.stderr };
    const colours = ['', '1'].map((NO_COLOR) => {
      process.env = { TERM: 'xterm-256color', NO_COLOR };
      return processIo(streams, { onInterrupt: () => () => undefined }).hasColours;
    });
    assert.deepEqual(colours, [true, false]);
  });
});
