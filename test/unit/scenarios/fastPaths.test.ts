/** A fast path that falls back gives the same output, so these tests count the work left to the slow one. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { EventBatch } from '../../../src/answers/input/eventBatch';
import { csvFormat, ndjsonFormat, type OutputFormat } from '../../../src/cli/decode/format';
import { TableFormat } from '../../../src/cli/decode/tableFormat';
import { BlockHasher, canonicalText } from '../../../src/cluster/checkpoints/canonicalForm';
import { detectContainer, createUnwrapper } from '../../../src/log/containers/containers';
import { formatEventCells } from '../../../src/log/print/eventTemplate';
import { EventWriter, joinPrintedCells } from '../../../src/log/print/eventWriter';
import { Indexer } from '../../../src/log/scan/indexer';
import { TextBytes } from '../../../src/log/scan/logBytes';
import { Scanner } from '../../../src/log/scan/scanner';
import { AuditLog } from '../../../src/log/table/auditLog';
import { createRawPart } from '../../../src/log/table/logPart';
import { auditEvents } from '../../bench/fixtures/auditLog';
import { recordForms } from '../../fixtures/containers/recordForms';
import { textForms } from '../../fixtures/containers/textForms';
import { documentedEvents, mixedForms, printedForms } from '../../fixtures/printedForms';

/** Templates are learned from the first events, so only this many last ones are counted. */
const countedEvents = 300;
const seed = 5;
const stream = 'hsm-abcdefghij2';

type Source = readonly [title: string, events: Iterator<string, never>, count: number];

const sources: readonly Source[] = [
  ...Object.entries(printedForms).map(([title, form]): Source => [
    title,
    auditEvents(seed, [form]),
    1000,
  ]),
  ['three forms in one log', auditEvents(seed, mixedForms), 3000],
  ['the kinds of event that AWS documents', documentedEvents(seed), 1000],
];

/** One container for each way of escaping tabs and line ends. */
const containers = [
  'aws logs filter-log-events',
  'Logs Insights results as CSV',
  'syslog',
  'raw text',
  'an S3 export',
];

function writeContainer(container: string, messages: readonly string[]): string {
  const form = [...recordForms, ...textForms].find(({ title }) => title === container)!;
  const events = messages.map((message, at) => ({ message, stream, timestamp: 1.77e12 + 37 * at }));
  return form.write(events) as string;
}

/** Rare kinds of event may still be new. */
function assertFew(slow: number, what: string): void {
  assert.ok(slow <= 15, `${slow} ${what}`);
}

/** Checks the output too, and returns how many of the last events needed the formatter. */
function countFormattedEvents(text: string, format: OutputFormat): number {
  const part = createRawPart(AuditLog.of(text), new TextBytes(text), text.length, { record: 0 });
  const batch = new EventBatch(part, { file: 'a.log', stream });
  const count = batch.table.length;
  format.head(batch, 0, count);
  let formatted = 0;
  const writer = new EventWriter({
    printName: format.printName,
    cells(event, own, origin) {
      // Learning a template calls it too, with marks for names.
      if (origin.stream === stream) formatted++;
      return format.cells(event, own, origin);
    },
  });
  const takeOutput = (): string => Buffer.concat(writer.take()).toString();
  const printRows = (from: number, to: number): string =>
    Array.from(writer.write(batch, from, to), takeOutput).join('') + takeOutput();
  let output = printRows(0, count - countedEvents);
  assert.ok(formatted > 0, 'The first events cannot have had a template.');
  formatted = 0;
  output += printRows(count - countedEvents, count);
  const expected = Array.from({ length: count }, (_, row) =>
    joinPrintedCells(formatEventCells(batch.eventText(row), batch.origin(row), format)),
  );
  assert.ok(output === expected.join(''), 'The templates print other text than the formatter.');
  return formatted;
}

for (const [title, source, count] of sources) {
  describe(`the fast paths on ${title} @slow`, () => {
    let events: readonly string[];
    before(() => (events = Array.from({ length: count }, () => source.next().value)));

    it('scan every event without the decoder, and parse only lines that are new', () => {
      const text = writeContainer('raw text', events);
      const scanner = new Scanner();
      const parsedRuns = (): number => {
        const before = scanner.parsedRuns;
        let scanned = 0;
        const indexer = new Indexer(new TextBytes(text), 0, text.length, scanner, 0, (piece) => {
          if (piece.form.isUnbroken) scanned += piece.rows;
        });
        while (indexer.step());
        assert.equal(scanned, count);
        return scanner.parsedRuns - before;
      };
      assert.ok(parsedRuns() > 0);
      // The two clocks of a time sync are always parsed.
      const clocks = text.match(/^(?:local|host) time/gm)?.length ?? 0;
      assertFew(parsedRuns() - clocks, 'runs of lines were parsed again');
    });

    it('print JSON lines, CSV and tables from templates', () => {
      const text = writeContainer('raw text', events);
      for (const format of [ndjsonFormat, csvFormat, new TableFormat({}, { isMerged: true })]) {
        assertFew(countFormattedEvents(text, format), 'events needed the formatter');
      }
    });

    it('print events with the prefix of an S3 export from templates', () => {
      const formatted = countFormattedEvents(writeContainer('an S3 export', events), ndjsonFormat);
      assertFew(formatted, 'events needed the formatter');
    });

    it('read JSON, CSV, syslog and piped text with templates', () => {
      for (const container of containers) {
        const text = writeContainer(container, events);
        let [read, parsed] = [0, 0];
        const unwrapper = createUnwrapper(
          detectContainer(text.slice(0, 1 << 16))!,
          {
            event: () => (parsed += Number(read++ >= count - countedEvents)),
            run: ({ starts }) => (read += starts.length),
            note: () => undefined,
          },
          {},
        );
        unwrapper.push(Buffer.from(text));
        unwrapper.end();
        assert.equal(read, count, container);
        assertFew(parsed, `records of ${container} were parsed`);
      }
    });

    it('hash every event from its bytes', () => {
      const newHasher = (): BlockHasher => new BlockHasher(() => createHash('sha256'));
      const [fast, slow] = [newHasher(), newHasher()];
      for (const event of events) {
        const { written: length } = new TextEncoder().encodeInto(event, fast.input);
        assert.ok(fast.addPlain(0, length), event);
        slow.add(canonicalText(event, false));
      }
      assert.equal(fast.end(), slow.end());
    });
  });
}
