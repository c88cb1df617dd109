import assert from 'node:assert/strict';
import { splitQuery } from '../../../../src/sources/insights/queryCommands';

describe('the commands of a query', () => {
  const texts = (query: string): readonly string[] => splitQuery(query).map(({ text }) => text);

  for (const [what, query, expected] of [
    ['are separated by pipes', 'fields a\n| sort b | limit 5', ['fields a', 'sort b', 'limit 5']],
    [
      'are not split at a pipe in a string',
      `filter a like "x|y" or b = 'c|\\'d|' | limit 1`,
      [`filter a like "x|y" or b = 'c|\\'d|'`, 'limit 1'],
    ],
    [
      'are not split at a pipe in a regular expression',
      'parse @message /(?<a>x|\\/|y)/ | filter a like /b|c/ | limit 1',
      ['parse @message /(?<a>x|\\/|y)/', 'filter a like /b|c/', 'limit 1'],
    ],
    [
      'are not split at a pipe in a quoted field name',
      'fields `a|b` | limit 1',
      ['fields `a|b`', 'limit 1'],
    ],
    [
      'do not mistake a division for a regular expression',
      'fields a / b | filter c =~ /d|e/ | fields f/g',
      ['fields a / b', 'filter c =~ /d|e/', 'fields f/g'],
    ],
    [
      'leave comments out',
      '# one | two\nfields a # three |\n| # four\nlimit 1',
      ['fields a', 'limit 1'],
    ],
    ['are empty if it has only white space, comments and pipes', ' \n# x\n|', []],
    ['are still split after an unclosed quote', 'filter a = "b | c', ['filter a = "b', 'c']],
  ] as const) {
    it(what, () => assert.deepEqual(texts(query), expected));
  }

  it('have a keyword, a text and an offset', () => {
    assert.deepEqual(splitQuery('# x\n STATS count(*)'), [
      { word: 'stats', text: 'STATS count(*)', at: 5 },
    ]);
  });
});
