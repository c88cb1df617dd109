import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { toExploredLog } from '../../../../src/answers/explorerModel/exploredLog';
import { EventColumns } from '../../../../src/answers/explorerModel/columns/eventColumns';
import { createNodeDisk } from '../../../../src/answers/input/disk';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { locateInSource } from '../../../../src/answers/input/namedLog';
import { readLogs } from '../../../../src/answers/loaders/fileReading';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { events } from '../../../fixtures/containers/readLog';
import { subscriptionRecord } from '../../../fixtures/containers/recordForms';

describe('the small files of an archive', () => {
  const audit = events.filter(({ message }) => message.startsWith('Time'));
  const [first, second] = [
    subscriptionRecord(audit.slice(0, 3)),
    subscriptionRecord(audit.slice(3, 5)),
  ];
  let folder: string;
  beforeEach(() => (folder = mkdtempSync(path.join(tmpdir(), 'firehose-'))));
  afterEach(() => rmSync(folder, { recursive: true }));

  const read = (input: string) => readLogs([input], new AbortController().signal);

  async function readContent(input: string): Promise<unknown> {
    return (await read(input)).map((named) => ({
      notes: named.notes,
      events: Array.from(named.log.events(), (_, row) => [
        named.log.eventText(row),
        named.log.table.stream(row),
        locateInSource(named, row),
      ]),
    }));
  }

  const packed = gzipSync(first);
  const cases: [name: string, content: string | Buffer, isFast: boolean][] = [
    ['gzip', packed, true],
    ['gzip twice', gzipSync(Buffer.concat([packed, gzipSync(second)])), true],
    ['plain lines', `${first}\n${second}\n`, true],
    ['a record after zeros', Buffer.concat([packed, Buffer.alloc(8), gzipSync(second)]), false],
    ['a cut member', Buffer.concat([packed, gzipSync(second).subarray(0, 200)]), false],
    ['a wrong checksum', Buffer.concat([packed.subarray(0, -8), Buffer.alloc(8, 1)]), false],
    ['a cut record', gzipSync(first + second.slice(0, -40)), false],
    ['other text', `${first}\nAccess denied\n`, false],
    ['appended UTF-16', Buffer.concat([Buffer.from(first), Buffer.from(second, 'utf16le')]), false],
  ];
  for (const [name, content, isFast] of cases) {
    it(`give the same events when read in a folder as when read alone: ${name}`, async () => {
      const file = path.join(folder, 'audit-1');
      writeFileSync(file, content);
      const disk = createNodeDisk();
      await disk.filesOf(folder);
      assert.equal(disk.readFirehoseObject?.(file) !== undefined, isFast);
      assert.deepEqual(await readContent(folder), await readContent(file));
    });
  }

  it('share one vocabulary and table of event kinds, while each event keeps its file', async () => {
    for (let number = 0; number < 6; number++) {
      const message = audit[0]!.message.replace(/(Sequence No\s*: 0x)\w+/, `$1a${number}`);
      const event = { message, timestamp: 0, stream: 'hsm-d7kwq3mzr5x' };
      const forms = [subscriptionRecord([event]), JSON.stringify(event), message];
      writeFileSync(
        path.join(folder, `${event.stream}.${number}.gz`),
        gzipSync(forms[number % 3]!),
      );
    }
    const logs = await read(folder);
    assert.equal(new Set(logs.map(({ log }) => log.table.partAt(0).piece!.vocabulary)).size, 1);
    const columns = new EventColumns();
    atOnce(columns.read(logs.map(toExploredLog)));
    assert.equal(columns.kinds.all.length, 1);
    assert.deepEqual(
      logs.map((_, at) => columns.eventAt(at).log),
      [0, 1, 2, 3, 4, 5],
    );
  });

  it('can number more than 65,536 @slow', () => {
    const empty = { log: AuditLog.of(''), name: undefined };
    const logs = Array.from({ length: 66_000 }, () => empty);
    logs.push({ log: AuditLog.of(audit[0]!.message), name: undefined });
    assert.deepEqual([...atOnce(new LogSet(logs).timeline({ duplicates: 'keep' })).logs], [66_000]);
  });
});
