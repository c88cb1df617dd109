import assert from 'node:assert/strict';
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import disk from 'node:fs/promises';
import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import { mock } from 'node:test';
import type { Endpoint } from '../../../endpoint/server';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { skip, skipOnWindows } from '../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { until } from '../../../host/until';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { runOnDisk, systemError } from '../fakeIo';
import { program } from '../program';

const log = auditLogText(20, 1);

function spawnAsFirstProcess(test: Mocha.Context, line: string) {
  const namespace = ['--user', '--map-root-user', '--pid', '--fork', '--kill-child'];
  if (spawnSync('unshare', [...namespace, 'true']).status !== 0)
    skip(test, 'unshare cannot create a process namespace');
  return spawn('unshare', [
    ...namespace,
    'bash',
    '-c',
    `exec "$0" "$1" ${line}`,
    process.execPath,
    program,
  ]);
}

function signalFirstProcess(unshare: ChildProcess, signal: NodeJS.Signals): Promise<unknown[]> {
  const first = fs.readFileSync(`/proc/${unshare.pid}/task/${unshare.pid}/children`, 'utf8');
  process.kill(Number.parseInt(first), signal);
  return once(unshare, 'exit');
}

describe('the command line in a container', () => {
  let folder: TemporaryFolder;
  const pathOf = (...names: readonly string[]): string => path.join(folder.path, ...names);

  beforeEach(async () => {
    folder = await temporaryFolder('volume');
    fs.writeFileSync(pathOf('a.log'), log);
  });
  afterEach(() => {
    mock.reset();
    return folder.remove();
  });

  describe('with a folder that it may not list', () => {
    /** Imitated, because root may list any folder. */
    function makeUnlistable(name: string): void {
      const { readdir } = disk;
      fs.mkdirSync(pathOf(name), { recursive: true });
      mock.method(disk, 'readdir', (...args: Parameters<typeof readdir>) =>
        fs.realpathSync(args[0]) === fs.realpathSync(pathOf(name))
          ? Promise.reject(systemError('EACCES'))
          : readdir(...args),
      );
    }

    for (const command of ['audit', 'decode', 'summary', 'check']) {
      it(`skips lost+found with a note in ${command}`, async () => {
        const without = await runOnDisk([command, folder.path]);
        makeUnlistable('lost+found');
        const { code, stdout, stderr } = await runOnDisk([command, folder.path]);
        assert.deepEqual([code, stdout], [without.code, without.stdout]);
        assert.equal(stderr.match(/lost\+found: skipped: .* cannot be listed/g)?.length, 1);
      });
    }

    it('fails if lost+found is named, or is all that the volume has', async () => {
      makeUnlistable('lost+found');
      assert.equal((await runOnDisk(['decode', folder.path, pathOf('lost+found')])).code, 2);
      fs.rmSync(pathOf('a.log'));
      assert.equal((await runOnDisk(['decode', folder.path])).code, 2);
    });

    it('fails for a folder of another name', async () => {
      makeUnlistable('lost+found.old');
      assert.equal((await runOnDisk(['decode', folder.path])).code, 2);
    });

    it('fails for a link that is called lost+found', async function () {
      skipOnWindows(this, 'links');
      makeUnlistable('older');
      fs.mkdirSync(pathOf('logs'));
      fs.renameSync(pathOf('a.log'), pathOf('logs', 'a.log'));
      fs.symlinkSync(pathOf('older'), pathOf('logs', 'lost+found'));
      assert.equal((await runOnDisk(['decode', pathOf('logs')])).code, 2);
    });
  });

  it('reads a lost+found that it may list', async () => {
    const { stdout } = await runOnDisk(['decode', folder.path]);
    fs.mkdirSync(pathOf('lost+found'));
    fs.renameSync(pathOf('a.log'), pathOf('lost+found', '#12'));
    assert.equal((await runOnDisk(['decode', folder.path])).stdout, stdout);
  });

  it('says once that reading logs needs WebAssembly, and does without it otherwise @slow', () => {
    fs.writeFileSync(pathOf('b.log'), auditLogText(20, 2));
    const run = (...args: readonly string[]) =>
      spawnSync(process.execPath, ['--jitless', program, ...args], { encoding: 'utf8' });
    const { status, stderr } = run('audit', folder.path);
    assert.match(
      stderr.match(/^cloudhsm-logs: .*/gm)?.join('\n') ?? '',
      /^.* needs WebAssembly.*--jitless.*$/,
    );
    assert.deepEqual([status, run('explain', 'CN_LOGIN').status], [2, 0]);
  });

  for (const [signal, code, input] of [
    ['SIGTERM', 143, '-'],
    ['SIGTERM', 143, '/dev/fd/3 3< <(cat) </dev/null'],
    ['SIGINT', 130, '-'],
  ] as const) {
    it(`exits with ${code} on ${signal} as the first process, while it waits for ${input === '-' ? 'standard input' : 'a named pipe'} @slow`, async function () {
      const child = spawnAsFirstProcess(this, `decode ${input}`);
      // The second output shows that the command has finished loading.
      for (const seed of [1, 2]) {
        child.stdin.write(auditLogText(20, seed));
        await once(child.stdout, 'data');
      }
      assert.deepEqual(await signalFirstProcess(child, signal), [code, null]);
    });
  }

  describe('with a log group', () => {
    const group = '/aws/cloudhsm/cluster-a';
    let endpoint: Endpoint;
    const { run } = useGroupEndpoint(group, (started) => {
      endpoint = started;
      endpoint.store.seed(group, 'hsm-a', [
        { timestamp: Date.now() - 1000, message: auditLogText(1, 1) },
      ]);
    });

    for (const [command, code] of [
      ['fetch', 1],
      ['summary', 2],
      ['streams', 143],
    ] as const) {
      it(`exits with ${code} on SIGTERM as the first process, while ${command} waits for AWS @slow`, async function () {
        endpoint.faults.hold();
        const child = spawnAsFirstProcess(
          this,
          `${command} ${group} --region us-east-1 --endpoint ${endpoint.url}`,
        );
        await until('the first request arrives', () => endpoint.requests.length > 0);
        assert.deepEqual(await signalFirstProcess(child, 'SIGTERM'), [code, null]);
      });
    }

    it('uses the keys in the environment if its user has no home folder @slow', async () => {
      // Stands in for a user who has no entry in passwd.
      const preload = `import os from 'node:os'; os.homedir = () => { if (process.env.HOME) return process.env.HOME; throw new Error('no home'); };`;
      const args = ['clusters', '--region', 'us-east-1', '--endpoint', endpoint.url];
      const child = spawn(
        process.execPath,
        ['--import', `data:text/javascript,${encodeURIComponent(preload)}`, program, ...args],
        {
          env: { AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE', AWS_SECRET_ACCESS_KEY: 'secret' },
        },
      );
      const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr)]);
      assert.match(stdout, /cluster-a/, stderr);
    });

    it('writes to a pipe within an address space that suffices for a file @slow', async function () {
      if (process.platform !== 'linux') skip(this, 'only Linux enforces ulimit -v');
      const args = [
        'fetch',
        group,
        '--format',
        'ndjson',
        '--region',
        'us-east-1',
        '--endpoint',
        endpoint.url,
      ];
      const fetchTo = (target: string): Promise<string> =>
        text(
          spawn(
            'bash',
            [
              '-c',
              `ulimit -c 0 -v 4194304; "$@" ${target}`,
              'bash',
              process.execPath,
              program,
              ...args,
            ],
            { cwd: folder.path },
          ).stdout,
        );
      const written = await fetchTo('>out; cat out');
      if (written === '') skip(this, 'this Node.js needs more than 4 GB of address space');
      assert.equal(await fetchTo('| cat'), written);
    });

    it('names TMPDIR if that is full, and says that events are kept only with --cache @slow', async () => {
      mock.method(disk, 'appendFile', () => Promise.reject(systemError('ENOSPC')));
      const { stderr } = await run(['summary']);
      assert.match(stderr, /\(ENOSPC\)\. Make room there, or set (?:TMPDIR|TEMP) /);
      assert.doesNotMatch(stderr, /are kept/);
      assert.match((await run(['summary', '--cache', pathOf('cache')])).stderr, /are kept/);
    });
  });
});
