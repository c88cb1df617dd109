import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import * as path from 'node:path';
import { clusterStory, logFiles } from '../../../fixtures/cluster/clusterStory';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { projectRoot } from '../../../host/projectPaths';
import { writeCommand, makeKeys, play, asUser } from '../../cluster/findings/scenarios/scenario';
import { runCommand, runOnDisk } from '../fakeIo';

type Logs = Readonly<Record<string, string>>;
type Tables = Readonly<Record<string, readonly Record<string, unknown>[]>>;

const story = logFiles(clusterStory().hsms);
const [first = ''] = Object.keys(story);
const sample = path.join(projectRoot, 'sample/cluster-sampledemo2');

async function report(format: string, logs: Logs, checkpoint?: string): Promise<string> {
  const args = ['audit', '--format', format, ...Object.keys(logs)];
  if (checkpoint === undefined) return (await runCommand(args, logs)).stdout;
  const files = { ...logs, 'kept.json': checkpoint };
  return (await runCommand([...args, '--checkpoint', 'kept.json'], files)).stdout;
}

function firstPage(markdown: string): string {
  return markdown.slice(0, markdown.indexOf('\n## '));
}

describe('the rules that a report has not tested', () => {
  it('are not followed by “None.” for a table without rows @slow', async () => {
    const [section = ''] = /^## Not tested[^]*?(?=^## )/m.exec(await report('md', story)) ?? [];
    assert.match(section, /^\| Other rules, which were not applied /m);
    assert.doesNotMatch(section, /^None\.$/m);
  });
});

describe('the first page of a report', () => {
  let checkpoint = '';
  before(async () => {
    checkpoint = (
      await runCommand(['checkpoint', ...Object.keys(story)], story, {
        nowMs: () => Date.UTC(2026, 4, 1),
      })
    ).stdout;
  });
  const events = story[first]!.split(/(?=^Time:)/m);
  const withGap = { ...story, [first]: events.toSpliced(30, 4).join('') };
  const cut = { ...story, [first]: events.slice(0, -3).join('') };

  it('says that a log without a checkpoint was not verified, and counts its gaps @slow', async () => {
    assert.match(
      firstPage(await report('md', story)),
      /\*\*The log has no gaps:.*\n\n\*\*This period was not verified:/,
    );
    const page = firstPage(await report('md', withGap));
    assert.match(
      page,
      /\*\*The log is incomplete:\*\* 4 sequence numbers are missing\.\n\n\*\*This period was not verified/,
    );
    assert.match(
      page,
      new RegExp(`\\| ${first.slice(0, -4)} \\|.*\\| ${events.length - 4} \\| 4 \\|`),
    );
  });

  it('gives the result of the checkpoint comparison, and what it proves @slow', async () => {
    const page = firstPage(await report('md', story, checkpoint));
    assert.match(
      page,
      /\*\*The log has no gaps:.*\n\n\*\*This period is verified:\*\* all \d+ events, dated .*, are unchanged since/,
    );
    assert.match(page, /only if somebody else keeps it/);
    const failed = firstPage(await report('md', cut, checkpoint));
    assert.match(failed, /\*\*The log has changed:\*\* 3 events in the checkpoint of .* are gone/);
    assert.match(failed, /\| \*\*1\*\* \| Critical \| Events have been removed/);
  });

  it('has the same checkpoint result as the JSON', async () => {
    const json = await report('json', cut, checkpoint);
    assert.deepEqual(schemaFaults('audit', json), []);
    const { checkpoint: [checkpointRow] = [], checkpointRanges = [] } = JSON.parse(json) as Tables;
    assert.equal(checkpointRow?.result, 'changed');
    assert.equal(checkpointRanges.find(({ verdict }) => verdict === 'missing')?.events, 3);
  });

  it('counts an event once, however often it was exported @slow', async () => {
    const twice = { ...story, [`copy/${first}`]: story[first]! };
    assert.equal(
      firstPage(await report('md', twice)),
      firstPage(await report('md', story)).replace(
        'Each HSM numbers',
        'Not counted: 101 duplicates. $&',
      ),
    );
  });
});

describe('the body of a report', () => {
  it('has the same sections in the same order in HTML and Markdown @slow', async () => {
    const html = (await report('html', story)).split('class="sign"')[1] ?? '';
    const titles = [...html.matchAll(/<h2>(.*?)<\/h2>/g)].map(([, title]) => title);
    assert.deepEqual(titles.slice(0, 6), [
      'Incidents',
      'Routine',
      'Minor changes',
      'Users',
      'Keys',
      'Not tested',
    ]);
    assert.deepEqual((await report('md', story)).match(/(?<=^## ).*/gm), titles);
  });

  it('says if the logins of a name include those of an earlier user', async () => {
    const lines = ['0 a 1.1 LOGIN ann', '10 a 1.1 CREATE_USER temp', '20 a 2.1 LOGIN temp'];
    const again = ['30 a 1.1 DELETE_USER temp', '40 a 1.1 CREATE_USER temp'];
    const noteIn = async (script: readonly string[]) =>
      /same name: .*/.exec(await report('md', Object.fromEntries(scriptedTexts(script))))?.[0];
    assert.equal(await noteIn(lines), undefined);
    assert.match((await noteIn([...lines, ...again])) ?? '', /^same name: temp\./);
  });

  it('gives the first admin one role, although it logs in with two', async () => {
    const {
      usersBefore = [],
      usersAfter = [],
      userChanges = [],
      logins = [],
    } = JSON.parse(await report('json', story)) as Tables;
    const rows = [...usersBefore, ...usersAfter, ...userChanges, ...logins];
    const adminRows = rows.filter(({ name, user }) => (name ?? user) === 'admin');
    assert.deepEqual([...new Set(adminRows.map(({ role }) => role))], ['crypto officer']);
  });

  it('lists backups, restores and changes of attributes @slow', async () => {
    const { hsms } = play((cluster) =>
      writeCommand(cluster, { name: 'CN_MODIFY_OBJECT', code: 0x7e0e }, 7),
    );
    assert.match(
      await report('md', logFiles(hsms)),
      /### Changes of attributes\n\n.*\n.*\n.*changed the attributes of key 7/,
    );
    const { attributeChanges = [] } = JSON.parse(await report('json', logFiles(hsms))) as Tables;
    assert.deepEqual(
      attributeChanges.map(({ keys }) => keys),
      [['7']],
    );
    const { stdout } = await runOnDisk(['audit', '--format', 'md', sample]);
    assert.match(stdout, /\| hsm-b6jx3rfdhyu \| Backup \| 16 \| 3 Mar 02:05, /);
    assert.match(stdout, /\| hsm-c2pmvg5lsoa \| Restore \| 1 \| 26 Mar 07:24 \|/);
  });

  it('names keys by label and number, and the lists by checksum and match @slow', async () => {
    const { stdout } = await runOnDisk(['audit', '--format', 'md', sample]);
    assert.match(stdout, /^# AWS CloudHSM audit report: cluster-sampledemo2\n/);
    assert.match(stdout, /\n\| payments-wrap 262153 \| AES-256 \| payments_app \| No \|/);
    assert.match(stdout, /\n\| payments_app \| Crypto user \| No \| Yes \|/);
    assert.match(
      stdout,
      /key-list.* \| This list matches 6 of 6 current keys in the log\. \| [\da-f]{64} \|/,
    );
    const json = (await runOnDisk(['audit', '--format', 'json', sample])).stdout;
    assert.deepEqual(schemaFaults('audit', json), []);
  });

  it('summarises bulk work in one row', async () => {
    const { hsms } = play((cluster) => {
      makeKeys(cluster, 50);
    });
    const text = await report('md', logFiles(hsms));
    assert.match(text, /### Keys created and deleted\n\n.*\n.*\n.* created 50 keys .*\n\n/);
    const [, from, to] = /\n\| (\d+)–(\d+) \| \S+ \| Generated \|/.exec(text) ?? [];
    assert.equal(Number(to) - Number(from) + 1, 50);
  });

  it('does not count a key that vanished on disconnection as deleted', async () => {
    const [file] = scriptedTexts([
      '0 a 0.1 INIT_TOKEN',
      '1 a 1.1 LOGIN | User Name : admin | User Type : CN_CRYPTO_PRE_OFFICER (6)',
      ...[10, 20, 30].flatMap((second) => [
        `${second} a 2.1 LOGIN bob`,
        `${second + 1} a 2.1 GENERATE_KEY 6`,
        `${second + 2} a 2.1 APP_FINALIZE bob`,
      ]),
    ]).values();
    const page = firstPage(await report('md', { [first]: file ?? '' }));
    assert.match(page, /and up to 1 key .* none was deleted\. 2 keys went without a deletion/);
  });

  it('counts the same new keys on the first page and under the keys', async () => {
    const { hsms } = play((cluster) => {
      makeKeys(cluster, 3);
      asUser(cluster, 'payments_app', (client) => client.deleteKey(client.makeSessionKey()));
    });
    const text = await report('md', logFiles(hsms));
    assert.match(firstPage(text), / 3 keys were created, .*\. Session keys are not counted\./);
    assert.match(text, /Created in this period: 3 persistent keys and 1 session key\./);
  });

  it('does not call keys persistent, or deny session keys, if the log does not show their kind', async () => {
    const lines = ['0 a 1.1 LOGIN bob', '1 a 1.1 GENERATE_KEY 7', '2 a 1.1 GENERATE_KEY 8'];
    const text = await report('md', Object.fromEntries(scriptedTexts(lines)));
    assert.match(firstPage(text), /2 keys \(not known to be persistent\).* 2 keys were created/);
    assert.match(text, /Created in this period: 2 keys \(not known to be persistent\)\./);
  });

  it('says that a key was never exported only if every file was read', async () => {
    const logs = logFiles(play((cluster) => makeKeys(cluster, 1)).hsms);
    assert.match(await report('md', logs), /\| Never \|/);
    const args = ['audit', '--format', 'md', ...Object.keys(logs), 'gone.log'];
    assert.match((await runCommand(args, logs)).stdout, /\| Not in log \| At least 3/);
  });

  it('gives the checksum of standard input', async () => {
    const { files = [] } = JSON.parse(await report('json', { '-': story[first]! })) as Tables;
    assert.equal(files[0]?.sha256, createHash('sha256').update(story[first]!).digest('hex'));
  });
});

describe('the keys of a report', () => {
  it('move to the appendix after eight rows without labels', async () => {
    const script = Array.from(
      { length: 11 },
      (_, day) => `${day * 86_400} a 1.3 GENERATE_KEY ${700 + day}`,
    );
    const logs = Object.fromEntries(
      [...scriptedTexts(script)].map(([hsm, text]) => [`${hsm}.log`, text]),
    );
    const text = await report('md', logs);
    const rowsIn = (heading: RegExp): number | undefined =>
      text
        .split(heading)[1]
        ?.split('\n## ')[0]
        ?.match(/^\| 7\d\d\b/gm)?.length;
    assert.deepEqual([rowsIn(/^## Keys$/m), rowsIn(/^### Further keys$/m)], [8, 3]);
  });
});
