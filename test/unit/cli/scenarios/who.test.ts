import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { clusterStory, hsmNames } from '../../../fixtures/cluster/clusterStory';
import { PublishedSchema } from '../../../fixtures/eventSchema';
import { hostileLog } from '../../../fixtures/hostileTexts';
import { runCommand, type Content } from '../fakeIo';

type Files = Readonly<Record<string, Content>>;

const story = clusterStory();
const knownEvents = story.hsms.flatMap(({ events }) => events);
const files: Files = Object.fromEntries(
  story.hsms.map(({ name, events }) => [
    `${name}.log`,
    events.map(({ text }) => `${text}\n\n`).join(''),
  ]),
);

interface Line extends Readonly<Record<'stream' | 'rebootCounter' | 'sequence', string>> {
  readonly by: { readonly name: string | null; readonly sure: string; readonly login: Line | null };
  readonly copyOf: Line | null;
  readonly opcode: { readonly name: string };
  readonly time: string;
}

const id = ({ stream, rebootCounter, sequence }: Line): string =>
  [stream, Number(rebootCounter), Number(sequence)].join(' ');

const truth = new Map(
  knownEvents.map((event) => [[event.hsm, event.rebootCounter, event.sequence].join(' '), event]),
);

async function runDecode(inputs: Files, ...options: readonly string[]): Promise<string> {
  const { stdout, code } = await runCommand(['decode', ...options, ...Object.keys(inputs)], inputs);
  assert.equal(code, 0);
  return stdout;
}

async function decodeLines(inputs: Files): Promise<readonly Line[]> {
  const output = await runDecode(inputs, '--who', '--format', 'ndjson');
  return output
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Line);
}

describe('decode --who', () => {
  it('names the sender of each command, and the login that it was inferred from', async () => {
    const all = await decodeLines(files);
    const logins = new Map(all.map((line) => [id(line), line]));
    assert.equal(all.length, knownEvents.length);
    let inferred = 0;
    for (const line of all) {
      const { by } = line;
      if (by.name === null) continue;
      assert.equal(by.name, truth.get(id(line))?.by, id(line));
      if (by.sure !== 'inferred') continue;
      inferred++;
      assert.equal(by.login && logins.get(id(by.login))?.opcode.name, 'CN_LOGIN');
    }
    assert.ok(inferred > knownEvents.length / 10);
  });

  it('names the original event on another HSM for a copy', async () => {
    const all = await decodeLines(files);
    const logins = all.filter(({ opcode }) => opcode.name === 'CN_LOGIN');
    const copies = logins.filter(({ copyOf }) => copyOf !== null);
    assert.ok(copies.length > logins.length / 2);
    for (const { copyOf, stream, by } of copies) {
      const original = copyOf && truth.get(id(copyOf));
      assert.deepEqual([original?.opcode, original?.by], ['CN_LOGIN', by.name]);
      assert.notEqual(original?.hsm, stream);
    }
  });

  it('matches version 2 of the schema, whatever a log contains @slow', async () => {
    const schema = new PublishedSchema(2);
    const inputs = { ...files, 'hostile.log': hostileLog };
    const output = await runDecode(inputs, '--who', '--format', 'ndjson');
    for (const line of output.trimEnd().split('\n')) assert.deepEqual(schema.faults(line), []);
  });

  it('changes nothing else in JSON lines or CSV @slow', async () => {
    for (const inputs of [files, Object.fromEntries(Object.entries(files).slice(0, 1))]) {
      const plain = await runDecode(inputs, '--format', 'ndjson');
      const all = await runDecode(inputs, '--format', 'ndjson', '--who');
      assert.equal(plain, all.replaceAll('{"v":2,', '{"v":1,').replace(/,"by":\{.*$/gm, '}'));
      const table = await runDecode(inputs, '--format', 'csv');
      const wide = await runDecode(inputs, '--format', 'csv', '--who');
      const rows = (text: string): string[][] => parse(text, { record_delimiter: '\r\n' });
      assert.deepEqual(
        rows(wide).map((cells) => cells.slice(0, -8)),
        rows(table),
      );
    }
  });

  it('has the same values in CSV, after the other columns @slow', async () => {
    const cells = parse<Record<string, string>>(
      await runDecode(files, '--who', '--format', 'csv'),
      {
        columns: true,
        record_delimiter: '\r\n',
      },
    );
    const name = (event: Line | null): readonly string[] =>
      event === null ? ['', '', ''] : [event.stream, event.rebootCounter, event.sequence];
    assert.deepEqual(
      cells.map((row) => Object.values(row).slice(-8)),
      (await decodeLines(files)).map(({ by, copyOf }) => [
        by.name ?? '',
        by.sure,
        ...name(by.login),
        ...name(copyOf),
      ]),
    );
  });

  it('has a By column in the table, in which inferred names are marked @slow', async () => {
    const output = await runDecode(files);
    assert.match(output, /^Time \(UTC\) +Outcome +Opcode +By /);
    assert.match(output, / CN_DELETE_USER +security_officer \(inferred\) +user "maintenance"/);
    assert.match(output, / CN_LOGIN +security_officer {2}/);
    const chosen = await runDecode(files, '--columns', 'opcode,by');
    assert.match(chosen, /^Opcode +By\n/);
    assert.match(chosen, /^CN_DELETE_USER +security_officer \(inferred\)\n/m);
  });

  it('marks inferred names with ? on a narrow terminal @slow', async () => {
    const { stdout } = await runCommand(['decode', ...Object.keys(files)], files, {
      isTerminal: true,
      width: 100,
    });
    assert.match(stdout, /^Time \(UTC\) +Outcome +Meaning +User or key +By \(\? inferred\)/);
    assert.match(stdout, / Delete user +user "\w+" +security_officer\?\n/);
  });

  it('gives the same names for a pipe as for a file @slow', async () => {
    const [text = ''] = Object.values(files);
    const piped = await decodeLines({ '-': text });
    const read = await decodeLines({ [`${hsmNames.first}.log`]: text });
    const names = (all: readonly Line[]) => all.map(({ by }) => by.name);
    assert.deepEqual(names(piped), names(read));
  });

  it('does not pair logins across clusters', async () => {
    const [one = '', other = ''] = Object.values(files);
    const apart = { 'cluster-aaaaaaaaaaa/hsm-a.log': one, 'cluster-bbbbbbbbbbb/hsm-b.log': other };
    assert.ok((await decodeLines(apart)).every(({ copyOf }) => copyOf === null));
  });
});
