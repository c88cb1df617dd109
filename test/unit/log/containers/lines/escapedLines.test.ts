import assert from 'node:assert/strict';
import { readBytes } from '../../../../fixtures/containers/readBytes';

/** A login with an attacker-controlled user name. */
const login = (name: string): string =>
  [
    'Time: 03/12/26 03:12:07.140812, usecs:1773285127140812',
    'Sequence No : 0x1',
    'Opcode : CN_LOGIN (0xd)',
    'Response : 0:HSM Return: SUCCESS',
    `User Name : ${name}`,
    'User Type : CN_CRYPTO_USER (1)',
  ].join('\n');

const names = [
  'CORP\\nancy',
  'CORP\\\\nancy',
  'CORP\\ted',
  'CORP\\r\\n',
  'a#b',
  'x\\nSequence No : 0x2',
  '{\\"op_code\\": 1',
];

const escapeJson = (text: string): string => JSON.stringify(text).slice(1, -1);
const header = 'Mar 12 03:12:07 collector cloudhsm[12]: ';
const syslog = (text: string): string => header + text.replaceAll('\n', '#012');

const messages = (content: string): readonly string[] =>
  readBytes(content).records.map(({ message }) => message);

describe('events on one line each', () => {
  it('count an invalid byte beside them as one byte', () => {
    const other = Buffer.from('caf\xe9\xe9\xe9\n', 'latin1');
    const { records, reading } = readBytes(Buffer.concat([other, Buffer.from(syslog(login('a')))]));
    assert.deepEqual([records.length, reading.foreignBytes], [1, other.length]);
  });

  for (const name of names) {
    it(`preserve the user ${name}, and are not detected in a multi-line log`, () => {
      const event = login(name);
      const log = `${event}\n${event}\n`;
      assert.equal(readBytes(log).container, 'raw');
      assert.deepEqual(messages(log), [event, event]);
      for (const write of [escapeJson, (text: string) => escapeJson(escapeJson(text)), syslog]) {
        const lines = `${write(event)}\n${write(event)}\n`;
        assert.equal(readBytes(lines).container, 'escaped-lines');
        assert.deepEqual(messages(lines), [event, event]);
      }
    });
  }

  it('accept carriage returns and non-breaking spaces', () => {
    const event = login('alice');
    for (const write of [escapeJson, (text: string) => escapeJson(escapeJson(text)), syslog]) {
      const line = write(event);
      assert.deepEqual(messages(`${line}\r${line}\r`), [event, event]);
      const wide = messages(`${line}\n${line}\n`.replaceAll(' ', '\u00a0'));
      assert.deepEqual(
        wide.map((message) => message.replaceAll('\u00a0', ' ')),
        [event, event],
      );
    }
  });

  it('do not let a user name start another event in a JSON string', () => {
    const event = login(`x\\n${escapeJson(login('y'))}`);
    for (const line of [escapeJson(event), escapeJson(escapeJson(event))])
      assert.deepEqual(messages(line), [event]);
  });

  it('are read in the messages of other containers too', () => {
    const event = login('CORP\\nancy');
    assert.deepEqual(messages(JSON.stringify({ log: `${escapeJson(event)}\n` })), [event]);
  });

  it('do not let a user name start another event in syslog', () => {
    const time = 'Time: 03/12/26 03:12:08.140812, usecs:1773285128140812#012Sequence No : 0x2';
    for (const before of ['', '#012', ' ', '#011', 'hsm-abcdefghijk ', '2026-03-12T03:12:07Z ']) {
      const lines = syslog(login(`x#012${before}${time}`));
      assert.equal(messages(lines).length, 1, before);
    }
  });

  it('are read once each if only a carriage return separates them', () => {
    const [a, b, c] = [login('a'), login('b'), login('c')];
    assert.deepEqual(messages(`${escapeJson(a)}\n${escapeJson(b)}\r${escapeJson(c)}\n`), [a, b, c]);
  });

  it('are not detected if the log’s first event has real line ends', () => {
    const event = login('a');
    const content = `${event}\n\n${escapeJson(event)}\n`;
    assert.equal(readBytes(content).container, 'raw');
  });

  it('are read between other syslog lines, which are reported', () => {
    const event = login('a');
    const other = 'Mar 12 03:12:07 collector sshd[7]: closed';
    const { records, notes } = readBytes(`${other}\n${syslog(event)}\r\n${other}\n`);
    assert.deepEqual(
      records.map(({ message, source }) => [message, source?.line]),
      [[event, 2]],
    );
    const noteLines = notes.map((note) => 'location' in note && note.location?.line);
    assert.deepEqual(noteLines, [1, 3]);
  });
});
