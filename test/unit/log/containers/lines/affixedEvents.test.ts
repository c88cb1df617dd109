import assert from 'node:assert/strict';
import { detectContainer } from '../../../../../src/log/containers/containers';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { findStrayRanges } from '../../../../../src/log/table/strayRanges';
import {
  type AffixedForm,
  consoleHeadings,
  isoOf,
  scriptPrefixes,
  streamColumns,
  writeAffixed,
} from '../../../../fixtures/affixedForms';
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

const events = sampleEvents(1, 40)
  .filter(({ message }) => message.startsWith('Time'))
  .map(({ stream, message }) => ({ hsm: stream, text: message.trim() }));
const texts = events.map(({ text }) => text);
const clean: AffixedForm = ({ text }) => `${text}\n\n`;
const withWord =
  (word: (at: number) => string): AffixedForm =>
  ({ text }, at) =>
    `${isoOf(text)} ${word(at)} ${text}\n`;

function read(content: string, sizes?: readonly number[]) {
  const { records, reading } = readBytes(content, sizes);
  return {
    texts: records.map(({ message }) => message),
    streams: records.map(({ stream }) => stream),
    stray: reading.foreign.map(({ text }) => text.trim()),
  };
}

const unnamed = { texts, streams: events.map(() => undefined), stray: [] };

describe('a prefix that a script has put before each event', () => {
  for (const [name, form] of Object.entries<AffixedForm>(scriptPrefixes)) {
    it(`is removed and names no HSM in the form ${name}, in chunks of any size`, () => {
      for (const sizes of [[Infinity], [7, 300]])
        assert.deepEqual(read(writeAffixed(events, form), sizes), unnamed);
    });
  }

  it('may have no-break spaces, and be missing from the first event of a copy', () => {
    const copied = writeAffixed(events, (event, at) =>
      at === 0 ? clean(event, at) : `${at}:\u00a0${event.text}\n`,
    );
    assert.deepEqual(read(copied), unnamed);
  });

  it('includes the NUL with which sort -z ends a file, also of two joined files', () => {
    const sorted = [events.slice(0, 5), events.slice(5)].map(
      (some) => `${writeAffixed(some, scriptPrefixes.nul)}\0`,
    );
    assert.deepEqual(read(sorted.join(''), [5]), unnamed);
  });

  for (const names of [
    ['EAST', 'WEST'],
    ['10.0.1.5', '10.0.2.7'],
    ['1', '2', '3'],
    ['101', '102'],
    ['node1', 'node2'],
    ['Zürich', 'Genève'],
  ]) {
    it(`names HSMs by the recurring words ${names.join(', ')}`, () => {
      const word = (at: number): string => names[at % names.length] ?? '';
      assert.deepEqual(
        read(writeAffixed(events, withWord(word)), [64]).streams,
        events.map((_, at) => word(at)),
      );
    });
  }

  for (const word of ['—', '│', '→', 'Europe/Berlin']) {
    it(`names no HSM by ${word}`, () =>
      assert.deepEqual(
        read(
          writeAffixed(
            events,
            withWord(() => word),
          ),
        ),
        unnamed,
      ));
  }

  it('names no HSM by a counter that restarts, has a label or stays small', () => {
    for (const word of [(at: number) => `${at % 30}`, (at: number) => `event-${at}`])
      assert.deepEqual(read(writeAffixed(events, withWord(word))), unnamed);
    const { streams } = read(writeAffixed(events.slice(0, 3), scriptPrefixes.counter));
    assert.deepEqual(streams, [undefined, undefined, undefined]);
  });

  for (const odd of ['removed by bob:', '17:', '\0'.repeat(300)]) {
    it(`does not hide ${JSON.stringify(odd.slice(0, 16))} before one event`, () => {
      const withId: AffixedForm = ({ hsm, text }) => `[${hsm}] ${text}\n`;
      for (const form of [clean, scriptPrefixes.brackets, scriptPrefixes.bar, withId]) {
        const found = read(
          writeAffixed(events, (event, at) => (at === 9 ? `${odd} ` : '') + form(event, at)),
        );
        assert.deepEqual(found.texts, texts);
        assert.deepEqual(
          found.stray.map((text) => text.slice(0, 3)),
          [odd.slice(0, 3)],
        );
      }
    });
  }

  it('is not found in the lines of a client that quote events', () => {
    const lines = texts.map(
      (text) =>
        `${isoOf(text)} INFO [42] ThreadId(1) [cloudhsm_provider] got ${text.replace(/\s+/g, ' ')}\n`,
    );
    assert.equal(detectContainer(lines.join('')), undefined);
  });

  it('may differ in a chosen name that begins or ends like an id', () => {
    for (const start of ['cloudhsm', 'hsm', 'cluster']) {
      const form: AffixedForm = ({ text }, at) =>
        `${at} ${start}-${at % 2 ? 'development' : 'staging'} ${text}\n`;
      const found = read(writeAffixed(events, form));
      assert.deepEqual([found.texts, found.stray], [texts, []]);
    }
  });

  it('is cut from a bracket after a lost line break, but not from digits if it is a counter', () => {
    const readJoined = (end: string) => {
      const lost = texts.findIndex((text, at) => at > 2 && new RegExp(`${end}$`).test(text));
      const content = writeAffixed(
        events,
        ({ text }, at) => `${at}: ${text}${at === lost ? '' : '\n'}`,
      );
      return read(content).texts[lost]?.slice(texts[lost]?.length);
    };
    assert.equal(readJoined('\\)'), '');
    assert.match(readJoined('\\d') ?? '', /^\d+:$/);
  });

  it('is waited for when the first event comes through a pipe', () => {
    const content = writeAffixed(events.slice(0, 3), streamColumns.oneLine);
    for (let end = 1; end < content.length; end++)
      assert.equal(detectContainer(content.slice(0, end), true)?.name ?? 'affixed', 'affixed');
  });
});

describe('a prefix in a log that begins without any', () => {
  const { epoch, brackets, labels, lineNumber, nul } = scriptPrefixes;

  /** The places with stray text, as the index finds them and as records in chunks have them. */
  function countStrayPlaces(form: AffixedForm, hasPrefix: (at: number) => boolean) {
    const text = writeAffixed(events, (event, at) => (hasPrefix(at) ? form : clean)(event, at));
    const inPlace = [...findStrayRanges(AuditLog.of(text))].filter((range) => range !== undefined);
    return [inPlace.length, readBytes(text, [7, 300]).reading.foreignCount];
  }

  for (const [name, form] of Object.entries({ epoch, brackets, labels, lineNumber, nul })) {
    it(`is left out of an appended export in the form ${name}`, () =>
      assert.deepEqual(
        countStrayPlaces(form, (at) => at >= 9),
        [0, 0],
      ));

    it(`is stray text before single events in the form ${name}`, () =>
      assert.deepEqual(
        countStrayPlaces(form, (at) => at === 9 || at === 11),
        [2, 2],
      ));
  }

  it('is stray text if it has an id, which names nothing there', () => {
    const withId: AffixedForm = ({ hsm, text }) => `${hsm}: ${text}\n`;
    assert.deepEqual(
      countStrayPlaces(withId, (at) => at === 9 || at === 10),
      [2, 2],
    );
  });
});

describe('the stream’s name after each event', () => {
  const streams = events.map(({ hsm }) => hsm);
  for (const [name, form] of Object.entries<AffixedForm>(streamColumns)) {
    it(`names the HSM below the console’s headings in the form ${name}`, () => {
      const expected = name === 'oneLine' ? texts.map((text) => text.replace(/\s+/g, ' ')) : texts;
      for (const sizes of [[Infinity], [11, 300]]) {
        const found = read(consoleHeadings + writeAffixed(events, form), sizes);
        assert.deepEqual(found, { texts: expected, streams, stray: [] });
      }
    });
  }

  it('is not taken from a user name', () => {
    const logins = events
      .filter(({ text }) => text.includes('User Name'))
      .map(({ hsm, text }) => ({
        hsm,
        text: text.replace(/(User Name.*)/, '$1\thsm-zzzzzzzzzzz'),
      }));
    const own = logins.map(({ text }) => text);
    const hsms = logins.map(({ hsm }) => hsm);
    assert.deepEqual(read(writeAffixed(logins, streamColumns.column)), {
      texts: own,
      streams: hsms,
      stray: [],
    });
    assert.deepEqual(read(writeAffixed(logins, clean)).texts, own);
  });

  it('is not taken from the lines above the next event', () => {
    const labelled = writeAffixed(
      events,
      ({ hsm, text }) => `Log Stream: ${hsm}\nTimestamp: ${isoOf(text)}\nMessage: ${text}\n\n`,
    );
    assert.deepEqual(read(labelled).streams, unnamed.streams);
  });

  for (const [name, form] of Object.entries<AffixedForm>({
    labelled: ({ hsm, text }) => `Log stream: ${hsm}\n${text}\n\n`,
    bare: ({ hsm, text }) => `${hsm}\n${text}\n`,
    aboveTime: ({ hsm, text }) => `${hsm}\n${isoOf(text)}\n${text}\n`,
  })) {
    it(`is not the heading of the next event in a copy without its first, in the form ${name}`, () => {
      const copy = writeAffixed(events, form).replace(/.*\n/, '');
      for (const content of [copy, copy.replaceAll('\n', '\r\n')])
        for (const sizes of [[Infinity], [11, 300]])
          assert.deepEqual(read(content, sizes).streams, unnamed.streams);
    });
  }

  it('may stand below each event, also after a blank line', () => {
    for (const gap of ['\n', '\n\n']) {
      const content = writeAffixed(events, ({ hsm, text }) => `${text}${gap}${hsm}\n`);
      assert.deepEqual(read(content, [11, 300]), { texts, streams, stray: [] });
    }
  });

  const footer: AffixedForm = ({ hsm, text }) => `${text}\nLog stream: ${hsm}\n`;

  it('is told from a heading by the sequence numbers if the copy is cut at its end', () => {
    const cut = writeAffixed(events, footer).replace(/.*\n$/, '');
    assert.deepEqual(read(cut).streams, [...streams.slice(0, -1), undefined]);
    const headed = writeAffixed(events, ({ hsm, text }) => `Log stream: ${hsm}\n${text}\n`);
    const copy = `${headed.replace(/.*\n/, '')}Log stream: ${streams[0]}\n`;
    assert.deepEqual(read(copy).streams, unnamed.streams);
  });

  it('names no HSM if neither the numbers nor the last event tell whose it is', () => {
    const cut = writeAffixed(events, ({ hsm, text }) => `${text}\n\n${hsm}\n`).replace(/.*\n$/, '');
    const filtered = cut.replace(/(Sequence No\s*: )\w+/g, '$10x7');
    assert.deepEqual(read(filtered).streams, unnamed.streams);
  });

  describe('in a log that is too long to be held back @slow', () => {
    const copies = Math.ceil(2 ** 22 / texts.join('').length);
    const lastStreams = (content: string) => read(content).streams.slice(-events.length);

    it('is told from a heading by the sequence numbers', () => {
      assert.deepEqual(lastStreams(writeAffixed(events, footer).repeat(copies)), streams);
      const headed = writeAffixed(events, ({ hsm, text }) => `${hsm}\n${text}\n`).repeat(copies);
      assert.deepEqual(lastStreams(headed.replace(/.*\n/, '')), unnamed.streams);
    });

    it('is told from a heading by its form if the numbers do not tell', () => {
      const write = (form: AffixedForm) =>
        writeAffixed(events, form)
          .replace(/(Sequence No\s*: )\w+/g, '$10x7')
          .repeat(copies);
      assert.deepEqual(lastStreams(write(({ hsm, text }) => `${text}\n\n${hsm}\n`)), streams);
      assert.deepEqual(lastStreams(write(footer)), unnamed.streams);
    });
  });

  it('must be an id', () => {
    const rows = writeAffixed(events, (event) => streamColumns.column({ ...event, hsm: 'Link' }));
    assert.deepEqual(new Set(read(rows).streams), new Set([undefined]));
  });
});
