import assert from 'node:assert/strict';
import { lastPathPart } from '../../../../src/log/syntax/streamNames';

describe('the name in a path', () => {
  it('is the last part, with either separator', () => {
    const paths = ['a.log', 'logs/a.log', 'C:\\logs\\a.log', 'logs/a.log//', '/'];
    assert.deepEqual(paths.map(lastPathPart), ['a.log', 'a.log', 'a.log', 'a.log', '']);
  });
});
