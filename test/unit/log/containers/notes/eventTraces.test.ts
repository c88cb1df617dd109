import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { isHarmless, mayHideEvents } from '../../../../../src/log/containers/notes/eventTraces';

const hashes = Array.from({ length: 64 }, (_, at) => createHash('sha256').update(`${at}`).digest());
const noise = Buffer.concat(hashes);
const wrapped = noise.toString('base64').replace(/.{76}/g, '$&\n');

describe('text without a readable event', () => {
  const suspect = {
    'fields in another syntax': '<opcode>26</opcode><sessionHandle>7</sessionHandle>',
    'a command with a time': '2026-03-02 08:00:00 alice cn_wrap_key 7',
    'an event in base64': Buffer.from('Time: 03/02/26').toString('base64'),
    'a table of calls to CloudHSM': 'name,count\n"DeleteHsm",1\n',
    'encrypted bytes': noise.toString(),
    'encrypted bytes in a single-byte encoding': noise.toString('latin1'),
    'a long block of base64': wrapped,
    'an event in UTF-32': 'Opcode : CN_WRAP_KEY\nKey Handle : 7'.replace(/./gs, '$&\0\0\0'),
    'the error of a download':
      'An error occurred (ThrottlingException) when calling the FilterLogEvents operation',
    'a Git LFS pointer': `version 1\noid sha256:${hashes[0]!.toString('hex')}\nsize 12345\n`,
    'an event below the command that fetched it': '$ aws logs get-log-events\nseq=7 op=CN_WRAP_KEY',
  };
  const harmless = {
    'a note that names a command': 'Look for opcode: CN_WRAP_KEY in March.',
    'a note that names two fields far apart': `Opcode: x\n${'word '.repeat(99)}\nKey Handle: y`,
    'a list of checksums': hashes.map((hash) => `${hash.toString('hex')}\n`).join(''),
    'a signature': noise.toString('base64', 0, 512),
    'a certificate': `-----BEGIN CERTIFICATE-----\n${wrapped}`,
    'the command that fetched a log':
      '$ aws logs filter-log-events --start-time 1772438400000 --filter-pattern CN_LOGIN',
    'the pattern of an alarm': 'FilterPattern: "Opcode : CN_LOGIN" "HSM Error"',
    'a certificate with its text': `Certificate:\n  Data:\n-----BEGIN CERTIFICATE-----\n${wrapped}`,
  };

  for (const [name, text] of Object.entries(suspect))
    it(`may hide events if it is ${name}`, () => assert.equal(mayHideEvents(text), true));

  it('is never harmless if it may hide events', () =>
    assert.deepEqual(Object.values(suspect).filter(isHarmless), []));

  it('is never harmless with an opcode in any spelling, or with bytes in Base64 for URLs', () => {
    const texts = ['4711,LOGIN,SUCCESS', 'Wrap Key 7', 'wrap-key', 'Ab3w-Tp_Lw9R'.repeat(12)];
    assert.deepEqual(texts.filter(isHarmless), []);
  });

  it('is harmless if it is a label with a date or a rule', () => {
    for (const label of ['Event time: 03/02/2026 09:00:00', `Found\n${'-'.repeat(200)}`])
      assert.equal(isHarmless(label), true, label);
  });

  for (const [name, text] of Object.entries(harmless))
    it(`hides no events if it is ${name}`, () => assert.equal(mayHideEvents(text), false));

  it('may hide events behind the header of a picture, or behind megabytes of other text @slow', () => {
    for (const head of ['GIF89a', 'word '.repeat(5e5)])
      assert.equal(mayHideEvents(`${head}\n${suspect['fields in another syntax']}`), true);
  });
});
