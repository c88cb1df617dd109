import assert from 'node:assert/strict';
import { readingNotes } from '../../../../src/log/containers/notes/readingNotes';
import { readBytes } from '../../../fixtures/containers/readBytes';
import { sampleEvents } from '../../../fixtures/containers/storedEvents';

const [event] = sampleEvents(1, 1);
const message = event?.message ?? '';

describe('a file in an unsupported format', () => {
  const azure = {
    MemberId: 'hsm1',
    Opcode: 'CN_LOGIN (0xd)',
    SequenceNo: '0x1',
    RebootCounter: '0x2',
  };
  const files: readonly (readonly [name: string, content: string])[] = [
    ['a tar', `${'hsm.log'.padEnd(257, '\0')}ustar\0${'00'.padEnd(249, '\0')}${message}\n`],
    [
      'Python',
      JSON.stringify({ events: [{ message }] })
        .replaceAll('":', '": ')
        .replaceAll('"', "'"),
    ],
    ['Parquet', `PAR1\u0015\u0004${message}`],
    ['Azure Cloud HSM', `${Object.keys(azure).join()}\n${Object.values(azure).join()}\n`],
    ['Azure Cloud HSM', JSON.stringify([azure])],
  ];
  for (const [name, content] of files) {
    it(`yields no events, and a note that names the format: ${name}, ${content.startsWith('[') ? 'JSON' : 'a file'}`, () => {
      const { records, reading } = readBytes(content);
      assert.deepEqual(records, []);
      const notes = readingNotes(reading);
      assert.equal(notes.length, 1);
      assert.ok(notes[0]?.includes(name), notes[0]);
    });
  }

  it('is not detected just because a user name looks like a column header', () => {
    const named = `${message}\nUser Name : MemberId,SequenceNo`;
    assert.equal(readBytes(`${named}\n`).records.length, 1);
    assert.equal(readBytes(JSON.stringify({ timestamp: 1, message: named })).records.length, 1);
  });
});
