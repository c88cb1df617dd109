import assert from 'node:assert/strict';
import { describeRawField } from '../../../../../src/answers/explorerModel/table/rawHover';
import { loginOf } from '../../../../extension/auditTexts';
import { exploredText } from '../../../../fixtures/exploredCluster';
import { hoverText } from '../../../../fixtures/hoverText';

const refusal = loginOf('mallory', {
  response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' },
});

/** The hover of a value in the raw text of a log's only event. */
function hoverOn(value: string, text: string): string {
  const model = exploredText(text);
  const { id, raw } = model.details(1)!;
  const { field } = raw.flat().find((part) => part.text.includes(value))!;
  return hoverText(describeRawField(model.facts, id, field!, 'en')!);
}

describe('a hover in the raw text of the explorer', () => {
  it('says what happened in the event', () => {
    assert.match(hoverOn('CN_LOGIN', refusal), /The login of \*\*mallory\*\* failed/);
  });

  it('does not combine fields across a blank line', () => {
    const pieces = refusal.replace('Response', '\n$&');
    const opcode = hoverOn('CN_LOGIN', pieces);
    assert.match(opcode, /^\*\*User login\*\*/);
    assert.doesNotMatch(opcode, /mallory|failed/);
    assert.match(hoverOn('RET_USER_LOGIN_FAILURE', pieces), /^\*\*Wrong password\*\*/);
  });
});
