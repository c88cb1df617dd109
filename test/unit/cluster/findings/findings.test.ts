import assert from 'node:assert/strict';
import { buildVerdict } from '../../../../src/cluster/findings/findings';
import { readRules } from '../../../../src/cluster/findings/rules/readRules';
import { bundledRules } from '../../../../src/cluster/findings/rules/rule';
import type { DescribedFinding } from '../../../../src/cluster/findings/wording/describedFinding';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../src/log/collections/slices';
import { seededRandom } from '../../../../generators/sample/random';
import { clusterStory, recordLogs, smallCluster } from '../../../fixtures/cluster/clusterStory';
import { ordinaryMonth } from '../../../fixtures/cluster/ordinaryMonth';
import type { KnownEvent } from '../../../fixtures/cluster/simulatedHsm';
import { daySeconds, auditScenario, type Scenario } from './scenarios/scenario';
import { markAsParts } from '../../../fixtures/cluster/partialLogs';

const bundled = { rules: bundledRules, exceptions: [] };

function auditFindings(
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
function sentences(id: string, scenario: Scenario): readonly string[] {
  return auditScenario(scenario)
    .findings.filter(({ rule }) => rule.id === id)
    .map(({ sentence }) => sentence);
}

describe('an ordinary month', () => {
  const seeds = [1, 2, 3];
  const months = seeds.map((seed) => ordinaryMonth(seed));
  /** Correct findings in a damaged log. Without its first event, the set-up is an ordinary change. */
  const damageRules = [
    'admin-changed',
    'quorum-changed',
    'hsm-silent',
    'events-missing',
    'hsm-restarted',
  ];
  /** These findings say that the work, the backups or the new HSM may be in the missing events. */
  const absenceRules = ['routine-stopped', 'few-hsms'];
  const falseAlarms = (events: readonly (readonly KnownEvent[])[]): readonly string[] =>
    idsOf(auditFindings(events)).filter((id) => ![...damageRules, ...absenceRules].includes(id));

  it('has only low findings, apart from its restart', () => {
    for (const { events } of months)
      assert.deepEqual(idsOf(auditFindings(events)), ['hsm-restarted']);
  });

  it('raises no false alarm if the log of an HSM is missing, begins late or ends early @slow', () => {
    for (const { events } of months) {
      for (const [left, hsmEvents] of events.entries()) {
        assert.deepEqual(falseAlarms(events.filter((_, index) => index !== left)), []);
        assert.deepEqual(falseAlarms([hsmEvents]), []);
        const half = hsmEvents.length >> 1;
        const [late, early] = [hsmEvents.slice(half), hsmEvents.slice(0, half)];
        for (const part of [late, early]) {
          assert.deepEqual(falseAlarms(events.map((one) => (one === hsmEvents ? part : one))), []);
        }
      }
    }
  });

  it('raises no false alarm if events are missing @slow', () => {
    const random = seededRandom(7);
    for (const { events } of months) {
      for (let time = 0; time < 12; time++) {
        const left = events.map((hsmEvents) => {
          const gaps = [1, 2, 3].map(() => random.integer(0, hsmEvents.length));
          const length = random.integer(1, 15);
          return hsmEvents.filter(
            (_, row) => !gaps.some((from) => row >= from && row < from + length),
          );
        });
        assert.deepEqual(falseAlarms(left), []);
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
    assert.deepEqual(idsOf(auditFindings(cluster.events)), []);
  });
});

describe('findings', () => {
  const story = clusterStory();

  it('report a user as missing from an HSM only if that is true, even if a gap hides a backup @slow', () => {
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const cluster = clusterStory(seed);
      const backup = cluster.events[0]!.findLastIndex(({ opcode }) => opcode === 'CN_BACKUP_BEGIN');
      const admin = cluster.connect(cluster.hsms[0]).logIn('admin');
      admin.lose(cluster.hsms[2]!);
      admin.createUser('half');
      cluster.pass(daySeconds);
      for (const hsm of cluster.members) cluster.connect(hsm).logIn('admin').leave();
      const [first = [], ...others] = cluster.events;
      const reportedUsers = (ofFirst: readonly KnownEvent[]) =>
        auditFindings([ofFirst, ...others])
          .filter(({ rule }) => rule.id === 'user-on-some-hsms')
          .map(({ subject }) => subject.user)
          .sort();
      const onSomeHsms = [...cluster.states.at(-1)!.users]
        .filter(([, hsms]) => hsms.length < cluster.members.length)
        .map(([name]) => name);
      assert.deepEqual(reportedUsers(first), onSomeHsms.sort(), `seed ${seed}`);
      // Without the backup, the log does not show which users the replacement HSM began with.
      assert.deepEqual(reportedUsers(first.toSpliced(backup, 2)), ['half'], `seed ${seed}`);
    }
  });

  it('are limited to the audited period, but take earlier events into account', () => {
    const all = auditFindings(story.events);
    const login = all.find(({ rule }) => rule.id === 'login-after-failures') ?? assert.fail();
    const part = auditFindings(story.events, bundled, login.lastUsecs, login.lastUsecs + 1);
    assert.ok(part.some(({ sentence }) => sentence === login.sentence));
    assert.ok(part.every(({ lastUsecs }) => lastUsecs === login.lastUsecs));
  });

  it('of an earlier period do not change when the user is deleted later', () => {
    const cluster = smallCluster(1, false);
    const admin = cluster.connect(cluster.hsms[0]).logIn('admin');
    admin.lose(cluster.hsms[2]!);
    admin.createUser('half');
    cluster.pass(100 * daySeconds);
    for (const hsm of cluster.members) cluster.backUp(hsm);
    const end = Number(cluster.now) - 1e6;
    admin.deleteUser('half');
    assert.deepEqual(
      auditFindings(cluster.events, bundled, undefined, end)
        .filter(({ subject, rule }) => subject.user === 'half' && rule.table === 'users')
        .map(({ sentence }) => sentence),
      [
        'half exists on hsm-aaaaaaaaaaa, hsm-bbbbbbbbbbb, but not on hsm-ccccccccccc.',
        'half was created 100 days ago and has never logged in.',
      ],
    );
  });

  it('report a user as dormant across a gap only if another HSM would have logged a login', () => {
    const cluster = smallCluster(1, false);
    for (let round = 0; round < 2; round++) {
      cluster.pass(50 * daySeconds);
      for (const hsm of cluster.members) cluster.backUp(hsm);
    }
    const [first = [], ...others] = cluster.events;
    const cut = first.toSpliced(-4, 1);
    const isDormant = ({ rule }: DescribedFinding): boolean => rule.id === 'dormant-user';
    assert.ok(auditFindings([cut, ...others]).some(isDormant));
    assert.ok(!auditFindings([cut]).some(isDormant));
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
    assert.deepEqual(idsOf(auditFindings(cluster.events)), ['key-not-copied']);
  });

  it('count an approved token for one command only', () => {
    const reported = sentences('user-without-quorum', (cluster) => {
      const admin = cluster.connect().logIn('admin');
      admin.setQuorum();
      admin.askApproval(['admin']);
      admin.createUser('approved');
      admin.createUser('alone');
    });
    assert.deepEqual(reported, ['admin created alone.']);
  });

  it('from any part of one HSM’s log also appear in the audit of the whole cluster @slow', () => {
    const key = ({ rule, subject }: DescribedFinding): readonly string[] =>
      [subject.key ?? subject.user ?? ''].flat().map((one) => `${rule.id} ${JSON.stringify(one)}`);
    const whole = new Set(auditFindings(story.events).flatMap(key));
    const ofParts = story.events.flatMap((hsmEvents) =>
      [0, 10, 20, 30, 40, 50].flatMap((from) => {
        const logs = markAsParts(recordLogs([hsmEvents.slice(from, from + 40)]), true);
        return atOnce(buildVerdict(new ClusterRecord(logs), bundled))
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
    const findings = atOnce(
      buildVerdict(new ClusterRecord(recordLogs(story.events)), rules),
    ).findings.filter(({ rule }) => rule.id === 'shared-account');
    const reasons = findings.map(({ exception, sentence, timeUsecs }) => {
      const isCovered =
        sentence.includes('hsm-a') && timeUsecs < Date.parse('2026-03-02T08:18:00Z') * 1000;
      assert.equal(exception?.reason, isCovered ? 'Break glass' : undefined);
      return exception?.reason;
    });
    assert.equal(new Set(reasons).size, 2);
  });
});
