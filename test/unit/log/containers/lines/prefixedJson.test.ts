import assert from 'node:assert/strict';
import { linePrefixes } from '../../../../fixtures/containers/changedForms';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { recordForms } from '../../../../fixtures/containers/recordForms';
import { sampleEvents } from '../../../../fixtures/containers/storedEvents';

const events = sampleEvents(1, 4);
const stored = events.map(({ message }) => message);

describe('JSON with a prefix on each line', () => {
  for (const [what, prefix] of Object.entries(linePrefixes)) {
    it(`is read in any format, with the location of each event: ${what} @slow`, () => {
      for (const { title, write, reread } of recordForms) {
        const json = write(events).toString();
        if (!/^[{[]/.test(json) || reread === undefined) continue;
        let line = 0;
        const text = json.replace(/^(?=.)/gm, () => prefix(++line));
        const { records, reading } = readBytes(text);
        assert.deepEqual(
          records.map(({ message }) => message),
          stored,
          title,
        );
        assert.deepEqual([reading.foreignCount, reading.damaged.length], [0, 0], title);
        assert.deepEqual(readBytes(text, [900, 1]).records, records, title);
        const bytes = Buffer.from(text);
        for (const { source, message } of records) {
          const { offset, length, line: sourceLine } = source!;
          assert.equal(reread(bytes.subarray(offset, offset + length).toString()), message);
          assert.equal(bytes.subarray(0, offset).toString('latin1').split('\n').length, sourceLine);
        }
      }
    });
  }

  it('takes its HSM from the record, or else from the prefix', () => {
    const [message] = stored;
    const text = [
      `hsm-aaaaaaaaaaa.jsonl:${JSON.stringify({ timestamp: 1, message })}`,
      `hsm-bbbbbbbbbbb.jsonl:${JSON.stringify({ timestamp: 1, message })}`,
      `hsm-bbbbbbbbbbb.jsonl:${JSON.stringify({ message, logStreamName: 'hsm-ccccccccccc' })}`,
    ].join('\n');
    assert.deepEqual(
      readBytes(text, undefined, { stream: 'hsm-ddddddddddd' }).records.map(({ stream }) => stream),
      ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb', 'hsm-ccccccccccc'],
    );
  });

  it('is not detected just because of JSON in a user name', () => {
    const name = JSON.stringify({ timestamp: 1, message: stored[0] });
    const text = stored.filter((message) => message.includes('User Name')).join('\n\n');
    const { container } = readBytes(text.replace(/(?<=User Name\s*: ).+/, name));
    assert.equal(container, 'raw');
  });
});
