import assert from 'node:assert/strict';
import { decodeEvent } from '../../../../../src/log/event/decodeEvent';
import { csvHeader, formatCsvEvent } from '../../../../../src/log/export/csv';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { sampleEvents } from '../../../../fixtures/containers/storedEvents';

const table = sampleEvents()
  .filter(({ message }) => message.startsWith('Time'))
  .map(({ message, stream }) =>
    formatCsvEvent(
      decodeEvent(message, { kind: 'audit', start: 0, end: message.length }),
      message,
      {
        stream,
      },
    ),
  );

function messages(lines: readonly string[]): readonly string[] {
  return readBytes(csvHeader() + lines.join('')).records.map(({ message }) => message);
}

describe('null placeholders', () => {
  it('are treated as empty cells, whatever a database or a data frame writes @slow', () => {
    for (const placeholder of ['NULL', 'null', 'NaN', 'None', 'n/a', '\\N', '-']) {
      const written = table.map((line) => line.replace(/,(?=[,\r])/g, `,${placeholder}`));
      assert.deepEqual(messages(written), messages(table), placeholder);
    }
  });

  it('are kept if they are a user’s name', () => {
    const named = table.map((line) => line.replace(/[^,]+(?=,CN_CRYPTO_USER)/, 'NULL'));
    assert.ok(messages(named).some((message) => message.includes('User Name : NULL\n')));
    const written = named.map((line) => line.replace(/,(?=[,\r])/g, ',NULL'));
    assert.deepEqual(messages(written), messages(named));
    assert.match(
      readBytes('opcode,sequence,userName\nCN_LOGIN,0x1,NULL\n').records[0]?.message ?? '',
      /^User Name : NULL$/m,
    );
  });
});
