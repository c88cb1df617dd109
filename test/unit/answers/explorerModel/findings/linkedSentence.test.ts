import assert from 'node:assert/strict';
import { createLinker } from '../../../../../src/answers/explorerModel/findings/linkedSentence';
import { toPlainText } from '../../../../../src/answers/explorerModel/viewModel';

describe('the links in the sentence of a finding', () => {
  const addLinks = createLinker({
    users: ['admin', 'app', 'a "b"'],
    keys: ['7', '8', '262152'],
    hsms: ['hsm-a4tzqk7wnme'],
  });
  const cases = {
    'app exported key 262152.': 'user:app key:262152',
    'app_2 and my-app logged in to hsm-a4tzqk7wnme.': 'hsm:hsm-a4tzqk7wnme',
    'admin created "a \\"b\\"" with the admin role.': 'user:admin user:"a \\"b\\""',
    'app deleted keys 7 and 8, 7 times in 8 minutes.': 'user:app key:7 key:8',
    'Someone shared 8 keys (7, 8, 9 and 7 more).': 'key:7 key:8',
  };
  for (const [sentence, terms] of Object.entries(cases)) {
    it(`cover only its users, keys and HSMs: ${sentence}`, () => {
      const parts = addLinks(sentence);
      assert.equal(toPlainText(parts), sentence);
      assert.equal(parts.flatMap(({ term }) => term ?? []).join(' '), terms);
    });
  }

  it('include the label of a key, even if it is the name of a user', () => {
    const links = addLinks('app shared keys app 7 and "a b" 262152, and 3 keys in 8 minutes.');
    assert.deepEqual(
      links.flatMap(({ text, term }) => (term === undefined ? [] : `${text} → ${term}`)),
      ['app → user:app', 'app 7 → key:7', '"a b" 262152 → key:262152'],
    );
  });

  it('mark only the sender of an inferred step as inferred', () => {
    const inferredParts = (sentence: string) =>
      addLinks(sentence, true).flatMap(({ text, look }) => (look === 'inferred' ? text : []));
    assert.deepEqual(inferredParts('admin reset the password of app.'), ['admin']);
    assert.deepEqual(inferredParts('Someone changed the password of app.'), []);
  });
});
