import assert from 'node:assert/strict';
import type { Act, ActivitySubject } from '../../../../../src/cluster/findings/activity/activity';
import type { AuditContext } from '../../../../../src/cluster/findings/activity/auditContext';
import type {
  FactRow,
  Involved,
} from '../../../../../src/cluster/findings/activity/tables/factRow';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import {
  countCovered,
  listRowEndsUsecs,
} from '../../../../../src/cluster/findings/incidents/coverage';
import { listNews, type SeenExtent } from '../../../../../src/cluster/findings/incidents/news';
import { byTime, once } from '../../../../../src/cluster/series';
import type { SimulatedClient } from '../../../../fixtures/cluster/simulatedClient';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes, userTypes } from '../../../../../generators/sample/codes';
import { activity, atHour, finding, quietContext, row } from '../madeUpFindings';
import { daySeconds, writeCommand, auditScenario, makeKeys, asUser } from '../scenarios/scenario';
import { commandsIn, contextOfLines } from '../scriptedAudit';
import { ruleWithLevelSet } from '../madeUpContext';

/** Plays some steps, a day apart, after the creation of ten keys. Each step has one act of the given kind. */
function playSteps(
  verb: Act['verb'],
  user: string,
  steps: readonly ((
    client: SimulatedClient,
    old: readonly number[],
    cluster: SimulatedCluster,
  ) => unknown)[],
) {
  let [start, old] = [0, [] as readonly number[]];
  const { context } = auditScenario((cluster) => {
    old = makeKeys(cluster, 10);
    start = Number(cluster.now);
    for (const step of steps) {
      cluster.pass(daySeconds);
      asUser(cluster, user, (client) => step(client, old, cluster));
    }
  });
  const rows = context.activities
    .flatMap((one) => (one.verb === verb ? one.rows() : []))
    .filter(({ timeUsecs }) => timeUsecs > start)
    .sort(byTime);
  assert.equal(rows.length, steps.length);
  /** What the last of the given steps adds to a review of the earlier ones. */
  const news = (
    indexes: readonly number[],
    more: Partial<Finding> = {},
    auditContext = context,
  ) => {
    const some = indexes.map((index) => rows[index]!);
    return listNews(
      { throughUsecs: some.at(-1)!.timeUsecs },
      [finding('burst', some, more)],
      auditContext,
    );
  };
  /** The same, if the later steps are repeats of the first. */
  const newsOfHabit = ([first, ...later]: readonly number[], extent: Partial<SeenExtent> = {}) => {
    const habit = finding('burst', [rows[first!]!], {
      laterRows: () => later.map((index) => rows[index]!),
    });
    return listNews({ throughUsecs: rows[later.at(-1)!]!.timeUsecs, ...extent }, [habit], context);
  };
  return { context, rows, old, news, newsOfHabit };
}

/** A context in which all accounts are one family. */
function asFamily(context: AuditContext): AuditContext {
  const family = { label: 'ci_*', isShortLived: true };
  const subjectOf = (sender: ActivitySubject): ActivitySubject => sender && family;
  return Object.assign(Object.create(context) as AuditContext, { subjectOf });
}

describe('a command after a review', () => {
  const exportSteps = once(() =>
    playSteps('export', 'payments_app', [
      (client, old) => client.exportKey(old[0]!, old[1]),
      (client, old) => client.exportKey(old[0]!, old[1]),
      (client, old) => client.exportKey(old[2]!, old[1]),
      (client, old) => client.exportKey(old[0]!, old[2]),
      (client, old) => client.exportKey(client.makeTokenKey(), old[1]),
      (client, old) => client.exportKey(client.makeTokenKey(), old[1]),
      (client, old) => client.exportKey(old[0]!, client.makeTokenKey()),
      (client, old) => client.exportKey(old[0]!, client.makeTokenKey()),
      (client, old) => client.exportKey(old[0]!, client.makeTokenKey(opcodes.unwrapKey)),
      (client, old) => client.exportKey(old[3]!, old[1]),
    ]),
  );

  it('is new if it exports the same key again or another key, or uses another wrapping key', () => {
    const { news, old } = exportSteps();
    assert.deepEqual(
      [news([0, 1]), news([0, 2]), news([0, 3])],
      [['1 more command'], [`key ${old[2]}`], [`wrapping with key ${old[2]}`]],
    );
  });

  it('is covered if it exports a key that its sender just created, provided that the review saw this as a habit', () => {
    const { news, newsOfHabit, rows } = exportSteps();
    assert.deepEqual(
      [newsOfHabit([4, 5]), news([4, 5]), newsOfHabit([0, 5])],
      [[], [`key ${rows[5]!.handles[0]}`], ['further keys']],
    );
  });

  it('is only a repeat if it uses a newly generated wrapping key in a family of accounts', () => {
    const { news, context } = exportSteps();
    const family = asFamily(context);
    assert.deepEqual(
      [
        news([6, 7], {}, family),
        news([6, 7]),
        news([6, 8], {}, family),
        news([1, 3], {}, family),
      ].map(([phrase]) => phrase?.replace(/ key \d+/, '')),
      ['1 more command', 'wrapping with', 'wrapping with', 'wrapping with'],
    );
  });

  it('is new if a reviewed routine exports another old key', () => {
    const { newsOfHabit, old } = exportSteps();
    assert.deepEqual(newsOfHabit([0, 1, 8, 9]), [`key ${old[3]}`]);
  });

  const deleteSteps = once(() =>
    playSteps('delete', 'payments_app', [
      ...Array.from(
        { length: 9 },
        (_, day) => (client: SimulatedClient, old: readonly number[]) =>
          client.deleteKey(old[day]!),
      ),
      (client) => client.deleteKey(client.makeSessionKey()),
    ]),
  );

  it('is covered if it deletes another key, but only if the review saw that this is routine', () => {
    const { newsOfHabit, old } = deleteSteps();
    assert.deepEqual(
      [
        newsOfHabit([0, 3, 7, 8]),
        newsOfHabit([0, 3, 8]),
        newsOfHabit([0, 3, 8], { isStart: true }),
      ],
      [[], [`key ${old[8]}`], []],
    );
  });

  it('is covered if it deletes a session key', () =>
    assert.deepEqual(deleteSteps().news([0, 9]), []));

  it('is counted as a refusal, and not as a new key, if it failed', () => {
    const failing = { activity: activity('app', 'fail', 'cluster'), question: 'failing' } as const;
    const { rows, context } = deleteSteps();
    const after = (count: number) =>
      listNews(
        { throughUsecs: rows[2]!.timeUsecs },
        [finding('failed-commands', rows.slice(0, count), failing)],
        context,
      );
    assert.deepEqual([after(3), after(4)], [[], ['2 more refusals']]);
  });

  it('is covered if it creates a key, unless the rules file sets the level of key-created', () => {
    const create = (client: SimulatedClient) => client.makeTokenKey();
    const { news, rows } = playSteps('create', 'payments_app', [create, create]);
    assert.deepEqual(
      [news([0, 1]), news([0, 1], { rule: ruleWithLevelSet('key-created') })],
      [[], [`key ${rows[1]!.handles[0]}`]],
    );
  });

  it('is new if it shares a key that its event does not name, unless that is a habit', () => {
    const share = (...[, , cluster]: [unknown, unknown, SimulatedCluster]) =>
      writeCommand(cluster, opcodes.shareObject, 0);
    const { news, newsOfHabit } = playSteps('share', 'payments_app', [share, share]);
    assert.deepEqual([news([0, 1]), newsOfHabit([0, 1])], [['further keys'], []]);
  });

  it('is new if it creates another user or is the first to grant the admin role', () => {
    const { news, context } = playSteps('createUser', 'admin', [
      (client) => client.createUser('alice'),
      (client) => client.createUser('bob'),
      (client) => client.createUser('carol', userTypes.cryptoOfficer),
    ]);
    assert.deepEqual(
      [news([0, 1]), news([0, 2]), news([0, 1], {}, asFamily(context))],
      [['user bob'], ['user carol', 'the admin role'], ['1 more command']],
    );
  });

  it('is always new if it changes the quorum', () => {
    const change = (client: SimulatedClient) => client.setQuorum();
    assert.deepEqual(playSteps('changeQuorum', 'admin', [change, change]).news([0, 1]), [
      'another change of the quorum',
    ]);
  });
});

describe('the list of what is new since a review', () => {
  const [alice, bob] = [{ users: ['alice'] }, { users: ['bob'] }];
  const news = (
    rows: readonly FactRow[],
    extent: Partial<SeenExtent> = {},
    more: Partial<Finding> = {},
  ) =>
    listNews(
      { throughUsecs: atHour(10), ...extent },
      [finding('burst', rows, more)],
      quietContext(),
    );
  const rowWithAmounts = (hours: number, amounts: FactRow['amounts'], involved?: Involved) => ({
    ...row(hours, involved),
    amounts,
  });
  const state = (involved: Involved, sinceUsecs?: number): FactRow => ({
    ...row(99, involved),
    event: undefined,
    sinceUsecs,
  });

  it('names the keys and HSMs of a state that began after the review, but not of an earlier state or a login', () => {
    const involved = { keys: ['7'], hsms: ['hsm-a'] };
    assert.deepEqual(
      [state(involved, atHour(10)), state(involved, atHour(9)), row(11, involved)].map((one) =>
        news([one]),
      ),
      [['key 7', 'hsm-a'], [], []],
    );
  });

  it('counts the keys and HSMs that a state finding has gained at an unknown time', () => {
    const grown = state({ keys: ['7', '8'], hsms: ['hsm-a', 'hsm-b', 'hsm-c'] });
    assert.deepEqual(news([grown], { covers: { keys: 1, hsms: 1 } }), [
      'further keys (1)',
      'further HSMs (2)',
    ]);
  });

  it('ignores the time of a state finding, which moves with the end of the log', () => {
    const lasting = { ...row(1), lastUsecs: atHour(2) };
    assert.deepEqual(
      [state(alice), lasting].map((one) => listRowEndsUsecs(finding('burst', [one]))),
      [[], [atHour(2)]],
    );
  });

  it('names several new users in one entry', () =>
    assert.deepEqual(news([row(11, alice), row(12, bob)]), ['alice and bob']));

  it('includes another lockout of the same user', () => {
    const lockout = (hours: number) => rowWithAmounts(hours, { lockouts: 1 }, alice);
    assert.deepEqual(news([lockout(1), lockout(9)]), []);
    assert.match(news([lockout(1), lockout(11)]).join(), /^another lockout of .*alice$/);
  });

  it('says “1 more missing event” for a new gap, without naming the HSM', () => {
    const gap = { ...rowWithAmounts(11, { missing: 1 }), value: () => 'hsm-a' };
    assert.deepEqual(news([gap], {}, { joins: 'hsm' }), ['1 more missing event']);
  });

  it('leaves out a user who appeared in a repeat before the review', () => {
    const after = (first: number) =>
      news([row(1, alice)], {}, { laterRows: () => [row(first, bob), row(12, bob)] });
    assert.deepEqual([after(9), after(11)], [[], ['user bob']]);
  });

  it('counts the missing events and refusals of later occasions, but no refusals for a 0.1.0 review', () => {
    const after = (amounts: FactRow['amounts'], isStart: boolean) =>
      news(
        [rowWithAmounts(1, amounts)],
        { isStart },
        { laterRows: () => [rowWithAmounts(30, amounts)] },
      );
    assert.deepEqual(
      [after({ missing: 2 }, true), after({ refusals: 2 }, false), after({ refusals: 2 }, true)],
      [['2 more missing events'], ['2 more refusals'], []],
    );
  });

  it('omits a gap that spans the review’s time if it lacks one event, or as many as the review recorded', () => {
    const gap = (missing: number) => [{ ...rowWithAmounts(9, { missing }), lastUsecs: atHour(11) }];
    assert.deepEqual([news(gap(1)), news(gap(2), { covers: { missing: 2 } })], [[], []]);
  });

  describe('that version 0.1.0 wrote', () => {
    /** Whether the last act counts as new. The times are minutes after the review. */
    const isNew = (...minutes: number[]) =>
      news(
        minutes.map((one, index) => row(10 + one / 60, index === minutes.length - 1 ? bob : alice)),
        { isStart: true },
      ).length > 0;

    it('begins only after the first pause of ten minutes, however long the work goes on', () =>
      assert.deepEqual([isNew(0, 3, 6, 9, 12, 21), isNew(0, 3, 6, 9, 12, 23)], [false, true]));

    it('tolerates a longer pause only if the same occasion had a long one before', () =>
      assert.deepEqual(
        [isNew(-31, -1, -0.01, 80), isNew(-230, -200, -1, -0.01, 80)],
        [false, true],
      ));

    it('measures the first pause from the review, not from an earlier occasion', () =>
      assert.deepEqual([isNew(-300, 9), isNew(-300, 11)], [false, true]));
  });
});

describe('a new key that reuses the handle of a reviewed key', () => {
  it('is new since the review, although the review counts both as one key', () => {
    const life = (second: number) => [
      `${second} a 1.1 GENERATE_KEY 6`,
      `${second + 1} a 1.1 WRAP_KEY 6`,
      `${second + 2} a 1.1 TOMBSTONE_OBJECT 6`,
    ];
    const context = contextOfLines(['0 a 1.1 LOGIN bob', ...life(10), ...life(90)]);
    const rows = commandsIn(context).filter(({ verb }) => verb === 'export');
    const findings = [finding('burst', rows)];
    assert.deepEqual(listNews({ throughUsecs: rows[1]!.timeUsecs }, findings, context), ['key 6']);
    assert.equal(countCovered(findings, context).keys, 1);
  });
});
