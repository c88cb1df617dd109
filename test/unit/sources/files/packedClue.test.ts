import * as assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { holdsEvents } from '../../../../src/answers/input/textKind';
import { hasEventClue } from '../../../../src/sources/files/packedClue';
import { recordForms, subscriptionRecord } from '../../../fixtures/containers/recordForms';
import { sampleEvents } from '../../../fixtures/containers/storedEvents';

describe('the sign of an audit event in compressed records', () => {
  for (const { title, write } of recordForms.filter(({ reread }) => reread === undefined)) {
    it(`is found in ${title}, but not if another program wrote the messages`, () => {
      const events = sampleEvents(1, 2);
      const audit = String(write(events));
      const other = String(write(events.map((one) => ({ ...one, message: 'GET / 200' }))));
      assert.deepEqual([hasEventClue(audit), holdsEvents(audit)], [true, true]);
      assert.deepEqual([hasEventClue(other), holdsEvents(other)], [false, false]);
    });
  }

  it('is found in a long, line-wrapped base64 record that follows a damaged one', () => {
    const record = gzipSync(subscriptionRecord(sampleEvents(1, 100))).toString('base64');
    assert.ok(hasEventClue(`H4sI${'x'.repeat(63)}=\n${record.replace(/.{76}/g, '$&\r\n')}`));
  });
});
