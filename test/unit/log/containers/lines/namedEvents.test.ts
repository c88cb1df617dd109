import assert from 'node:assert/strict';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { sampleEvents } from '../../../../fixtures/containers/storedEvents';

describe('events with a custom prefix that names their stream', () => {
  for (const prefix of ['[NAME] ', 'NAME | ', 'stream=NAME ']) {
    it(`include indented certificate events after “${prefix}”`, () => {
      const inOrder = sampleEvents(1, 3);
      const certificatesFirst = inOrder.toSorted((one, other) =>
        one.stream.localeCompare(other.stream),
      );
      assert.match(certificatesFirst[0]?.message ?? '', /^\{\n/);
      for (const events of [inOrder, certificatesFirst]) {
        const lines = events.map(({ stream, message }) => prefix.replace('NAME', stream) + message);
        const { records, reading } = readBytes(`${lines.join('\n')}\n`);
        assert.deepEqual(
          records.map(({ message }) => message),
          events.map(({ message }) => message.trim()),
        );
        assert.equal(reading.foreignCount, 0);
      }
    });
  }
});
