import assert from 'node:assert/strict';
import { idFromTime } from '../../../../../src/cluster/findings/incidents/incidentIds';
import type { DescribedFinding } from '../../../../../src/cluster/findings/wording/describedFinding';
import { buildIncidentFooter } from '../../../../../src/cluster/findings/wording/incidentFooter';
import { buildIncidentStory } from '../../../../../src/cluster/findings/wording/story';
import { groupTopics } from '../../../../../src/cluster/findings/wording/topics';
import { activity, atHour, finding, quietContext, row } from '../madeUpFindings';
import { auditScenario, times, asUser } from '../scenarios/scenario';
import { describedFinding, verdictOfFindings } from '../madeUpStages';

function story(...findings: DescribedFinding[]): ReturnType<typeof buildIncidentStory> {
  return buildIncidentStory(groupTopics(findings), quietContext());
}

function sentences(...findings: DescribedFinding[]): readonly string[] {
  return story(...findings).steps.map(({ sentence }) => sentence);
}

describe('the story of an incident', () => {
  it('has at most twelve steps, and counts the findings that it leaves out', () => {
    const sizes = [12, 13].map((count) => {
      const { steps, moreFindings } = story(
        ...times(count, (index) => describedFinding('burst', [index])),
      );
      return [steps.length, moreFindings];
    });
    assert.deepEqual(sizes, [
      [12, 0],
      [12, 1],
    ]);
  });

  it('counts every finding of a step that it leaves out', () => {
    const { history } = auditScenario((cluster) =>
      asUser(cluster, 'payments_app', (client) => [7, 8].forEach((key) => client.deleteKey(key))),
    );
    const acts = history.activities.find(({ verb }) => verb === 'delete')!.rows();
    const oneStep = acts.map((act) =>
      describedFinding('burst', [act], { mergeKey: 'a', level: 'low' }),
    );
    const others = times(12, (index) => describedFinding('burst', [index]));
    assert.equal(story(...oneStep).steps.length, 1);
    assert.equal(story(...others, ...oneStep).moreFindings, 2);
  });

  it('gives every topic one step before any topic gets a second', () => {
    const many = times(13, (index) => describedFinding('burst', [index], { mergeKey: 'a' }));
    assert.equal(
      sentences(...many, describedFinding('key-created', [20])).at(-1),
      'key-created at 20.',
    );
  });

  it('gives a reason once, at the earliest step that has it', () => {
    const { steps } = story(
      describedFinding('burst', [2], { why: () => ['Rare.', 'Large.'] }),
      describedFinding('flood', [1], { why: () => 'Rare.' }),
    );
    assert.deepEqual(
      steps.map(({ why }) => why),
      ['Rare.', 'Large.'],
    );
  });

  it('gives a reason for a low finding only if that finding is circumstantial', () => {
    const whyOf = (isCircumstantial: boolean) =>
      story(describedFinding('key-created', [1], { why: () => 'Rare.', isCircumstantial })).steps[0]
        ?.why;
    assert.deepEqual([whyOf(true), whyOf(false)], ['Rare.', undefined]);
  });

  it('makes one step of two findings at the same event, with both reasons', () => {
    const { steps } = story(
      describedFinding('burst', [1], { why: () => 'Large.' }),
      describedFinding('flood', [1], { why: () => 'Fast.' }),
    );
    assert.deepEqual(
      steps.map(({ sentence, why }) => [sentence, why]),
      [['burst at 1.', 'Large. Fast.']],
    );
  });

  it('still mentions a silence if the login that ends it shares a step with another finding', () => {
    const back = describedFinding('unusual-login', [1], {
      question: 'back',
      activity: activity('alice', 'login', 'cluster'),
      why: () => 'Retired.',
    });
    const { steps } = story(describedFinding('burst', [1], { why: () => 'Large.' }), back);
    assert.equal(steps[0]?.why, 'Large. unusual-login at 1. Retired.');
  });

  it('gives a finding that has a duration a step of its own', () => {
    assert.equal(
      sentences(
        describedFinding('burst', [1]),
        describedFinding('hsm-silent', [{ ...row(1), lastUsecs: atHour(2) }]),
      ).length,
      2,
    );
  });

  it('splits the commands of one login at a pause of ten minutes', () => {
    const stepsAfter = (seconds: number): number => {
      const { history, context } = auditScenario((cluster) =>
        asUser(cluster, 'payments_app', (client) => {
          client.deleteKey(7);
          cluster.pass(seconds);
          client.deleteKey(8);
        }),
      );
      const acts = history.activities.find(({ verb }) => verb === 'delete')!.rows();
      const parts = acts.map((act) => describedFinding('key-deleted', [act], { mergeKey: 'a' }));
      return buildIncidentStory(groupTopics(parts), context).steps.length;
    };
    assert.deepEqual([stepsAfter(540), stepsAfter(601)], [1, 2]);
  });
});

describe('the text below the steps', () => {
  const alice = { users: ['alice'] };

  it('says how many findings have no step', () => {
    const remarks = [12, 13, 14].map(
      (count) =>
        buildIncidentFooter(
          verdictOfFindings(times(count, (index) => finding('burst', [row(index, alice)])))
            .incidents[0]!,
        ).remarks,
    );
    assert.deepEqual(remarks, [[], ['It has 1 more finding.'], ['It has 2 more findings.']]);
  });

  it('has advice while the incident is open, and lists what is new since an outdated review', () => {
    const findings = [1, 2].map((hours) => finding('burst', [row(hours, alice)]));
    const labels = (...counts: number[]) => {
      const reviews = counts.map((count) => ({
        incident: idFromTime(atHour(1)),
        reason: 'Drill',
        findings: count,
      }));
      return buildIncidentFooter(
        verdictOfFindings(findings, reviews).incidents[0]!,
      ).explanations.map(({ label }) => label);
    };
    assert.deepEqual(labels(), ['What to do', 'Could be innocent']);
    assert.deepEqual(labels(2), ['Reviewed', 'Could be innocent']);
    assert.deepEqual(labels(1), [
      'New since review',
      'What to do',
      'Could be innocent',
      'Earlier review',
    ]);
  });
});
