import assert from 'node:assert/strict';
import { suggestColonSyntax } from '../../../../src/log/search/colonSyntax';

describe('the hint for a search with an equals sign', () => {
  for (const [typed, suggestion] of [
    ['opcode=CN_LOGIN', 'opcode:CN_LOGIN'],
    ['failed User = "a b" since=2h', 'failed user:"a b" since:2h'],
    ["user=='a b' status!=ok -key=7,8", 'user:"a b" -is:ok -key:7,8'],
    ['until=2026-03-12T03:12Z', 'until:2026-03-12T03:12Z'],
    ['"a user=bob" user:key=7 keystore=x constructor=y', undefined],
    ['seq=many', undefined],
    ['user=', undefined],
  ] as const) {
    it(`suggests ${suggestion ?? 'nothing'} for ${typed}`, () =>
      assert.equal(suggestColonSyntax(typed), suggestion));
  }
});
