import assert from 'node:assert/strict';
import { describeClause } from '../../../../../src/cluster/findings/activity/wording';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import type { RuleId, Level } from '../../../../../src/cluster/findings/rules/rule';
import type { DescribedFinding } from '../../../../../src/cluster/findings/wording/describedFinding';
import { atHour, finding, row } from '../madeUpFindings';
import { describedFinding, headlineOf } from '../madeUpStages';

/** A finding in which a user did something at some hours. */
function findingBy(
  id: RuleId,
  user: string,
  action: string,
  hours: readonly number[],
  more: Partial<Finding> = {},
): DescribedFinding {
  const rows = hours.map((one) => row(one, { users: [user] }));
  return describedFinding(id, rows, { describe: () => describeClause(user, action), ...more });
}

describe('a headline', () => {
  const main = findingBy('key-exported', 'alice', 'exported', [5]);
  const headlineWith = (...others: DescribedFinding[]): string => headlineOf([main, ...others]);

  it('adds a second finding: further harm first, or else the cause, or else what followed', () => {
    const cause = findingBy('key-shared', 'bob', 'shared', [4]);
    const sequel = findingBy('key-imported', 'bob', 'imported', [6]);
    const harm = findingBy('key-deleted', 'bob', 'deleted', [7]);
    assert.equal(headlineWith(sequel), 'alice exported, then bob imported');
    assert.equal(headlineWith(sequel, cause), 'alice exported, after bob shared');
    assert.equal(headlineWith(sequel, cause, harm), 'alice exported, then bob deleted');
  });

  it('gives the earliest cause, unless a later cause involves the same user', () => {
    const others = [
      findingBy('key-shared', 'bob', 'shared', [4]),
      findingBy('key-deleted', 'eve', 'deleted', [3]),
    ];
    assert.equal(headlineWith(...others), 'alice exported, after eve deleted');
    assert.equal(
      headlineWith(...others, findingBy('key-modified', 'alice', 'changed', [4.5])),
      'alice exported, after it changed',
    );
  });

  it('leaves out a user’s own password change', () => {
    assert.equal(
      headlineWith(findingBy('user-changed', 'alice', 'changed its password', [3])),
      'alice exported',
    );
  });

  it('leaves out a finding with the same event or the same time', () => {
    const rows = [
      { ...row(4), event: row(5).event },
      { ...row(4), timeUsecs: atHour(5) },
    ];
    for (const one of rows)
      assert.equal(headlineWith(describedFinding('key-shared', [one])), 'alice exported');
  });

  it('mentions a circumstantial finding only if it is serious', () => {
    const login = (level: Level) =>
      findingBy('flood', 'bob', 'logged in', [4], { isCircumstantial: true, level });
    assert.equal(headlineWith(login('medium')), 'alice exported, after bob logged in');
    assert.equal(headlineWith(login('low')), 'alice exported');
  });

  it('mentions an unusual login only if it has a short phrase for what is unusual', () => {
    const login = (more: object) =>
      findingBy('unusual-login', 'alice', '', [4], {
        describe: () => ({ ...describeClause('alice', 'logged in'), ...more }),
      });
    assert.equal(headlineWith(login({})), 'alice exported');
    assert.equal(
      headlineWith(login({ asCause: 'a long pause' })),
      'alice exported, after a long pause',
    );
  });

  it('says “after” only if the cause had ended', () => {
    assert.equal(
      headlineWith(findingBy('key-shared', 'bob', 'shared', [4, 5])),
      'alice exported, after bob shared',
    );
    assert.equal(
      headlineWith(findingBy('key-shared', 'bob', 'shared', [4, 5.01])),
      'alice exported, and bob shared',
    );
  });

  it('counts the other findings of the same rule and level', () => {
    const again = findingBy('key-exported', 'alice', 'exported', [6]);
    assert.equal(headlineWith(again), 'alice exported, twice');
    assert.equal(
      headlineWith(again, findingBy('key-exported', 'bob', 'exported', [7])),
      'alice exported (and 2 more like it)',
    );
    assert.equal(
      headlineWith(findingBy('key-exported', 'alice', 'exported', [6], { level: 'low' })),
      'alice exported',
    );
  });

  it('counts the occasions of a recurring activity, unless a serious finding followed', () => {
    const habit = findingBy('key-exported', 'alice', 'exported', [5], { occasions: () => 2 });
    const followedBy = (level: Level) =>
      headlineOf([habit, findingBy('key-deleted', 'bob', 'deleted', [6], { level })]);
    assert.equal(followedBy('low'), 'alice exported, the first of 2 such occasions');
    assert.equal(followedBy('medium'), 'alice exported, then bob deleted');
  });

  it('repeats “someone”, since it may be a different person', () => {
    const bySomeone = (action: string) => ({
      describe: () => describeClause({ phrase: 'someone' }, action),
    });
    const both = [
      describedFinding('key-exported', [1], bySomeone('exported')),
      describedFinding('key-deleted', [2], bySomeone('deleted')),
    ];
    assert.equal(headlineOf(both), 'Someone exported, then someone deleted');
  });

  it('quotes the second headline if that is the title of a rule', () => {
    const { title } = finding('key-deleted', [6]).rule;
    const titled = describedFinding('key-deleted', [6], {
      describe: () => ({ headline: title, sentence: '' }),
    });
    assert.equal(headlineWith(titled), `alice exported, then “${title}”`);
  });
});
