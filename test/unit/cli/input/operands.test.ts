import assert from 'node:assert/strict';
import { mkdir, writeFile } from 'node:fs/promises';
import type { Endpoint } from '../../../endpoint/server';
import { logFiles, smallCluster } from '../../../fixtures/cluster/clusterStory';
import { useStoppedClock } from '../../../fixtures/stoppedClock';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { runOnDisk } from '../fakeIo';

describe('a name that could be a folder or a cluster @slow', () => {
  const id = 'cluster-2kzrxm4nwde';
  const group = `/aws/cloudhsm/${id}`;
  const { hsms } = smallCluster(1, false);
  const originalCwd = process.cwd();
  let endpoint: Endpoint;
  let scratch: TemporaryFolder;
  const { seed } = useGroupEndpoint(group, (started) => (endpoint = started));
  useStoppedClock();
  beforeEach(async () => {
    seed(...hsms);
    scratch = await temporaryFolder('operands');
    process.chdir(scratch.path);
  });
  afterEach(() => {
    process.chdir(originalCwd);
    return scratch.remove();
  });

  const run = (...args: string[]) =>
    runOnDisk([...args, '--region', 'us-east-1', '--endpoint', endpoint.url]);

  async function save(folder: string): Promise<void> {
    await mkdir(folder, { recursive: true });
    for (const [name, text] of Object.entries(logFiles(hsms)))
      await writeFile(`${folder}/${name}`, text);
  }

  it('is read as the folder, with a note on how to choose the cluster', async () => {
    await save(id);
    const note = new RegExp(`${id}: reading the local .* Use ${group} for the log group`);
    for (const args of [['decode'], ['audit'], ['checkpoint'], ['verify', group, '--against']])
      assert.match((await run(...args, id)).stderr, note);
    assert.match((await runOnDisk(['decode', id])).stderr, note);
    assert.equal((await run('decode', `./${id}`)).stderr, '');
  });

  it('gets no note if it is not a valid cluster id and no AWS option is given', async () => {
    await save('cluster-logs');
    assert.equal((await runOnDisk(['decode', 'cluster-logs'])).stderr, '');
  });

  for (const cache of [id, `./${id}/cache/`]) {
    it(`is still read as the cluster after --cache ${cache} has created the folder`, async () => {
      const args = ['audit', id, '--cache', cache, '--no-cloudtrail'];
      const first = await run(...args);
      assert.equal(first.code, 0);
      assert.deepEqual(await run(...args), first);
      await writeFile('checkpoint.json', (await run('checkpoint', group)).stdout);
      assert.equal((await run(...args, '--checkpoint', 'checkpoint.json')).code, 0);
      await save(id);
      assert.match((await run(...args)).stderr, /reading CloudWatch, not the folder/);
    });
  }

  it('is read as the cluster if the folder holds only a cache, unless it starts with ./', async () => {
    await run('summary', group, '--cache', id);
    for (const [operand, asksAws] of [
      [id, true],
      [`./${id}`, false],
    ] as const) {
      const before = endpoint.requests.length;
      const { code } = await run('summary', operand);
      assert.deepEqual([code, endpoint.requests.length > before], [0, asksAws]);
    }
    await save(id);
    assert.match(
      (await run('summary', id)).stderr,
      /^.*reading the local folder.*\n.*cache of .* was filled up to/,
    );
  });

  it('is read without the files of the cache, even if the cache is in or among the operands', async () => {
    await save('logs');
    const args = ['summary', id, 'logs', '--cache', 'logs/cache'];
    const first = await run(...args);
    await save('logs/cache/cloudhsm-logs-cache/unfinished');
    assert.deepEqual(await run(...args, 'logs/cache'), first);
  });

  it('is reported as a missing file or folder if it is neither', async () => {
    for (const { code, stderr } of [
      await run('decode', 'cluster-lgos'),
      await run('decode', 'cluster-lgos', '--stream', 'hsm-a'),
      await run('decode', 'cluster-lgos', '--profile', 'none'),
      await run('verify', id, '--against', 'cluster-lgos'),
      await runOnDisk(['audit', 'cluster-lgos', '--endpoint', endpoint.url]),
      await run('audit', 'lgos'),
    ]) {
      assert.equal(code, 2);
      assert.match(stderr, /lgos: there is no such file or folder/);
    }
  });
});
