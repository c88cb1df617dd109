import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { mayHideEvents } from '../../../../src/answers/input/eventTraces';

const hashes = Array.from({ length: 64 }, (_, at) => createHash('sha256').update(`${at}`).digest());
const noise = Buffer.concat(hashes);
const wrapped = noise.toString('base64').replace(/.{76}/g, '$&\n');

describe('text without a readable event', () => {
  const suspect = {
    'fields in another syntax': '<opcode>26</opcode><sessionHandle>7</sessionHandle>',
    'a command with a time': '2026-03-02 08:00:00 alice cn_wrap_key 7',
    'an event in base64': Buffer.from('Time: 03/02/26').toString('base64'),
    'encrypted bytes': noise.toString(),
    'encrypted bytes in a single-byte encoding': noise.toString('latin1'),
    'a long block of base64': wrapped,
  };
  const harmless = {
    'a note that names a command': 'Look for opcode: CN_WRAP_KEY in March.',
    'a note that names two fields far apart': `Opcode: x\n${'word '.repeat(99)}\nKey Handle: y`,
    'a list of checksums': hashes.map((hash) => `${hash.toString('hex')}\n`).join(''),
    'a signature': noise.toString('base64', 0, 512),
    'a certificate': `-----BEGIN CERTIFICATE-----\n${wrapped}`,
    'a picture': `\ufffdPNG${noise.toString()}`,
  };

  for (const [name, text] of Object.entries(suspect))
    it(`may hide events if it is ${name}`, () => assert.equal(mayHideEvents(text), true));

  for (const [name, text] of Object.entries(harmless))
    it(`hides none if it is ${name}`, () => assert.equal(mayHideEvents(text), false));

  it('may hide events behind the header of a picture, or behind megabytes of other text', () => {
    for (const head of ['GIF89a', 'word '.repeat(5e5)])
      assert.equal(mayHideEvents(`${head}\n${suspect['fields in another syntax']}`), true);
  });
});
