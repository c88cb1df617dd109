import assert from 'node:assert/strict';
import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { keyList, userList, verboseKey } from '../../../../fixtures/listings';
import { atSecond } from '../detect/contexts';
import {
  findingsOf,
  hsmIdOf,
  listing,
  logsOf,
  newKey,
  onEach,
  untestedReason,
  withFirstAdmin,
  type Script,
  type ScriptScope,
} from '../detect/scripts';
import { daySeconds, times } from './scenario';

/** Turns the events of an HSM into those of its files. */
type Split = (events: readonly string[]) => readonly (readonly string[])[];

/** A new cluster of two HSMs, to which bob logs in on each of ten days. */
const cluster: Script = [
  '0 a 0.0 INIT_TOKEN',
  onEach('ab', 10, '9.1 LOGIN admin'),
  onEach('ab', 20, '9.1 CREATE_USER bob'),
  onEach('ab', 30, '1.1 LOGIN bob'),
  ...times(10, (day) => onEach('ab', (day + 1) * daySeconds, `${day + 10}.1 LOGIN bob`)),
];

function audit(
  splits: { readonly a?: Split; readonly b?: Split },
  more: Script = [],
  scope: ScriptScope = {},
): Verdict {
  const logs = logsOf([...cluster, ...more], { edit: withFirstAdmin }).flatMap((whole) => {
    const split = (whole.name === hsmIdOf('a') ? splits.a : splits.b) ?? ((all) => [all]);
    return split(whole.log.text.split(/^(?=Time:)/m)).map((events) => {
      const log = AuditLog.of(events.join(''));
      return { ...whole, log, table: log.table };
    });
  });
  const record = new ClusterRecord(logs, undefined, scope.listings);
  return atOnce(buildVerdict(record, readRules('{}'), scope));
}

const unnumber = (event: string): string => event.replace(/^Sequence No.*\n/m, '');
/** As in the result of a query. */
const bare = (event: string): string => unnumber(event).replace(/^Reboot.*\n/m, '');
const rulesOf = ({ findings }: Verdict): readonly string[] => [
  ...new Set(findings.flatMap(({ rule, level }) => (level === 'informational' ? [] : rule.id))),
];
/** The rules that find something, other than in the whole log. */
const newRules = (verdict: Verdict): string =>
  rulesOf(verdict)
    .filter((rule) => !rulesOf(audit({})).includes(rule))
    .sort()
    .join();

describe('a log of which only a part has sequence numbers', () => {
  for (const [form, strip] of Object.entries({ 'with reboot counters': unnumber, bare })) {
    const cases: Readonly<Record<string, readonly [Split, string]>> = {
      'its last days': [(all) => [[...all.slice(0, 9), ...all.slice(9).map(strip)]], 'not-audited'],
      'its last days, newest first in an earlier file': [
        (all) => [all.slice(9).map(strip).reverse(), all.slice(0, 9)],
        'not-audited',
      ],
      'one later row of another file': [
        (all) => [all.slice(0, -1), all.slice(-1).map(strip)],
        'not-audited',
      ],
      'some of its first days, in a later file': [
        (all) => [all.slice(8), all.slice(0, 6).map(strip)],
        'not-audited',
      ],
      'its last days, after a gap': [
        (all) => [[...all.slice(0, 9).toSpliced(5, 1), ...all.slice(9).map(strip)]],
        'events-missing,not-audited',
      ],
      'its last event': [(all) => [all.with(-1, strip(all.at(-1)!))], ''],
      'one event in the middle': [(all) => [all.with(6, strip(all[6]!))], ''],
      'some days in the middle': [
        (all) => [all.toSpliced(5, 4, ...all.slice(5, 9).map(strip))],
        '',
      ],
      'some days in the middle, newest first': [
        (all) => [all.toSpliced(5, 4, ...all.slice(5, 9).map(strip)).reverse()],
        '',
      ],
      'a copy of some days': [(all) => [all, all.slice(4, 9).map(strip)], ''],
    };
    for (const [part, [a, rules]] of Object.entries(cases)) {
      it(`has ${rules || 'no finding'} for ${part}, ${form}`, () => {
        const verdict = audit({ a });
        assert.equal(newRules(verdict), rules);
        assert.equal(verdict.facts.blind.whyUnproven() !== undefined, rules !== '');
      });
    }
  }

  for (const [what, lacksNumber] of [
    ['the command', /CN_DELETE_USER/],
    ['the token', /CN_APPROVE_TOKEN/],
    ['the login, the token and the command', /Name : admin\n|CN_DELETE_USER/],
  ] as const) {
    it(`tells a missing approval from a given one, if the numbers around ${what} count it`, () => {
      const a: Split = (all) => [all.map((one) => (lacksNumber.test(one) ? unnumber(one) : one))];
      const changeUser = (at: number, ...commands: readonly string[]): Script =>
        ['LOGIN admin', ...commands].map((one, step) => onEach('ab', at + step, `${at}.1 ${one}`));
      const approved = ['GET_TOKEN admin', 'APPROVE_TOKEN admin'];
      const countAlarms = (...token: readonly string[]): number => {
        const more = [
          ...changeUser(100, 'SET_M_VALUE admin'),
          ...changeUser(200, ...approved, 'CREATE_USER eve'),
          ...changeUser(300, ...token, 'DELETE_USER eve'),
        ];
        return findingsOf('user-without-quorum', audit({ a, b: a }, more)).length;
      };
      assert.deepEqual([countAlarms(), countAlarms(...approved)], [1, 0]);
    });
  }

  it('names the sender of an export without a number, unless events beside it are missing', () => {
    const more = ['500 a 1.1 WRAP_KEY 262100', '600 a 1.1 BACKUP_END'];
    const sentenceWithout = (missing: RegExp): string | undefined => {
      const a: Split = (all) => [
        all
          .filter((one) => !missing.test(one))
          .map((one) => (one.includes('WRAP') ? bare(one) : one)),
      ];
      return findingsOf('key-exported', audit({ a }, more))[0]?.sentence;
    };
    assert.match(sentenceWithout(/^$/)!, /^bob exported/);
    assert.match(sentenceWithout(/BACKUP_END/)!, /^Someone/);
  });

  it('counts the events between two numbers of a boot, in whichever order and file they are', () => {
    const inOtherFile =
      (missing: number): Split =>
      (all) => [
        all.toSpliced(5, 4),
        all
          .slice(5 + missing, 9)
          .map(unnumber)
          .reverse(),
      ];
    assert.equal(newRules(audit({ a: inOtherFile(0) })), '');
    assert.equal(newRules(audit({ a: inOtherFile(1) })), 'events-missing');
  });

  it('misses only what is not there between two numbers, also without reboot counters', () => {
    const a: Split = (all) => [all.toSpliced(5, 4, ...all.slice(6, 9).map(bare))];
    assert.match(findingsOf('events-missing', audit({ a }))[0]!.sentence, /^1 event is missing/);
    // Events of other days, pasted into the gap, do not fill it.
    const pasted: Split = (all) => [all.slice(0, -2).toSpliced(5, 2, ...all.slice(-2).map(bare))];
    assert.match(findingsOf('events-missing', audit({ a: pasted }))[0]!.sentence, /^2 events/);
  });

  it("keeps the senders of the log beside a query's result that reaches further back", () => {
    const exports = times(5, (day) => `${(day + 5) * daySeconds + 60} a ${day + 14}.1 WRAP_KEY 7`);
    const a: Split = (all) => [
      all.slice(-3),
      all.filter((one) => one.includes('CN_WRAP_KEY')).map(bare),
    ];
    const verdict = audit({ a }, exports);
    assert.ok(!rulesOf(verdict).includes('assumption-fails'));
    assert.match(
      findingsOf('key-exported', verdict)
        .map(({ sentence }) => sentence)
        .join(),
      /bob/,
    );
  });

  it('is blind only on that HSM, and from its last number on', () => {
    const a: Split = (all) => [[...all.slice(0, 9), ...all.slice(9).map(bare)]];
    const verdict = audit({ a });
    const { blind } = verdict.facts;
    assert.equal(blind.whyUnproven(-Infinity, atSecond(5 * daySeconds)), undefined);
    assert.equal(blind.whyUnproven(-Infinity, atSecond(5 * daySeconds + 1)), 'no-sequence');
    assert.equal(blind.whyUnproven(-Infinity, Infinity, [{ name: hsmIdOf('b') }]), undefined);
    assert.match(
      findingsOf('not-audited', verdict)[0]!.sentence,
      /^The log of hsm-a+ .* lack their sequence numbers/,
    );
    assert.match(verdict.warnings.join(), /some events have no sequence number/);
    assert.equal(newRules(audit({ a }, [], { to: atSecond(4 * daySeconds) })), '');
  });
});

describe('an HSM without sequence numbers', () => {
  const onlyLogins: Split = (all) => [all.filter((one) => one.includes('CN_LOGIN')).map(bare)];
  const withoutNumbers: Split = (all) => [all.map(unnumber)];
  const work: Script = [
    ...times(6, (at) => newKey(daySeconds + 1000 * at, at + 1)),
    onEach('ab', 2 * daySeconds + 500, '9.1 CREATE_USER carol'),
    onEach('ab', 3 * daySeconds + 500, '9.1 CHANGE_PSWD bob'),
  ];
  const comparing = ['hsms-differ', 'key-not-copied', 'user-on-some-hsms'];
  const comparingRules = (verdict: Verdict) =>
    comparing.filter((id) => rulesOf(verdict).includes(id));

  it('is not accused of lacking keys, users and commands, which is said to be untested', () => {
    const verdict = audit({ b: onlyLogins }, work);
    assert.deepEqual(comparingRules(verdict), []);
    for (const id of comparing) assert.match(untestedReason(id, verdict), /sequence number/, id);
  });

  it('is not said to keep a deleted user, whose later login is still reported', () => {
    const deleted = onEach('ab', 10 * daySeconds + 500, '9.1 DELETE_USER bob');
    const later = onEach('ab', 11 * daySeconds, '8.1 LOGIN admin');
    const login = `${10 * daySeconds + 5000} b 30.1 LOGIN bob`;
    const rules = rulesOf(audit({ b: onlyLogins }, [deleted, later, login]));
    assert.ok(!rules.includes('user-on-some-hsms'));
    assert.ok(rules.includes('deleted-user-login'));
  });

  it('is called silent only if its log has logins at all', () => {
    const logins = times(
      12,
      (at) => `${2 * daySeconds + 5000 * (at + 1)} a ${at + 40}.1 LOGIN bob`,
    );
    const isSilent = (b: Split): boolean => rulesOf(audit({ b }, logins)).includes('hsm-silent');
    assert.ok(isSilent(withoutNumbers));
    assert.ok(!isSilent((all) => [all.filter((one) => one.includes('CREATE_USER')).map(bare)]));
  });

  it('does not excuse another HSM that has numbers', () => {
    const alone = [
      `${4 * daySeconds + 500} a 9.1 CREATE_USER dave`,
      `${5 * daySeconds + 500} a 1.1 GENERATE_KEY 9`,
      `${5 * daySeconds + 501} a 1.1 EXTRACT_MASKED_OBJECT_USER 9`,
    ];
    const found = comparingRules(audit({}, [...work, alone]));
    assert.ok(found.includes('key-not-copied') && found.length > 1, found.join());
    assert.deepEqual(comparingRules(audit({ a: withoutNumbers }, [...work, alone])), found);
  });

  const listings = [
    listing(userList({ username: 'bob' }, { username: 'eve' }), 9 * daySeconds),
    listing(
      keyList([1, 2, 3, 4, 5, 77].map((key) => verboseKey(key, `k${key}`, 'bob'))),
      9 * daySeconds,
    ),
  ];
  const listedRules = (verdict: Verdict) =>
    ['user-not-logged', 'key-not-logged', 'key-gone'].filter((id) => rulesOf(verdict).includes(id));

  it('leaves the other HSM to prove the users, but not the keys', () => {
    assert.equal(listedRules(audit({}, work, { listings })).length, 3);
    const verdict = audit({ b: withoutNumbers }, work, { listings });
    assert.deepEqual(listedRules(verdict), ['user-not-logged']);
    assert.equal(findingsOf('user-not-logged', verdict)[0]?.level, 'high');
    assert.match(untestedReason('key-gone', verdict), /sequence number/);
  });

  it('cannot stand in for a gap of the other', () => {
    const a: Split = (all) => [all.toSpliced(-4, 1)];
    assert.deepEqual(listedRules(audit({ a }, work, { listings })), ['user-not-logged']);
    assert.deepEqual(listedRules(audit({ a, b: withoutNumbers }, work, { listings })), []);
  });
});
