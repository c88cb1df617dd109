import assert from 'node:assert/strict';
import { WriteStream } from 'node:tty';
import { processIo } from '../../../src/cli/processIo';

describe('a terminal', () => {
  const { env } = process;
  afterEach(() => (process.env = env));

  it('loses its colours only to a NO_COLOR that is not empty', () => {
    const stdout = Object.create(WriteStream.prototype) as typeof process.stdout;
    const streams = { stdin: process.stdin, stdout, stderr: process.stderr };
    const colours = ['', '1'].map((NO_COLOR) => {
      process.env = { TERM: 'xterm-256color', NO_COLOR };
      return processIo(streams, { take: () => () => undefined }).hasColours;
    });
    assert.deepEqual(colours, [true, false]);
  });
});
