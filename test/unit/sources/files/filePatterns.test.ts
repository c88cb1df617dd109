import assert from 'node:assert/strict';
import { win32 } from 'node:path';
import {
  isFilePattern,
  expandFilePattern,
  type PatternDisk,
} from '../../../../src/sources/files/filePatterns';
import { readErrorMessage } from '../../../../src/sources/files/readErrors';

const files = [
  ...['b.log', 'A.LOG', 'a10.log', 'a-log', '.hidden.log', 'Zürich 𝟙.log', 'x[1] (2)+.txt'].map(
    (name) => `C:\\work\\logs\\${name}`,
  ),
  'C:\\work\\old logs\\2026\\hsm.log',
  'C:\\work\\old logs\\2025\\hsm.log',
  'C:\\work\\old logs\\2024\\other.log',
  'C:\\work\\old logs\\notes',
  'D:\\closed\\d.log',
  'D:\\open\\d.log',
  '\\\\server\\share\\s.log',
];

/** The files at or below a path, as Windows finds them from `C:\work`. */
function filesBelow(given: string): readonly string[] {
  const place = win32.resolve('C:\\work', given.replace('\\\\?\\', ''));
  const found = files.map((file) => win32.relative(place, file));
  const inside = found.filter((file) => !file.startsWith('..') && !win32.isAbsolute(file));
  if (inside.length === 0) throw Object.assign(new Error(), { code: 'ENOENT' });
  return inside;
}

const disk: PatternDisk = {
  async readdir(folder) {
    const inside = await Promise.resolve(folder).then(filesBelow);
    if (inside.includes('')) throw Object.assign(new Error(), { code: 'ENOTDIR' });
    if (folder.includes('closed')) throw Object.assign(new Error(), { code: 'EPERM' });
    return [...new Set(inside.map((file) => file.split('\\')[0]!))];
  },
  lstat: (file) => Promise.resolve(file).then(filesBelow),
};

describe('a file pattern of Windows', () => {
  const cases: readonly (readonly [string, string, ...(readonly string[])])[] = [
    ['ignores case, and sorts by name', 'logs\\?.Log', 'logs\\A.LOG', 'logs\\b.log'],
    ['keeps the folder as typed', './LOGS/a*.log', './LOGS/A.LOG', './LOGS/a10.log'],
    ['matches any one character with a question mark', 'logs\\ZÜRICH ?.*', 'logs\\Zürich 𝟙.log'],
    ['takes other characters literally', 'logs\\x[1] (2)+.*', 'logs\\x[1] (2)+.txt'],
    ['leaves out hidden files', 'logs\\*hidden*'],
    ['finds hidden files by their dot', 'logs\\.*', 'logs\\.hidden.log'],
    ['matches folders', '*logs', 'logs', 'old logs'],
    ['matches names without a dot with *.*', '*.*', 'logs', 'old logs'],
    [
      'has wildcards in its folders too',
      'old*\\*\\hsm.log',
      'old logs\\2025\\hsm.log',
      'old logs\\2026\\hsm.log',
    ],
    ['matches only one folder level with **', 'old logs\\**\\o*', 'old logs\\2024\\other.log'],
    ['may name a drive', 'c:/work/logs/b*', 'c:/work/logs/b.log'],
    ['may start in the current folder of a drive', 'C:l*', 'C:logs'],
    ['may name a share', '\\\\server\\share\\*.log', '\\\\server\\share\\s.log'],
    ['may be a long path', '\\\\?\\D:\\open\\*', '\\\\?\\D:\\open\\d.log'],
    [
      'returns a folder that cannot be listed as a match',
      'D:\\*\\*.log',
      'D:\\closed\\',
      'D:\\open\\d.log',
    ],
    ['matches nothing in a missing folder', 'none\\*.log'],
  ];
  for (const [behaviour, pattern, ...paths] of cases) {
    it(behaviour, async () => assert.deepEqual(await expandFilePattern(pattern, disk), paths));
  }

  it('is not detected in the ? of a long path prefix', () => {
    assert.deepEqual(['\\\\?\\C:\\a.log', 'a.log', '?.log'].map(isFilePattern), [
      false,
      false,
      true,
    ]);
  });

  it('is reported as matching nothing, while other systems report a missing file', () => {
    const missing = { code: 'ENOENT' };
    assert.match(readErrorMessage(missing, '*.none', 'win32'), /^no file matches this pattern/);
    assert.match(readErrorMessage(missing, 'a.none', 'win32'), /^there is no such file/);
    assert.match(readErrorMessage(missing, '*.none', 'linux'), /^there is no such file/);
  });
});
