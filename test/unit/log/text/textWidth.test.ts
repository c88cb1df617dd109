import assert from 'node:assert/strict';
import { cutToWidth, padToWidth, textWidth } from '../../../../src/log/text/textWidth';

describe('the width of a text on a terminal', () => {
  it('counts wide characters twice and combining marks not at all', () => {
    for (const [text, width] of [
      ['admin', 5],
      ['Jürgen', 6],
      ['Ju\u0308rgen', 6],
      ['鍵管理者', 8],
      ['ﾊﾝｶｸ', 4],
      ['키', 2],
      ['ключ', 4],
      ['🔑 x', 4],
      ['', 0],
    ] as const) {
      assert.equal(textWidth(text), width, text);
      assert.equal(textWidth(padToWidth(text, 12)), 12, text);
    }
  });

  it('is never exceeded by truncated text, which ends with an ellipsis', () => {
    assert.equal(cutToWidth('鍵管理者', 8), '鍵管理者');
    assert.equal(cutToWidth('鍵管理者', 7), '鍵管理…');
    assert.equal(cutToWidth('鍵管理者', 6), '鍵管…');
    assert.equal(cutToWidth('🔑🔑', 3), '🔑…');
    assert.equal(cutToWidth('administrator', 6), 'admin…');
  });
});
