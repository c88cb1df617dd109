import assert from 'node:assert/strict';
import { withItem, withoutReviews } from '../../../../../src/cluster/findings/rules/editRules';

describe('the comments and layout of a rules file', () => {
  const review = (end: string) => ({
    incident: `20250101-000000-${end}`,
    findings: 1,
    reason: 'x',
  });
  const [first, second] = [JSON.stringify(review('aaaa')), JSON.stringify(review('bbbb'))];
  const fileOf = (list: string) => `{\n  "reviews": [\n    ${list}\n  ]\n}\n`;
  const addReview = (text: string) => withItem(text, 'reviews', review('bbbb'));
  const removeReview = (text: string) => withoutReviews(text, [review('bbbb').incident], []);
  const lines = JSON.stringify(review('bbbb'), undefined, 2).replaceAll('\n', '\n    ');

  for (const [name, before, after] of [
    ['a comment', `${first} // CISO, ] `, `${first}, // CISO, ] \n    ${lines}`],
    ['a block comment', `${first} /* a,\n b */`, `${first}, /* a,\n b */\n    ${lines}`],
    ['a comma', `${first}, // CISO`, `${first}, // CISO\n    ${lines},`],
    ['nothing but a comment', '// none yet', `// none yet\n    ${lines}`],
  ] as const)
    it(`are kept when a review is added after ${name}, and removed again`, () => {
      for (const end of ['\n', '\r\n', '\r']) {
        const text = fileOf(before).replaceAll('\n', end);
        assert.equal(addReview(text), fileOf(after).replaceAll('\n', end));
        assert.equal(removeReview(addReview(text)), text);
      }
    });

  it('are kept when the first review creates the list', () => {
    assert.equal(
      addReview('{\n  "exceptions":[ ] // none\n}'),
      `{\n  "exceptions":[ ], // none\n  "reviews": [\n    ${lines}\n  ]\n}`,
    );
  });

  it('do not move a removed review’s comment onto the line of the review before', () => {
    assert.equal(
      removeReview(fileOf(`${first},\n    ${second} // CISO`)),
      fileOf(`${first}\n    // CISO`),
    );
  });
});
