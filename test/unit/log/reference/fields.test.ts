import * as assert from 'node:assert/strict';
import { certificateFieldFacts, fieldFacts } from '../../../../src/log/reference/fields';
import { fieldLabels } from '../../../../src/log/syntax/labels';

describe('the fields', () => {
  it('cover every label, as it is printed, and unknown labels', () => {
    const { unknown, ...known } = fieldFacts;
    assert.deepEqual(
      Object.fromEntries(Object.entries(known).map(([id, { name }]) => [id, name])),
      Object.fromEntries(fieldLabels.map(({ id, text }) => [id, text])),
    );
    assert.equal(unknown.title, 'Unknown field');
  });

  it('cover every member of a certificate event', () => {
    const { unknown, ...known } = certificateFieldFacts;
    assert.deepEqual(
      Object.values(known).map(({ name }) => name),
      ['object_handle', 'op_code', 'response', 'attributes', 'timestamp'],
    );
    assert.equal(unknown.title, 'Unknown field');
  });

  it('each have a title that starts with a capital letter', () => {
    for (const { title } of [
      ...Object.values(fieldFacts),
      ...Object.values(certificateFieldFacts),
    ]) {
      assert.match(title, /^[A-Z][A-Za-z ]+$/);
    }
  });
});
