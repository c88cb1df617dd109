import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { unwrapDocument } from '../../../../src/answers/input/unwrappedText';
import { headLength } from '../../../../src/log/containers/containers';
import { auditLog, loginOf, someTimeUsecs } from '../../../extension/auditTexts';
import { grepMatch } from '../../../fixtures/containers/changedForms';
import { readBytes } from '../../../fixtures/containers/readBytes';
import { recordForms } from '../../../fixtures/containers/recordForms';
import { textForms } from '../../../fixtures/containers/textForms';
import { runCommand } from '../../cli/fakeIo';

const login = (name: string, sequence: number): string =>
  loginOf(name, { sequence, usecs: someTimeUsecs + BigInt(sequence) });
const loginsOf = (length: number): readonly string[] =>
  Array.from({ length }, (_, sequence) => login('alice', sequence));

/** Colours a word in two events near the end. */
function colourLate(events: readonly string[], word: string): string {
  const isLate = (row: number): boolean => row === events.length - 1 || row === events.length - 3;
  return auditLog(
    ...events.map((event, row) => (isLate(row) ? event.replace(word, grepMatch('$&')) : event)),
  );
}

describe('a raw log whose first colour code follows its head', () => {
  const small = loginsOf(300);
  const large = loginsOf(4000);
  const ways = [
    ['a small file', small, 'a.log', (text: string) => text],
    ['a large file', large, 'a.log', (text: string) => text],
    ['a file with CRLF', small, 'a.log', (text: string) => text.replaceAll('\n', '\r\n')],
    ['a compressed file', small, 'a.log.gz', (text: string) => gzipSync(text)],
    ['a pipe', small, '-', (text: string) => text],
  ] as const;
  for (const [way, events, file, encode] of ways) {
    it(`is decoded and checked like the plain log from ${way}`, async () => {
      for (const args of [['decode', '--format', 'ndjson'], ['check']]) {
        const run = async (text: string) => {
          const outcome = await runCommand([...args, file], { [file]: encode(text) });
          // The codes move the events after them.
          return { ...outcome, stdout: outcome.stdout.replace(/"offset":\d+/g, '').slice(-5000) };
        };
        const expected = await run(auditLog(...events));
        assert.equal(expected.code, 0, expected.stderr);
        for (const word of ['Time', 'CN_LOGIN', '0x7014006', 'CN_CRYPTO_USER'])
          assert.deepEqual(await run(colourLate(events, word)), expected, word);
      }
    });
  }

  it('keeps the codes in a user name', async () => {
    const text = auditLog(...small, login(`\nOpcode : ${grepMatch('mallory')}`, small.length));
    for (const file of ['a.log', '-']) {
      const { stdout } = await runCommand(['decode', '--format', 'ndjson', file], { [file]: text });
      assert.match(stdout, /\[Kmallory/);
    }
  });

  it('keeps the codes in the user name of a coloured event', async () => {
    const last = login(grepMatch('admin'), small.length).replace('CN_LOGIN', grepMatch('$&'));
    const files = { 'a.log': auditLog(...small, last) };
    const { stdout } = await runCommand(['decode', '--format', 'ndjson', 'a.log'], files);
    assert.match(stdout, /\[Kadmin/);
    assert.doesNotMatch(stdout, /\[KCN_LOGIN/);
    const { log } = unwrapDocument(files['a.log'])!;
    assert.equal(log.eventText(small.length), login(grepMatch('admin'), small.length));
  });

  it('keeps them behind a label with a no-break space too', async () => {
    const last = login(grepMatch('admin'), small.length)
      .replace('CN_LOGIN', grepMatch('$&'))
      .replace('User Name', 'User\u00a0Name');
    const files = { 'a.log': auditLog(...small, last) };
    const { stdout } = await runCommand(['decode', '--format', 'ndjson', 'a.log'], files);
    assert.match(stdout, /\[Kadmin/);
  });

  it('keeps the offsets of later events whose spaces are no-break ones', async () => {
    const copied = [300, 301].map((at) => login('alice', at).replaceAll(' ', '\u00a0'));
    const text = auditLog(...small, copied[0]!.replace('CN_LOGIN', grepMatch('$&')), copied[1]!);
    const { stdout } = await runCommand(['decode', '--format', 'ndjson', 'a.log'], {
      'a.log': text,
    });
    const offset = Buffer.from(text).lastIndexOf('Time:');
    assert.equal(stdout.match(/"offset":\d+/g)?.at(-1), `"offset":${offset}`);
  });

  it('is decoded from the text of an editor', () => {
    const { log } = unwrapDocument(colourLate(small, 'CN_LOGIN'))!;
    assert.equal(log.eventText(small.length - 1), small.at(-1));
  });
});

describe('a log in another form whose first colour code follows its head', () => {
  const titles = [
    'aws logs tail --format detailed',
    'Logs Insights results as CSV',
    'aws logs filter-log-events --output table',
    'syslog',
  ];
  const store = (messages: readonly string[]) =>
    messages.map((message, at) => ({ message, stream: 'hsm-aaaaaaaaaaa', timestamp: 1.7e12 + at }));
  const formOf = (title: string) =>
    [...textForms, ...recordForms].find((form) => form.title === title)!;
  const readMessages = (text: string) => readBytes(text).records.map(({ message }) => message);

  for (const title of titles) {
    it(`has the events of the plain log: ${title}`, () => {
      const text = formOf(title).write(store(loginsOf(400))) as string;
      const coloured = text.replace(/CN_LOGIN/g, (word, at: number) =>
        at > headLength ? grepMatch(word) : word,
      );
      assert.notEqual(coloured, text);
      assert.deepEqual(readMessages(coloured), readMessages(text));
    });
  }

  it('keeps the codes in a user name whose label has no-break spaces', () => {
    const copied = login(grepMatch('admin'), 300).replaceAll(' ', '\u00a0');
    const events = store([...loginsOf(300), copied]);
    const text = formOf('Logs Insights results as CSV').write(events) as string;
    assert.ok(readMessages(text).at(-1)?.includes(grepMatch('admin')));
  });

  it('keeps the codes in a user name', () => {
    for (const name of [grepMatch('admin'), `\nOpcode:${grepMatch('admin')}`]) {
      const events = store([...loginsOf(300), login(name, 300)]);
      const text = formOf('aws logs filter-log-events').write(events) as string;
      assert.ok(readMessages(text).at(-1)?.includes(grepMatch('admin')), name);
    }
  });
});
