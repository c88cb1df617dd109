import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { logFiles, smallCluster } from '../../../fixtures/cluster/clusterStory';
import { filterPage } from '../../../fixtures/downloads';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { runCommand } from '../fakeIo';
import { firstReview } from '../firstReview';

describe('an audit of a folder that holds more than logs', () => {
  const logs = logFiles(smallCluster(1, false).hsms);
  const folder = (others: Record<string, string>) =>
    Object.fromEntries(
      Object.entries({ ...logs, ...others }).map(([name, text]) => [`logs/${name}`, text]),
    );
  const [one = {}, other = {}] = ['one', 'other'].map((text) =>
    folder({ 'more.bz2': `BZh91AY&SY ${text}` }),
  );
  const codeOf = async (files: typeof one, option: string, stored: string): Promise<number> =>
    (
      await runCommand(['audit', 'logs', '--fail-on', 'high', option, 'stored'], {
        ...files,
        stored,
      })
    ).code;

  it('applies a review or baseline to an unreadable file only while its content is unchanged @slow', async () => {
    const rules = await firstReview(['logs'], one);
    const { stdout: baseline } = await runCommand(['audit', 'logs', '--format', 'sarif'], one);
    for (const [option, stored] of Object.entries({ '--rules': rules, '--baseline': baseline }))
      assert.deepEqual(
        [await codeOf(one, option, stored), await codeOf(other, option, stored)],
        [0, 1],
      );
  });

  it('applies the review and the baseline of version 0.4.0', async () => {
    const read = (name: string) => readFileSync(`test/fixtures/released/unreadFile-0.4.0/${name}`);
    assert.equal(await codeOf(one, '--rules', read('rules.json').toString()), 0);
    assert.equal(
      await codeOf(one, '--baseline', gunzipSync(read('baseline.sarif.gz')).toString()),
      0,
    );
  });

  it('lists the skipped files in the report, as text', async () => {
    const files = folder({ '<b>.md': 'Notes', 'old/.gitkeep': '' });
    const { stdout } = await runCommand(['audit', 'logs', '--format', 'html'], files);
    assert.match(stdout, /not audit logs: &(?:lt|#60);b&(?:gt|#62);\.md, old.\.gitkeep\./);
  });

  it('skips its own CSV output after a spreadsheet has saved it with semicolons', async () => {
    const { stdout } = await runCommand(
      ['life', 'logs', '--user=admin', '--format=csv'],
      folder({}),
    );
    const files = folder({ 'admin.csv': stdout.replaceAll(',', ';') });
    assert.match((await runCommand(['audit', 'logs'], files)).stderr, /admin\.csv: skipped/);
  });

  it('passes a page that ends in an error if a retry continues it', async () => {
    const { events } = smallCluster(1, false).hsms[0]!;
    const error = '\nAn error occurred (Throttling) when calling the FilterLogEvents operation\n';
    const files = folder({ a: filterPage(events.slice(0, 3)) + error, b: filterPage(events) });
    assert.equal((await runCommand(['audit', 'logs', '--fail-on', 'high'], files)).code, 0);
  });

  it('names two HSMs that have the same log', async () => {
    const [name, text] = Object.entries(logs)[0]!;
    const { stdout } = await runCommand(['audit', 'logs'], folder({ 'hsm-zzzzzzzzzzz.log': text }));
    assert.ok(
      stdout.includes(`hsm-zzzzzzzzzzz has the same events as ${name.slice(0, -4)}.`),
      stdout,
    );
  });

  it('warns at the top that the log of an HSM seems to be absent', async () => {
    const script = [
      '0 a 1.1 LOGIN app',
      '1 a 1.3 INSERT_MASKED_OBJECT_USER 700',
      '2 a 1.1 LOGOUT app',
    ];
    const [log = ''] = scriptedTexts(script).values();
    const { stdout } = await runCommand(['audit', 'hsm-aaaaaaaaaaa.log'], {
      'hsm-aaaaaaaaaaa.log': log,
    });
    assert.match(stdout, /^From .*\nThe log may be incomplete: it is that of one HSM/);
  });
});
