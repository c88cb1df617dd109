import assert from 'node:assert/strict';
import type { FactRow } from '../../../../../src/cluster/findings/activity/tables/factRow';
import type { DescribedFinding } from '../../../../../src/cluster/findings/wording/describedFinding';
import { Incident } from '../../../../../src/cluster/findings/wording/incident';
import {
  formatNews,
  formatReview,
  buildIncidentFooter,
} from '../../../../../src/cluster/findings/wording/incidentFooter';
import {
  listExceptable,
  formatSilenced,
  proposeException,
} from '../../../../../src/cluster/findings/wording/proposedExceptions';
import { toEventRef } from '../../../../../src/cluster/record/recordLog';
import { activity, atHour, finding, quietContext, row } from '../madeUpFindings';
import { times } from '../scenarios/scenario';
import { acts, wordingOf } from '../madeUpActs';
import { describedFinding, verdictOfFindings } from '../madeUpStages';

function incidentOf(...findings: DescribedFinding[]): Incident {
  return new Incident(
    verdictOfFindings([finding('burst', [0])]).incidents[0]!.record,
    findings,
    quietContext(),
  );
}

describe('an incident', () => {
  const [minor, late, early] = [
    describedFinding('key-created', [row(0, { users: ['ann'], keys: ['7'], hsms: ['a'] })]),
    describedFinding('burst', [row(2, { users: ['bob', 'ann'], keys: ['8'], hsms: ['b'] })], {
      why: () => 'Late.',
    }),
    describedFinding('burst', [1], { why: () => ['Early.', 'Many.'] }),
  ];

  it('lists its findings by level and then by time, and is explained by the first', () => {
    const { findings, lead, why } = incidentOf(minor, late, early);
    assert.deepEqual(
      [findings.map(({ timeUsecs }) => timeUsecs), lead?.timeUsecs, why],
      [[atHour(1), atHour(2), atHour(0)], atHour(1), 'Early. Many.'],
    );
  });

  it('has the users, keys, HSMs and events of all its findings, each once', () => {
    const { users, keys, hsms, events } = incidentOf(minor, late, early);
    assert.deepEqual(
      [users, keys, hsms, events],
      [
        ['bob', 'ann'],
        ['8', '7'],
        ['b', 'a'],
        [0, 3600, 7200],
      ],
    );
  });

  const change = () => describedFinding('key-exported', [acts().first]);
  const failure = describedFinding('failed-commands', [1], {
    activity: activity('bob', 'fail', 'cluster'),
  });
  const mayBeInnocent = (...findings: DescribedFinding[]) =>
    incidentOf(...findings).innocent !== '';

  it('has no innocent explanation if a change was followed by failures', () => {
    assert.deepEqual(
      [mayBeInnocent(change(), minor), mayBeInnocent(change(), failure)],
      [true, false],
    );
  });

  it('keeps its innocent explanation if the failures followed no change', () => {
    const failing = describedFinding('key-exported', [acts().first], { question: 'failing' });
    assert.deepEqual(
      [mayBeInnocent(early, failure), mayBeInnocent(failing, failure)],
      [true, true],
    );
  });

  it('has no innocent explanation if a change caused refused logins', () => {
    const logins = { activity: activity('bob', 'login', 'cluster') };
    const others = [
      { ...logins, causedBy: toEventRef(0, 1) },
      logins,
      { causedBy: toEventRef(0, 1) },
    ];
    assert.deepEqual(
      others.map((more) => mayBeInnocent(change(), describedFinding('refused-logins', [1], more))),
      [false, true, true],
    );
  });

  it('has no innocent explanation if a serious finding is an outage', () => {
    const outage = (level: 'medium' | 'low') =>
      describedFinding('flood', [3], {
        level,
        ...wordingOf('ann', 'failed', { guidance: { isOutage: true } }),
      });
    assert.deepEqual(
      [mayBeInnocent(early, outage('medium')), mayBeInnocent(early, outage('low'))],
      [false, true],
    );
  });

  it('warns of missing events if one of its first twenty findings has a gap', () => {
    const gaps = [{}] as unknown as NonNullable<FactRow['gaps']>;
    const warns = (before: number) =>
      buildIncidentFooter(
        incidentOf(
          ...times(before, (index) => describedFinding('burst', [index])),
          describedFinding('burst', [{ ...row(99), gaps }]),
        ),
      ).remarks.includes('Missing events could change it.');
    assert.deepEqual([19, 20].map(warns), [true, false]);
  });

  it('shows a review with its author or date if it has them, and what is new as one sentence', () => {
    const signatures = [{}, { by: 'Security' }, { date: '2026-04-02' }];
    assert.deepEqual(
      signatures.map((more) => formatReview({ incident: 'a', reason: 'Drill', ...more })),
      ['Drill', 'Drill (Security)', 'Drill (2026-04-02)'],
    );
    assert.equal(formatNews(['key 7', 'user eve']), 'key 7; user eve.');
  });
});

describe('the exceptions that an incident offers', () => {
  const byAnn = [row(1, { users: ['ann'] })];

  it('cover the findings that have a subject, provided that one of them is serious', () => {
    const offeredRules = (...findings: DescribedFinding[]) =>
      listExceptable(incidentOf(...findings)).map(({ rule }) => rule.id);
    const [nameless, minor] = [
      describedFinding('flood', [1]),
      describedFinding('key-created', byAnn),
    ];
    assert.deepEqual(
      [
        offeredRules(describedFinding('burst', byAnn), nameless, minor),
        offeredRules(nameless, minor),
      ],
      [['burst', 'key-created'], []],
    );
  });

  it('do not include one for missing events', () => {
    assert.deepEqual(listExceptable(incidentOf(describedFinding('events-missing', byAnn))), []);
  });

  it('say whom and what they would silence', () => {
    const rowWith = (values: Record<string, string>): FactRow => ({
      ...row(1),
      value: (column) => values[column],
    });
    const { title } = finding('burst', [0]).rule;
    assert.deepEqual(
      [
        describedFinding(
          'burst',
          ['7', '8'].map((key) => rowWith({ by: 'ann', key })),
        ),
        describedFinding('burst', [rowWith({ user: 'a b' })]),
        describedFinding('burst', [rowWith({ by: 'ann', hsm: 'hsm-a' })], { joins: 'hsm' }),
      ].map((one) => formatSilenced(proposeException(one))),
      ['commands by ann on key 7, 8', 'user "a b"', 'hsm-a'].map(
        (whom) => `“${title}” for ${whom}`,
      ),
    );
  });
});

describe('a described finding', () => {
  it('is distinguished from another group of the same rule by its subject', () => {
    const identity = (subject: string) =>
      describedFinding('key-gone', [1], { anchor: { subject, isDated: false, isGroup: true } })
        .identity;
    assert.notEqual(identity('a'), identity('b'));
  });

  it('has a time in its identity only if its subject is dated', () => {
    const isSame = (isDated: boolean) =>
      new Set(
        [1, 2].map(
          (hours) =>
            describedFinding('key-gone', [hours], { anchor: { subject: 'a', isDated } }).identity,
        ),
      ).size === 1;
    assert.deepEqual([true, false].map(isSame), [false, true]);
  });

  it('can also be identified by the findings that it replaced as duplicates', () => {
    assert.deepEqual(
      describedFinding('burst', [2], { aliases: [{ rule: 'flood', timeUsecs: atHour(1) }] })
        .otherIdentities,
      [describedFinding('flood', [1]).identity],
    );
  });

  it('is shown at its first event, or else at its last evidence, or else at the start of the log', () => {
    const state = (rows: readonly number[]) => [
      { ...row(1), event: undefined, events: rows.map((one) => toEventRef(0, one)) },
    ];
    assert.deepEqual(
      [[1, 2], state([5, 6]), state([])].map((rows) => describedFinding('burst', rows).event),
      [3600, 6, 0],
    );
  });

  it('prefers its own advice and innocent explanation to those of its rule', () => {
    const { advice, innocent } = describedFinding(
      'burst',
      [1],
      wordingOf('ann', 'acted', { guidance: { advice: 'Wait.', innocent: 'A drill.' } }),
    );
    assert.deepEqual([advice, innocent], ['Wait.', 'A drill.']);
  });

  it('cites the events that its wording specifies', () => {
    const events = [toEventRef(0, 5)];
    assert.deepEqual(
      describedFinding('burst', [1], wordingOf('ann', 'acted', { events })).events,
      [5],
    );
  });
});
