import assert from 'node:assert/strict';
import type { Verdict } from '../../../../../../src/cluster/findings/verdict';
import { buildNamedState } from '../../../../../../src/cluster/record/names/namedState';
import type { NamedListing } from '../../../../../../src/log/listings/listing';
import { keyList, userList, verboseKey } from '../../../../../fixtures/listings';
import { daySeconds, times } from '../../scenarios/scenario';
import { atSecond, secondOf } from '../contexts';
import { tableTest } from '../departures/departures';
import {
  eventLabels,
  findingsOf,
  listing,
  newKey,
  onEach,
  untestedReason,
  auditScript,
  withFirstAdmin,
  type Script,
  type ScriptScope,
} from '../scripts';

/** Ten days of a new cluster, whose admin creates bob and carol. */
const cluster: Script = [
  '0 a 0.0 INIT_TOKEN',
  onEach('ab', 10, '9.1 LOGIN admin'),
  onEach('ab', 20, '9.1 CREATE_USER bob'),
  onEach('ab', 30, '9.1 CREATE_USER carol'),
  onEach('ab', 10 * daySeconds),
];
const audit = (listings: readonly NamedListing[], more: Script = [], scope?: ScriptScope) =>
  auditScript([...cluster, ...more], { edit: withFirstAdmin, ...scope, listings });
const users = (names: string, at?: number, more = {}) =>
  listing(userList(...names.split(' ').map((username) => ({ username, ...more }))), at);
const lockedUsers = (names: string, at?: number) => users(names, at, { locked: 'true' });
const findingHeadlines = (id: string, verdict: Verdict): string =>
  findingsOf(id, verdict)
    .map(({ level, headline }) => `${level}: ${headline}`)
    .join('; ');
const deletion = (at: number): string[] => onEach('ab', at, '9.1 DELETE_USER bob');
const login = (at: number): string[] => onEach('ab', at, '1.1 LOGIN bob');

describe('a locked user', () => {
  const refusals = (at: number, count = 6, name = 'bob'): string[] =>
    times(count, (index) => `${at + index} a 2.1 LOGIN ${name} !163`);
  const levelOf = (more: Script, scope?: ScriptScope) =>
    findingsOf('user-locked', audit([lockedUsers('bob', 5 * daySeconds)], more, scope))[0]?.level;

  it('is reported in one finding with the other locked users, marked as recorded', () => {
    const [one] = findingsOf('user-locked', audit([lockedUsers('bob carol')]));
    assert.deepEqual(
      [one?.headline, one?.sure, one?.users],
      ['bob and carol are locked', 'recorded', ['bob', 'carol']],
    );
  });

  tableTest(
    'is reported with its last login as evidence, or else its creation',
    (script: Script) => {
      const verdict = audit([lockedUsers('bob')], script);
      return eventLabels(verdict, findingsOf('user-locked', verdict)[0]?.events).join().slice(2);
    },
    [
      [[], '20'],
      [[login(500)], '500'],
    ],
  );

  tableTest(
    'counts as one lockout, dated from the last login or the last password change before the list',
    (resets: readonly number[]) => {
      const script = [login(500), ...resets.map((at) => onEach('ab', at, '9.1 CHANGE_PSWD bob'))];
      const [row] =
        findingsOf('user-locked', audit([lockedUsers('bob', 5000)], script))[0]?.plain.rows ?? [];
      return [secondOf(row?.sinceUsecs), row?.amounts?.lockouts];
    },
    [
      [[400], [500, 1]],
      [
        [600, 700, 6000],
        [700, 1],
      ],
    ],
  );

  it('is rated low if an incident reports the refused logins, and says so', () => {
    const [one] = findingsOf(
      'user-locked',
      audit([lockedUsers('bob')], [refusals(2 * daySeconds), refusals(3 * daySeconds, 6, 'carol')]),
    );
    assert.deepEqual(
      [one?.level, one?.why],
      ['low', 'The refused logins that led to this are an incident of their own.'],
    );
  });

  it('is rated low if an old password or a password spray led to it', () => {
    const old = [
      login(daySeconds),
      onEach('ab', 2 * daySeconds, '9.1 CHANGE_PSWD bob'),
      refusals(2 * daySeconds + 60),
    ];
    const spray = ['bob', 'carol', 'dave', 'erin', 'frank'].map((name, at) =>
      refusals(2 * daySeconds + at, 1, name),
    );
    assert.deepEqual([levelOf(old), levelOf(spray)], ['low', 'low']);
  });

  it('keeps its level if the refusals came after the list, or before the audited period', () => {
    assert.deepEqual(
      [
        levelOf([refusals(6 * daySeconds)]),
        levelOf([refusals(2 * daySeconds)], { from: atSecond(3 * daySeconds) }),
      ],
      ['medium', 'medium'],
    );
  });

  it('keeps its level if the rules file lowers or excuses the refusals', () => {
    const exceptions = [
      { rule: 'refused-logins', where: { user: 'bob' }, reason: 'Known', until: '2099-01-01' },
    ];
    assert.deepEqual(
      [{ levels: { 'refused-logins': 'low' } }, { exceptions }].map((rules) =>
        levelOf([refusals(2 * daySeconds)], { rules }),
      ),
      ['medium', 'medium'],
    );
  });

  describe('in a period that ends before the list', () => {
    const [earlier, later] = [daySeconds, 4 * daySeconds];
    const reset = onEach('ab', later, '9.1 CHANGE_PSWD bob');
    const onBoth = times(3, (at) => onEach('ab', earlier + 20 * at, '2.1 LOGIN bob !163'));
    const cases: Record<string, [Script, isLocked: boolean]> = {
      'its fifth wrong password came in the period': [[refusals(earlier), refusals(later)], true],
      'the log lacks events of the period': [[`${earlier} a 0.0 -`, login(500)], true],
      'its wrong passwords came later': [[refusals(later)], false],
      'two HSMs had logged only three of them by then': [[...onBoth, refusals(later)], false],
      'it logged in later': [[login(later)], false],
      'it got a new password later': [[reset, refusals(later + 60)], false],
      'the log shows that it had no wrong password by then': [[login(500)], false],
    };
    for (const [title, [script, isLocked]] of Object.entries(cases))
      it(`is ${isLocked ? 'locked' : 'not locked'} in the findings and the state if ${title}`, () => {
        const to = atSecond(2 * daySeconds);
        const verdict = audit([lockedUsers('bob', 5 * daySeconds)], script, { to });
        const { users: all } = buildNamedState(verdict.facts.record, to);
        assert.deepEqual(
          [
            findingsOf('user-locked', verdict).length,
            all.find(({ name }) => name === 'bob')?.locked,
          ],
          isLocked ? [1, true] : [0, null],
        );
      });
  });

  it('keeps its level if its only incident is about something else', () => {
    const reset = onEach('ab', 2 * daySeconds, '9.1 CHANGE_PSWD bob');
    assert.equal(levelOf([reset], { rules: { levels: { 'user-changed': 'high' } } }), 'medium');
  });

  tableTest(
    'is not reported if it was deleted after the list was made',
    (at: number) =>
      findingHeadlines('user-locked', audit([lockedUsers('bob', 5000)], [deletion(at)])),
    [
      [4000, 'medium: bob is locked'],
      [6000, ''],
    ],
  );

  it('is taken from the newest lists only, in whatever order they are given', () => {
    const lists = [
      lockedUsers('bob', 9000),
      lockedUsers('admin', 9000),
      lockedUsers('carol', 5000),
    ];
    assert.equal(findingHeadlines('user-locked', audit(lists)), 'medium: bob and admin are locked');
  });
});

describe('a list of users', () => {
  it('names a single admin without MFA', () => {
    const [one] = findingsOf(
      'admin-without-mfa',
      audit([users('admin', daySeconds, { role: 'admin' })]),
    );
    assert.deepEqual(
      [one?.sentence, one?.sure],
      ['admin is an admin without MFA, according to the list of 2026-03-03.', 'recorded'],
    );
  });

  it('does not report an admin as lacking MFA if it has no MFA status', () => {
    assert.equal(
      findingHeadlines(
        'admin-without-mfa',
        audit([users('admin', daySeconds, { role: 'admin', mfa: undefined })]),
      ),
      '',
    );
  });

  it('names once each attribute on which the HSMs disagree', () => {
    const [one] = findingsOf(
      'user-inconsistent',
      audit([users('bob carol', daySeconds, { locked: 'inconsistent' })]),
    );
    assert.deepEqual(
      [one?.headline, one?.sure],
      ['The HSMs disagree about bob and carol (locked)', 'recorded'],
    );
  });

  it('counts many users in the headline and names them in the sentence', () => {
    const [one] = findingsOf('user-locked', audit([lockedUsers('admin bob carol dave')]));
    assert.equal(one?.headline, '4 users are locked');
    assert.match(one.sentence, /admin, bob, carol/);
  });

  tableTest(
    'reports a deleted user only if the list is dated after the deletion',
    (at: number | undefined) =>
      findingHeadlines('user-not-logged', audit([users('bob carol', at)], [deletion(5000)])),
    [
      [5000, ''],
      [5001, 'high: The cluster still has bob, whom the log deleted'],
      [undefined, ''],
    ],
  );

  it('cites the deletion if it still lists a deleted user', () => {
    const verdict = audit([users('bob carol', daySeconds)], [deletion(5000)]);
    const [one] = findingsOf('user-not-logged', verdict);
    assert.deepEqual(
      [eventLabels(verdict, one?.events).join().slice(2), one?.sure],
      ['5000', 'inferred'],
    );
  });

  it('does not report a deleted user who was created again', () => {
    const script = [deletion(5000), onEach('ab', 6000, '9.1 CREATE_USER bob')];
    assert.equal(
      findingHeadlines('user-not-logged', audit([users('bob carol', daySeconds)], script)),
      '',
    );
  });

  it('reports a user who logged in but was never created', () => {
    assert.equal(
      findingHeadlines(
        'user-not-logged',
        audit(
          [users('admin app_user bob dave', daySeconds)],
          [onEach('ab', 500, '3.1 LOGIN dave')],
        ),
      ),
      'high: The cluster has dave, whom the log never created',
    );
  });

  tableTest(
    'leaves only user-not-logged untested if the log may lack a creation',
    ([at, scope]: readonly [number, ScriptScope]) => {
      const verdict = audit([users('bob dave', at)], [], scope);
      return [
        untestedReason('user-not-logged', verdict),
        findingHeadlines('user-not-logged', verdict),
        untestedReason('user-locked', verdict),
      ].join('');
    },
    [
      [[daySeconds, { isPart: true }], 'It needs the whole log, and only a part is loaded.'],
      [[daySeconds, { isMixed: true }], 'The logs do not say which HSM wrote each event.'],
      [
        [12 * daySeconds, {}],
        'It needs the log up to the list of 2026-03-14, and the log ends on 2026-03-12.',
      ],
    ],
  );

  describe('in one file with a list of keys', () => {
    const keys = (handle: number, total = 1) =>
      listing(keyList([verboseKey(handle, 'k', 'bob')], total));
    const both = (handle: number, total?: number) => ({
      ...keys(handle, total),
      users: lockedUsers('bob').users,
    });
    const outcome = (...listings: readonly NamedListing[]): string => {
      const verdict = audit(listings, [login(100), newKey(200, 1)]);
      return untestedReason('user-locked', verdict) || findingHeadlines('user-locked', verdict);
    };

    it('is used only if those keys match the log', () => {
      assert.deepEqual(
        [outcome(both(1)), outcome(both(7))],
        [
          'medium: bob is locked',
          'A list does not match the current keys in the log, so it is not used.',
        ],
      );
    });

    it('is complete even if the keys lack a page, or another file of keys is cut off', () => {
      assert.deepEqual(
        [outcome(both(1, 5)), outcome(both(1), { ...keys(1), isCut: true })],
        times(2, () => 'medium: bob is locked'),
      );
    });

    it('is incomplete if that file is cut off, or another ends before its first key or user', () => {
      const empty = { ...keys(1), keys: [], pages: [], isCut: true as const };
      assert.deepEqual(
        [outcome({ ...both(1), isCut: true }), outcome(both(1), empty)],
        times(2, () => 'A list is incomplete, or was not read whole.'),
      );
    });

    it('is requested if the file has only keys, unless a list is from another cluster', () => {
      assert.deepEqual(
        [outcome(keys(1)), outcome(keys(1), { ...keys(1), otherCluster: 'cluster-other' })],
        [
          'It needs the output of “user list”.',
          'A list seems to be of another cluster, so it is not used.',
        ],
      );
    });
  });
});
