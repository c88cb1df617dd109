import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { labelledCluster } from '../../../fixtures/labelledCluster';
import { keyList, verboseKey } from '../../../fixtures/listings';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { temporaryFolder } from '../../../host/temporaryFolder';
import { runCommand, runOnDisk } from '../fakeIo';

const files = { 'a.log': labelledCluster.events, '-': labelledCluster.keys };
const run = (...args: readonly string[]) => runCommand([...args, 'a.log', '-'], files);
const runWithoutList = (...args: readonly string[]) => runCommand([...args, 'a.log'], files);

type Rows = readonly Readonly<Record<string, unknown>>[];
const rowsIn = (output: string, list: string, ...members: readonly string[]) =>
  (JSON.parse(output) as Record<string, Rows>)[list]?.map((row) => members.map((one) => row[one]));

const compare = ['state', '--compare', '2026-01-01'];

describe('labels on the command line', () => {
  it('select the history of only the labelled key if its handle was reused', async () => {
    const { stdout, code } = await run('life', '--key', 'tls-root', '--format', 'json');
    assert.deepEqual([code, schemaFaults('life', stdout, 2)], [0, []]);
    assert.deepEqual(rowsIn(stdout, 'lives', 'handle', 'label', 'deleted'), [
      ['7', 'tls-root', null],
    ]);
    assert.deepEqual(rowsIn(stdout, 'events', 'opcode', 'keys', 'labels'), [
      ['CN_GENERATE_KEY', ['7'], ['tls-root']],
      ['CN_WRAP_KEY', ['7'], ['tls-root']],
    ]);
    const byHandle = await run('life', '--key', '0x7', '--format', 'json');
    assert.deepEqual(rowsIn(byHandle.stdout, 'lives', 'label'), [[null], ['tls-root']]);
  });

  it('keep their list among the tables of state when a search narrows the keys', async () => {
    const { stdout } = await run('state', '--format', 'json', '--where', 'key:tls-root');
    assert.deepEqual(rowsIn(stdout, 'keys', 'label'), [['tls-root']]);
    assert.equal(rowsIn(stdout, 'listings')?.length, 1);
  });

  it('select the history of every key with that label, and note that it is not unique', async () => {
    const { stdout, stderr } = await run('life', '--key', 'twin');
    assert.match(stdout, /^Key twin 9: .*\nKey twin 10: [^]*Created key twin 9 /);
    assert.match(stderr, /not unique/);
  });

  it('are refused by life if no key has them', async () => {
    const [unknown, alone] = [
      await run('life', '--key', 'tls-*'),
      await runWithoutList('life', '--key', 'a'),
    ];
    assert.deepEqual([unknown.code, unknown.stdout, alone.code, alone.stdout], [2, '', 2, '']);
    assert.match(unknown.stderr, /No listed key has the label/);
    assert.match(alone.stderr, /is not a key handle.*key list/);
  });

  it('are never parsed as events, even in a list that is also a client log', async () => {
    const label =
      'x\nTime: 03/02/26 08:10:00.000000, usecs:1772439000000000\nOpcode : CN_LOGIN (0xd)';
    const list = keyList([verboseKey(8, label, 'bob', { sign: 'inconsistent' })]);
    const scratch = await temporaryFolder('cloudhsm-labels');
    try {
      const file = path.join(scratch.path, 'keys.json');
      writeFileSync(file, list);
      const { stdout, stderr } = await runOnDisk(['state', '--format=json', '--sample', file]);
      assert.doesNotMatch(stderr, /not an audit event/);
      assert.equal(rowsIn(stdout, 'hsms', 'name')?.length, 3);
    } finally {
      await scratch.remove();
    }
  });

  it('do not show a user as locked at a time before a later login', async () => {
    const lockStateAt = async (at: string) => {
      const { stdout } = await runOnDisk(['state', '--sample', '--format=json', '--at', at]);
      return rowsIn(stdout, 'users', 'name', 'locked')?.find(([name]) => name === 'payments_app');
    };
    assert.deepEqual(await lockStateAt('2026-03-05'), ['payments_app', null]);
    assert.deepEqual(await lockStateAt('2026-04-17T18:39:00Z'), ['payments_app', true]);
  });

  it('are credited to the sample’s key list by its file name, without a path', async () => {
    const { stderr } = await runOnDisk(['state', '--sample']);
    assert.match(stderr, /^cloudhsm-logs: key-list-[\w.-]+: this list matches 6 of 6/);
  });

  it('are used by count to separate the keys of a reused handle', async () => {
    const args = ['count', '--by', 'key', '--where', 'key:7'];
    const { stdout, stderr } = await run(...args, '--format', 'json');
    assert.deepEqual(schemaFaults('count', stdout), []);
    assert.deepEqual(
      new Set(rowsIn(stdout, 'rows', 'key', 'label', 'events')),
      new Set([
        ['7', null, 2],
        ['7', 'tls-root', 2],
      ]),
    );
    assert.match(stderr, /this list matches 6 of 6 current keys/);
    assert.match((await run(...args)).stdout, /^tls-root 7 +2 +2$/m);
  });

  it('appear in the changes between two times', async () => {
    const { stdout } = await run(...compare, '--format', 'json');
    assert.deepEqual(schemaFaults('changes', stdout, 2), []);
    assert.deepEqual(rowsIn(stdout, 'keys', 'label')?.slice(0, 3), [[null], [null], ['tls-root']]);
    assert.match((await run(...compare)).stdout, /ledger master 8/);
  });

  it('come last in CSV', async () => {
    for (const [args, added] of [
      [['life', '--key', '7'], 'handle,label,labels'],
      [['life', '--user', 'bob'], 'labels'],
      [['count', '--by', 'key,who'], 'label'],
      [compare, 'label'],
    ] as const) {
      const [before] = (await runWithoutList(...args, '--format', 'csv')).stdout.split('\r\n');
      const [after] = (await run(...args, '--format', 'csv')).stdout.split('\r\n');
      assert.equal(after, `${before},${added}`);
    }
  });
});
