import assert from 'node:assert/strict';
import { auditLog, loginOf } from '../../../../extension/auditTexts';
import { colourings, colourJson, grepMatch } from '../../../../fixtures/containers/changedForms';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { recordForms } from '../../../../fixtures/containers/recordForms';
import { sampleEvents } from '../../../../fixtures/containers/storedEvents';

const events = sampleEvents(1, 4).filter(({ message }) => message.startsWith('Time'));
const stored = events.map(({ message }) => message);
const log = stored.map((message) => `${message}\n`).join('');

describe('a log that a tool has coloured', () => {
  for (const [what, colour] of Object.entries(colourings)) {
    it(`yields the original events: ${what}`, () => {
      const text = colour(log);
      const whole = readBytes(text);
      assert.deepEqual(
        whole.records.map(({ message }) => message),
        stored,
      );
      assert.equal(whole.reading.foreignCount, 0);
      assert.deepEqual(readBytes(text, [60, 1]).records, whole.records);
    });
  }

  it('is read in any JSON format, with the location of each event', () => {
    for (const { title, write } of recordForms.filter(
      ({ container, reread }) => container === 'json' && reread !== undefined,
    )) {
      const text = colourJson(write(events) as string);
      const { records } = readBytes(text);
      assert.deepEqual(
        records.map(({ message }) => message),
        stored,
        title,
      );
      for (const { source, message } of records) {
        const slice = text.slice(source!.offset, source!.offset + source!.length);
        assert.equal(JSON.parse(slice), message);
        assert.equal(text.slice(0, source!.offset).split('\n').length, source!.line);
      }
    }
  });

  it('reports the colour codes that it removes from names, since a user may have typed them', () => {
    const name = /^User Name\s*: (\w+)/m.exec(log)?.[1] ?? '';
    const { records, reading } = readBytes(log.replaceAll(name, grepMatch(name)));
    assert.deepEqual(
      records.map(({ message }) => message),
      stored,
    );
    assert.equal(reading.foreignCount, 2 * (log.split(name).length - 1));
    assert.match(reading.foreign[0]?.text ?? '', /^\u001b\[01;31m/); // oxlint-disable-line no-control-regex -- such
  });

  it('is not detected just because of colour codes in a user name', () => {
    const name = /^User Name\s*: (\w+)/m.exec(log)?.[1] ?? '';
    for (const typed of [grepMatch(name), `\u001b[31m${name}x\u001b[0m`]) {
      const { container, records } = readBytes(log.replace(name, typed) + log);
      assert.equal(container, 'raw');
      assert.ok(records.some(({ message }) => message.includes(typed)));
    }
  });

  it('is detected from the line after a user name, even if that is indented', () => {
    const text = log.replace(/^(User Type\s*: )(\w+)/gm, `  $1${grepMatch('$2')}`);
    assert.equal(readBytes(text).container, 'coloured');
  });

  it('is detected if all of the line after a user name is coloured', () => {
    assert.deepEqual(
      readBytes(log.replace(/^User Type.*/gm, (line) => grepMatch(line))).notes,
      readBytes(log).notes,
    );
  });

  it('is not detected for a user name that imitates a coloured field of an event on one line', () => {
    const names = ['alice', 'x Opcode:\u001b[1mx\u001b[m', '\u001b[1madmin\u001b[m'];
    const text = auditLog(...names.map((name) => loginOf(name).replaceAll('\n', ' ')));
    assert.ok(readBytes(text).records.at(-1)?.message.includes(names[2]!));
  });

  it('is not detected for a user name that imitates a coloured line, so other names keep their codes', () => {
    const names = ['\nOpcode:\u001b[1mx\u001b[m', '\u001b[1madmin\u001b[m'];
    for (const before of [0, 60]) {
      const logins = [...Array<string>(before).fill('alice'), ...names].map((one) => loginOf(one));
      assert.equal(readBytes(auditLog(...logins)).records.at(-1)?.message, logins.at(-1));
    }
  });
});
