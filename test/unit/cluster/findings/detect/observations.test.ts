import assert from 'node:assert/strict';
import {
  groupOfOne,
  type Observation,
  type SourceCheck,
} from '../../../../../src/cluster/findings/detect/observations';
import { buildReview } from '../../../../../src/cluster/findings/incidents/reviews';
import {
  decideGate,
  narrowVerdict,
  type VerdictScope,
} from '../../../../../src/cluster/findings/verdict';
import { daySeconds, alarms, auditScenario } from '../scenarios/scenario';

const rule = 'log-changed';

function observation(subject: string, more: Partial<Observation> = {}): Observation {
  return { rule, subject, headline: 'It changed', sentence: `${subject} changed.`, ...more };
}

function scopeOf(observations: Observation[], more: Partial<SourceCheck> = {}): VerdictScope {
  return { observed: [{ rules: [rule], groups: () => observations.map(groupOfOne), ...more }] };
}

const quiet = (): undefined => undefined;

describe('findings from sources other than the audit log', () => {
  it('leave their rule out of the verdict if their source was not read', () => {
    const hasRule = (scope?: VerdictScope): boolean =>
      auditScenario(quiet, {}, scope).rules.rules.some(({ id }) => id === rule);
    assert.deepEqual([hasRule(), hasRule(scopeOf([]))], [false, true]);
  });

  it('are one incident for each subject, and fail the gate under any search', () => {
    const verdict = auditScenario(
      quiet,
      {},
      scopeOf([observation('a'), observation('b'), observation('a')]),
    );
    assert.deepEqual(
      verdict.incidents
        .filter(({ level }) => level === 'critical')
        .map(({ steps }) => steps.length),
      [2, 1],
    );
    assert.equal(
      decideGate(
        narrowVerdict(verdict, () => false),
        'critical',
      ),
      'fail',
    );
  });

  it('stay reviewed as the log grows, until the subject changes', () => {
    const [incident] = auditScenario(quiet, {}, scopeOf([observation('a')])).incidents;
    const rules = { reviews: [buildReview(incident!, 'Known')] };
    const gateADayLater = (subject: string): string =>
      decideGate(
        auditScenario(
          (cluster) => cluster.pass(daySeconds),
          rules,
          scopeOf([observation(subject)]),
        ),
        'critical',
      );
    assert.deepEqual([gateADayLater('a'), gateADayLater('b')], ['pass', 'fail']);
  });

  it('follow the levels and exceptions of the rules file', () => {
    const ruleAlarms = (rules: object): readonly string[] =>
      alarms(auditScenario(quiet, rules, scopeOf([observation('a'), observation('b')]))).filter(
        (one) => one.endsWith(rule),
      );
    const exception = { rule, where: { subject: 'a' }, reason: 'Known', until: '2100-01-01' };
    assert.deepEqual(ruleAlarms({ exceptions: [exception], levels: { [rule]: 'high' } }), [
      `high ${rule}`,
    ]);
    assert.deepEqual(ruleAlarms({ levels: { [rule]: 'off' } }), []);
  });

  it('keep the id of their group when exceptions leave only one of its members', () => {
    const members = [
      { subject: 'a', key: '7' },
      { subject: 'b', key: '8' },
    ];
    const describe = () => ({ headline: 'Changed', sentence: 'Changed.' });
    const groups = () => [{ rule: 'log-changed', sure: 'recorded', members, describe } as const];
    const observed = [{ rules: ['log-changed'], groups }];
    const exceptions = [
      { rule: 'log-changed', where: { subject: 'a' }, reason: 'Known', until: '2099-01-01' },
    ];
    const [open] = auditScenario(() => undefined, { exceptions }, { observed }).findings;
    assert.equal(open?.identity, '["log-changed",null,["28e4c710",{"subject":"b","key":"8"}]]');
  });

  it('belong to the period that includes their time, or to every period if they have none', () => {
    const to = auditScenario(quiet).facts.endUsecs;
    const scope = scopeOf([
      observation('early', { timeUsecs: 0 }),
      observation('late', { timeUsecs: to }),
      observation('always'),
    ]);
    const { findings } = auditScenario(quiet, {}, { ...scope, from: to - 1e9, to });
    assert.deepEqual(
      findings.filter((one) => one.rule.id === rule).map(({ sentence }) => sentence),
      ['always changed.'],
    );
  });

  it('make the gate “untested” if their input was unusable, but not if the log was insufficient', () => {
    const results = (['log', 'input'] as const).map((cause) =>
      decideGate(
        auditScenario(quiet, {}, scopeOf([], { notTested: [{ rule, reason: 'No.', cause }] })),
        'critical',
      ),
    );
    assert.deepEqual(results, ['pass', 'untested']);
  });
});
