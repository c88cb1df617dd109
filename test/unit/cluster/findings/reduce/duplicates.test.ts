import assert from 'node:assert/strict';
import type { Act } from '../../../../../src/cluster/findings/activity/activity';
import { listReasons, type Finding } from '../../../../../src/cluster/findings/detect/finding';
import {
  dropDuplicates,
  dropRequested,
} from '../../../../../src/cluster/findings/reduce/duplicates';
import { atOnce } from '../../../../../src/log/collections/slices';
import { activity, atHour, finding, quietContext, summaries } from '../madeUpFindings';
import { ruleWithLevelSet } from '../madeUpContext';

const run = (...findings: Finding[]) => atOnce(dropDuplicates(findings, quietContext()));
const keptSummaries = (...findings: Finding[]) => summaries(run(...findings));
const exportActivity = () => ({ activity: activity('app', 'export', 'persistent keys') });

describe('a command that is in several findings', () => {
  it('stays both in a burst and in the routine-stopped finding that begins with it', () => {
    const silence = finding('routine-stopped', [1], { ...exportActivity(), question: 'stopped' });
    assert.deepEqual(keptSummaries(finding('burst', [1], exportActivity()), silence), [
      'high burst 1',
      'medium routine-stopped 1',
    ]);
  });

  it('is removed from the lower finding, which keeps its other commands unless it is a surge', () => {
    const rest = (...[id, question]: [Parameters<typeof finding>[0], Finding['question']]) =>
      keptSummaries(
        finding('burst', [1], exportActivity()),
        finding(id, [1, 20], { ...exportActivity(), question }),
      ).slice(1);
    assert.deepEqual(
      [rest('spree', 'more'), rest('unusual-command', 'new'), rest('surge', 'more')],
      [['medium spree 20'], ['medium unusual-command 20'], []],
    );
    assert.deepEqual(
      keptSummaries(finding('surge', [1, 20], { ...exportActivity(), question: 'more' })),
      ['medium surge 1,20'],
    );
  });

  it('records the dropped finding’s rule as an alias only if both findings begin with that command', () => {
    const aliases = (hours: number) =>
      run(
        finding('burst', [1, 2], exportActivity()),
        finding('spree', [hours], exportActivity()),
      )[0]!.aliases;
    assert.deepEqual([aliases(1), aliases(2)], [[{ rule: 'spree', timeUsecs: atHour(1) }], []]);
  });

  it('is not assigned to a finding whose level is higher only because it is ongoing', () => {
    const ongoing = {
      ...exportActivity(),
      level: 'high',
      isOngoing: true,
      lowered: ['few'],
    } as const;
    assert.deepEqual(
      keptSummaries(finding('flood', [1], ongoing), finding('spree', [1], exportActivity())),
      ['medium spree 1'],
    );
  });
});

describe('a finding of a fallback rule', () => {
  const onSessionKeys = (verb: 'import' | 'create' | 'login', more: Partial<Finding> = {}) => ({
    activity: activity('app', verb, 'session keys'),
    question: 'more' as const,
    ...more,
  });
  const flood = (more: Partial<Finding> = {}) =>
    finding('flood', [10, 11], onSessionKeys('create', more));
  const surge = (hours: number, more: Partial<Finding> = {}) =>
    finding('surge', [hours], onSessionKeys('import', more));

  it('is dropped if there is a specific finding within an hour on either side', () => {
    assert.deepEqual(
      [8.99, 9, 12, 12.01].map((hours) => run(surge(hours), flood()).length),
      [2, 1, 1, 2],
    );
    assert.deepEqual(keptSummaries(surge(9), flood()), ['medium flood 10,11']);
  });

  it('is kept if the specific finding has a lower level', () => {
    assert.deepEqual(keptSummaries(surge(10), flood({ level: 'low' })), [
      'medium surge 10',
      'low flood 10,11',
    ]);
  });

  it('is dropped for a specific finding about new work, but not for one about failures', () => {
    assert.deepEqual(
      (['new', 'failing'] as const).map((question) => run(surge(10), flood({ question })).length),
      [1, 2],
    );
  });

  it('reports a surge of key commands, and drops a surge of logins in the same hour', () => {
    assert.deepEqual(keptSummaries(finding('surge', [10], onSessionKeys('login')), surge(10.5)), [
      'medium surge 10.5',
    ]);
  });

  it('reports a surge of exports, and drops surges of shares and key changes in the same hour', () => {
    const on = (verb: Act['verb'], hours: number) =>
      surge(hours, { activity: activity('app', verb, 'persistent keys') });
    assert.deepEqual(keptSummaries(on('share', 10), on('modify', 10.2), on('export', 10.5)), [
      'medium surge 10.5',
    ]);
  });
});

describe('a finding that exists because the rules file sets its rule’s level', () => {
  const reasonsFor = (rule: Finding['rule']) =>
    dropRequested([
      finding('key-exported', [1], { rule, isByCondition: true, why: () => 'It matches.' }),
      finding('key-exported', [1], { rule, why: () => 'It is rare.' }),
      finding('key-exported', [2], { rule, why: () => 'It is new.' }),
    ]).flatMap((one) => listReasons(one));

  it('replaces the detector’s finding about the same event, keeps its reason, and leaves other findings alone', () =>
    assert.deepEqual(reasonsFor(ruleWithLevelSet('key-exported')), ['It is rare.', 'It is new.']));

  it('replaces nothing if the level is not set, or the rule has no detector', () => {
    for (const rule of [finding('key-exported', []).rule, ruleWithLevelSet('masked-copy-out')])
      assert.deepEqual(reasonsFor(rule), ['It matches.', 'It is rare.', 'It is new.']);
  });
});
