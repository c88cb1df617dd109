import assert from 'node:assert/strict';
import {
  splitPosixWords,
  splitWindowsWords,
} from '../../../../../src/sources/cloudwatch/credentials/shellWords';

describe('a credential process on Linux and macOS', () => {
  for (const [line, ...args] of [
    ['tool CORP$svc a&b Audit(EU) *', 'tool', 'CORP$svc', 'a&b', 'Audit(EU)', '*'],
    [`tool '$HOME' \\$HOME "~" '|' ""`, 'tool', '$HOME', '$HOME', '~', '|', ''],
    ['sh -c "X=$($HOME/tool | jq .); echo $X"', 'sh', '-c', 'X=$($HOME/tool | jq .); echo $X'],
    ['tool\n"a\n\\"b\\c"', 'tool', 'a\n"b\\c'],
  ] as const) {
    it(`splits ${JSON.stringify(line)} into arguments`, () => {
      assert.deepEqual(splitPosixWords(line), args);
    });
  }
});

describe('a credential process on Windows', () => {
  for (const [line, ...args] of [
    ['"C:\\My Tools\\a.exe" CORP\\ann \\\\host', 'C:\\My Tools\\a.exe', 'CORP\\ann', '\\\\host'],
    [`a 'b c' ~ $HOME %20a%20 ""`, 'a', "'b", "c'", '~', '$HOME', '%20a%20', ''],
    ['a "b\\\\" "c \\" | d"', 'a', 'b\\', 'c " | d'],
  ] as const) {
    it(`splits ${line} into arguments`, () => {
      assert.deepEqual(splitWindowsWords(line), args);
    });
  }
});
