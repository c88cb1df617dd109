import assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { temporaryFolder, type TemporaryFolder } from '../../../../host/temporaryFolder';
import { runOnDisk } from '../../../cli/fakeIo';

// The releases audited `logs` alone, and mixed with `more`: a sound zip, a cut gzip file and an xz file.
describe('a damaged archive among the logs', () => {
  let folder: TemporaryFolder;
  const pathOf = (name: string): string => path.join(folder.path, name);
  beforeEach(async () => {
    folder = await temporaryFolder('damaged');
    fs.cpSync('test/fixtures/released/damagedArchive', folder.path, { recursive: true });
  });
  afterEach(() => folder.remove());

  const runAudit = (...args: string[]) =>
    runOnDisk(['audit', pathOf('logs'), '--fail-on=high', ...args]);

  /** The exit codes with a stored review and with a stored baseline. */
  async function auditWith(stored: string): Promise<readonly number[]> {
    const more = stored.startsWith('mixed') ? [pathOf('more')] : [];
    fs.writeFileSync(pathOf('baseline'), gunzipSync(fs.readFileSync(pathOf(`${stored}.sarif.gz`))));
    const reviewed = await runAudit(...more, '--rules', pathOf(`${stored}.json`));
    return [reviewed.code, (await runAudit(...more, '--baseline', pathOf('baseline'))).code];
  }

  for (const stored of ['alone-0.4.0', 'mixed-0.4.0', 'alone-0.5.0', 'mixed-0.5.0']) {
    it(`is closed by the review and baseline ${stored}, but a second one with the same name is not @slow`, async () => {
      assert.deepEqual(await auditWith(stored), [0, 0]);
      fs.cpSync(pathOf('logs/download.zip'), pathOf('logs/next/download.zip'));
      assert.deepEqual(await auditWith(stored), [2, 2]);
    });
  }

  it('stays closed when a sound archive is added, but hides no other damaged file @slow', async () => {
    fs.cpSync(pathOf('more/sound.zip'), pathOf('logs/sound.zip'));
    assert.deepEqual(await auditWith('alone-0.4.0'), [0, 0]);
    fs.cpSync(pathOf('more/cut.gz'), pathOf('logs/cut.gz'));
    assert.deepEqual(await auditWith('alone-0.4.0'), [2, 2]);
  });

  it('is covered by an exception for the kind that it had in either release', async () => {
    for (const kind of ['unknown-file', 'damaged-file']) {
      const exception = {
        rule: 'not-audited',
        where: { kind, file: 'download.zip' },
        reason: 'Known',
        until: '2099-12-31',
      };
      fs.writeFileSync(pathOf('rules.json'), JSON.stringify({ exceptions: [exception] }));
      assert.equal((await runAudit('--rules', pathOf('rules.json'))).code, 0, kind);
    }
  });

  it('makes verify exit with 2 only if it is named as an argument, or events are missing', async () => {
    const runVerify = (...logs: string[]) =>
      runOnDisk(['verify', ...logs.map(pathOf), '--against', pathOf('checkpoint-0.4.0.json')]);
    const { code, stderr } = await runVerify('logs');
    assert.equal(code, 0);
    assert.match(stderr, /download\.zip: the archive is damaged/);
    const files = fs
      .readdirSync(pathOf('logs'))
      .sort()
      .map((name) => `logs/${name}`);
    assert.equal((await runVerify(...files)).code, 2);
    fs.rmSync(pathOf(files.at(-1)!));
    assert.equal((await runVerify('logs')).code, 2);
  });
});
