import assert from 'node:assert/strict';
import type { Verdict } from '../../../../../../src/cluster/findings/verdict';
import { formatUtc } from '../../../../../../src/log/time/moments';
import { opcodes } from '../../../../../fixtures/sample/codes';
import {
  cliAnswer,
  keyList,
  plainKey,
  userList,
  verboseKey,
} from '../../../../../fixtures/listings';
import {
  aDay,
  alarms,
  daily,
  guess,
  judgeListed,
  makeKeys,
  play,
  times,
  visit,
} from '../../scenarios/scenario';

const isListed = ({ rule }: { rule: { id: string; method?: string | undefined } }): boolean =>
  rule.method === 'observation' && !['assumption-fails', 'not-audited'].includes(rule.id);
const told = ({ findings }: Verdict) =>
  findings.filter(isListed).map(({ level, sentence }) => `${level}: ${sentence}`);
const reason = ({ notTested }: Verdict, id: string): string =>
  notTested.find(({ rule }) => rule.id === id)?.reason ?? '';

describe('a list of keys that is compared with the log', () => {
  let [kept, second, deleted, foreign, late] = [0, 0, 0, 0, 0];
  let [day, lastDay] = ['', ''];
  const cluster = play((own) => {
    const today = (): string => formatUtc(Number(own.now)).slice(0, 10);
    [kept = 0, second = 0, deleted = 0] = makeKeys(own, 3);
    foreign = visit(own, 'signing_app', (client) => client.makeTokenKey());
    visit(own, 'payments_app', (client) => {
      client.deleteKey(deleted);
      times(9, () => client.deleteKey(client.makeSessionKey()));
      client.makeSessionKey();
    });
    own.pass(2 * aDay);
    day = today();
    own.pass(2 * aDay);
    [late = 0] = makeKeys(own, 1);
    lastDay = today();
  });
  const own = (...handles: readonly number[]) =>
    handles.map((handle) => verboseKey(handle, `k${handle}`, 'payments_app'));
  const others = keyList([verboseKey(foreign, 'theirs', 'signing_app')]);
  const listed = (text: string, date = day, rules = {}) =>
    judgeListed(cluster, { [`keys-${date}`]: text, [`others-${date}`]: others }, rules);

  it('adds its rules to the verdict only if it is given', () => {
    const { rules, notTested } = judgeListed(cluster, {});
    assert.deepEqual(
      [rules.rules.filter((rule) => isListed({ rule })), notTested.filter(isListed)],
      [[], []],
    );
  });

  it('does not report session keys, or keys that are newer than the list', () => {
    const session = verboseKey(99, 'brief', 'payments_app', { token: false });
    for (const verdict of [
      listed(keyList([...own(kept, second), session])),
      listed(keyList(own(kept, second, late))),
      listed(keyList(own(kept, second)), lastDay),
    ]) {
      assert.deepEqual(told(verdict), []);
      assert.deepEqual(
        verdict.notTested.filter(({ rule }) => rule.id.includes('key-') && isListed({ rule })),
        [],
      );
    }
  });

  it('finds a key that was never created, one that was deleted, and one that is gone', () => {
    assert.deepEqual(told(listed(keyList(own(kept, deleted, 5)))).sort(), [
      `high: The cluster has key k5 5, which the log never created, according to the list of ${day}.`,
      `high: The cluster still has key k${deleted} ${deleted}, which the log deleted, according to the list of ${day}.`,
      `medium: The cluster lacks key ${second}, which the log never deleted, according to the list of ${day}.`,
    ]);
  });

  it('names a key that is gone by the label of an earlier listing', () => {
    const verdict = judgeListed(cluster, {
      [`old-${day}`]: keyList(own(kept, second)),
      [`new-${lastDay}`]: keyList(own(kept, late)),
    });
    assert.deepEqual(
      verdict.findings.filter(isListed).map(({ headline }) => headline),
      [`The cluster lacks key k${second} ${second}, which the log never deleted`],
    );
  });

  it('reports 500 keys as one finding, and applies exceptions to each key', () => {
    const text = keyList(own(kept, second, ...times(500, (at) => at + 1)));
    const exceptions = [
      { rule: 'key-not-logged', where: { key: '1' }, reason: 'Known', until: '2099-01-01' },
    ];
    const { findings } = listed(text, day, { exceptions });
    assert.deepEqual(
      findings.filter(isListed).map(({ headline, keys }) => [headline, keys.length]),
      [
        ['The cluster has 499 keys, which the log never created', 499],
        ['The cluster has key k1 1, which the log never created', 1],
      ],
    );
  });

  it('keeps a reviewed finding closed in a later listing, until another key differs', () => {
    const [incident] = listed(keyList(own(kept, second, 5, 6))).incidents;
    const reviews = [{ incident: incident!.id, findings: 1, reason: 'Known' }];
    const review = (...keys: readonly number[]) =>
      listed(keyList(own(kept, second, ...keys)), lastDay, { reviews }).findings.find(isListed)
        ?.review?.reason;
    assert.deepEqual([review(6, 5), review(5, 6, 7)], ['Known', undefined]);
  });

  it('leaves rules untested, with a reason, if keys were copied and only one HSM’s log is loaded', () => {
    const lone = { events: cluster.events.slice(0, 1) };
    const verdict = judgeListed(lone, { [`keys-${day}`]: keyList(own(kept, second)) });
    for (const id of ['key-not-logged', 'masked-copy-out'])
      assert.match(reason(verdict, id), /only one HSM .* keys were copied, so there may be others/);
  });

  it('is not used if none of its keys matches the log, and says so', () => {
    const verdict = judgeListed(cluster, { [`keys-${day}`]: keyList(own(5, 6)) });
    assert.deepEqual(told(verdict), []);
    assert.match(reason(verdict, 'key-not-logged'), /does not match the current keys/);
  });

  it('says why each of its rules could not be tested', () => {
    const odd = keyList(own(kept, deleted, 5));
    const untested = (verdict: Verdict, id: string, why: RegExp): void => {
      assert.match(reason(verdict, id), why);
      assert.ok(!verdict.findings.some(({ rule }) => rule.id === id), id);
    };
    untested(judgeListed(cluster, { keys: odd }), 'deleted-key-listed', /time of the list/);
    untested(listed(keyList(own(kept), 2)), 'key-gone', /the complete, unfiltered list/);
    untested(
      judgeListed(cluster, { [`keys-${day}`]: keyList(own(kept, second)) }),
      'key-gone',
      /of their owner/,
    );
    untested(listed(odd, '2031-01-01'), 'key-not-logged', /the log ends on/);
    untested(listed(odd, '2031-01-01'), 'key-gone', /the log ends on/);
    untested(listed(odd), 'user-locked', /user list/);
    const files = { [`keys-${day}`]: odd };
    const expired = cluster.events.map((all) => all.slice(8));
    untested(
      judgeListed({ events: expired }, files),
      'key-not-logged',
      /from the cluster’s first day/,
    );
    untested(judgeListed(cluster, files, {}, { isPart: true }), 'key-not-logged', /only a part/);
    const lateFiles = { [`keys-${lastDay}`]: odd };
    const events = cluster.events.map((all) => all.toSpliced(-4, 1));
    for (const id of ['key-not-logged', 'deleted-key-listed', 'key-gone'])
      untested(judgeListed({ events }, lateFiles), id, /Events are missing/);
  });

  it('does not report a missing key that may have been a session key', () => {
    const without = (destroyed: number): Verdict => {
      let keys: readonly number[] = [];
      const one = play((played) => {
        keys = makeKeys(played, 3);
        visit(played, 'payments_app', (client) => {
          times(destroyed, () => client.deleteKey(client.makeSessionKey()));
          client.makeSessionKey();
        });
      });
      return judgeListed(one, { keys: keyList(own(...keys)) });
    };
    for (const verdict of [without(0), without(1)]) {
      assert.deepEqual(told(verdict), []);
      assert.match(reason(verdict, 'key-gone'), /may have been session keys/);
    }
  });

  it('gives a low finding if its date or a filter may explain the difference', () => {
    const doubted = (verdict: Verdict): string =>
      verdict.findings
        .filter(isListed)
        .map(({ level, rule, why }) => `${level} ${rule.id}: ${why}`)
        .join('\n');
    assert.match(
      doubted(listed(keyList(own(kept, second, late, deleted)), '2031-01-01')),
      /^low deleted-key-listed: The log ends before the list.*$/,
    );
    assert.match(
      doubted(judgeListed(cluster, { undated: keyList(own(kept, second)) })),
      /^low key-gone: The list has no date.*$/,
    );
    assert.match(
      doubted(listed(keyList(own(late)), lastDay)),
      /^low key-gone: The list has so few of the keys.*$/,
    );
  });

  it('gives only a low finding for a key that a busy cluster may have created after the log was saved', () => {
    const keys: number[] = [];
    const busy = play((played) => daily(played, 6, () => keys.push(...makeKeys(played, 1))));
    const levelOn = (daysAgo: number): string => {
      const date = formatUtc(Number(busy.now) - daysAgo * aDay * 1e6).slice(0, 10);
      return told(judgeListed(busy, { [`keys-${date}`]: keyList(own(...keys, 5)) })).join();
    };
    assert.match(levelOn(0), /^low: The cluster has key k5 5,/);
    assert.match(levelOn(1), /^high: The cluster has key k5 5,/);
  });

  it('finds a key on which the HSMs disagree, until a later list shows that they agree', () => {
    const odd = keyList([
      ...own(kept),
      verboseKey(second, 'odd', 'payments_app', { sign: 'inconsistent' }),
    ]);
    assert.deepEqual(told(listed(odd)), [
      `medium: The HSMs disagree about key odd ${second} (sign), according to the list of ${day}.`,
    ]);
    const files = { [`old-${day}`]: odd, [`new-${lastDay}`]: keyList(own(kept, second, late)) };
    assert.deepEqual(told(judgeListed(cluster, files)), []);
  });

  it('leaves its rules not tested if it is cut off or lacks a page', () => {
    for (const text of [keyList(own(kept, second)).slice(0, -300), keyList(own(kept), 2)])
      for (const id of ['key-not-logged', 'deleted-key-listed', 'key-inconsistent'])
        assert.match(reason(listed(text), id), /not read whole/);
  });

  it('leaves key-gone untested for a missing key whose owner was deleted', () => {
    let theirs = 0;
    const played = play((one) => {
      visit(one, 'archive_app', (client) => client.makeTokenKey());
      [theirs = 0] = makeKeys(one, 1);
      visit(one, 'security_officer', (client) => client.deleteUser('archive_app'));
      one.pass(60);
    });
    const verdict = judgeListed(played, { keys: keyList(own(theirs)) });
    assert.match(reason(verdict, 'key-gone'), /Some current keys are not listed/);
  });

  it('attributes a list without owners to the user who created its keys', () => {
    const plain = keyList([kept, late].map((handle) => plainKey(handle, `k${handle}`)));
    assert.match(told(judgeListed(cluster, { plain })).join(), new RegExp(`lacks key ${second},`));
  });
});

describe('a list that may have been filtered or split', () => {
  const keys: number[] = [];
  const pairs: number[] = [];
  const cluster = play((own) => {
    keys.push(...makeKeys(own, 4));
    visit(own, 'payments_app', (client) =>
      times(4, () => pairs.push(client.makeTokenKey(opcodes.generateKeyPair))),
    );
    own.pass(2 * aDay);
    visit(own, 'signing_app');
  });
  const day = formatUtc(Number(cluster.now)).slice(0, 10);
  const secret = keys.map((handle) => verboseKey(handle, `k${handle}`, 'payments_app'));
  const halves = pairs.map((handle, at) =>
    verboseKey(handle, `k${handle}`, 'payments_app', {
      'key-type': 'ec',
      class: at % 2 === 0 ? 'private-key' : 'public-key',
    }),
  );
  const judged = (...texts: readonly string[]) =>
    judgeListed(cluster, Object.fromEntries(texts.map((text, at) => [`k${at}-${day}`, text])));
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
      const verdict = judged(...texts);
      assert.deepEqual(told(verdict), []);
      assert.match(reason(verdict, 'key-gone'), /unfiltered list/);
    });
  }

  it('still proves that a key is gone if that key is like the listed ones', () => {
    assert.match(told(judged(keyList(allButOne))).join(), /^medium: The cluster lacks/);
  });
});

describe('a list of users', () => {
  const cluster = play((own) => {
    own.pass(2 * aDay);
    visit(own, 'signing_app');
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
    assert.deepEqual(told(judgeListed(cluster, { users })).sort(), [
      'high: The cluster has "a b.", whom the log never created, according to the list.',
      'low: admin and backup_officer are admins without MFA, according to the list.',
      'medium: The HSMs disagree about "a b." (locked, cluster-coverage, quorum), according to the list.',
      'medium: payments_app is locked, according to the list.',
    ]);
  });

  const named = (...names: readonly string[]): string =>
    userList(...names.map((username) => ({ username })));

  it('finds a user whom a complete log never created, or had deleted', () => {
    let day = '';
    const played = play((own) => {
      visit(own, 'security_officer', (client) => client.deleteUser('archive_app'));
      own.pass(2 * aDay);
      day = formatUtc(Number(own.now)).slice(0, 10);
    });
    const files = {
      [`users-${day}`]: named('admin', 'app_user', 'SIGNING_APP', 'archive_app', 'mallory'),
    };
    assert.deepEqual(told(judgeListed(played, files)).sort(), [
      `high: The cluster has mallory, whom the log never created, according to the list of ${day}.`,
      `high: The cluster still has archive_app, whom the log deleted, according to the list of ${day}.`,
    ]);
    const expired = judgeListed({ events: played.events.map((all) => all.slice(8)) }, files);
    assert.deepEqual(told(expired), []);
    assert.match(reason(expired, 'user-not-logged'), /from the cluster’s first day/);
  });

  it('is not used if it has none of the log’s users', () => {
    const users = userList(
      { username: 'admin', role: 'admin' },
      { username: 'carol', locked: 'true' },
    );
    const verdict = judgeListed(cluster, { users });
    assert.deepEqual(told(verdict), []);
    assert.match(reason(verdict, 'user-locked'), /another cluster/);
  });

  it('leaves its rules not tested if it is cut off', () => {
    const users = named('signing_app', 'payments_app').slice(0, -60);
    for (const id of ['admin-without-mfa', 'user-locked', 'user-inconsistent', 'user-not-logged'])
      assert.match(reason(judgeListed(cluster, { users }), id), /not read whole/);
  });

  it('adds only a low finding for a locked user if refused logins explain the lock', () => {
    const refused = play((own) => {
      visit(own, 'payments_app');
      guess(own, 'payments_app', 30);
    });
    const incidents = ({ incidents: all }: Verdict) => all.map(({ id, extent }) => [id, extent]);
    const locked = (username: string): Verdict =>
      judgeListed(refused, { users: userList({ username, locked: 'true' }) });
    assert.deepEqual(incidents(locked('payments_app')), incidents(judgeListed(refused, {})));
    assert.match(told(locked('payments_app')).join(), /^low: payments_app is locked/);
    assert.match(told(locked('signing_app')).join(), /^medium: signing_app is locked/);
  });

  it('does not explain a lock by refused logins from before the user’s last login', () => {
    const recovered = play((own) => {
      guess(own, 'payments_app', 5);
      own.pass(aDay);
      visit(own, 'payments_app');
    });
    const users = userList({ username: 'payments_app', locked: 'true' });
    const verdict = judgeListed(recovered, { users });
    assert.ok(alarms(verdict).includes('medium refused-logins'));
    assert.match(told(verdict).join(), /^medium: payments_app is locked/);
  });

  it('no longer reports a lock after a later login, or a later list without it', () => {
    const before = `users-${formatUtc(Number(cluster.now) - 1.5 * aDay * 1e6).slice(0, 10)}`;
    const locked = userList(
      ...['signing_app', 'payments_app'].map((username) => ({ username, locked: 'true' })),
    );
    assert.match(
      told(judgeListed(cluster, { [before]: locked })).join(),
      /^medium: payments_app is locked/,
    );
    const now = userList({ username: 'payments_app' });
    assert.deepEqual(told(judgeListed(cluster, { [before]: locked, now })), []);
  });
});
