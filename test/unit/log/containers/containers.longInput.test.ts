import assert from 'node:assert/strict';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { readBytes } from '../../../fixtures/containers/readBytes';
import { caseCount, casesAmong } from '../../../host/caseCount';

const time = 'Time: 03/12/26 03:12:07.140812, usecs:1773285127140812';

const message = `${time}\nSequence No : 0x1\nSession Handle : 0x1\n`;

/** Many events on one line, as if copied without newlines. */
const oneLine = (events: number): string => message.replaceAll('\n', ' ').repeat(events);

/** Inputs on which a quadratic search would take minutes or hours. */
const inputs: Readonly<Record<string, readonly [content: string, events: number]>> = {
  'small JSON objects without an event': ['{"v":1}\n'.repeat(100_000), 0],
  'indented objects with an event': [
    JSON.stringify({ events: Array(20_000).fill({ timestamp: 1773285127140, message }) }, null, 1),
    20_000,
  ],
  'spaces after the fields of an event on one line': [
    `${time} Sequence No : 0x1 x${' '.repeat(1 << 20)}x\n`,
    1,
  ],
  'events on one line': [oneLine(40_000), 40_000],
  'CSV records whose quotes do not close': [
    `timestamp,message\n${'1,"Time : 03/12/26\n'.repeat(60_000)}`,
    60_000,
  ],
  'CSV cells with text after their closing quotes': [`a,message\n${'"x"y,'.repeat(300_000)}\n`, 0],
};

describe('a long input @slow', () => {
  for (const [title, [content, events]] of casesAmong(Object.entries(inputs))) {
    it(`is read in one pass: ${title}`, () => {
      assert.equal(readBytes(content).records.length, events);
    });
  }

  it('is indexed in one pass: events on one line', () => {
    const events = caseCount(200_000);
    assert.equal(AuditLog.of(oneLine(events)).length, events);
  });
});
