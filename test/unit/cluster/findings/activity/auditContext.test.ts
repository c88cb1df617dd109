import assert from 'node:assert/strict';
import { findInitialisationUsecs } from '../../../../../src/cluster/findings/activity/auditContext';
import { formatUsualRate } from '../../../../../src/cluster/findings/activity/rates';
import { listRoutines } from '../../../../../src/cluster/findings/activity/routine';
import { atOnce } from '../../../../../src/log/collections/slices';
import { atSecond, secondOf } from '../detect/contexts';
import { daySeconds, hourSeconds, times } from '../scenarios/scenario';
import { heartbeat, lateStart, contextOfLines, secondsOf } from '../scriptedAudit';

const login = '0 a 1.1 LOGIN bob';

describe('a listed routine', () => {
  const days = times(8, (at) => at * daySeconds + 60);
  const lines = [login, ...days.map((at) => `${at} a 1.1 WRAP_KEY 7`)];

  it('says who does what and how often, and cites every command', () => {
    const context = contextOfLines(lines);
    const listed = listRoutines(context)[0]!;
    const { events, perDay } = listed;
    assert.deepEqual(listed, {
      ...listed,
      user: 'bob',
      who: 'bob',
      verb: 'export',
      object: 'persistent keys',
      what: 'exports keys that may be persistent',
      howOften: 'about once a day',
      count: 8,
      firstUsecs: atSecond(60),
      lastUsecs: atSecond(7 * daySeconds + 60),
    });
    assert.deepEqual([secondsOf(context.facts, events), perDay.length], [days, 8]);
    assert.deepEqual(
      ['bob', 'ann', undefined].map((name) => listed.isOf(name)),
      [true, false, false],
    );
  });

  it('begins with a capital letter if its sender has no name', () => {
    assert.equal(
      listRoutines(contextOfLines([lateStart, ...lines.slice(1)]))[0]?.who,
      'Someone on connection 0x2801',
    );
  });

  it('leaves out the commands of an incident, and is dropped if fewer than two days remain', () => {
    const countsWithout = (count: number) => {
      const context = contextOfLines(lines);
      const activity = context.routines[0]!;
      context.markIncidentActs([{ activity, rows: activity.rows().slice(0, count) }]);
      return listRoutines(context).map((one) => one.count);
    };
    assert.deepEqual([3, 6, 7, 8].map(countsWithout), [[5], [2], [], []]);
  });

  it('is sorted by object: quorum, admins, persistent keys, users, session keys, cluster', () => {
    const commands = [
      'LOGIN bob',
      'GENERATE_KEY 9',
      'DESTROY_OBJECT 9',
      'CREATE_USER ann',
      'WRAP_KEY 7',
      'CREATE_CO admin2',
      'SET_M_VALUE',
    ];
    const all = days.flatMap((start, index) =>
      commands.map((one, at) => `${start + 20 * at} a ${index + 1}.1 ${one}`),
    );
    assert.deepEqual(
      [...new Set(listRoutines(contextOfLines(all)).map(({ object }) => object))],
      ['quorum', 'admins', 'persistent keys', 'users', 'session keys', 'cluster'],
    );
  });

  it('may consist of backups, but not of failures or unclassified commands', () => {
    const all = days.flatMap((at) => [
      `${at} a 1.1 WRAP_KEY 7 !1`,
      `${at + 1} a 1.1 FIND_OBJECTS`,
      `${at + 2} a 0.1 BACKUP_END`,
    ]);
    assert.deepEqual(
      listRoutines(contextOfLines([login, ...all])).map(({ who, what }) => `${who} ${what}`),
      ['AWS backs up the cluster'],
    );
  });

  it('is described by its total count if all but one of its days belong to incidents', () => {
    const context = contextOfLines(lines);
    const activity = context.routines[0]!;
    context.markIncidentActs([{ activity, rows: activity.rows().slice(1) }]);
    assert.equal(formatUsualRate(activity, context), '8 times so far');
  });

  it('has a count instead of a rate before its second day', () => {
    const context = contextOfLines([...lines, '70 a 1.1 WRAP_KEY 7']);
    assert.deepEqual(
      [daySeconds, 9 * daySeconds].map((until) =>
        formatUsualRate(context.routines[0]!, context, atSecond(until)),
      ),
      ['twice so far', 'about once a day'],
    );
  });

  it('computes its rate from all its commands, including those during the cluster’s set-up', () => {
    const later = [200, 201, 202, 203, 215].map((at) => `${at * daySeconds} a 1.1 WRAP_KEY 7`);
    const first = times(9, (at) => `${at + 9} a 1.1 WRAP_KEY 7`);
    const context = contextOfLines(['0 a 0.1 INIT_TOKEN', '1 a 1.1 LOGIN bob', ...first, ...later]);
    const { count, howOften } = listRoutines(context)[0]!;
    assert.deepEqual([count, howOften], [14, 'about 6 a quarter']);
  });

  it('is given a rate, such as “about once a day”, from its second day on', () => {
    const context = contextOfLines(lines);
    assert.equal(
      formatUsualRate(context.routines[0]!, context, atSecond(2 * daySeconds)),
      'about once a day',
    );
  });
});

describe('the earlier activity of a user', () => {
  it('counts the days of the user’s most regular work before a given time, ignoring failures', () => {
    const context = contextOfLines([
      login,
      ...times(3, (at) => `${at * daySeconds + 9} a 1.1 WRAP_KEY 7`),
      ...times(5, (at) => `${at * daySeconds + 19} a 1.1 WRAP_KEY 7 !1`),
    ]);
    const end = atSecond(9 * daySeconds);
    assert.deepEqual(
      [
        context.countPastDays('bob', end),
        context.countPastDays('bob', atSecond(2 * daySeconds)),
        context.countPastDays('bob', end, 1),
        context.countPastDays('ann', end),
      ],
      [3, 2, 1, 0],
    );
  });

  it('excludes everything from an incident’s login to its last command', () => {
    const context = contextOfLines([
      login,
      '5 a 1.1 WRAP_KEY 7',
      '100 a 2.1 LOGIN bob',
      '110 a 2.1 WRAP_KEY 7',
      `${100 + hourSeconds} a 2.1 TOMBSTONE_OBJECT 8`,
      '3800 a 2.1 WRAP_KEY 7',
      '3900 a 2.1 TOMBSTONE_OBJECT 9',
      '3901 a 2.1 WRAP_KEY 7',
    ]);
    const [exports, deletions] = context.activitiesOf('bob');
    context.markIncidentActs([{ rows: [], evidence: deletions!.rows() }]);
    assert.deepEqual(
      Array.from(context.withoutIncidentLogins(exports!).times, secondOf),
      [5, 3901],
    );
  });

  it('keeps the commands between the separate bursts of a finding that lasts for hours', () => {
    const context = contextOfLines([
      login,
      '5 a 1.1 WRAP_KEY 7',
      '9 a 1.1 TOMBSTONE_OBJECT 8',
      '5000 a 1.1 WRAP_KEY 7',
      '9000 a 1.1 TOMBSTONE_OBJECT 9',
      '9900 a 1.1 WRAP_KEY 7',
    ]);
    const [exports, deletions] = context.activitiesOf('bob');
    context.markIncidentActs([{ activity: deletions, rows: deletions!.rows() }]);
    assert.deepEqual(
      Array.from(context.withoutIncidentLogins(exports!).times, secondOf),
      [5000, 9900],
    );
  });

  it('still counts an export that a finding about deletions merely cites', () => {
    const context = contextOfLines([login, '5 a 1.1 WRAP_KEY 7', '9 a 1.1 TOMBSTONE_OBJECT 8']);
    const [exports, deletions] = context.activitiesOf('bob');
    context.markIncidentActs([{ activity: deletions, rows: exports!.rows() }]);
    assert.equal(context.withoutIncidents(exports!).count, 1);
  });
});

describe('the set-up of a cluster', () => {
  const init = '10 a 0.1 INIT_TOKEN';

  it('lasts for a day from its initialisation', () => {
    const context = contextOfLines([init, '20 a 1.1 LOGIN admin']);
    assert.deepEqual(
      [9 + daySeconds, 10 + daySeconds].map((at) => context.isInSetUp(atSecond(at))),
      [true, false],
    );
  });

  it('is not assumed if the HSM is initialised after a login', () => {
    assert.deepEqual(
      [[init], [login, init]].map((lines) => findInitialisationUsecs(contextOfLines(lines).facts)),
      [atSecond(10), -Infinity],
    );
  });

  it('is not assumed if the HSM is restored from a backup before the first login', () => {
    const restoredAt = (at: number) =>
      findInitialisationUsecs(
        contextOfLines([
          init,
          `${at} a 0.1 RESTORE_BEGIN`,
          `${at + 1} a 0.1 RESTORE_END`,
          '100 a 1.1 LOGIN admin',
        ]).facts,
      );
    assert.deepEqual([50, 150].map(restoredAt), [-Infinity, atSecond(10)]);
  });
});

describe('the context of an audit', () => {
  it('is too short to show a routine until its log spans a week', () => {
    assert.deepEqual(
      [7 * daySeconds - 1, 7 * daySeconds].map(
        (end) => contextOfLines([login, ...heartbeat(end)]).isTooShort,
      ),
      [true, false],
    );
  });

  it('knows whether the rules file sets any of the given thresholds', () => {
    const context = contextOfLines([login], { rules: { thresholds: { burstKeys: 10 } } });
    assert.deepEqual(
      [context.hasThreshold('burstUsers', 'burstKeys'), context.hasThreshold('burstUsers')],
      [true, false],
    );
  });

  it('has no built-in rule that is turned off or replaced by a custom rule', () => {
    const customRule = { id: 'flood', level: 'low', title: 'Own', table: 'actions', where: {} };
    const context = contextOfLines([login], {
      rules: { rules: [customRule], levels: { spree: 'off' } },
    });
    assert.deepEqual(
      (['burst', 'spree', 'flood'] as const).map((id) => context.rule(id)?.id),
      ['burst', undefined, undefined],
    );
  });

  it('computes a value that detectors share only once', () => {
    const context = contextOfLines([login]);
    let count = 0;
    function* compute() {
      yield;
      return ++count;
    }
    assert.deepEqual(
      times(2, () => atOnce(context.shared(compute))),
      [1, 1],
    );
  });
});
