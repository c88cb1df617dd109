import assert from 'node:assert/strict';
import { scriptedLogs, scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { eventLinesOf, sentenceOf } from '../../../fixtures/exploredCluster';
import { keyList, verboseKey } from '../../../fixtures/listings';
import { explorerWithListings, shownInventory } from '../../../fixtures/shownInventory';
import { atOnce } from '../../../../src/log/collections/slices';
import { runCommand, runOnDisk } from '../fakeIo';

type Script = readonly string[];

async function stdoutOf(script: Script, ...args: string[]): Promise<string> {
  const logs = Array.from(
    scriptedTexts(script),
    ([hsm, text]) => [`logs/${hsm}.log`, text] as const,
  );
  return (await runCommand([...args, 'logs'], Object.fromEntries(logs))).stdout;
}

function explorerRows(script: Script, search = ''): readonly string[] {
  const model = explorerWithListings(scriptedLogs(...script));
  model.sort('oldest');
  atOnce(model.search(search));
  return eventLinesOf(model).map(sentenceOf);
}

describe('repeated sessions folded into one row', () => {
  const sessions = (work: (second: number) => Script = () => [], begin = 0): Script =>
    [0, 600, 1200, 1800, 2400]
      .map((second) => begin + second)
      .flatMap((second) => [
        `${second} a 1.3 LOGIN app`,
        `${second}.02 b 1.3 LOGIN app`,
        ...work(second),
        `${second + 300} a 1.3 LOGOUT app`,
      ]);
  const keys = (second: number): Script => [
    `${second + 1} a 1.3 GENERATE_KEY 7`,
    `${second + 2} a 1.3 DESTROY_OBJECT 7`,
  ];

  it('are counted once each, with the interval between their logins', async () => {
    assert.deepEqual(explorerRows(sessions()), [
      'app: Logged in and out 5× until 08:45:00, every 10 min',
    ]);
    assert.match(await stdoutOf(sessions(), 'life', '--user', 'app'), /out · 5× .* every 10 min/);
  });

  it('are counted once each, even if they use session keys', () => {
    assert.match(
      explorerRows(sessions(keys)).join(),
      /^app: Logged in and out, used session keys 5× .* 10 min$/,
    );
  });

  it('add up over days', async () => {
    const script = [0, 1, 2].flatMap((day) => sessions(undefined, day * 86_400));
    assert.match(await stdoutOf(script, 'life', '--user', 'app'), /out · 15× until/);
  });

  it('are replaced by a count of session keys if the search hides the logins', () => {
    assert.match(
      explorerRows(sessions(keys), '-opcode:CN_LOGIN').join(),
      /^app: Created and deleted session keys 5× /,
    );
  });
});

describe('the number of events in a report @slow', () => {
  it('is 889 for the sample, with a note that 11 certificate events are not counted', async () => {
    const { stdout } = await runOnDisk(['audit', '--sample', '--format', 'md']);
    assert.match(stdout, /889 events from 3 HSMs[^]*Not counted: 11 certificate events\./);
  });

  it('says that it leaves out duplicates and events without a time', async () => {
    const script = ['0 a 1.3 LOGIN app', '0 b 1.3 LOGIN app', '9 b 1.3 LOGOUT app'];
    const [one = '', other = ''] = scriptedTexts(script).values();
    const files = {
      'logs/a.log': one + one,
      'logs/b.log': other.replace(/(?<=\n)Time.*/, 'Time: unknown'),
    };
    const { stdout } = await runCommand(['audit', '--format', 'md', 'logs'], files);
    assert.match(stdout, /Not counted: 1 duplicate and 1 event without a time\./);
  });
});

describe('a search for a wrapping key', () => {
  it('finds an export amid others in the audit, as it does in the explorer', async () => {
    const script = [5, 6, 5].flatMap((key, at) => [
      `${10 * at} a 1.3 WRAP_KEY 7`,
      `${10 * at}.1 a 1.3 NIST_AES_WRAP ${key}`,
    ]);
    assert.match(await stdoutOf(script, 'audit', '--where', 'key:6'), /^high: .*\[key-exported/m);
  });
});

describe('a synchronised key', () => {
  const copy = (second: number, key: number): Script => [
    `${second} a 1.3 EXTRACT_MASKED_OBJECT_USER ${key}`,
    `${second + 0.02} b 1.3 INSERT_MASKED_OBJECT_USER ${key}`,
  ];
  const pair = '0 a 1.3 GENERATE_KEY_PAIR | Priv/Secret Key Handle : 7 | Public Key Handle : 6';

  it('is part of the creation of its pair, unless one half reached no HSM', () => {
    assert.deepEqual(explorerRows([pair, ...copy(1, 7), ...copy(2, 6)]), [
      'nobody: Created key pair 7, 6 · copied to bbbb',
    ]);
    assert.deepEqual(explorerRows([pair, copy(1, 7)[0]!, ...copy(2, 6)]), [
      'nobody: Created key pair 7, 6 · copied for another HSM, not seen to arrive',
    ]);
  });

  it('is still shown as synchronised if the search hides the receiving HSM', () => {
    assert.deepEqual(explorerRows(copy(0, 7), 'hsm:aaaa'), ['nobody: Synchronised key 7']);
  });

  it('is not shown as synchronised twice if the second copy reached no HSM', () => {
    assert.match(explorerRows([...copy(0, 7), ...copy(60, 7)]).join(), /Synchronised key 7 2×/);
    assert.match(explorerRows([...copy(0, 7), copy(60, 7)[0]!]).join(), /for another HSM 2×/);
  });
});

describe('a shared key', () => {
  const share = (second: number, operation: string, ids: string, error = ''): string =>
    `${second} a 1.3 SHARE_OBJECT 9${error} | Operation : ${operation} (1) | UserIDs : ${ids}`;
  const shared: Script = [
    '0 a 2.3 LOGIN bob | User id : 4',
    '10 a 3.3 LOGIN eve | User id : 5',
    '20 a 1.3 LOGIN app | User id : 3',
    '30 a 1.3 GENERATE_KEY 9',
    '30.1 a 1.3 EXTRACT_MASKED_OBJECT_USER 9',
    share(60, 'share', '4 5'),
  ];
  const sharedWithAfter = (later: Script, listings = {}) =>
    shownInventory(explorerWithListings(scriptedLogs(...shared, ...later), listings), 'keys')
      .rows[0]!.sharedWith;

  it('has its users named in every view @slow', async () => {
    const script = [...shared, share(120, 'unshare', '5')];
    assert.match(
      await stdoutOf(script, 'life', '--key', '9'),
      /Shared key 9 with bob, eve.*\n.*Stopped sharing key 9 with eve/,
    );
    assert.match(await stdoutOf(script, 'state'), /^ {2}9 .* bob \(inferred\)$/m);
    assert.match(await stdoutOf(script, 'state', '--at', '08:01:30'), /bob, eve \(inferred\)/);
    assert.match(await stdoutOf(script, 'audit', '--format', 'md'), /^\| 9 .*shared with bob \|/m);
  });

  it('keeps its users after a failed unshare, and loses those who are deleted', () => {
    assert.equal(sharedWithAfter([share(120, 'unshare', '5', ' !1')]), 'bob, eve');
    assert.equal(
      sharedWithAfter(['120 a 4.3 DELETE_USER eve', '180 a 4.3 CREATE_USER eve']),
      'bob',
    );
  });

  it('does not pass its users on to a new key with the same handle', () => {
    assert.equal(
      sharedWithAfter(['120 a 1.3 TOMBSTONE_OBJECT 9', '180 a 1.3 GENERATE_KEY 9']),
      undefined,
    );
  });

  it('marks users as uncertain if the log does not fully identify them or the operation', () => {
    assert.equal(
      sharedWithAfter([share(120, 'unshare', '4 5'), '180 a 1.3 SHARE_OBJECT 9']),
      'nobody known',
    );
    assert.equal(
      sharedWithAfter([share(120, 'other', '5'), share(180, 'share', '8')]),
      'bob, possibly eve, user id 8',
    );
  });

  it('takes its users from a key list, plus any shares after the list', () => {
    const list = keyList([verboseKey(9, 'tls', 'app')]);
    const later = [share(3 * 86_400, 'share', '5')];
    assert.equal(sharedWithAfter(later, { 'keys-2026-03-03.json': list }), 'eve');
    assert.equal(sharedWithAfter(later, { 'keys-2026-03-07.json': list }), '–');
  });
});
