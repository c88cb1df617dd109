import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { runOnDisk } from '../fakeIo';
import { ExpiringGroup, hsms } from './expiringGroup';

const [first] = hsms;
const released = (name: string): string => path.resolve('test/fixtures/released', name);

describe('an accepted change to the log @slow', () => {
  let group: ExpiringGroup;
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    cpSync(released('nightly-0.17.0/checkpoint.json'), group.pathOf('checkpoint.json'));
  });
  afterEach(() => group.stop());

  async function auditOn(day: number, ...args: readonly string[]): Promise<number> {
    group.goTo(day);
    return (await group.audit('--fail-on', 'critical', ...args)).code;
  }

  /** Returns the options that accept the log as it is on day 6: with a review, and with a baseline. */
  async function accept(...args: readonly string[]): Promise<readonly (readonly string[])[]> {
    group.goTo(6);
    const { stdout } = await group.audit('--format', 'sarif', ...args);
    writeFileSync(group.pathOf('findings.sarif'), stdout);
    const rules = ['--rules', group.pathOf('rules.json')];
    const inputs = [logGroup, '--no-cloudtrail', '--checkpoint', group.pathOf('checkpoint.json')];
    const incident = ['--incident', /log-changed-[\da-f]{8}/.exec(stdout)![0], '--reason', 'Known'];
    const { code, stderr } = await runOnDisk(['review', ...inputs, ...args, ...rules, ...incident]);
    assert.equal(code, 0, stderr);
    return [rules, ['--baseline', group.pathOf('findings.sarif')]];
  }

  function renameUser(sequence: number, user: string): void {
    const events = group.streams.get(first)!;
    const { timestamp, message } = events[sequence]!;
    events[sequence] = { timestamp, message: message.replace(/(?<=User Name : )\w+/, user) };
  }

  for (const [name, change, changeAgain] of [
    ['another event of the day is edited', () => renameUser(2, 'one'), () => renameUser(3, 'two')],
    ['the event is edited again', () => renameUser(2, 'one'), () => renameUser(2, 'two')],
    [
      'the rest of a cut day is edited',
      () => group.remove(first, 1.5, 2),
      () => renameUser(2, 'two'),
    ],
  ] as const) {
    it(`stays closed as the log grows, and opens if ${name}`, async () => {
      change();
      const accepting = await accept();
      for (const args of accepting) assert.equal(await auditOn(7, ...args), 0);
      changeAgain();
      for (const args of accepting) assert.equal(await auditOn(7, ...args), 1);
    });
  }

  it('opens if an event that only the cache vouches for is edited again', async () => {
    const cache = ['--cache', group.pathOf('cache')];
    await group.fillCache([6]);
    renameUser(10, 'one');
    const [rules] = await accept(...cache);
    assert.equal(await auditOn(7, ...cache, ...rules!), 0);
    // The cache has both texts by now, so putting the first back leaves as many differences.
    renameUser(10, 'signer');
    assert.equal(await auditOn(7, ...cache, ...rules!), 1);
  });

  it('stays closed by a review or a baseline of 0.17.0, until another day is edited', async () => {
    const baseline = group.pathOf('findings.sarif');
    writeFileSync(
      baseline,
      gunzipSync(readFileSync(released('logChanged-0.17.0/findings.sarif.gz'))),
    );
    const accepting = [
      ['--rules', released('logChanged-0.17.0/rules.json')],
      ['--baseline', baseline],
    ];
    for (const day of [1, 2]) group.edit(first, day);
    for (const args of accepting) assert.equal(await auditOn(6, ...args), 0);
    group.edit(first, 3);
    for (const args of accepting) assert.equal(await auditOn(6, ...args), 1);
  });
});
