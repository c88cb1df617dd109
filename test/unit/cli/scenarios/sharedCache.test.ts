import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import type { Endpoint } from '../../../endpoint/server';
import { numberedEvents } from '../../../fixtures/clusterTab';
import { projectRoot } from '../../../host/projectPaths';
import { skip } from '../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { program } from '../program';

const logGroup = '/aws/cloudhsm/cluster-abcdefghijk';
/** Ids that need no account. Each user's primary group has the user's id. */
const [owner, colleague, auditors] = [61_001, 61_002, 61_000];

/** `spawn` can set no further groups, so the process changes its own. The umask is that of the nightly job, or of sudo. */
const becomeUser = `const id = Number(process.env.USER_ID);
process.setgroups([${auditors}]);
process.setgid(id);
process.setuid(id);
process.umask(id === 0 ? 0o022 : 0o077);`;

describe('a cache that is shared by the recipe in the manual @slow', () => {
  let endpoint: Endpoint;
  let folder: TemporaryFolder;
  const inFolder = (...names: readonly string[]): string => path.join(folder.path, ...names);

  before(function () {
    if (process.getuid?.() !== 0) skip(this, 'only root can run a process as another user');
    const { status } = spawnSync(process.execPath, [program, '--version'], {
      uid: owner,
      gid: owner,
    });
    if (status !== 0) skip(this, 'other users cannot run the command line from this folder');
  });
  useGroupEndpoint(logGroup, (started) => (endpoint = started));
  beforeEach(async () => {
    folder = await temporaryFolder('shared-cache');
    fs.chmodSync(folder.path, 0o755);
    fs.writeFileSync(inFolder('becomeUser.cjs'), becomeUser, { mode: 0o644 });
    fs.mkdirSync(inFolder('cloudhsm'), { mode: 0o700 });
    fs.chownSync(inFolder('cloudhsm'), owner, owner);
  });
  afterEach(() => folder.remove());

  /** Adds a stream of three events, and reads the log group as a user. */
  async function readAs(user: number, newStream: string) {
    endpoint.store.seed(logGroup, newStream, numberedEvents(3, Date.now() - 1000, 1000));
    const args = [
      'decode',
      logGroup,
      '--format',
      'ndjson',
      '--cache',
      inFolder('cloudhsm', 'cache'),
    ];
    const connection = ['--region', 'us-east-1', '--endpoint', endpoint.url];
    const env = {
      USER_ID: String(user),
      HOME: folder.path,
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_EC2_METADATA_DISABLED: 'true',
    };
    const node = ['--require', inFolder('becomeUser.cjs'), program];
    const child = spawn(process.execPath, [...node, ...args, ...connection], {
      env,
      cwd: folder.path,
    });
    const [stdout, stderr, [code]] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'exit') as Promise<[number | null]>,
    ]);
    return { code, events: stdout.split('\n').length - 1, stderr };
  }

  it('stays writable for its owner after root has added folders', async () => {
    await readAs(owner, 'hsm-a');
    const cache = inFolder('cloudhsm', 'cache');
    for (const calls of fs.globSync('*/calls-*', { cwd: cache }))
      fs.rmSync(path.join(cache, calls), { recursive: true });
    assert.equal((await readAs(0, 'hsm-b')).code, 0);
    const entries = fs.globSync('*/*', { cwd: cache }).map((one) => path.join(cache, one));
    const folders = entries.map((one) => fs.statSync(one)).filter((one) => one.isDirectory());
    assert.deepEqual(
      folders.map(({ uid }) => uid),
      [owner, owner, owner],
    );
    assert.deepEqual(await readAs(owner, 'hsm-b'), { code: 0, events: 9, stderr: '' });
  });

  it('is private at first, and then works for two users who take turns', async () => {
    assert.deepEqual(await readAs(owner, 'hsm-a'), { code: 0, events: 3, stderr: '' });
    assert.match((await readAs(colleague, 'hsm-b')).stderr, /EACCES/);

    const manual = fs.readFileSync(path.join(projectRoot, 'docs/cache.md'), 'utf8');
    const recipe = /```sh\n(chgrp [^`]*)```/.exec(manual)![1]!;
    const local = recipe.replaceAll('auditors', String(auditors)).replaceAll('/var/lib/', './');
    assert.doesNotMatch(local, /\s\//, 'The recipe must stay in the temporary folder.');
    execFileSync('sh', ['-ec', local], { cwd: folder.path });

    for (const [at, user] of [colleague, owner, colleague].entries())
      assert.deepEqual(await readAs(user, `hsm-c${at}`), {
        code: 0,
        events: 9 + 3 * at,
        stderr: '',
      });
  });
});
