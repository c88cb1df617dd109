import assert from 'node:assert/strict';
import { groupOfOne } from '../../../../../src/cluster/findings/detect/observations';
import { toExploredLog } from '../../../../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import {
  buildFindingsBadge,
  FindingsModel,
} from '../../../../../src/answers/explorerModel/findings/findingsModel';
import type { FindingsViewModel } from '../../../../../src/answers/explorerModel/findings/findingsViewModel';
import { toPlainText } from '../../../../../src/answers/explorerModel/viewModel';
import { LogSet } from '../../../../../src/answers/logSet/logSet';
import type { NamedLog } from '../../../../../src/answers/input/namedLog';
import { auditLogs, type AuditOptions } from '../../../../../src/answers/questions/audit';
import { generateReportBytes } from '../../../../../src/answers/questions/report';
import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import { withReview } from '../../../../../src/cluster/findings/incidents/reviews';
import { withException } from '../../../../../src/cluster/findings/rules/editRules';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { buildIncidentFooter } from '../../../../../src/cluster/findings/wording/incidentFooter';
import { locateIncidents } from '../../../../../src/answers/explorerModel/overview/locatedIncidents';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { auditLog, certificateText } from '../../../../extension/auditTexts';
import { smallCluster } from '../../../../fixtures/cluster/clusterStory';
import { emptyExplorer, exploredCluster } from '../../../../fixtures/exploredCluster';
import { generateSampleStreams } from '../../../../../generators/sample/story';
import { shownFindings } from '../../../../fixtures/shownFindings';

const lengths = { incidents: 1000, changes: 1000, excepted: 1000 };
const notesOf = ({ notes }: FindingsViewModel) =>
  notes.map(({ content, action }) => `${toPlainText(content)} [${action?.label ?? ''}]`).join('\n');
const badgeOf = (model: ExplorerModel) => buildFindingsBadge(model.facts, model.selection);

describe('the Findings view', () => {
  let logs: readonly NamedLog[];
  const audit = (options?: AuditOptions) =>
    atOnce(auditLogs(new LogSet(logs), readRules('{}'), options));

  function explore(rules = '{}', now = Date.UTC(2026, 3, 18), namedLogs = logs): ExplorerModel {
    const model = new ExplorerModel({ nowMs: () => now, locale: 'en-GB' });
    atOnce(model.setLogs(namedLogs.map(toExploredLog)));
    atOnce(model.replay());
    atOnce(model.checkRules(readRules(rules)));
    return model;
  }

  before(() => {
    logs = generateSampleStreams(1).map(({ name, events }) => ({
      name,
      log: AuditLog.of(events.map(({ message }) => `${message}\n\n`).join('')),
    }));
  });

  it('shows the audit’s verdict, in the same order and wording @slow', () => {
    const { incidents, changes, routine, notTested } = audit();
    const shown = shownFindings(explore(), { lengths }).verdict!;
    assert.ok([incidents, changes, routine, notTested].every(({ length }) => length > 0));
    assert.deepEqual(
      shown.incidents.items.map(({ id, level, headline, steps, explanations }) => [
        [id, level, headline],
        steps.map(({ content, why }) => [toPlainText(content), toPlainText(why)]),
        explanations.map(({ label, content }) => ({ label, text: toPlainText(content) })),
      ]),
      incidents.map((one) => [
        [one.id, one.level, one.headline],
        one.steps.map(({ sentence, why = '' }) => [sentence, why]),
        buildIncidentFooter(one).explanations,
      ]),
    );
    assert.deepEqual(
      shown.changes.items.map(({ content }) => toPlainText(content)),
      changes.map(({ sentence }) => sentence),
    );
    assert.deepEqual(
      shown.routine.items.map(({ who, what, howOften, perDay }) => [
        `${toPlainText(who)} ${what} ${howOften}`.toLowerCase(),
        perDay.reduce((sum, count) => sum + count),
        perDay.length,
      ]),
      routine.map(({ who, what, howOften, count }) => [
        `${who} ${what} ${howOften}`.toLowerCase(),
        count,
        47,
      ]),
    );
    assert.deepEqual(
      shown.notTested.items.flatMap(({ titles, reason }) => titles.map((title) => [title, reason])),
      notTested.map(({ rule, reason }) => [rule.title, reason]),
    );
  });

  it('labels Show events with the number of matches, and keeps all incidents listed after a click @slow', () => {
    const model = explore(withReview('{}', audit().incidents[1]!, 'Planned'));
    const { incidents, reviewed } = shownFindings(model).verdict!;
    const badge = badgeOf(model);
    assert.equal(reviewed.items.length, 1);
    for (const { id, events, headline } of [...incidents.items, ...reviewed.items]) {
      const { coverage, findings } = atOnce(model.search(events!.search));
      assert.match(events!.label, new RegExp(`^Show ${coverage.shown} events?$`), headline);
      assert.deepEqual(
        findings.map(({ content }) => toPlainText(content)),
        [headline],
      );
      const { verdict, chosen, notes } = shownFindings(model);
      assert.deepEqual([verdict?.incidents, chosen, notes], [incidents, id, []]);
      assert.deepEqual(badgeOf(model), badge);
    }
  });

  it("dates today's incidents as Today, and counts the similar changes that a row groups @slow", () => {
    const { incidents, changes } = shownFindings(
      explore('{}', Date.UTC(2026, 3, 16, 23, 59)),
    ).verdict!;
    assert.ok(incidents.items.some(({ when }) => when === 'Today 23:41 – 23:44'));
    const more = changes.items.map(({ content }) =>
      /\((\d+) more like it\)$/.exec(toPlainText(content)),
    );
    assert.equal(
      more.reduce((sum, found) => sum + 1 + Number(found?.[1] ?? 0), 0),
      audit().changes.length,
    );
  });

  it('filters like audit --where, but shows each matching incident in full @slow', () => {
    const model = explore();
    const view = new FindingsModel();
    const whole = audit();
    for (const search of ['key:262155', 'by:backup_officer', 'is:failed', 'user:signing_app']) {
      atOnce(model.search(search));
      const shown = shownFindings(model, { lengths }, view).verdict!;
      const { findings, routine } = audit({ where: model.parse(search) });
      const kept = whole.incidents.filter(({ id }) => findings.some((one) => one.incident === id));
      assert.ok(kept.length > 0 && kept.length < whole.incidents.length, search);
      assert.deepEqual(
        shown.incidents.items.map(({ headline }) => headline),
        kept.map(({ headline }) => headline),
      );
      assert.equal(badgeOf(model)?.count, String(kept.length));
      assert.deepEqual(
        shown.changes.items.map(({ content }) => toPlainText(content)).sort(),
        findings
          .flatMap(({ incident, sentence }) =>
            kept.some(({ id }) => id === incident) ? [] : sentence,
          )
          .sort(),
      );
      assert.equal(shown.routine.items.length, routine.length, search);
    }
  });

  it('obeys the time range, and counts the incidents that the search hides @slow', () => {
    const model = explore();
    assert.equal(notesOf(shownFindings(model)), '');
    atOnce(model.search('since:2026-04-16'));
    const shown = shownFindings(model);
    assert.equal(shown.verdict?.incidents.total, '2 incidents');
    assert.deepEqual(shown.verdict.changes.items, []);
    assert.equal(
      notesOf(shown),
      'The search hides open incidents: 2 high, 6 medium. [Clear the search]',
    );
    assert.equal(badgeOf(model)?.label, '2 of 10 incidents to review');
    atOnce(model.search('opcode:CN_BACKUP_END'));
    assert.equal(
      shownFindings(model).verdict?.allClear?.title,
      'No open incident matches the search',
    );
  });

  it('lists reviewed incidents and exceptions with their reasons, and does not count them @slow', () => {
    const [first, ...rest] = audit().incidents;
    const model = explore(
      withException(withReview('{}', first!, 'Ticket 4711'), {
        rule: 'key-imported',
        where: {},
        reason: 'A migration',
        since: '2026-03-01',
        until: '2026-04-30',
      }),
    );
    const { reviewed, excepted, incidents } = shownFindings(model).verdict!;
    assert.deepEqual(
      reviewed.items.map(({ id, reason }) => [id, reason]),
      [[first?.id, 'Ticket 4711']],
    );
    assert.match(toPlainText(excepted.items[0]!.content), /imported .* Reason: A migration$/);
    assert.equal(incidents.items.length, rest.length - 2);
    assert.equal(badgeOf(model)?.label, `${rest.length - 2} incidents to review`);
  });

  it('still reports an unresolved failure that is hidden by the search, reviewed or excepted @slow', () => {
    const unresolvedGroup = (model: ExplorerModel) => shownFindings(model).groups[0];
    const model = explore();
    assert.deepEqual(unresolvedGroup(model), {
      group: 'now',
      title: 'Unresolved when the log ends (1)',
    });
    atOnce(model.search('key:262155'));
    assert.match(
      unresolvedGroup(model)?.note ?? '',
      /^Not listed, but unresolved .*: payments_app /,
    );
    const { incidents, failing } = audit();
    const reviewed = explore(withReview('{}', incidents[0]!, 'Known'));
    assert.match(
      unresolvedGroup(reviewed)?.note ?? '',
      /^Reviewed, but unresolved .* log, yesterday at 18:/,
    );
    const exceptions = [{ rule: failing?.rule.id, reason: 'Known', until: '2026-12-31' }];
    assert.match(
      unresolvedGroup(explore(JSON.stringify({ exceptions })))?.note ?? '',
      /^Excepted, but unre/,
    );
  });

  it('offers no exception for an incident that is reviewed, has no subject or is about missing events @slow', () => {
    const headlinesWithoutException = (rules: string, namedLogs = logs) => {
      const { incidents, reviewed } = shownFindings(explore(rules, undefined, namedLogs)).verdict!;
      return [...incidents.items, ...reviewed.items]
        .filter(({ canBeNormal }) => canBeNormal !== true)
        .map(({ headline }) => headline)
        .join('\n');
    };
    assert.equal(headlinesWithoutException('{}'), '');
    const [first] = audit().incidents;
    assert.equal(headlinesWithoutException(withReview('{}', first!, 'Known')), first?.headline);
    const rule = { id: 'own', title: 'Any cluster', level: 'high', table: 'cluster', where: {} };
    assert.match(headlinesWithoutException(JSON.stringify({ rules: [rule] })), /^.+$/);
    const { name, events } = generateSampleStreams(1)[0]!;
    const text = events.toSpliced(100, 30).map(({ message }) => `${message}\n\n`);
    assert.match(
      headlinesWithoutException('{}', logs.with(0, { name, log: AuditLog.of(text.join('')) })),
      /30 events .*missing/,
    );
  });

  it('lists the rules that a partly read log leaves untested, and offers to read the rest @slow', () => {
    const unread = [{ cause: 'unread', from: -Infinity, to: Date.UTC(2026, 2, 1) * 1000 } as const];
    const part = logs.map((log) => ({ ...log, leftOut: unread }));
    const model = explore('{}', undefined, part);
    model.setState({ isReading: false, progressText: '', canFetch: true, live: 'off', unread });
    const shown = shownFindings(model);
    assert.match(notesOf(shown), /^Only a part .* not be listed\. \[Read the rest\]$/);
    assert.equal(shown.notes[0]?.action?.kind, 'readRest');
    assert.ok(
      shown.verdict?.notTested.items.some(({ titles }) => titles.includes('A key was exported')),
    );
  });

  describe('with notes', () => {
    const beforeOutage = (namedLogs: typeof logs) =>
      namedLogs.map(({ name }) => {
        const { events } = generateSampleStreams(1).find((one) => one.name === name)!;
        const kept = events.filter(
          ({ timestamp }) => timestamp > Date.UTC(2026, 3, 14) && timestamp < Date.UTC(2026, 3, 17),
        );
        return { name, log: AuditLog.of(kept.map(({ message }) => `${message}\n\n`).join('')) };
      });

    it('begins with the first incident, below one line that holds the notes @slow', () => {
      const model = explore('{}', undefined, beforeOutage(logs));
      const { notes, groups, smallPrint } = shownFindings(model);
      assert.deepEqual([notes, groups[0]?.group], [[], 'attention']);
      assert.match(
        smallPrint!.line,
        /^Nothing is failing at the end of .*\. \d notes on this audit$/,
      );
      assert.deepEqual(smallPrint!.notes, model.facts.verdict!.notes);
    });

    it('keeps in sight that HSMs are missing @slow', () => {
      const busiest = logs.toSorted((one, other) => other.log.length - one.log.length)[0]!;
      const shown = shownFindings(explore('{}', undefined, [busiest]));
      assert.ok(shown.verdict!.incidents.items.length > 0);
      assert.match(notesOf(shown), /^The logs? may be incomplete/);
      assert.doesNotMatch(shown.smallPrint?.notes.join() ?? '', /may be incomplete/);
    });

    it('folds nothing if no incident is open @slow', () => {
      const some = beforeOutage(logs);
      const { incidents } = explore('{}', undefined, some).facts.verdict!;
      const rules = incidents.reduce((text, one) => withReview(text, one, 'Known'), '{}');
      const shown = shownFindings(explore(rules, undefined, some));
      assert.equal(shown.smallPrint, undefined);
      assert.match(notesOf(shown), /beginning of the log has expired/);
      assert.match(shown.groups[0]?.note ?? '', /^Nothing is failing/);
    });
  });

  it('lists each assumption with the evidence for it in the log @slow', () => {
    const model = explore();
    atOnce(model.checkRules());
    const { assumptions, assumed } = shownFindings(model).verdict!;
    const confirmed = assumed.filter(({ reason }) => /^Holds for [\d,]+ of [\d,]+ /.test(reason));
    assert.equal(
      assumptions,
      `This log confirms ${confirmed.length} of the ${confirmed.length + 13} assumptions about how HSMs log. No log can test the other 13.`,
    );
    assert.equal(confirmed.length, assumed.length);
    assert.deepEqual(confirmed[0]?.titles, ['The reference knows every command']);
  });

  it('says why the rules file, or one of its rules, was not used @slow', () => {
    const rule = { id: 'own', title: 'Own', level: 'high', table: 'actions' };
    const rules = JSON.stringify({ rules: [{ ...rule, where: { opcode: 'CN_WARP_KEY' } }] });
    assert.match(
      notesOf(shownFindings(explore(rules))),
      /^Your rule own was not tested\..*CN_WRAP_KEY/,
    );
    assert.match(
      notesOf(shownFindings(explore(), { rulesFault: 'Correct line 3.' })),
      /^Only the built-in rules apply.* Correct line 3\. \[Open the rules file\]$/,
    );
  });

  it('does not say “None missing” if a page is missing @slow', () => {
    const coverageOf = (namedLogs: readonly NamedLog[]): string =>
      JSON.stringify(explore('{}', undefined, namedLogs).overview.coverage);
    assert.match(coverageOf(logs), /None missing/);
    const paged = logs.map((log) => ({
      ...log,
      pages: [{ stop: 'token' as const, from: 0, to: log.log.length }],
    }));
    assert.match(coverageOf(paged), /Not everything could be audited/);
  });

  it('says that missing events cannot be counted without sequence numbers @slow', () => {
    const unnumbered = logs.map(({ name, log }) => ({
      name,
      log: AuditLog.of(log.text.replace(/^Sequence No.*\n/gm, '')),
    }));
    const model = explore('{}', undefined, unnumbered);
    assert.match(JSON.stringify(model.overview.coverage), /counted without sequence numbers/);
    assert.match(notesOf(shownFindings(model)), /Missing events cannot be counted for hsm-/);
  });

  it('says that nothing was tested if the log has only certificate events', () => {
    const model = emptyExplorer(smallCluster());
    atOnce(
      model.setLogs(
        [{ name: 'a', log: AuditLog.of(auditLog(certificateText)) }].map(toExploredLog),
      ),
    );
    atOnce(model.replay());
    atOnce(model.checkRules());
    assert.match(
      notesOf(shownFindings(model)),
      /^Nothing was tested\. .* only certificate storage/,
    );
    assert.match(JSON.stringify(model.overview.coverage), /Certificate storage/);
    assert.doesNotMatch(JSON.stringify(model.overview.coverage), /None missing/);
    assert.equal(badgeOf(model), undefined);
  });

  it('lists the tested rules when no incident is open, and gives no all-clear before they have run', () => {
    const cluster = smallCluster();
    const model = emptyExplorer(cluster);
    assert.match(notesOf(shownFindings(model)), /^Nothing was tested/);
    atOnce(model.setLogs(logs.map(toExploredLog)));
    assert.equal(shownFindings(model).verdict, undefined);
    assert.match(notesOf(shownFindings(model)), /^Checking the rules/);
    assert.equal(badgeOf(model), undefined);
    assert.equal(notesOf(shownFindings(model, { refusal: 'Two.' })), 'Nothing was tested. Two. []');

    const quiet = exploredCluster(cluster);
    const reviews = quiet.facts.verdict!.incidents.reduce(
      (rules, incident) => withReview(rules, incident, 'Set-up'),
      '{}',
    );
    atOnce(quiet.checkRules(readRules(reviews)));
    const { allClear, lookedFor, notTested } = shownFindings(quiet).verdict!;
    assert.equal(allClear?.title, 'No open incidents');
    assert.ok(lookedFor.items.includes('A key was exported'));
    const untested = notTested.items.flatMap(({ titles }) => titles);
    assert.ok(untested.length > 0 && !untested.some((title) => lookedFor.items.includes(title)));
    assert.deepEqual(badgeOf(quiet), {
      count: '0',
      label: '0 incidents to review',
      isAlert: false,
    });
    atOnce(quiet.search('routine-stopped'));
    assert.equal(shownFindings(quiet).verdict?.allClear?.title, 'No event matches the search');
  });

  for (const [absence, title, count, note] of [
    ['reading', 'Waiting for CloudTrail…', '…', /^CloudTrail is being read\..*\[\]$/m],
    [
      'failed',
      'No open incidents in what could be read',
      '?',
      /^CloudTrail could not be read: .*\[Reload Events\]$/m,
    ],
  ] as const) {
    it(`gives no plain all-clear while the state of CloudTrail is “${absence}”`, () => {
      const model = exploredCluster(smallCluster());
      const reviews = model.facts.verdict!.incidents.reduce(
        (rules, incident) => withReview(rules, incident, 'Set-up'),
        '{}',
      );
      atOnce(model.checkRules(readRules(reviews), absence));
      const shown = shownFindings(model);
      assert.equal(shown.verdict?.allClear?.title, title);
      assert.match(notesOf(shown), note);
      assert.equal(badgeOf(model)?.count, count);
      assert.match(badgeOf(model)?.label ?? '', /^0 incidents to review\. CloudTrail /);
    });
  }

  it('counts a rule that was tested in part as the report does', async () => {
    const model = exploredCluster(smallCluster());
    const judged = model.facts.verdict!;
    const [first, ...others] = judged.notTested;
    const verdict = { ...judged, notTested: [{ ...first!, isPartial: true as const }, ...others] };
    const facts = { ...model.facts, verdict };
    const shown = atOnce(new FindingsModel().buildView(facts, model.selection)).verdict!;
    const options = { verdict, format: 'md', nameOf: () => null, version: '1.0.0' } as const;
    const report = await generateReportBytes(
      model.logSet!,
      { ...options, rulesFile: undefined },
      (steps) => Promise.resolve(atOnce(steps)),
    );
    const [, tested, untested] =
      /(\d+) rules that were tested.*?(\d+) more could not/.exec(
        new TextDecoder().decode(report),
      ) ?? [];
    assert.match(shown.allClear?.text ?? '', new RegExp(`^Rules tested: ${tested} of`));
    assert.equal(shown.notTested.total, `${untested} rules, and 1 tested only in part`);
  });

  it('keeps its incidents while CloudTrail is reloaded, and gives no all-clear @slow', () => {
    const model = explore();
    const { incidents } = model.facts.verdict!;
    model.setState({ ...model.facts.state, isTrailReloading: true });
    assert.match(notesOf(shownFindings(model)), /^CloudTrail is being read again/);
    assert.equal(shownFindings(model).verdict?.incidents.items.length, incidents.length);
    assert.equal(badgeOf(model)?.count, String(incidents.length));

    const rules = readRules(incidents.reduce((text, one) => withReview(text, one, 'Seen'), '{}'));
    atOnce(model.checkRules(rules));
    assert.equal(shownFindings(model).verdict?.allClear?.title, 'Waiting for CloudTrail…');
    assert.equal(badgeOf(model)?.count, '…');
    assert.match(badgeOf(model)?.label ?? '', /CloudTrail is being read again/);

    const withoutTrail = rules.rules.filter(({ id }) => id === 'short-retention');
    atOnce(model.checkRules({ ...rules, rules: withoutTrail }));
    assert.equal(shownFindings(model).verdict?.allClear?.title, 'No open incidents');
  });

  it('shows the first 50 of many incidents, and more on request @slow', () => {
    const cluster = smallCluster();
    for (let attempt = 0; attempt < 120; attempt++) {
      cluster.pass(2 * 3600);
      cluster.connect(cluster.hsms[0]).logIn('payments_app').leave();
    }
    const model = exploredCluster(cluster);
    const rule = { id: 'all', title: 'Login', level: 'high', table: 'logins', where: {} };
    atOnce(model.checkRules(readRules(JSON.stringify({ rules: [rule] }))));
    const { length } = model.facts.incidents;
    const page = (incidents?: number) =>
      shownFindings(model, { lengths: incidents ? { incidents } : {} }).verdict!.incidents;
    assert.ok(length > 100 && length <= 150, String(length));
    assert.equal(page().items.length, 50);
    assert.deepEqual(page().more, { label: `Show 50 more of ${length - 50}`, length: 100 });
    assert.deepEqual(page(100).more, { label: 'Show all', length: 150 });
    assert.deepEqual([page(150).items.length, page(150).more], [length, undefined]);
    atOnce(model.search(model.facts.incidents[70]!.search));
    assert.equal(page().items.length, 71, 'a link reaches its incident');
  });

  it('shows an incident that has no events, also in a search for its key @slow', () => {
    const model = explore();
    const defaults = readRules('{}');
    const rule = { ...defaults.rules[0]!, id: 'seen', method: 'observation' } as const;
    const observation = { rule: 'seen', subject: 'x', key: '9999', headline: 'Seen' };
    const observed = [
      {
        rules: ['seen'],
        groups: () => [{ ...observation, sentence: 'It lacks key 9999.' }].map(groupOfOne),
      },
    ];
    const rules = { ...defaults, rules: [rule] };
    const verdict = atOnce(buildVerdict(model.facts.record!, rules, { observed }));
    const facts = {
      ...model.facts,
      verdict,
      ...atOnce(locateIncidents(verdict, model.facts)),
    };
    const findIncidents = (search: string) => {
      atOnce(model.search(search));
      return atOnce(new FindingsModel().buildView(facts, model.selection)).verdict!.incidents.items;
    };
    const [shown] = findIncidents('key:9999');
    assert.deepEqual([shown?.headline, shown?.events], ['Seen', undefined]);
    assert.deepEqual(findIncidents('key:262155'), []);
  });
});
