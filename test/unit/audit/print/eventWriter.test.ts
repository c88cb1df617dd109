import * as assert from 'node:assert/strict';
import fc from 'fast-check';
import { csvLine } from '../../../../src/audit/export/csv';
import { ndjsonLine } from '../../../../src/audit/export/ndjson';
import type { EventOrigin } from '../../../../src/audit/export/exportedEvent';
import { decodeEvent } from '../../../../src/audit/event/decodeEvent';
import type { PrintEvent } from '../../../../src/audit/print/eventTemplate';
import {
  EventWriter,
  printedText,
  type WritableEvents,
} from '../../../../src/audit/print/eventWriter';
import { MemoryBytes } from '../../../../src/audit/scan/logBytes';
import { AuditLog } from '../../../../src/audit/table/auditLog';
import { EventTable, Kind } from '../../../../src/audit/table/eventTable';
import { indexBytes } from '../../../../src/audit/table/indexLog';
import { TableFormat } from '../../../../src/cli/decode/tableFormat';
import { OneEvent } from '../../../../src/cli/decode/oneEvent';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { changedLog } from '../../../fixtures/changedLog';
import { streamLogs } from '../../../fixtures/streamLogs';

const table = new TableFormat({});
const json: PrintEvent = (text, origin, kind) => [
  { text: `${ndjsonLine(decoded(text, kind), text, origin)}\n`, width: 0 },
];
const printers: Readonly<Record<string, PrintEvent>> = {
  'JSON lines': json,
  CSV: (text, origin, kind) => [{ text: csvLine(decoded(text, kind), text, origin), width: 0 }],
  'a table': (text, origin, kind) => table.cells(new OneEvent(text, origin, kind), 0),
};

function decoded(text: string, kind: 'audit' | 'certificate') {
  return decodeEvent(text, { kind, start: 0, end: text.length });
}

describe('the writer of events', () => {
  for (const [name, print] of Object.entries(printers)) {
    it(`writes ${name} as the formatter does, by templates or not`, () => {
      const logs = {
        usual: auditLogText(3000, 11),
        changed: changedLog(3000, 12),
        'with other line ends': auditLogText(1000, 13).replaceAll('\n', '\r\n'),
      };
      for (const [kind, text] of Object.entries(logs)) {
        const { written, expected, alone } = writtenAndExpected(text, print, 10_000);
        assert.equal(written, expected, kind);
        const most = kind === 'changed' ? 0.7 : 0.2;
        assert.ok(alone < 3000 * most, `${kind}: ${alone} events were printed without a template`);
      }
    });
  }

  it('keeps events of several files apart, in runs of any length', () => {
    for (const run of [1, 7, 200]) {
      const { written, expected, alone } = writtenAndExpected(auditLogText(3000, 14), json, run);
      assert.equal(written, expected);
      assert.ok(alone < 1200, `${alone} events were printed without a template`);
    }
  });

  it('needs no formatter for events that end with a name, one of each file at a time', () => {
    const [event = ''] = /^[^]*?\nUser Name : .*/.exec(auditLogText(1, 15)) ?? [];
    const text = Array.from({ length: 1000 }, () => event).join('\n\n');
    const { written, expected, alone } = writtenAndExpected(text, json, 1);
    assert.equal(written, expected);
    assert.ok(alone < 100, `${alone} events were printed without a template`);
  });

  it('names the right file, however many there are', () => {
    const text = auditLogText(1, 15).trim();
    const bytes = new MemoryBytes(Buffer.from(text));
    const table = new EventTable();
    indexBytes(bytes, text.length, { table, offset: 0, line: 0 });
    const names = Array.from({ length: 5000 }, (_, index) => `${index}.log`);
    const writer = new EventWriter((_, { source }) => [{ text: `${source?.file}\n`, width: 0 }]);
    for (const file of names) {
      const origin = (): EventOrigin => ({ stream: undefined, source: { file, record: 0 } });
      assert.deepEqual(
        [...writer.write({ table, bytes, eventText: () => text, origin }, 0, 1)],
        [],
      );
    }
    assert.equal(taken(writer), names.map((name) => `${name}\n`).join(''));
  });

  it('writes the same for logs of every form, damaged anywhere', () => {
    const damage = fc.record({
      at: fc.double({ min: 0, max: 0.999, noNaN: true }),
      cut: fc.nat({ max: 30 }),
      put: fc.constantFrom('', '\n', '\r\n', ' ', '\t', 'x', ': ', '\nOpcode : CN_LOGIN (0xe)\n'),
    });
    // Share one writer: templates learned from one log must be right for the next.
    const writer = new EventWriter(json);
    fc.assert(
      fc.property(streamLogs, fc.array(damage, { maxLength: 6 }), (log, damages) => {
        let text = log.events.map((event) => `${log.write(event)}\n\n`).join('');
        for (const { at, cut, put } of damages) {
          const from = Math.floor(at * text.length);
          text = text.slice(0, from) + put + text.slice(from + cut);
        }
        const { written, expected } = writtenAndExpected(text, json, 50, writer);
        assert.equal(written, expected);
      }),
    );
  });

  it('gives back a text that is longer than its memory, in its place', () => {
    const writer = new EventWriter(() => []);
    const long = 'ü'.repeat(3_000_000);
    writer.add('before\n');
    writer.add(long);
    writer.add('\nbehind');
    assert.equal(taken(writer), `before\n${long}\nbehind`);
    assert.equal(taken(writer), '');
  });
});

/** @param run the number of events after which the file alternates */
function writtenAndExpected(given: string, print: PrintEvent, run: number, known?: EventWriter) {
  const content = Buffer.from(given);
  const text = content.toString();
  const bytes = new MemoryBytes(content);
  const table = new EventTable();
  indexBytes(bytes, content.length, { table, offset: 0, line: 0 });
  const log = AuditLog.of(text);
  const [from, line] = [5_000_000_000, 70_000];
  const eventText = (row: number): string => log.eventText(row);
  const files = ['a', 'b'].map((name): WritableEvents => {
    const origin = (row: number): EventOrigin => ({
      stream: `hsm-${name}`,
      source: {
        file: `${name}.log`,
        line: line + table.line(row) + 1,
        offset: from + table.start(row),
        length: table.end(row) - table.start(row),
      },
    });
    return { table, bytes, eventText, origin, begin: { offset: from, line } };
  });
  let alone = 0;
  const counting: PrintEvent = (its, where, kind) => {
    if ((where.source?.offset ?? 0) >= from) alone++;
    return print(its, where, kind);
  };
  const writer = known ?? new EventWriter(counting);
  let [expected, written] = ['', ''];
  for (let row = 0; row < table.length; row += run) {
    const events = files[(row / run) % 2];
    assert.ok(events);
    const next = Math.min(table.length, row + run);
    for (const reached of writer.write(events, row, next)) {
      assert.ok(reached <= next);
      written += taken(writer);
    }
    for (let its = row; its < next; its++) {
      const kind = table.kind(its) === Kind.certificate ? 'certificate' : 'audit';
      expected += printedText(print(eventText(its), events.origin(its), kind));
    }
  }
  return { written: written + taken(writer), expected, alone };
}

function taken(writer: EventWriter): string {
  return writer
    .take()
    .map((part) => Buffer.from(part).toString())
    .join('');
}
