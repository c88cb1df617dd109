import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { toExploredLog } from '../../../../src/answers/explorerModel/exploredLog';
import { FileLoader } from '../../../../src/answers/loaders/fileLoader';
import type { LoadAction, LoadedLogs } from '../../../../src/answers/loaders/logLoader';
import { ChangedFile } from '../../../../src/sources/files/fileBytes';
import { zipOf } from '../../../fixtures/archives';
import { clientRecord } from '../../../fixtures/clientLines';
import { events, raw } from '../../../fixtures/containers/readLog';
import { recordForms } from '../../../fixtures/containers/recordForms';
import { textOf } from '../../../fixtures/exploredCluster';
import { toSearch } from '../../../fixtures/filters';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { skipOnWindows } from '../../../host/skips';

describe('files in the explorer', () => {
  let folder: string;
  beforeEach(() => (folder = mkdtempSync(path.join(tmpdir(), 'explored-'))));
  afterEach(() => rmSync(folder, { recursive: true }));

  function write(name: string, content: string | Uint8Array): string {
    const file = path.join(folder, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, content);
    return file;
  }

  async function read(...paths: string[]): Promise<LoadedLogs & { notes: readonly string[] }> {
    let read: LoadedLogs = { logs: [], edition: 0, progressText: '' };
    const logs = new FileLoader(() => paths);
    await logs.read(toSearch(''), (now) => (read = now), new AbortController().signal);
    return { ...read, notes: logs.notes().map(({ content }) => textOf(content)) };
  }

  const countOf = ({ logs }: LoadedLogs): number =>
    logs.reduce((sum, { log }) => sum + log.length, 0);

  it('may be client logs, beside audit logs', async () => {
    write('audit.log', raw);
    write('cloudhsm-pkcs11.log.2026-03-12', `starting\n${clientRecord()}\n`);
    const { logs, clients = [], notes } = await read(folder);
    assert.deepEqual(
      [...logs, ...clients].map(({ log }) => log.length),
      [events.length, 2],
    );
    assert.deepEqual(notes, []);
  });

  it('free an unpacked archive on reload and on close, unless it is still in use @slow', async () => {
    const archive = write('logs.zip', zipOf({ 'audit.log': Buffer.alloc(6e6, raw) }));
    const files = new FileLoader(() => [archive]);
    const tab = new AbortController();
    const editions: LoadedLogs[] = [];
    const reload = (): Promise<void> => {
      files.request({ kind: 'reload' });
      return files.read(toSearch(''), (now) => (editions[now.edition] = now), tab.signal);
    };
    const readText = (edition: number, row: number) =>
      editions[edition]!.logs[0]!.log.eventText(row);
    await reload();
    await reload();
    assert.throws(() => readText(0, 5000), ChangedFile);
    const release = editions[1]!.hold!();
    tab.abort();
    assert.match(readText(1, 5000), /Opcode/);
    release();
    assert.throws(() => readText(1, 9000), ChangedFile);
  });

  describe('that are deleted', () => {
    let loaded: LoadedLogs;
    let tab: AbortController;
    beforeEach(() => (tab = new AbortController()));
    afterEach(() => tab.abort());

    function reload(
      files: FileLoader,
      action: LoadAction = { kind: 'reloadFiles' },
    ): Promise<void> {
      files.request(action);
      return files.read(toSearch(''), (now) => (loaded = now), tab.signal);
    }

    it('drops the rows, and reports the file, once their text cannot be read', async () => {
      const file = write('audit.log', raw);
      const files = new FileLoader(() => [file]);
      await reload(files);
      rmSync(file);
      await assert.rejects(reload(files, { kind: 'replaceFiles' }), /audit\.log/);
      assert.equal(countOf(loaded), 0);
    });

    it('keep their rows, even on Reload Events, until they are back', async () => {
      const file = write('audit.log', raw);
      const files = new FileLoader(() => [file]);
      await reload(files);
      rmSync(file);
      for (const action of [{ kind: 'reloadFiles' }, { kind: 'reload' }] as const) {
        await assert.rejects(reload(files, action), /audit\.log was deleted or moved/);
        assert.equal(countOf(loaded), events.length);
      }
      write('audit.log', Buffer.concat([raw, raw]));
      await reload(files);
      assert.equal(countOf(loaded), 2 * events.length);
    });

    it('are left out by Reload Events if other files remain', async () => {
      const paths = [write('one.log', raw), write('other.log', Buffer.concat([raw, raw]))];
      const files = new FileLoader(() => paths);
      await reload(files);
      rmSync(paths[1]!);
      await assert.rejects(reload(files), /other\.log was deleted.*run Reload Events/);
      assert.equal(countOf(loaded), 3 * events.length);
      await reload(files, { kind: 'reload' });
      assert.equal(countOf(loaded), events.length);
    });

    it('keep the text of a large log until the tab closes @slow', async function () {
      skipOnWindows(this, 'deletedFiles');
      const file = write('audit.log', Buffer.alloc(6e6, raw));
      await reload(new FileLoader(() => [file]));
      rmSync(file);
      assert.match(loaded.logs[0]!.log.eventText(5000), /Opcode/);
      tab.abort();
      assert.throws(() => loaded.logs[0]!.log.eventText(9000), ChangedFile);
    });
  });

  it('are read once if their folder is given too', async () => {
    const { clients } = await read(write('cloudhsm-pkcs11.log', `${clientRecord()}\n`), folder);
    assert.equal(clients?.length, 1);
  });

  it('are read in every form, compressed or not @slow', async () => {
    const forms = recordForms.map(({ title, write: make }) => ({ title, content: make(events) }));
    for (const { title, content } of [{ title: 'raw', content: raw }, ...forms]) {
      for (const [name, bytes] of [
        ['log', content],
        ['log.gz', gzipSync(content)],
      ] as const) {
        assert.equal(countOf(await read(write(name, bytes))), events.length, `${title} as ${name}`);
      }
    }
  });

  it('take the HSM of an event from its record, or from the file name', async () => {
    const form = recordForms.find(({ includes }) => includes.stream)!;
    const [{ log }] = (await read(write('events.json', form.write(events)))).logs as [
      LoadedLogs['logs'][number],
    ];
    assert.deepEqual(
      events.map((_, row) => log.table.stream(row)),
      events.map(({ stream }) => stream),
    );
    const [named] = (await read(write('hsm-a4tzqk7wnme.log', raw))).logs;
    assert.equal(named?.name, 'hsm-a4tzqk7wnme');
  });

  it('assign a record without a stream name to the only HSM in its file', async () => {
    const hsmEvents = events.filter(({ stream }) => stream === events[0]!.stream);
    const records = hsmEvents.map(({ message, stream }, at) => ({
      message,
      ...(at !== 3 && { logStreamName: stream }),
    }));
    const { logs } = await read(write('events.json', JSON.stringify({ events: records })));
    assert.deepEqual(
      new ClusterRecord(logs.map(toExploredLog)).hsms.map(({ name }) => name),
      [hsmEvents[0]!.stream],
    );
  });

  it('mask passwords in the text between events', async () => {
    const { notes } = await read(
      write('a.log', `login --password s3cretWord\n\n${raw.toString()}`),
    );
    assert.match(notes.join(), /not an audit event and is left out: “login --password/);
    assert.doesNotMatch(notes.join(), /s3cretWord/);
  });

  it('include every log in a folder, with a note on other files', async () => {
    write('one/hsm-a.log', raw);
    write('two/hsm-b.log.gz', gzipSync(raw));
    write('notes.txt', 'Call the HSM team on Monday.');
    const all = await read(folder);
    assert.equal(countOf(all), 2 * events.length);
    const { notes } = all;
    assert.equal(notes.length, 1);
    assert.match(notes[0]!, /^notes\.txt: /);
  });

  it('with the same name in two folders are not treated as one HSM', async () => {
    write('one/audit.log', raw);
    write('two/audit.log', raw);
    const names = (await read(folder)).logs.map(toExploredLog).map(({ name }) => name);
    assert.deepEqual(names, [path.join('one', 'audit.log'), path.join('two', 'audit.log')]);
  });

  it('say how many events were not understood', async () => {
    const { notes } = await read(
      write(
        'odd.log',
        `${raw.toString()}\n\nTime: 03/12/26 03:12:07.140812, usecs:1773285127140812\nSequence No : 0x1\n\n${raw.toString()}`,
      ),
    );
    assert.match(notes.join(), /1 event .* could not be understood/);
  });

  it('that cannot be read do not prevent reading the others', async function () {
    skipOnWindows(this, 'links');
    write('hsm-a.log', raw);
    const gone = path.join(folder, 'gone.log');
    symlinkSync(path.join(folder, 'nowhere'), gone);
    const all = await read(folder);
    assert.equal(countOf(all), events.length);
    assert.match(all.notes.join(), /^gone\.log: this link leads to/);
    await assert.rejects(read(gone), /gone\.log: this link leads to a file that is not there/);
  });
});
