import assert from 'node:assert/strict';
import type { Verdict } from '../../../../../../src/cluster/findings/verdict';
import { formatUtc } from '../../../../../../src/log/time/moments';
import { opcodes } from '../../../../../../generators/sample/codes';
import {
  cliAnswer,
  keyList,
  plainKey,
  userList,
  verboseKey,
} from '../../../../../fixtures/listings';
import {
  daySeconds,
  alarms,
  daily,
  guessPassword,
  auditWithListings,
  makeKeys,
  play,
  times,
  asUser,
} from '../../scenarios/scenario';

const isListed = ({ rule }: { rule: { id: string; method?: string | undefined } }): boolean =>
  rule.method === 'observation' && !['assumption-fails', 'not-audited'].includes(rule.id);
const listFindings = ({ findings }: Verdict) =>
  findings.filter(isListed).map(({ level, sentence }) => `${level}: ${sentence}`);
const reason = ({ notTested }: Verdict, id: string): string =>
  notTested.find(({ rule }) => rule.id === id)?.reason ?? '';

describe('a list of keys that is compared with the log', () => {
  let [kept, second, deleted, foreign, late] = [0, 0, 0, 0, 0];
  let [day, lastDay] = ['', ''];
  const cluster = play((simulated) => {
    const today = (): string => formatUtc(Number(simulated.now)).slice(0, 10);
    [kept = 0, second = 0, deleted = 0] = makeKeys(simulated, 3);
    foreign = asUser(simulated, 'signing_app', (client) => client.makeTokenKey());
    asUser(simulated, 'payments_app', (client) => {
      client.deleteKey(deleted);
      times(9, () => client.deleteKey(client.makeSessionKey()));
      client.makeSessionKey();
    });
    simulated.pass(2 * daySeconds);
    day = today();
    simulated.pass(2 * daySeconds);
    [late = 0] = makeKeys(simulated, 1);
    lastDay = today();
  });
  const paymentsKeys = (...handles: readonly number[]) =>
    handles.map((handle) => verboseKey(handle, `k${handle}`, 'payments_app'));
  const others = keyList([verboseKey(foreign, 'theirs', 'signing_app')]);
  const auditKeyList = (text: string, date = day, rules = {}) =>
    auditWithListings(cluster, { [`keys-${date}`]: text, [`others-${date}`]: others }, rules);

  it('adds its rules to the verdict only if it is given', () => {
    const { rules, notTested } = auditWithListings(cluster, {});
    assert.deepEqual(
      [rules.rules.filter((rule) => isListed({ rule })), notTested.filter(isListed)],
      [[], []],
    );
  });

  it('does not report session keys, or keys that are newer than the list', () => {
    const session = verboseKey(99, 'brief', 'payments_app', { token: false });
    for (const verdict of [
      auditKeyList(keyList([...paymentsKeys(kept, second), session])),
      auditKeyList(keyList(paymentsKeys(kept, second, late))),
      auditKeyList(keyList(paymentsKeys(kept, second)), lastDay),
    ]) {
      assert.deepEqual(listFindings(verdict), []);
      assert.deepEqual(
        verdict.notTested.filter(({ rule }) => rule.id.includes('key-') && isListed({ rule })),
        [],
      );
    }
  });

  it('finds a key that was never created, one that was deleted, and one that is gone', () => {
    assert.deepEqual(listFindings(auditKeyList(keyList(paymentsKeys(kept, deleted, 5)))).sort(), [
      `high: The cluster has key k5 5, which the log never created, according to the list of ${day}.`,
      `high: The cluster still has key k${deleted} ${deleted}, which the log deleted, according to the list of ${day}.`,
      `medium: The cluster lacks key ${second}, which the log never deleted, according to the list of ${day}.`,
    ]);
  });

  it('names a key that is gone by the label of an earlier listing', () => {
    const verdict = auditWithListings(cluster, {
      [`old-${day}`]: keyList(paymentsKeys(kept, second)),
      [`new-${lastDay}`]: keyList(paymentsKeys(kept, late)),
    });
    assert.deepEqual(
      verdict.findings.filter(isListed).map(({ headline }) => headline),
      [`The cluster lacks key k${second} ${second}, which the log never deleted`],
    );
  });

  it('reports 500 keys as one finding, and applies exceptions to each key', () => {
    const text = keyList(paymentsKeys(kept, second, ...times(500, (at) => at + 1)));
    const exceptions = [
      { rule: 'key-not-logged', where: { key: '1' }, reason: 'Known', until: '2099-01-01' },
    ];
    const { findings } = auditKeyList(text, day, { exceptions });
    assert.deepEqual(
      findings.filter(isListed).map(({ headline, keys }) => [headline, keys.length]),
      [
        ['The cluster has 499 keys, which the log never created', 499],
        ['The cluster has key k1 1, which the log never created', 1],
      ],
    );
  });

  it('keeps a reviewed finding closed in a later listing, until another key differs', () => {
    const [incident] = auditKeyList(keyList(paymentsKeys(kept, second, 5, 6))).incidents;
    const reviews = [{ incident: incident!.id, findings: 1, reason: 'Known' }];
    const review = (...keys: readonly number[]) =>
      auditKeyList(keyList(paymentsKeys(kept, second, ...keys)), lastDay, {
        reviews,
      }).findings.find(isListed)?.review?.reason;
    assert.deepEqual([review(6, 5), review(5, 6, 7)], ['Known', undefined]);
  });

  it('leaves rules untested, with a reason, if keys were copied and only one HSM’s log is loaded', () => {
    const lone = { events: cluster.events.slice(0, 1) };
    const verdict = auditWithListings(lone, {
      [`keys-${day}`]: keyList(paymentsKeys(kept, second)),
    });
    for (const id of ['key-not-logged', 'masked-copy-out'])
      assert.match(reason(verdict, id), /only one HSM .* keys were copied, so there may be others/);
  });

  it('is not used if none of its keys matches the log, and says so', () => {
    const verdict = auditWithListings(cluster, { [`keys-${day}`]: keyList(paymentsKeys(5, 6)) });
    assert.deepEqual(listFindings(verdict), []);
    assert.match(reason(verdict, 'key-not-logged'), /does not match the current keys/);
  });

  it('says why each of its rules could not be tested @slow', () => {
    const mismatchedList = keyList(paymentsKeys(kept, deleted, 5));
    const assertUntested = (verdict: Verdict, id: string, why: RegExp): void => {
      assert.match(reason(verdict, id), why);
      assert.ok(!verdict.findings.some(({ rule }) => rule.id === id), id);
    };
    assertUntested(
      auditWithListings(cluster, { keys: mismatchedList }),
      'deleted-key-listed',
      /time of the list/,
    );
    assertUntested(
      auditKeyList(keyList(paymentsKeys(kept), 2)),
      'key-gone',
      /the complete, unfiltered list/,
    );
    assertUntested(
      auditWithListings(cluster, { [`keys-${day}`]: keyList(paymentsKeys(kept, second)) }),
      'key-gone',
      /of their owner/,
    );
    assertUntested(auditKeyList(mismatchedList, '2031-01-01'), 'key-not-logged', /the log ends on/);
    assertUntested(auditKeyList(mismatchedList, '2031-01-01'), 'key-gone', /the log ends on/);
    assertUntested(auditKeyList(mismatchedList), 'user-locked', /user list/);
    const files = { [`keys-${day}`]: mismatchedList };
    const expired = cluster.events.map((all) => all.slice(8));
    assertUntested(
      auditWithListings({ events: expired }, files),
      'key-not-logged',
      /from the cluster’s first day/,
    );
    assertUntested(
      auditWithListings(cluster, files, {}, { isPart: true }),
      'key-not-logged',
      /only a part/,
    );
    const lateFiles = { [`keys-${lastDay}`]: mismatchedList };
    const events = cluster.events.map((all) => all.toSpliced(-4, 1));
    for (const id of ['key-not-logged', 'deleted-key-listed', 'key-gone'])
      assertUntested(auditWithListings({ events }, lateFiles), id, /Events are missing/);
  });

  it('does not report a missing key that may have been a session key', () => {
    const auditWithSessionKeys = (destroyed: number): Verdict => {
      let keys: readonly number[] = [];
      const one = play((played) => {
        keys = makeKeys(played, 3);
        asUser(played, 'payments_app', (client) => {
          times(destroyed, () => client.deleteKey(client.makeSessionKey()));
          client.makeSessionKey();
        });
      });
      return auditWithListings(one, { keys: keyList(paymentsKeys(...keys)) });
    };
    for (const verdict of [auditWithSessionKeys(0), auditWithSessionKeys(1)]) {
      assert.deepEqual(listFindings(verdict), []);
      assert.match(reason(verdict, 'key-gone'), /may have been session keys/);
    }
  });

  it('gives a low finding if its date or a filter may explain the difference', () => {
    const levelsAndReasons = (verdict: Verdict): string =>
      verdict.findings
        .filter(isListed)
        .map(({ level, rule, why }) => `${level} ${rule.id}: ${why}`)
        .join('\n');
    assert.match(
      levelsAndReasons(
        auditKeyList(keyList(paymentsKeys(kept, second, late, deleted)), '2031-01-01'),
      ),
      /^low deleted-key-listed: The log ends before the list.*$/,
    );
    assert.match(
      levelsAndReasons(
        auditWithListings(cluster, { undated: keyList(paymentsKeys(kept, second)) }),
      ),
      /^low key-gone: The list has no date.*$/,
    );
    assert.match(
      levelsAndReasons(auditKeyList(keyList(paymentsKeys(late)), lastDay)),
      /^low key-gone: The list has so few of the keys.*$/,
    );
  });

  it('gives only a low finding for a key that a busy cluster may have created after the log was saved', () => {
    const keys: number[] = [];
    const busy = play((played) => daily(played, 6, () => keys.push(...makeKeys(played, 1))));
    const levelOn = (daysAgo: number): string => {
      const date = formatUtc(Number(busy.now) - daysAgo * daySeconds * 1e6).slice(0, 10);
      return listFindings(
        auditWithListings(busy, { [`keys-${date}`]: keyList(paymentsKeys(...keys, 5)) }),
      ).join();
    };
    assert.match(levelOn(0), /^low: The cluster has key k5 5,/);
    assert.match(levelOn(1), /^high: The cluster has key k5 5,/);
  });

  it('finds a key on which the HSMs disagree, until a later list shows that they agree', () => {
    const mismatchedList = keyList([
      ...paymentsKeys(kept),
      verboseKey(second, 'odd', 'payments_app', { sign: 'inconsistent' }),
    ]);
    assert.deepEqual(listFindings(auditKeyList(mismatchedList)), [
      `medium: The HSMs disagree about key odd ${second} (sign), according to the list of ${day}.`,
    ]);
    const files = {
      [`old-${day}`]: mismatchedList,
      [`new-${lastDay}`]: keyList(paymentsKeys(kept, second, late)),
    };
    assert.deepEqual(listFindings(auditWithListings(cluster, files)), []);
  });

  it('leaves its rules not tested if it is cut off or lacks a page', () => {
    for (const text of [
      keyList(paymentsKeys(kept, second)).slice(0, -300),
      keyList(paymentsKeys(kept), 2),
    ])
      for (const id of ['key-not-logged', 'deleted-key-listed', 'key-inconsistent'])
        assert.match(reason(auditKeyList(text), id), /not read whole/);
  });

  it('leaves key-gone untested for a missing key whose owner was deleted', () => {
    let theirs = 0;
    const played = play((one) => {
      asUser(one, 'archive_app', (client) => client.makeTokenKey());
      [theirs = 0] = makeKeys(one, 1);
      asUser(one, 'security_officer', (client) => client.deleteUser('archive_app'));
      one.pass(60);
    });
    const verdict = auditWithListings(played, { keys: keyList(paymentsKeys(theirs)) });
    assert.match(reason(verdict, 'key-gone'), /Some current keys are not listed/);
  });

  it('attributes a list without owners to the user who created its keys', () => {
    const plain = keyList([kept, late].map((handle) => plainKey(handle, `k${handle}`)));
    assert.match(
      listFindings(auditWithListings(cluster, { plain })).join(),
      new RegExp(`lacks key ${second},`),
    );
  });
});

describe('a list that may have been filtered or split', () => {
  const keys: number[] = [];
  const pairs: number[] = [];
  const cluster = play((simulated) => {
    keys.push(...makeKeys(simulated, 4));
    asUser(simulated, 'payments_app', (client) =>
      times(4, () => pairs.push(client.makeTokenKey(opcodes.generateKeyPair))),
    );
    simulated.pass(2 * daySeconds);
    asUser(simulated, 'signing_app');
  });
  const day = formatUtc(Number(cluster.now)).slice(0, 10);
  const secret = keys.map((handle) => verboseKey(handle, `k${handle}`, 'payments_app'));
  const halves = pairs.map((handle, at) =>
    verboseKey(handle, `k${handle}`, 'payments_app', {
      'key-type': 'ec',
      class: at % 2 === 0 ? 'private-key' : 'public-key',
    }),
  );
  const auditLists = (...texts: readonly string[]) =>
    auditWithListings(
      cluster,
      Object.fromEntries(texts.map((text, at) => [`k${at}-${day}`, text])),
    );
  const allButOne = [...secret.slice(1), ...halves];
  const lists: Readonly<Record<string, readonly string[]>> = {
    'by class': [keyList(secret)],
    'by type': [keyList(halves)],
    'by label': [keyList([...keys.slice(1), ...pairs].map((handle) => plainKey(handle, 'a')))],
    'into files': [keyList([secret[1]!, ...halves]), keyList(secret.slice(2))],
    'by a script': [cliAnswer({ matched_keys: allButOne, total_key_count: 7, file_part: 1 })],
  };
  for (const [how, texts] of Object.entries(lists)) {
    it(`${how} does not prove that a key is gone`, () => {
      const verdict = auditLists(...texts);
      assert.deepEqual(listFindings(verdict), []);
      assert.match(reason(verdict, 'key-gone'), /unfiltered list/);
    });
  }

  it('still proves that a key is gone if that key is like the listed ones', () => {
    assert.match(listFindings(auditLists(keyList(allButOne))).join(), /^medium: The cluster lacks/);
  });
});

describe('a list of users', () => {
  const cluster = play((simulated) => {
    simulated.pass(2 * daySeconds);
    asUser(simulated, 'signing_app');
  });
  const mfa = [{ strategy: 'token-sign', status: 'enabled' }];

  it('gives findings for admins without MFA, and for users who are locked or differ between HSMs', () => {
    const users = userList(
      { username: 'admin', role: 'admin' },
      { username: 'backup_officer', role: 'admin' },
      { username: 'security_officer', role: 'admin', mfa },
      { username: 'payments_app', locked: 'true' },
      {
        username: 'a b.',
        quorum: [{ status: 'inconsistent' }],
        'cluster-coverage': 'inconsistent',
        locked: 'inconsistent',
      },
    );
    assert.deepEqual(listFindings(auditWithListings(cluster, { users })).sort(), [
      'high: The cluster has "a b.", whom the log never created, according to the list.',
      'low: admin and backup_officer are admins without MFA, according to the list.',
      'medium: The HSMs disagree about "a b." (locked, cluster-coverage, quorum), according to the list.',
      'medium: payments_app is locked, according to the list.',
    ]);
  });

  const userListOf = (...names: readonly string[]): string =>
    userList(...names.map((username) => ({ username })));

  it('finds a user whom a complete log never created, or had deleted', () => {
    let day = '';
    const played = play((simulated) => {
      asUser(simulated, 'security_officer', (client) => client.deleteUser('archive_app'));
      simulated.pass(2 * daySeconds);
      day = formatUtc(Number(simulated.now)).slice(0, 10);
    });
    const files = {
      [`users-${day}`]: userListOf('admin', 'app_user', 'SIGNING_APP', 'archive_app', 'mallory'),
    };
    assert.deepEqual(listFindings(auditWithListings(played, files)).sort(), [
      `high: The cluster has mallory, whom the log never created, according to the list of ${day}.`,
      `high: The cluster still has archive_app, whom the log deleted, according to the list of ${day}.`,
    ]);
    const expired = auditWithListings({ events: played.events.map((all) => all.slice(8)) }, files);
    assert.deepEqual(listFindings(expired), []);
    assert.match(reason(expired, 'user-not-logged'), /from the cluster’s first day/);
  });

  it('is not used if it has none of the log’s users', () => {
    const users = userList(
      { username: 'admin', role: 'admin' },
      { username: 'carol', locked: 'true' },
    );
    const verdict = auditWithListings(cluster, { users });
    assert.deepEqual(listFindings(verdict), []);
    assert.match(reason(verdict, 'user-locked'), /another cluster/);
  });

  it('leaves its rules not tested if it is cut off', () => {
    const users = userListOf('signing_app', 'payments_app').slice(0, -60);
    for (const id of ['admin-without-mfa', 'user-locked', 'user-inconsistent', 'user-not-logged'])
      assert.match(reason(auditWithListings(cluster, { users }), id), /not read whole/);
  });

  it('adds only a low finding for a locked user if refused logins explain the lock', () => {
    const refused = play((simulated) => {
      asUser(simulated, 'payments_app');
      guessPassword(simulated, 'payments_app', 30);
    });
    const incidents = ({ incidents: all }: Verdict) => all.map(({ id, extent }) => [id, extent]);
    const auditLockedUser = (username: string): Verdict =>
      auditWithListings(refused, { users: userList({ username, locked: 'true' }) });
    assert.deepEqual(
      incidents(auditLockedUser('payments_app')),
      incidents(auditWithListings(refused, {})),
    );
    assert.match(
      listFindings(auditLockedUser('payments_app')).join(),
      /^low: payments_app is locked/,
    );
    assert.match(
      listFindings(auditLockedUser('signing_app')).join(),
      /^medium: signing_app is locked/,
    );
  });

  it('does not explain a lock by refused logins from before the user’s last login', () => {
    const recovered = play((simulated) => {
      guessPassword(simulated, 'payments_app', 5);
      simulated.pass(daySeconds);
      asUser(simulated, 'payments_app');
    });
    const users = userList({ username: 'payments_app', locked: 'true' });
    const verdict = auditWithListings(recovered, { users });
    assert.ok(alarms(verdict).includes('medium refused-logins'));
    assert.match(listFindings(verdict).join(), /^medium: payments_app is locked/);
  });

  it('no longer reports a lock after a later login, or a later list without it', () => {
    const before = `users-${formatUtc(Number(cluster.now) - 1.5 * daySeconds * 1e6).slice(0, 10)}`;
    const locked = userList(
      ...['signing_app', 'payments_app'].map((username) => ({ username, locked: 'true' })),
    );
    assert.match(
      listFindings(auditWithListings(cluster, { [before]: locked })).join(),
      /^medium: payments_app is locked/,
    );
    const now = userList({ username: 'payments_app' });
    assert.deepEqual(listFindings(auditWithListings(cluster, { [before]: locked, now })), []);
  });
});
