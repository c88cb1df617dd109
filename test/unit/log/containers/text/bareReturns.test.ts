import assert from 'node:assert/strict';
import { gunzipSync } from 'node:zlib';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { recordForms } from '../../../../fixtures/containers/recordForms';
import { sampleEvents } from '../../../../fixtures/containers/storedEvents';
import { textForms } from '../../../../fixtures/containers/textForms';

describe('a log whose lines end with carriage returns alone', () => {
  const events = sampleEvents(1, 3);
  const read = (text: string, sizes?: readonly number[]) => {
    const { container, records, reading } = readBytes(text, sizes, { gunzip: gunzipSync });
    return { container, records, foreign: reading.foreign };
  };

  for (const { title, write } of [...recordForms, ...textForms]) {
    it(`yields the same events and locations as with line feeds: ${title}`, () => {
      const text = String(write(events)).replaceAll('\r\n', '\n');
      const bare = text.replaceAll('\n', '\r');
      assert.deepEqual(read(bare), read(text));
      assert.deepEqual(read(bare, [100, 7]), read(text));
    });
  }
});
