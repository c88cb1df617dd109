import assert from 'node:assert/strict';
import { buildVerdict } from '../../../../src/cluster/findings/findings';
import { readRules } from '../../../../src/cluster/findings/rules/readRules';
import { bundledRules } from '../../../../src/cluster/findings/rules/rule';
import type { DescribedFinding } from '../../../../src/cluster/findings/wording/describedFinding';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../src/log/collections/slices';
import { seededRandom } from '../../../fixtures/sample/random';
import { clusterStory, recordLogs, smallCluster } from '../../../fixtures/cluster/clusterStory';
import { ordinaryMonth } from '../../../fixtures/cluster/ordinaryMonth';
import type { KnownEvent } from '../../../fixtures/cluster/simulatedHsm';
import { aDay, judge, type Scenario } from './scenarios/scenario';

const bundled = { rules: bundledRules, exceptions: [] };

function found(
  events: readonly (readonly KnownEvent[])[],
  rules = bundled,
  from?: number,
  to?: number,
): readonly DescribedFinding[] {
  return atOnce(buildVerdict(new ClusterRecord(recordLogs(events)), rules, { from, to })).findings;
}

const idsOf = (findings: readonly DescribedFinding[]): readonly string[] =>
  findings.filter(({ level }) => level !== 'low').map(({ rule }) => rule.id);

/** A rule's sentences for a scenario. */
function sentences(id: string, happens: Scenario): readonly string[] {
  return judge(happens)
    .findings.filter(({ rule }) => rule.id === id)
    .map(({ sentence }) => sentence);
}

describe('an ordinary month', () => {
  const seeds = [1, 2, 3];
  const months = seeds.map((seed) => ordinaryMonth(seed));
  /** Correct findings in a damaged log. Without its first event, the set-up is an ordinary change. */
  const ofDamage = [
    'admin-changed',
    'quorum-changed',
    'hsm-silent',
    'events-missing',
    'hsm-restarted',
  ];
  /** These findings say that the work, the backups or the new HSM may be in the missing events. */
  const ofLacking = ['routine-stopped', 'few-hsms'];
  const accusations = (events: readonly (readonly KnownEvent[])[]): readonly string[] =>
    idsOf(found(events)).filter((id) => ![...ofDamage, ...ofLacking].includes(id));

  it('has only low findings, apart from its restart', () => {
    for (const { events } of months) assert.deepEqual(idsOf(found(events)), ['hsm-restarted']);
  });

  it('raises no false alarm if the log of an HSM is missing, begins late or ends early @slow', () => {
    for (const { events } of months) {
      for (const [left, own] of events.entries()) {
        assert.deepEqual(accusations(events.filter((_, index) => index !== left)), []);
        assert.deepEqual(accusations([own]), []);
        const half = own.length >> 1;
        const [late, early] = [own.slice(half), own.slice(0, half)];
        for (const part of [late, early]) {
          assert.deepEqual(accusations(events.map((one) => (one === own ? part : one))), []);
        }
      }
    }
  });

  it('raises no false alarm if events are missing @slow', () => {
    const random = seededRandom(7);
    for (const { events } of months) {
      for (let time = 0; time < 12; time++) {
        const left = events.map((own) => {
          const gaps = [1, 2, 3].map(() => random.integer(0, own.length));
          const length = random.integer(1, 15);
          return own.filter((_, row) => !gaps.some((from) => row >= from && row < from + length));
        });
        assert.deepEqual(accusations(left), []);
      }
    }
  });

  it('has no serious finding if clients copy keys to one other HSM, and the service does the rest', () => {
    const cluster = smallCluster(1, false);
    for (let key = 0; key < 5; key++) {
      const client = cluster.connect(cluster.hsms[0]).logIn('payments_app');
      client.lose(cluster.hsms[1 + (key % 2)]!);
      client.makeTokenKey();
      client.leave();
    }
    for (const hsm of cluster.members) cluster.backUp(hsm);
    assert.deepEqual(idsOf(found(cluster.events)), []);
  });
});

describe('findings', () => {
  const story = clusterStory();

  it('report a user as missing from an HSM only if that is true, even if a gap hides a backup @slow', () => {
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const { events, states, members } = clusterStory(seed);
      const [first = []] = events;
      const backup = first.findLastIndex(({ opcode }) => opcode === 'CN_BACKUP_BEGIN');
      const cut = first.filter((_, row) => row < backup || row > backup + 1);
      const told = found([cut, ...events.slice(1)])
        .filter(({ rule }) => rule.id === 'user-on-some-hsms')
        .map(({ sentence }) => sentence.split(' ')[0] ?? '');
      const users = states.at(-1)?.users;
      for (const name of told) {
        assert.notEqual(users?.get(name)?.length, members.length, `${seed} ${name}`);
      }
    }
  });

  it('are limited to the audited period, but take earlier events into account', () => {
    const all = found(story.events);
    const login = all.find(({ rule }) => rule.id === 'login-after-failures') ?? assert.fail();
    const part = found(story.events, bundled, login.last, login.last + 1);
    assert.ok(part.some(({ sentence }) => sentence === login.sentence));
    assert.ok(part.every(({ last }) => last === login.last));
  });

  it('of an earlier period do not change when the user is deleted later', () => {
    const cluster = smallCluster(1, false);
    const admin = cluster.connect(cluster.hsms[0]).logIn('admin');
    admin.lose(cluster.hsms[2]!);
    admin.createUser('half');
    cluster.pass(100 * aDay);
    for (const hsm of cluster.members) cluster.backUp(hsm);
    const end = Number(cluster.now) - 1e6;
    admin.deleteUser('half');
    assert.deepEqual(
      found(cluster.events, bundled, undefined, end)
        .filter(({ subject, rule }) => subject.user === 'half' && rule.table === 'users')
        .map(({ sentence }) => sentence),
      [
        'half exists on hsm-aaaaaaaaaaa, hsm-bbbbbbbbbbb, but not on hsm-ccccccccccc.',
        'half has not logged in for 100 days.',
      ],
    );
  });

  it('report a user as dormant across a gap only if another HSM would have logged a login', () => {
    const cluster = smallCluster(1, false);
    for (let round = 0; round < 2; round++) {
      cluster.pass(50 * aDay);
      for (const hsm of cluster.members) cluster.backUp(hsm);
    }
    const [first = [], ...others] = cluster.events;
    const cut = first.toSpliced(-4, 1);
    const isDormant = ({ rule }: DescribedFinding): boolean => rule.id === 'dormant-user';
    assert.ok(found([cut, ...others]).some(isDormant));
    assert.ok(!found([cut]).some(isDormant));
  });

  it('name a key that one HSM lacks, even if another HSM’s log ends with the copy of that key', () => {
    const cluster = smallCluster(1, false);
    const client = cluster.connect(cluster.hsms[0]).logIn('payments_app');
    client.makeTokenKey();
    client.makeTokenKey();
    client.lose(cluster.hsms[2]!);
    client.makeTokenKey();
    cluster.pass(15);
    cluster.backUp(cluster.hsms[2]!);
    assert.deepEqual(idsOf(found(cluster.events)), ['key-not-copied']);
  });

  it('count an approved token for one command only', () => {
    const said = sentences('user-without-quorum', (cluster) => {
      const admin = cluster.connect().logIn('admin');
      admin.setQuorum();
      admin.askApproval(['admin']);
      admin.createUser('approved');
      admin.createUser('alone');
    });
    assert.deepEqual(said, ['admin created alone.']);
  });

  it('from any part of one HSM’s log also appear in the audit of the whole cluster', () => {
    const key = ({ rule, subject }: DescribedFinding): readonly string[] =>
      [subject.key ?? subject.user ?? ''].flat().map((one) => `${rule.id} ${JSON.stringify(one)}`);
    const whole = new Set(found(story.events).flatMap(key));
    const ofParts = story.events.flatMap((own) =>
      [0, 10, 20, 30, 40, 50].flatMap((from) => {
        const record = new ClusterRecord(recordLogs([own.slice(from, from + 40)]));
        return atOnce(buildVerdict(record, bundled, { isPart: true }))
          .findings.filter(({ level }) => level !== 'low')
          .flatMap(key);
      }),
    );
    assert.ok(ofParts.length > 0);
    assert.deepEqual(
      ofParts.filter((one) => !whole.has(one)),
      [],
    );
  });

  it('list their evidence in order, ending with their own event', () => {
    const record = new ClusterRecord(recordLogs(story.events));
    const login = atOnce(buildVerdict(record, bundled)).findings.find(
      ({ rule }) => rule.id === 'login-after-failures',
    );
    const events = (login?.events ?? []).map((event) => {
      const table = record.tableOf(event);
      const row = event % 2 ** 32;
      return `${table.opcode(row)} ${table.responseCode(row)} ${table.user(row)}`;
    });
    assert.deepEqual(events, [...Array<string>(5).fill('CN_LOGIN 163 admin'), 'CN_LOGIN 0 admin']);
  });

  it('name the exception that suppresses them, until it expires', () => {
    const rules = readRules(`{
      "exceptions": [
        {
          "rule": "shared-account",
          "where": { "hsm": "hsm-a*" },
          "reason": "Break glass",
          "until": "2026-03-02T08:18:00Z"
        }
      ]
    }`);
    const own = atOnce(
      buildVerdict(new ClusterRecord(recordLogs(story.events)), rules),
    ).findings.filter(({ rule }) => rule.id === 'shared-account');
    const reasons = own.map(({ exception, sentence, time }) => {
      const isMeant =
        sentence.includes('hsm-a') && time < Date.parse('2026-03-02T08:18:00Z') * 1000;
      assert.equal(exception?.reason, isMeant ? 'Break glass' : undefined);
      return exception?.reason;
    });
    assert.equal(new Set(reasons).size, 2);
  });
});
