import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { gunzipSync, gzipSync } from 'node:zlib';
import { indexUnwrapped } from '../../../../../src/log/containers/unwrappedPart';
import type { LogPart } from '../../../../../src/log/table/logPart';
import { expandRuns } from '../../../../../src/log/containers/records/recordRun';
import { RecordTemplates } from '../../../../../src/log/containers/records/recordTemplates';
import { decodeEvent } from '../../../../../src/log/event/decodeEvent';
import { csvHeader, formatCsvEvent } from '../../../../../src/log/export/csv';
import type { EventOrigin } from '../../../../../src/log/export/exportedEvent';
import { formatNdjsonEvent } from '../../../../../src/log/export/ndjson';
import { openLog } from '../../../../../src/sources/files/openLog';
import { TextSpill } from '../../../../../src/sources/files/textSpill';
import { seededRandom } from '../../../../../generators/sample/random';
import { changedLog } from '../../../../fixtures/changedLog';
import { readBytes, type ReadBytes } from '../../../../fixtures/containers/readBytes';
import { flatObject, recordForms } from '../../../../fixtures/containers/recordForms';
import type { StoredEvent } from '../../../../fixtures/containers/storedEvents';
import { textForms } from '../../../../fixtures/containers/textForms';
import { mutate } from '../../../../fuzz/mutatedLog';
import { casesAmong } from '../../../../host/caseCount';

interface Form {
  readonly title: string;
  readonly write: (events: readonly StoredEvent[]) => string | Uint8Array;
}

function exportForm(
  title: string,
  head: string,
  line: (event: ReturnType<typeof decodeEvent>, text: string, origin: EventOrigin) => string,
): Form {
  return {
    title,
    write: (events) =>
      head +
      events
        .map(({ message, stream }, index) => {
          const event = decodeEvent(message, { kind: 'audit', start: 0, end: message.length });
          const source = { file: 'a.log', line: 9 * index, offset: 300 * index, length: 299 };
          return line(event, message, { stream, source });
        })
        .join(''),
  };
}

const forms: readonly Form[] = [
  ...recordForms.filter(({ reread }) => reread !== undefined),
  ...textForms,
  exportForm('our JSON lines', '', (...event) => `${formatNdjsonEvent(...event)}\n`),
  exportForm('our CSV', csvHeader(), formatCsvEvent),
  exportForm('our JSON lines with other times in some, in any order', '', (event, text, origin) => {
    const line = formatNdjsonEvent(event, text, origin);
    const number = origin.source?.line ?? 0;
    const changed = number % 7 === 0 ? line.replace(/(?<="time":"20..-..-..T)../, '23') : line;
    const members = Object.entries(JSON.parse(changed) as object);
    return `${JSON.stringify(Object.fromEntries(number % 5 === 0 ? members.reverse() : members))}\n`;
  }),
  ...[
    ['time', 'seen', 'timeUsecs'],
    ['seen', 'timeUsecs'],
    ['time', 'seen'],
  ].map((names) =>
    exportForm(`our JSON lines with ${names.join(', ')}`, '', (event, text, origin) => {
      const { time, timeUsecs, ...rest } = JSON.parse(formatNdjsonEvent(event, text, origin)) as {
        readonly [member: string]: unknown;
        readonly time?: string;
      };
      // The times mostly agree, so that templates are learned from such records.
      const sometimesWrongTime = (every: number): string | undefined =>
        (origin.source?.line ?? 0) % every === 0 ? time?.replace(/(?<=T)../, '23') : time;
      const times: Record<string, unknown> = {
        time: sometimesWrongTime(11),
        seen: sometimesWrongTime(7),
        timeUsecs,
      };
      const members = Object.fromEntries(names.map((name) => [name, times[name]]));
      return `${JSON.stringify({ ...members, ...rest })}\n`;
    }),
  ),
  exportForm('our JSON lines with their success alone', '', (event, text, origin) => {
    const { time, opcode, user, response } = JSON.parse(formatNdjsonEvent(event, text, origin)) as {
      readonly [member: string]: unknown;
      readonly response?: { readonly success?: boolean };
    };
    return `${JSON.stringify({ time, opcode, user, success: response?.success })}\n`;
  }),
  exportForm(
    'our CSV with NULL for empty cells, which may also be a user name',
    csvHeader(),
    (...event) => {
      const line = formatCsvEvent(...event).replace(/,(?=[,\r])/g, ',NULL');
      return (event[2].source?.line ?? 0) % 7 === 0
        ? line.replace(/[^,]+(?=,CN_CRYPTO_USER)/, 'NULL')
        : line;
    },
  ),
  {
    title: 'JSON lines with a short number before the message',
    write: (events) =>
      events
        .map(({ message }, index) => `${JSON.stringify({ timestamp: 9900 + index, message })}\n`)
        .join(''),
  },
  ...['Jürgen 🔑', String.raw`J\u00fcrgen`].map((name): Form => ({
    title: `JSON lines with the user ${name}`,
    write: (events) =>
      events
        .map(({ timestamp, message }) => `${JSON.stringify({ timestamp, message })}\n`)
        .join('')
        .replace(/(?<=User Name : )\w+/g, name),
  })),
  {
    title: 'flat JSON of a forwarder',
    write: (events) => events.map((event) => `${JSON.stringify(flatObject(event))}\n`).join(''),
  },
];

/** Reads with or without templates, and counts the bytes that templates handled. */
function read(
  content: Uint8Array,
  hasTemplates: boolean,
): { readonly found: ReadBytes; readonly known: number } {
  const { prototype } = RecordTemplates;
  const descriptor = Object.getOwnPropertyDescriptor(prototype, 'emit')!;
  const emit = descriptor.value as RecordTemplates['emit'];
  let known = 0;
  prototype.emit = function (...input) {
    const consumed = hasTemplates ? emit.apply(this, input) : { length: 0, lineEnds: 0 };
    known += consumed.length;
    return consumed;
  };
  try {
    const found = readBytes(content, [1 << 16, 150_000, 99], {
      gunzip: (bytes) => gunzipSync(bytes),
    });
    return { found, known };
  } finally {
    Object.defineProperty(prototype, 'emit', descriptor);
  }
}

/** Events from two streams, some of them malformed. */
function storedEvents(seed: number): readonly StoredEvent[] {
  return changedLog(650, seed)
    .split('\n\n')
    .filter((message) => message.startsWith('Time: '))
    .map((message, index) => ({
      message: index % 2 === 0 ? message : `${message}\n`,
      stream: index % 5 === 0 ? 'hsm-zyxwvut7654' : 'hsm-abcdefghij2',
      timestamp: 1_773_273_600_000 + 37 * index,
    }));
}

/** Templates do not cover pages of events, unknown member names, dateless times, YAML, tables or a leading line end. */
const withoutTemplates =
  /back to back|forwarder|success alone|Toolkit's|--output (yaml|table)|with a line end/;

describe('records that are read with templates @slow', () => {
  it('are indexed with the text, stream and location of each record, also after spilling to disk', async () => {
    const lines = storedEvents(21).map(({ stream, message }) =>
      JSON.stringify({ logStreamName: stream, message }),
    );
    const content = Buffer.from(lines.join('\n'));
    const rows = ({ log, locationOf }: LogPart): unknown[] =>
      Array.from({ length: log.length }, (_, row) => [
        log.eventText(row),
        log.table.stream(row),
        locationOf(row),
      ]);
    for (const bytes of [content, gzipSync(content)]) {
      const opened = await openLog('-', { standardInput: Readable.from([bytes]) });
      for await (const read of opened.records(Infinity)) {
        const { events } = read;
        assert.ok(events.some((one) => 'starts' in one));
        const inRuns = indexUnwrapped(read);
        const single = indexUnwrapped({ ...read, events: expandRuns(events) });
        assert.deepEqual([inRuns.size, rows(inRuns)], [single.size, rows(single)]);
        const spill = new TextSpill(0);
        spill.add(inRuns.log.content);
        assert.deepEqual(rows(inRuns), rows(single));
        spill.close();
      }
    }
  });

  const events = storedEvents(21);
  for (const [seed, { title, write }] of casesAmong(forms.entries())) {
    it(`${title}: yields the same events and notes as without templates, also with random damage`, () => {
      const random = seededRandom(seed);
      const content = Buffer.from(write(events) as string);
      const { found, known } = read(content, true);
      assert.deepEqual(found, read(content, false).found);
      if (!withoutTemplates.test(title)) {
        assert.ok(known > 0.2 * content.length, `${known} of ${content.length} bytes are alike`);
      }
      let text = content.toString('latin1');
      for (let left = 30; left > 0; left--) text = mutate(random, text);
      const damaged = Buffer.from(text, 'latin1');
      assert.deepEqual(read(damaged, true).found, read(damaged, false).found);
    });
  }
});
