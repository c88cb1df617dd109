import assert from 'node:assert/strict';
import { describeRawField } from '../../../../../src/answers/explorerModel/table/rawHover';
import { loginOf } from '../../../../extension/auditTexts';
import { scriptedLogs } from '../../../../fixtures/cluster/scriptedLog';
import { exploredText, linesOf, textOf } from '../../../../fixtures/exploredCluster';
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

  it('gives the date of a login on an earlier day, as the details do', () => {
    const model = exploredText(
      scriptedLogs('0 a 1.1 LOGIN bob', '90000 a 1.1 WRAP_KEY 7')[0]!.log.text,
    );
    const line = linesOf(model).findIndex(
      (one) => one.kind === 'event' && textOf(one.what).startsWith('Exported'),
    );
    const { id, facts } = model.details(line)!;
    const login = /the login on 2 March 2026 at 08:00:00/;
    assert.match(textOf(facts.flatMap(({ value }) => value)), login);
    assert.match(hoverText(describeRawField(model.facts, id, 4, 'en')!), login);
  });

  it('does not combine fields across a blank line', () => {
    const pieces = refusal.replace('Response', '\n$&');
    const opcode = hoverOn('CN_LOGIN', pieces);
    assert.match(opcode, /^\*\*User login\*\*/);
    assert.doesNotMatch(opcode, /mallory|failed/);
    assert.match(hoverOn('RET_USER_LOGIN_FAILURE', pieces), /^\*\*Wrong password\*\*/);
  });
});
