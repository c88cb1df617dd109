import assert from 'node:assert/strict';
import { loginOf } from '../../../../extension/auditTexts';
import { exploredText, textOf } from '../../../../fixtures/exploredCluster';

describe('the details of an event in the explorer', () => {
  it('say when, who and where', () => {
    const { facts } = exploredText(loginOf('alice')).details(1)!;
    assert.deepEqual(
      facts.map(({ label, value }) => `${label}: ${textOf(value)}`),
      ['When: 12 March 2026, 03:12:07.140812 UTC', 'Who: alice (crypto user)', 'Where: hsm-a'],
    );
  });

  it('include the raw text unchanged', () => {
    const text = loginOf('alice');
    const { raw } = exploredText(text).details(1)!;
    assert.equal(raw.map((parts) => parts.map((part) => part.text).join('')).join('\n'), text);
  });
});
