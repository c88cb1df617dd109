import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { daySeconds, hourSeconds, daily, auditScenario, makeKeys, asUser } from './scenario';
import {
  activity,
  atHour,
  finding,
  hoursOf,
  quietContext,
  row,
  summaries,
} from '../madeUpFindings';
import { atOnce } from '../../../../../src/log/collections/slices';
import { projectRoot } from '../../../../host/projectPaths';
import type { Assumption } from '../../../../../src/cluster/findings/detect/assumptions/assumptions';
import {
  isOpen,
  laterRowsOf,
  listReasons,
  findingStartUsecs,
  type Finding,
} from '../../../../../src/cluster/findings/detect/finding';
import {
  dropDuplicates,
  dropRequested,
} from '../../../../../src/cluster/findings/reduce/duplicates';
import {
  applyExceptions,
  indexExceptions,
} from '../../../../../src/cluster/findings/reduce/exceptions';
import { foldFailedAssumptions } from '../../../../../src/cluster/findings/reduce/failedAssumptions';
import { cutToPeriod } from '../../../../../src/cluster/findings/reduce/period';
import {
  findBackgroundWork,
  findSameLoginWork,
} from '../../../../../src/cluster/findings/reduce/related';
import { foldRepeats } from '../../../../../src/cluster/findings/reduce/repeats';
import {
  bundledRules,
  type Exception,
  type Level,
} from '../../../../../src/cluster/findings/rules/rule';

const noExceptions = () => undefined;

describe('the passes over findings', () => {
  it('have no id of a built-in rule in their source', () => {
    const folder = path.join(projectRoot, 'src/cluster/findings/reduce');
    const source = readdirSync(folder).map((file) => readFileSync(path.join(folder, file), 'utf8'));
    assert.equal(source.length, 7);
    assert.deepEqual(
      bundledRules.filter(({ id }) => source.join().includes(`'${id}'`)),
      [],
    );
  });
});

describe('the pass for duplicates', () => {
  const run = (...findings: Finding[]) => atOnce(dropDuplicates(findings, quietContext()));
  const exports = () => ({ activity: activity('app', 'export', 'persistent keys') });

  it('keeps a command in the most serious finding, and removes it from the others', () => {
    const kept = run(finding('spree', [1, 2, 3], exports()), finding('burst', [1, 2], exports()));
    assert.deepEqual(summaries(kept), ['high burst 1,2', 'medium spree 3']);
    assert.deepEqual(
      kept.map(({ aliases }) => aliases?.map(({ rule }) => rule)),
      [['spree'], []],
    );
  });

  it('keeps the first of two findings with the same level and commands', () => {
    const kept = run(finding('burst', [1], exports()), finding('key-exported', [1], exports()));
    assert.deepEqual(summaries(kept), ['high burst 1']);
  });

  it('drops a surge whose peak is in another finding', () => {
    const surge = finding('surge', [1, 20], { ...exports(), question: 'more' });
    assert.deepEqual(summaries(run(surge, finding('key-exported', [1], exports()))), [
      'high key-exported 1',
    ]);
  });

  it('keeps two findings about the same login', () => {
    const logins = { activity: activity('app', 'login', 'cluster') };
    const late = finding('unusual-login', [1], { ...logins, question: 'off-hours' });
    assert.equal(run(late, finding('flood', [1, 1.1], { ...logins, question: 'more' })).length, 2);
  });

  it('reports a stopped application once, by its logins, unless the silences are hours apart', () => {
    const stoppedFinding = (user: string, verb: 'login' | 'import', hours: number) =>
      finding('routine-stopped', [hours], {
        activity: activity(user, verb, 'cluster'),
        question: 'stopped',
      });
    const kept = run(
      stoppedFinding('app', 'import', 1),
      stoppedFinding('app', 'login', 1.5),
      stoppedFinding('app', 'import', 9),
      stoppedFinding('other', 'import', 1.2),
    );
    assert.deepEqual(
      kept.flatMap(({ rows }) => hoursOf(rows)),
      [1.5, 9, 1.2],
    );
  });

  it('keeps a finding that the rules file requests, and gives it the reason of the detector’s duplicate', () => {
    const rule = { ...finding('key-exported', []).rule, isLevelSet: true };
    const kept = dropRequested([
      finding('key-exported', [1, 2], { rule, isByCondition: true }),
      finding('key-exported', [2, 3], { rule, ...exports(), why: () => 'It is rare.' }),
    ]);
    assert.deepEqual(summaries(kept), ['high key-exported 1,2', 'high key-exported 3']);
    assert.deepEqual(listReasons(kept[0]!), ['It is rare.']);
  });
});

describe('the pass for repeats', () => {
  const onDays = (days: readonly number[], more: (day: number) => Partial<Finding> = () => ({})) =>
    days.map((day) => finding('refused-logins', [24 * day], { repeatKey: 'app', ...more(day) }));
  const run = (findings: readonly Finding[]) => foldRepeats(findings, noExceptions, quietContext());
  const levels = (findings: readonly Finding[]) => run(findings).map(({ level }) => level);

  it('lowers the repeats of a finding that occurs on three days that span a week', () => {
    const [first, ...repeats] = run(onDays([7, 0, 3]));
    assert.deepEqual(summaries([first!, ...repeats]), [
      'medium refused-logins 0',
      'low refused-logins 72',
      'low refused-logins 168',
    ]);
    assert.equal(first!.occasions?.(), 3);
    assert.deepEqual(hoursOf(laterRowsOf(first!)), [72, 168]);
    assert.match(listReasons(first!).join(), /This has happened on 3 days\.$/);
  });

  it('lowers nothing on fewer days, within less than a week, or for different subjects', () => {
    for (const findings of [
      onDays([0, 9]),
      onDays([0, 3, 6]),
      onDays([0, 3, 7], (day) => ({ repeatKey: day })),
    ])
      assert.ok(levels(findings).every((level) => level === 'medium'));
  });

  it('lowers a circumstantial finding that occurs more than three times, even within a week', () => {
    const circumstance = () => ({ isCircumstantial: true });
    assert.deepEqual(levels(onDays([0, 1, 2], circumstance)), ['medium', 'medium', 'medium']);
    assert.deepEqual(levels(onDays([0, 1, 2, 3], circumstance)), ['medium', 'low', 'low', 'low']);
  });

  it('keeps the level of a repeat that is three times larger, or is ongoing', () => {
    const size = (last: number) => onDays([0, 3, 7], (day) => ({ size: day === 7 ? last : 10 }));
    assert.deepEqual(levels(size(29)), ['medium', 'low', 'low']);
    assert.deepEqual(levels(size(30)), ['medium', 'medium', 'low']);
    assert.deepEqual(levels(onDays([0, 3, 7], (day) => ({ isOngoing: day === 7 }))), [
      'medium',
      'medium',
      'low',
    ]);
  });

  it('compares a repeat with the largest earlier occasion, not the latest', () => {
    const findings = onDays([0, 3, 7], (day) => ({ size: day === 3 ? 1 : 10 }));
    assert.deepEqual(levels(findings), ['medium', 'low', 'low']);
  });

  it('merges more than three repeats into one finding that joins no incident', () => {
    const [, merged, ...others] = run(onDays([0, 2, 4, 6, 8]));
    assert.deepEqual([others, merged!.joins], [[], 'none']);
    assert.equal(
      merged!.describe(merged!.rows).sentence,
      'refused-logins at 48. It is the first of 4 repeats.',
    );
  });

  it('keeps the level of the first occasion that no exception covers', () => {
    const exception = { rule: 'refused-logins', where: {}, reason: 'Known', until: atHour(1) };
    const folded = foldRepeats(
      onDays([0, 1, 4, 8]),
      (_, { timeUsecs }) => (timeUsecs < atHour(1) ? exception : undefined),
      quietContext(),
    );
    assert.deepEqual(
      folded.map(({ level }) => level),
      ['medium', 'medium', 'low', 'low'],
    );
  });
});

describe('the pass for related work', () => {
  /** A daily password reset for ten days. Then two keys are deleted in one login, and a third in the next. */
  const contextOf = () =>
    auditScenario((cluster) => {
      const [one, two, three] = makeKeys(cluster, 3);
      daily(cluster, 10, () =>
        asUser(cluster, 'security_officer', (client) => client.changePassword('archive_app')),
      );
      cluster.pass(hourSeconds - daySeconds);
      asUser(cluster, 'payments_app', (client) =>
        [one, two].forEach((key) => client.deleteKey(key!)),
      );
      asUser(cluster, 'payments_app', (client) => client.deleteKey(three!));
    }).context;
  const addedWork = (level: Level) => {
    const context = contextOf();
    const deletions = context.activities.find(({ verb }) => verb === 'delete')!;
    const first = finding('key-deleted', [deletions.rowAt(0)], { activity: deletions, level });
    const related = [
      ...findSameLoginWork([first], context),
      ...atOnce(findBackgroundWork([first], context)),
    ];
    assert.ok(related.every(({ isContext }) => isContext));
    return related.map(
      ({ level: findingLevel, rule, rows }) => `${findingLevel} ${rule.id} ${rows.length}`,
    );
  };

  it('adds the other commands of the same login, and the changes to users within a day', () => {
    assert.deepEqual(addedWork('medium'), [
      'low key-deleted 1',
      'low user-changed 1',
      'low user-changed 1',
    ]);
  });

  it('adds nothing to a low finding', () => assert.deepEqual(addedWork('low'), []));

  it('adds what a user deletes after a reset, but not after changing its own password', () => {
    const countAddedAfter = (sender: string): number => {
      const { context } = auditScenario((cluster) => {
        asUser(cluster, sender, (client) => client.changePassword('payments_app'));
        asUser(cluster, 'payments_app', (client) => client.deleteKey(7));
      });
      const changes = context.activities.findLast(({ verb }) => verb === 'resetPassword')!;
      const change = finding('user-changed', changes.rows(), {
        activity: changes,
        level: 'medium',
      });
      return findSameLoginWork([change], context).length;
    };
    assert.deepEqual(['security_officer', 'payments_app'].map(countAddedAfter), [1, 0]);
  });
});

describe('the pass for exceptions', () => {
  const known = {
    rule: 'key-exported',
    where: { by: 'escrow' },
    reason: 'Known',
    until: atHour(48),
  };
  const run = (one: Finding, exceptions: readonly Exception[] = [known]) => {
    const context = quietContext();
    const exceptionOf = indexExceptions({ rules: bundledRules, exceptions }, context.facts, []);
    return atOnce(applyExceptions([one], exceptionOf, context));
  };
  const by = (user: string, hours: number) => row(hours, { users: [user] });

  it('splits a finding by user, and by the start and end of the exception', () => {
    const rows = [by('escrow', 1), by('escrow', 2), by('mallory', 3), by('escrow', 48)];
    const parts = run(finding('key-exported', rows), [{ ...known, since: atHour(2) }]);
    assert.deepEqual(
      parts.map((one) => [hoursOf(one.rows), isOpen(one)]),
      [
        [[1, 3, 48], true],
        [[2], false],
      ],
    );
  });

  it('applies an exception to another rule only if the finding names that rule', () => {
    const burst = (more = {}) => run(finding('burst', [by('escrow', 1)], more))[0]!.exception;
    assert.deepEqual([burst(), burst({ alsoExcusedBy: 'key-exported' })], [undefined, known]);
  });

  it('names the first of two exceptions that cover a row', () => {
    const all = { ...known, where: {}, reason: 'All' };
    assert.equal(run(finding('key-exported', [by('escrow', 1)]), [all, known])[0]!.exception, all);
  });

  it('reports a recurring export from its first occasion that no exception covers', () => {
    const laterRows = () => [25, 49, 73].map((hours) => by('escrow', hours));
    const [, rest] = run(finding('key-exported', [by('escrow', 1)], { laterRows }));
    assert.deepEqual(
      [hoursOf(rest!.rows), hoursOf(laterRowsOf(rest!)), rest!.occasions?.(), isOpen(rest!)],
      [[49], [73], 2, true],
    );
  });

  it('adds no later occasion if the first is still partly open, or if exceptions cover every occasion', () => {
    const parts = (first: string, later: number) =>
      summaries(
        run(
          finding('key-exported', [by('escrow', 1), by(first, 2)], {
            laterRows: () => [by('escrow', later)],
          }),
        ),
      );
    assert.deepEqual(parts('mallory', 49), ['high key-exported 1', 'high key-exported 2']);
    assert.deepEqual(parts('escrow', 25), ['high key-exported 1,2']);
  });

  it('says of a later occasion that an exception covers only the start, and drops the aliases of the first', () => {
    const more = {
      laterRows: () => [by('escrow', 49)],
      aliases: [{ rule: 'burst', timeUsecs: atHour(1) }],
    };
    const [, rest] = run(finding('key-exported', [by('escrow', 1)], more));
    assert.deepEqual(
      [listReasons(rest!), rest!.aliases],
      [['An exception covers how this routine began, but not this.'], undefined],
    );
  });

  it('excuses a row only if it meets every condition, wildcards included', () => {
    const isExcused = (where: Exception['where']) =>
      !isOpen(run(finding('key-exported', [by('escrow', 1)]), [{ ...known, where }])[0]!);
    assert.deepEqual(
      [
        { by: 'esc*' },
        { by: 'pay*' },
        { by: ['other', 'ESCROW'] },
        { by: 'escrow', hsm: 'hsm-*' },
      ].map(isExcused),
      [true, false, true, false],
    );
  });

  it('lowers an ongoing finding whose last row is excused', () => {
    const ongoing = { isOngoing: true, level: 'high', lowered: ['harmless'] } as const;
    const [open] = run(finding('key-exported', [by('mallory', 1), by('escrow', 2)], ongoing));
    assert.deepEqual([open!.level, open!.isOngoing], ['medium', false]);
  });
});

describe('the pass for failed assumptions', () => {
  const run = (result: Assumption['result'], ...findings: Finding[]) => {
    const context = quietContext();
    const assumption = {
      ...auditScenario(() => undefined).assumptions.find(({ id }) => id === 'logged-copies')!,
      result,
    };
    return foldFailedAssumptions(
      findings,
      [assumption],
      context.rule('assumption-fails'),
      noExceptions,
      context,
    ).map(({ level, rule }) => `${level} ${rule.id}`);
  };
  const findings = () => [
    finding('key-inserted', [1]),
    finding('masked-copy-out', [2]),
    finding('key-deleted', [3]),
  ];

  it('replaces the findings that it explains with one at their highest level', () => {
    assert.deepEqual(run('fails', ...findings()), ['medium key-deleted', 'high assumption-fails']);
  });

  it('reports the failure even if it explains nothing', () =>
    assert.deepEqual(run('fails'), ['medium assumption-fails']));

  it('changes nothing if the assumption holds', () =>
    assert.equal(run('holds', ...findings()).length, 3));
});

describe('the pass for the period', () => {
  const run = (...findings: Finding[]) => cutToPeriod(findings, atHour(10));

  it('drops findings that ended before the period, and trims those that reach into it', () => {
    const whole = finding('burst', [9, 10, 11], { beganUsecs: atHour(8) });
    const cut = run(finding('spree', [1, 9.9]), whole, finding('flood', [12]));
    assert.deepEqual(summaries(cut), ['high burst 10,11', 'medium flood 12']);
    assert.deepEqual([cut[0]!.whole, findingStartUsecs(cut[0]!)], [whole, atHour(10)]);
  });

  it('keeps a silence that began before the period and lasts into it', () => {
    const until = (hours: number) =>
      summaries(
        run(finding('hsm-silent', [{ ...row(5), lastUsecs: atHour(hours) }], { level: 'medium' })),
      );
    assert.deepEqual([until(9.9), until(10)], [[], ['medium hsm-silent 5']]);
  });

  it('keeps related work only if it is in an incident', () => {
    const relatedFinding = (hours: number, incident?: string) =>
      finding('user-changed', [hours], { isContext: true, incident });
    assert.deepEqual(summaries(run(relatedFinding(11), relatedFinding(12, 'id'))), [
      'low user-changed 12',
    ]);
  });

  it('reports the occasions within the period of a routine that began before it, unless it was reviewed', () => {
    const routine = finding('key-exported', [1], {
      incident: 'id',
      laterRows: () => [row(5), row(15)],
    });
    assert.deepEqual(summaries(run(routine)), ['high key-exported 15']);
    assert.deepEqual(run({ ...routine, review: { incident: 'id', reason: 'Planned' } }), []);
  });

  it('reports the repeats that reach into the period only once', () => {
    const repeats = finding('flood', [5, 15, 25], { level: 'low', repeatOf: 'habit' });
    assert.deepEqual(summaries(run(finding('flood', [1], { repeatKey: 'habit' }), repeats)), [
      'medium flood 15,25',
    ]);
  });

  it('gives the first repeat in the period the level and the incident id of the original finding', () => {
    const repeat = (hours: number) =>
      finding('flood', [hours], { level: 'low', repeatOf: 'habit' });
    const cut = run(
      finding('flood', [1], { incident: 'id', repeatKey: 'habit' }),
      repeat(5),
      repeat(15),
      repeat(25),
    );
    assert.deepEqual(summaries(cut), ['medium flood 15', 'low flood 25']);
    assert.deepEqual(
      cut.map(({ incident }) => incident),
      ['id', undefined],
    );
  });
});
