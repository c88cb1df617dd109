import assert from 'node:assert/strict';
import { describeClause } from '../../../../../src/cluster/findings/activity/wording';
import type { FactRow } from '../../../../../src/cluster/findings/activity/tables/factRow';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import type { DescribedFinding } from '../../../../../src/cluster/findings/wording/describedFinding';
import { buildIncidentStory } from '../../../../../src/cluster/findings/wording/story';
import { groupTopics } from '../../../../../src/cluster/findings/wording/topics';
import { activity, atHour, finding, quietContext, row } from '../madeUpFindings';
import { times } from '../scenarios/scenario';
import { acts, wordingOf } from '../madeUpActs';
import { describedFinding, headlineOf } from '../madeUpStages';

describe('the headline of several findings', () => {
  it('is taken from a finding that already covers the others of its rule', () => {
    const all = [
      describedFinding('burst', [1], wordingOf('ann', 'began')),
      describedFinding('burst', [2], wordingOf('ann', 'did all', { isOfAll: true })),
    ];
    assert.equal(headlineOf(all), 'ann did all');
  });

  it('counts findings on different commands as “more like it” only under a custom rule', () => {
    const { first, reset } = acts();
    const headline = (rule: Finding['rule']) =>
      headlineOf([
        describedFinding('burst', [first], { rule, ...wordingOf('bob', 'exported') }),
        describedFinding('burst', [reset], { rule, ...wordingOf('bob', 'reset') }),
      ]);
    const { rule } = finding('burst', [0]);
    assert.deepEqual([rule, { ...rule, method: undefined }].map(headline), [
      'bob exported, then reset',
      'bob exported (and 1 more like it)',
    ]);
  });

  it('gives an earlier minor change to the user as the cause of a recurring activity', () => {
    const habit = describedFinding('burst', [5], {
      occasions: () => 3,
      ...wordingOf('ann', 'exported'),
    });
    const headlineAfter = (id: 'user-changed' | 'key-created', hours: number) =>
      headlineOf([
        habit,
        describedFinding(id, [row(hours, { users: ['eve', 'ann'] })], wordingOf('eve', 'acted')),
      ]);
    const alone = 'ann exported, the first of 3 such occasions';
    assert.deepEqual(
      [
        headlineAfter('user-changed', 4),
        headlineAfter('user-changed', 6),
        headlineAfter('key-created', 4),
      ],
      ['ann exported, after eve acted', alone, alone],
    );
  });

  it('prefers a cause that shares any user with the main finding to an earlier one', () => {
    const all = [
      describedFinding('burst', [row(5, { users: ['ann'] })], wordingOf('ann', 'exported')),
      describedFinding('key-shared', [row(3, { users: ['joe'] })], wordingOf('joe', 'shared')),
      describedFinding(
        'key-deleted',
        [row(4, { users: ['eve', 'ann'] })],
        wordingOf('eve', 'deleted'),
      ),
    ];
    assert.equal(headlineOf(all), 'ann exported, after eve deleted');
  });

  it('prefers a cause to a harmless later command by the same user', () => {
    const all = [
      describedFinding('burst', [row(5, { users: ['ann'] })], wordingOf('ann', 'exported')),
      describedFinding('key-imported', [row(6, { users: ['ann'] })], wordingOf('ann', 'imported')),
      describedFinding('key-shared', [row(3, { users: ['joe'] })], wordingOf('joe', 'shared')),
    ];
    assert.equal(headlineOf(all), 'ann exported, after joe shared');
  });

  it('joins earlier commands with “after”, but an overlapping circumstantial finding with “and”', () => {
    const { first, next, third } = acts();
    const headlineWith = (isCircumstantial: boolean) =>
      headlineOf([
        describedFinding('burst', [next, acts().late], wordingOf('ann', 'exported')),
        describedFinding('flood', [first, third], {
          isCircumstantial,
          ...wordingOf('eve', 'worked'),
        }),
      ]);
    assert.deepEqual([false, true].map(headlineWith), [
      'ann exported, after eve worked',
      'ann exported, and eve worked',
    ]);
  });

  it('says “after” only of the commands that came before, and “and” if most came later', () => {
    const { first, next, third, late } = acts();
    const describe = ({ length }: readonly unknown[]) => describeClause('eve', `sent ${length}`);
    const headlineWith = (rows: readonly (typeof first)[]) =>
      headlineOf([
        describedFinding('burst', [next], wordingOf('ann', 'exported')),
        describedFinding('flood', rows, { describe }),
      ]);
    assert.deepEqual(
      [
        [first, late],
        [first, third, late],
      ].map(headlineWith),
      ['ann exported, after eve sent 1', 'ann exported, and eve sent 3'],
    );
  });

  it('shortens “was refused a new password” to “was refused” after a password reset or a command that HSMs lack', () => {
    const main = describedFinding(
      'burst',
      [1],
      wordingOf('ann', 'was refused a new password', { actionAfterChange: 'was refused' }),
    );
    const headlineWith = (otherRow: FactRow, more: Partial<Finding> = {}) =>
      headlineOf([
        main,
        describedFinding('flood', [otherRow], { ...more, ...wordingOf('eve', 'acted') }),
      ]).split(',')[0];
    const differing = { question: 'differing' } as const;
    const [short, long] = ['ann was refused', 'ann was refused a new password'];
    assert.deepEqual(
      [
        headlineWith(acts().reset),
        headlineWith(acts().first, differing),
        headlineWith(acts().first),
        headlineWith(row(0), differing),
      ],
      [short, short, long, long],
    );
  });

  it('does not quote a second headline unless it is the title of a rule', () => {
    const other = describedFinding('flood', [2], {
      describe: () => ({ headline: 'HSM a restarted', sentence: '' }),
    });
    assert.equal(
      headlineOf([describedFinding('burst', [1], wordingOf('ann', 'exported')), other]),
      'ann exported, then HSM a restarted',
    );
  });

  it('uses “then” for a finding that begins as the main finding ends', () => {
    const all = [
      describedFinding('burst', [1, 2], wordingOf('ann', 'exported')),
      describedFinding('flood', [2], wordingOf('eve', 'worked')),
    ];
    assert.equal(headlineOf(all), 'ann exported, then eve worked');
  });
});

describe('the topic of a recurring activity', () => {
  it('omits the number of occasions once all the repeats are merged into it', () => {
    const occasions = (...repeats: (string | undefined)[]) =>
      groupTopics([
        describedFinding('burst', [0], { mergeKey: 'a', occasions: () => 3 }),
        ...repeats.map((repeatOf, index) =>
          describedFinding('burst', [index + 1], { mergeKey: 'a', repeatOf }),
        ),
      ])[0]?.merged.plain.occasions?.();
    assert.deepEqual(
      [occasions('key', 'key'), occasions('key'), occasions('key', undefined)],
      [undefined, 3, 3],
    );
  });
});

describe('a step of an incident', () => {
  const steps = (...findings: DescribedFinding[]) =>
    buildIncidentStory(groupTopics(findings), quietContext()).steps;
  const stepCount = (...parts: (readonly (FactRow | number)[])[]) =>
    steps(...parts.map((rows) => describedFinding('burst', rows, { mergeKey: 'a' }))).length;
  const sentence = (text: string, more: Partial<Finding> = {}) => ({
    describe: () => ({ headline: '', sentence: text }),
    why: () => '',
    ...more,
  });

  it('groups the commands of one login, unless they are ten minutes apart', () => {
    const { next, third, late } = acts();
    assert.deepEqual([stepCount([next], [third]), stepCount([third], [late])], [1, 2]);
  });

  it('includes the commands of another login only if they overlap with it', () => {
    const { first, next, third, ofOtherLogin, late } = acts();
    assert.deepEqual(
      [stepCount([third], [ofOtherLogin]), stepCount([first, late], [next], [ofOtherLogin])],
      [2, 1],
    );
  });

  it('does not join findings without commands, even if they overlap', () => {
    assert.equal(stepCount([1, 3], [2]), 2);
  });

  it('has the sentence of the finding with the most commands, or else of the more serious one', () => {
    const { first, next } = acts();
    const stepSentences = (rows: readonly FactRow[], more?: Partial<Finding>) =>
      steps(
        describedFinding('burst', [first], sentence('Burst.')),
        describedFinding('flood', rows, sentence('Flood.', more)),
      ).map((step) => step.sentence);
    assert.deepEqual(
      [
        stepSentences([first]),
        stepSentences([first, next]),
        stepSentences([first], { question: 'differing' }),
      ],
      [['Burst.'], ['Flood.'], ['Flood.']],
    );
  });

  it('gives the sentence of a second finding as its reason only if that is a login after a long absence', () => {
    const logins = activity('bob', 'login', 'cluster');
    const back = describedFinding(
      'unusual-login',
      [1],
      sentence('Back.', { question: 'back', activity: logins }),
    );
    const why = (other: DescribedFinding) =>
      steps(describedFinding('burst', [1], sentence('Burst.')), other)[0]?.why;
    assert.deepEqual(
      [
        why(back),
        why(describedFinding('flood', [1], sentence('Other.', { activity: logins }))),
        why(describedFinding('flood', [1], sentence('Other.', { question: 'back' }))),
        steps(back)[0]?.why,
      ],
      ['Back.', undefined, undefined, undefined],
    );
  });

  it('is never shared by a finding about a state and one about an event at the same time', () => {
    assert.equal(
      steps(
        describedFinding('burst', [1]),
        describedFinding('few-officers', [{ ...row(1), event: undefined }]),
      ).length,
      2,
    );
  });

  it('is built from findings in time order, whatever their levels', () => {
    const { first, next, late } = acts();
    const parts = [
      describedFinding('burst', [late], { mergeKey: 'a' }),
      describedFinding('burst', [first], { mergeKey: 'a', level: 'low' }),
    ];
    assert.equal(steps(...parts).length, 2);
    const together = steps(
      describedFinding('burst', [next], sentence('Serious.', { mergeKey: 'a' })),
      describedFinding('burst', [first], sentence('Minor.', { mergeKey: 'a', level: 'low' })),
    );
    assert.deepEqual(
      together.map((step) => step.sentence),
      ['Serious.'],
    );
  });

  it('is kept for the most serious occasion of a topic if there are too many steps', () => {
    const minor = times(12, (index) =>
      describedFinding('burst', [index], { mergeKey: 'a', level: 'low' }),
    );
    assert.equal(
      steps(...minor, describedFinding('burst', [20], { mergeKey: 'a' })).at(-1)?.timeUsecs,
      atHour(20),
    );
  });

  it('comes between the steps of another finding if it happened between them', () => {
    const ownSteps = [1, 3].map((hours) => describedFinding('burst', [hours]).steps[0]!);
    const long = describedFinding('burst', [1, 3], wordingOf('ann', 'acted', { steps: ownSteps }));
    assert.deepEqual(
      steps(long, describedFinding('flood', [2])).map(({ timeUsecs }) => timeUsecs),
      [1, 2, 3].map(atHour),
    );
  });
});
