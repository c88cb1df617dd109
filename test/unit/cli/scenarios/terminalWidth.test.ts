import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { textWidth } from '../../../../src/log/text/textWidth';
import { sampleLogFolder } from '../../../../src/sources/sample/sampleFiles';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runOnDisk } from '../fakeIo';

const commands = [
  ['life', '--user', 'payments_app'],
  ['life', '--user', 'root'],
  ['life', '--key', '262155'],
  ['life', '--key', '262155', '--all'],
  ['state'],
  ['state', '--compare', '2026-04-01'],
  ['summary'],
  ['count', '--by', 'who,opcode,response,hsm'],
];

describe('the text output of the commands @slow', () => {
  let scratch: TemporaryFolder;
  before(async () => (scratch = await temporaryFolder('stories')));
  after(() => scratch.remove());

  for (const args of [...commands, ['decode']]) {
    it(`fits a narrow terminal for ${args.join(' ')}`, async () => {
      const { stdout } = await runOnDisk([...args, '--sample'], undefined, {
        isTerminal: true,
        width: 60,
        hasColours: true,
      });
      const lines = stripVTControlCharacters(stdout).split('\n');
      assert.ok(lines.length > 5);
      assert.deepEqual(
        lines.filter((line) => textWidth(line) > 60),
        [],
      );
    });
  }

  it('truncates other cells before the name of a row', async () => {
    const { stdout } = await runOnDisk(['state', '--sample'], undefined, {
      isTerminal: true,
      width: 80,
    });
    assert.match(stdout, /^ {2}security_officer {2}admin /m);
  });

  it('fits a narrow terminal for explain and verify', async () => {
    const checkpoint = path.join(scratch.path, 'checkpoint.json');
    writeFileSync(checkpoint, (await runOnDisk(['checkpoint', '--sample'])).stdout);
    const verify = ['verify', '--sample', '--against', checkpoint];
    for (const args of [['explain', '163', 'key-exported'], verify]) {
      const { stdout } = await runOnDisk(args, undefined, { isTerminal: true, width: 74 });
      const wide = stdout.split('\n').filter((line) => line.length > 74 && /\S /.test(line));
      assert.deepEqual(wide, []);
      assert.equal(stdout.includes('Not shown: Boot.'), args === verify);
    }
    assert.match((await runOnDisk(verify)).stdout, /^Verdict +HSM +Boot /);
  });

  it('begins with an overview in state and summary, with whole seconds and no empty sections', async () => {
    const state = (await runOnDisk(['state', '--sample'])).stdout;
    const summary = (await runOnDisk(['summary', '--sample'])).stdout;
    assert.match(
      state,
      /^At \S+: 6 users, 6 keys, 2 HSMs, no open logins\. Locked: payments_app\.\n/,
    );
    assert.match(summary, /^Events {4}900 .*\nFailures {2}81 {2}\(80 of them CN_LOGIN\)\nFirst /);
    assert.doesNotMatch(state + summary, /\(0\)|:\d\d\.\d/);
  });

  it('is not taken for a damaged log if it is saved beside the logs', async () => {
    const folder = path.join(scratch.path, 'saved');
    cpSync(sampleLogFolder, folder, { recursive: true });
    for (const [at, args] of commands.entries())
      writeFileSync(
        path.join(folder, `${at}.txt`),
        (await runOnDisk([...args, '--sample'])).stdout,
      );
    const { code, stderr } = await runOnDisk(['state', folder]);
    assert.equal(code, 0);
    assert.match(stderr, new RegExp(`saved: skipped ${commands.length} files that are not`));
  });
});
