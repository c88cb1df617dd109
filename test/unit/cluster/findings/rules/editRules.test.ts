import * as assert from 'node:assert/strict';
import {
  withException,
  withoutException,
} from '../../../../../src/cluster/findings/rules/editRules';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';

describe('undoing an exception', () => {
  const exception = {
    rule: 'key-deleted',
    where: { by: 'a' },
    reason: 'own',
    since: '2026-01-01',
    until: '2026-04-01',
  };
  const other = { ...exception, reason: 'https://tickets/1, /* 2 */' };

  it('restores the original text, even if that already had the same exception', () => {
    for (const text of [withException('', other), withException('', exception)])
      assert.equal(withoutException(withException(text, exception), exception), text);
  });

  it('finds an exception whose invisible characters were written as escapes', () => {
    const hostile = { ...exception, where: { by: 'zoë\u202e\u2028\u{e0041}' } };
    const before = withException('{\n\t"levels": {}\n}\n', other);
    const text = withException(before, hostile);
    assert.match(text, /\t"by": "zoë\\u202e\\u2028\\udb40\\udc41"/);
    assert.equal(withoutException(text, hostile), before);
  });

  it('keeps the other exceptions and every comment, wherever they are', () => {
    for (const list of [
      [exception],
      [exception, other],
      [other, exception],
      [other, exception, other],
    ]) {
      for (const gap of [
        '',
        '\r\n\t',
        ' /* note, */ ',
        '/* note */',
        ' // note,\n',
        '\n// note\r\n',
      ]) {
        const items = list.map((one) => gap + JSON.stringify(one) + gap);
        const text = `${gap}{"exceptions":[${items.join()}${gap === '' ? ',' : ''}],"levels":{}}`;
        const rest = withoutException(text, exception);
        assert.deepEqual(
          readRules(rest).exceptions.map(({ reason }) => reason),
          list.filter((one) => one !== exception).map(({ reason }) => reason),
        );
        assert.deepEqual(rest.match(/note/g), text.match(/note/g));
      }
    }
  });
});
