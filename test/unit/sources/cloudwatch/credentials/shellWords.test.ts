import assert from 'node:assert/strict';
import {
  parsePosixCommand,
  parseWindowsCommand,
} from '../../../../../src/sources/cloudwatch/credentials/shellWords';

const environment = { HOME: '/home/ann' };

describe('a credential process on Linux and macOS', () => {
  for (const [line, ...args] of [
    ['tool CORP$svc a&b Audit(EU) *', 'tool', 'CORP$svc', 'a&b', 'Audit(EU)', '*'],
    [`tool '$HOME' \\$HOME "~" '|' ""`, 'tool', '$HOME', '$HOME', '~', '|', ''],
    ['sh -c "X=$($HOME/tool | jq .); echo $X"', 'sh', '-c', 'X=$($HOME/tool | jq .); echo $X'],
    ['tool\n"a\n\\"b\\c"', 'tool', 'a\n"b\\c'],
  ] as const) {
    it(`splits ${JSON.stringify(line)} into arguments without a shell`, () => {
      const command = parsePosixCommand(line, environment);
      assert.deepEqual([command.words, command.needsShell], [args, false]);
    });
  }

  for (const line of [
    '~/tool',
    'cat ~/a',
    'a | b',
    'a 2>/dev/null',
    'a 2>>errors.log',
    'a -c "${HOME}"',
    'A=1 a',
  ]) {
    it(`needs a shell for ${line}`, () => {
      assert.ok(parsePosixCommand(line, environment).needsShell);
    });
  }

  it('escapes the $ in a quoted user name when it runs in a shell', () => {
    const { shellLine } = parsePosixCommand('~/tool "CORP$svc" "x$HOME"', environment);
    assert.equal(shellLine, '~/tool "CORP\\$svc" "x$HOME"');
  });

  it('escapes the $ in a user name and the & in a URL when it runs in a shell', () => {
    const { shellLine } = parsePosixCommand('~/tool CORP$svc\na&b x$HOME 2>&1', environment);
    assert.equal(shellLine, '~/tool CORP\\$svc a\\&b x$HOME 2>&1');
  });
});

describe('a credential process on Windows', () => {
  for (const [line, ...args] of [
    ['"C:\\My Tools\\a.exe" CORP\\ann \\\\host', 'C:\\My Tools\\a.exe', 'CORP\\ann', '\\\\host'],
    [`a 'b c' ~ $HOME %20a%20 ""`, 'a', "'b", "c'", '~', '$HOME', '%20a%20', ''],
    ['a "b\\\\" "c \\" | d"', 'a', 'b\\', 'c " | d'],
  ] as const) {
    it(`splits ${line} into arguments without a shell`, () => {
      const command = parseWindowsCommand(line, environment);
      assert.deepEqual([command.words, command.needsShell], [args, false]);
    });
  }

  for (const line of ['%HOME%\\a.exe', '"C:\\My Tools\\a.CMD" b', 'a | b', 'a 2>NUL']) {
    it(`needs a shell for ${line}`, () => {
      assert.ok(parseWindowsCommand(line, environment).needsShell);
    });
  }
});
