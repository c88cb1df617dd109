import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startProcess } from '../host/childProcess';
import { DesktopApplication, namesProfile } from '../host/desktopApplication';
import { skipOnWindows } from '../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../host/temporaryFolder';
import { until } from '../host/until';

describe('the application that npm start opens', () => {
  let folder: TemporaryFolder;
  let stops: (() => Promise<void>)[];
  beforeEach(async function () {
    folder = await temporaryFolder('cloudhsm-desktop');
    stops = [];
    skipOnWindows(this, 'signals');
  });
  afterEach(async () => {
    await Promise.all(stops.map((stop) => stop()));
    await folder.remove();
  });

  const file = (name: string): string => path.join(folder.path, name);

  function startNode(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
    const started = startProcess(process.execPath, args, { env: { ...process.env, ...env } });
    stops.push(() => started.stop());
    return started;
  }

  const startIdle = (...args: readonly string[]) =>
    startNode(['--eval', 'setInterval(() => {}, 1000)', '--', ...args]).child;

  async function start(env: NodeJS.ProcessEnv = {}) {
    const script = `#!/bin/sh\nexec "${process.execPath}" "${require.resolve('./desktopStandIn')}" "$@"\n`;
    writeFileSync(file('code'), script, { mode: 0o755 });
    const program = `const [, runner, starter, command] = process.argv;
      require(runner).runProgram(() => require(starter).startDesktop({ folder: '.', extensions: [], settings: {} }, command))`;
    const modules = ['runProgram', 'startDesktop'].map((name) =>
      require.resolve(`../host/${name}`),
    );
    const { child, ended } = startNode(['--eval', program, ...modules, file('code')], {
      STAND_IN_FOLDER: folder.path,
      ...env,
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream?.on('data', (chunk) => (output += String(chunk)));
    await until('the application has started', () => existsSync(file('started')));
    const application = JSON.parse(readFileSync(file('started'), 'utf8')) as {
      pid: number;
      profile: string;
    };
    return { ...application, child, ended, output: () => output };
  }

  it('keeps its profile through a reload, and until it has quit', async () => {
    const { pid, profile, child, ended, output } = await start();
    writeFileSync(file('window-gone'), '');
    await until('--wait has returned', () => existsSync(file('returned')));
    await sleep(1000);
    assert.equal(child.exitCode, null);
    assert.ok(existsSync(path.join(profile, 'User/settings.json')));
    process.kill(pid, 'SIGTERM');
    assert.equal(await ended, 0);
    assert.deepEqual([existsSync(file('quit')), existsSync(profile)], [true, false]);
    assert.match(output(), /^Opening .*\n$/);
  });

  it('quits on Ctrl-C, however often that arrives, before its profile is removed', async () => {
    const { profile, child, ended } = await start();
    while (child.kill('SIGINT')) await sleep(20);
    await ended;
    assert.deepEqual([existsSync(file('quit')), existsSync(profile)], [true, false]);
  });

  it('is left to --wait if its lock names another process', async () => {
    const { profile, ended } = await start({ STAND_IN_LOCK: String(startIdle().pid) });
    writeFileSync(file('window-gone'), '');
    assert.equal(await ended, 0);
    assert.equal(existsSync(profile), false);
  });

  it('is then left to the user on Ctrl-C, and the other process lives on', async () => {
    const other = startIdle();
    const { child, ended, output } = await start({ STAND_IN_LOCK: String(other.pid) });
    child.kill('SIGINT');
    assert.equal(await ended, 130);
    await until('it says so', () => output().includes('Close its window yourself.'));
    assert.equal(other.signalCode, null);
  });

  it('is known only by an integer above 1', () => {
    const { pid = 0 } = startIdle(`--user-data-dir=${folder.path}`);
    const isFound = (lock: string): boolean => {
      writeFileSync(file('code.lock'), lock);
      return new DesktopApplication(folder.path).find();
    };
    const others = ['', '0', '1', '-1', `-${pid}`, `${pid}.0`, `${pid}x`, `0x${pid.toString(16)}`];
    assert.deepEqual(others.filter(isFound), []);
    assert.ok(isFound(`${pid}\n`));
  });
});

describe('a command line that names a profile', () => {
  const profile = path.join('temp', 'cloudhsm-start-a1B2c3');

  it('is recognised as Linux, macOS and Windows print it', () => {
    for (const line of [
      'code\0--user-data-dir=/tmp/cloudhsm-start-a1B2c3\0--wait\0',
      '/Applications/Visual Studio Code.app/Contents/MacOS/Code --user-data-dir=/T/cloudhsm-start-a1B2c3\n',
      '"C:\\VS Code\\Code.exe" "--user-data-dir=C:\\Users\\J?rg M\\Temp\\cloudhsm-start-a1B2c3" --wait',
    ])
      assert.ok(namesProfile(line, profile), line);
  });

  it('is not that of another profile, or of a program that reads this one', () => {
    for (const line of [
      'code --user-data-dir=/tmp/cloudhsm-start-a1B2c3d',
      'code\0--user-data-dir=/home/me\0/tmp/cloudhsm-start-a1B2c3\0',
      'ls /tmp/cloudhsm-start-a1B2c3',
    ])
      assert.ok(!namesProfile(line, profile), line);
  });
});
