import assert from 'node:assert/strict';
import { styled } from '../../../../src/cli/terminal/colours';
import { wrapParagraph, wrapEachLine } from '../../../../src/cli/terminal/terminalText';

describe('text wrapping', () => {
  const text = 'one two three four five';

  it('does not wrap in a pipe', () => {
    assert.equal(wrapParagraph({}, text.repeat(20), '- '), `- ${text.repeat(20)}`);
  });

  it('indents continuation lines under the text, or by the given amount', () => {
    assert.equal(
      wrapParagraph({ width: 16 }, text, 'high  '),
      'high  one two\n      three four\n      five',
    );
    assert.equal(
      wrapParagraph({ width: 17 }, text, 'high  ', 2),
      'high  one two\n  three four five',
    );
  });

  it('measures text in terminal columns, ignoring colour codes', () => {
    const head = styled({ hasColours: true }, 'red', 'high ');
    assert.equal(
      wrapParagraph({ width: 12 }, 'one two 鍵鍵 鍵鍵', head),
      `${head}one two\n     鍵鍵\n     鍵鍵`,
    );
  });

  it('keeps a quoted command whole, if it fits on a line', () => {
    assert.equal(wrapParagraph({ width: 15 }, 'Pipe to “less -S”.'), 'Pipe to\n“less -S”.');
    assert.equal(wrapParagraph({ width: 8 }, 'Use “less -S -R”.'), 'Use\n“less -S\n-R”.');
  });

  it('keeps the indent of each line of a text, even before a long word', () => {
    assert.equal(
      wrapEachLine({ width: 8 }, '  /a/long/path\n  one two'),
      '  /a/long/path\n  one\n  two',
    );
  });

  it('gives a word that is too long a line of its own, unbroken, so that it can be copied', () => {
    assert.equal(
      wrapParagraph({ width: 12 }, 'id 20260417-183102-dfe1 is open', '- '),
      '- id\n  20260417-183102-dfe1\n  is open',
    );
    assert.equal(wrapParagraph({ width: 8 }, 'see /a/long/path now'), 'see\n/a/long/path\nnow');
  });
});
