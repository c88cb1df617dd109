import * as assert from 'node:assert/strict';
import { trimRawEvent } from '../../../../src/log/embedded/eventEnd';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { auditText, loginOf, newerText } from '../../../extension/auditTexts';

const greeting = 'Hello,\n\n';
const indexedFields = (text: string) => AuditLog.of(greeting + text).event(0).fields;

function trimmedFields(text: string) {
  const log = AuditLog.of(greeting + text);
  return trimRawEvent(log.event(0), log.eventText(0))?.fields;
}

describe('the event that a hover reads in a raw log', () => {
  it('keeps new labels, damaged values and whatever a name contains', () => {
    for (const text of [
      newerText(),
      auditText().replaceAll(' :', ':'),
      auditText().replaceAll('\n', ' '),
      `${auditText()}\nQuantum state : both`,
      `${auditText()}\nKey Handle : ?`,
      loginOf('admin\t<b> # 1'),
    ])
      assert.deepEqual(trimmedFields(text), indexedFields(text), text);
  });

  it('ends before prose and columns', () => {
    for (const after of [
      '\nOwner: Carol',
      '\n\nOperation: ask Carol',
      '\t1773285127140\thsm-abcdefghij2',
      '</pre>',
      '```',
      '{code}',
      ' (our admin)',
    ])
      assert.deepEqual(trimmedFields(auditText() + after), indexedFields(auditText()), after);
  });

  it('is not joined across a blank line or prose', () => {
    for (const gap of ['', '...', 'and later'])
      assert.equal(trimmedFields(auditText().replace('Response', `${gap}\n$&`)), undefined, gap);
  });

  it('is whole if a blank line follows each of its lines', () => {
    const values = (text: string) => trimmedFields(text)?.map(({ value }) => value);
    const whole = indexedFields(auditText()).map(({ value }) => value);
    for (const lineEnd of ['\n\n', '\r\n\r\n', '\n \n', '\n\n\n', '\r\r\n']) {
      const spaced = auditText().replaceAll('\n', lineEnd);
      assert.deepEqual(values(`${spaced}${lineEnd}Operation: ask Carol`), whole, lineEnd);
    }
  });

  it('is not joined across a wider gap in a double-spaced log, or from two lines', () => {
    const [time] = auditText().split('\n');
    const spaced = auditText().replaceAll('\n', '\n\n');
    for (const text of [
      spaced.replace('Response', '\n\n$&'),
      spaced.replace('\nResponse', 'and later$&'),
      auditText().replaceAll('\n', '\n...\n'),
      `${time}\n\nResponse : 163:HSM Error: RET_USER_LOGIN_FAILURE`,
    ])
      assert.equal(trimmedFields(text), undefined, text);
  });

  it('is not joined from lines that grep has picked', () => {
    const picked =
      'Opcode : CN_DELETE_USER (0xa1)\nResponse : 163:HSM Error: RET_USER_LOGIN_FAILURE';
    assert.equal(trimmedFields(picked), undefined);
  });

  it('is not found in prose that contains a label', () => {
    for (const text of ['Response: we called Carol', 'Response : pending\nReason : none'])
      assert.equal(trimmedFields(text), undefined, text);
  });
});
