import assert from 'node:assert/strict';
import type { NotTested } from '../../../../src/cluster/findings/detect/needs';
import type { SourceCheck } from '../../../../src/cluster/findings/detect/observations';
import { buildVerdict } from '../../../../src/cluster/findings/findings';
import { groupIncidents } from '../../../../src/cluster/findings/incidentGroups';
import { idFromTime } from '../../../../src/cluster/findings/incidents/incidentIds';
import { readRules } from '../../../../src/cluster/findings/rules/readRules';
import { hashOf } from '../../../../src/cluster/series';
import {
  decideGate,
  narrowVerdict,
  openIncidents,
  withoutReported,
  type Verdict,
} from '../../../../src/cluster/findings/verdict';
import { noteFormerIncidents } from '../../../../src/cluster/findings/wording/formerIncidents';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { atSecond, secondOf, type Scope } from './detect/contexts';
import { atHour, finding } from './madeUpFindings';
import { daySeconds, times } from './scenarios/scenario';
import { describedFinding, verdictOfFindings } from './madeUpStages';
import { heartbeat, lateStart, contextOfLines } from './scriptedAudit';
import { type AuditScope, markAsParts } from '../../../fixtures/cluster/partialLogs';

/** A command that ends in `!9` has no response. */
function audit(lines: readonly string[], scope: AuditScope = {}, rules: object = {}): Verdict {
  const sorted = lines.toSorted((one, other) => parseFloat(one) - parseFloat(other));
  const logs = Array.from(scriptedTexts(sorted), ([name, text]) => ({
    name,
    table: AuditLog.of(text.replace(/Response : 9:.*\n/g, '')).table,
  }));
  const record = new ClusterRecord(markAsParts(logs, scope.isPart));
  return atOnce(buildVerdict(record, readRules(JSON.stringify(rules)), scope));
}

const login = '0 a 1.1 LOGIN bob';
const unreadableExport = (at: number) => `${at} a 1.1 WRAP_KEY 7 !9`;
/** bob exports key 7 on each of some days. */
const routine = (days: number, from = 0) =>
  times(days, (day) => `${(from + day) * daySeconds + 60} a 1.1 WRAP_KEY 7`);

describe('a verdict', () => {
  it('gives its period, and whether only a part was loaded', () => {
    const scopeOf = ({ from, to, isPart }: Verdict) => ({ from, to, isPart });
    const scope = { from: atSecond(0), to: atSecond(5), isPart: true };
    assert.deepEqual(
      [scopeOf(audit([login])), scopeOf(audit([login], scope))],
      [{ from: -Infinity, to: Infinity, isPart: false }, scope],
    );
  });

  it('waits for late HSMs only in a whole log group', () => {
    const readAtUsecs = atSecond(9);
    assert.deepEqual(
      [{ readAtUsecs }, { readAtUsecs, isPart: true }, {}].map(
        (scope) => audit([login], scope).facts.caughtUpUsecs,
      ),
      [atSecond(0), Infinity, Infinity],
    );
  });

  it('lists a rule that needs input other than the log as tested only if that input was read', () => {
    const observed = [{ rules: ['log-deleted'] }, { rules: [] }];
    const { rules, rulesWithoutInput } = audit([login], { observed });
    const idsAmong = (all: Verdict['rulesWithoutInput']) =>
      ['burst', 'assumption-fails', 'log-deleted', 'log-changed'].filter((id) =>
        all.some((rule) => rule.id === id),
      );
    assert.deepEqual(
      [idsAmong(rules.rules), idsAmong(rulesWithoutInput)],
      [['burst', 'assumption-fails', 'log-deleted'], ['log-changed']],
    );
  });

  it('has the notes, the routines and the untested rules of its other sources', () => {
    const [listed] = audit([login, ...routine(8)]).routine;
    const source: SourceCheck = {
      rules: ['log-deleted'],
      notes: ['A note.'],
      routine: () => [listed!],
      notTested: [{ rule: 'log-deleted', reason: 'No access.' }],
    };
    const verdict = audit([login], { observed: [source] });
    assert.deepEqual(
      [verdict.notes.includes('A note.'), verdict.routine, verdict.notTested.at(-1)?.reason],
      [true, [listed], 'No access.'],
    );
  });

  it('leaves out the reviews of other clusters', () => {
    const reviews = ['a', 'b'].map((hsm) => ({
      incident: hsm,
      cluster: [`hsm-${hsm.repeat(11)}`],
      reason: 'Drill',
      findings: 1,
    }));
    assert.deepEqual(
      audit([login], {}, { reviews }).rules.reviews?.map(({ incident }) => incident),
      ['a'],
    );
  });

  it('adds a note about a reviewed incident that no longer exists', () => {
    const incident = idFromTime(atSecond(0));
    const { notes } = audit([login], {}, { reviews: [{ incident, reason: 'Drill', findings: 1 }] });
    assert.equal(notes.at(-1), `Reported earlier, and no longer an incident: ${incident}.`);
  });

  const exportCount = (verdict: Verdict) =>
    verdict.routine.find(({ verb }) => verb === 'export')?.count;

  it('leaves the commands of a burst out of the routine', () => {
    const burst = times(30, (index) => `${20 * daySeconds + index} a 1.1 WRAP_KEY ${100 + index}`);
    assert.equal(exportCount(audit([login, ...routine(20), ...burst])), 20);
  });

  it('still counts commands as routine if a team’s rule matches them, or the routine’s start or end is an incident', () => {
    const rules = [{ id: 'own', level: 'high', title: 'Own', table: 'actions', where: { key: 7 } }];
    const verdicts = [
      audit([login, ...routine(20)], {}, { rules }),
      audit([login, ...routine(20, 30)]),
      audit([
        login,
        ...routine(20),
        ...times(30, (day) => `${day * daySeconds + 99} a ${day + 2}.1 LOGIN ann`),
      ]),
    ];
    assert.deepEqual(
      verdicts.map((one) => [one.incidents[0]?.lead?.rule.id, exportCount(one)]),
      [
        ['own', 20],
        ['key-exported', 20],
        ['routine-stopped', 20],
      ],
    );
  });

  it('lists the findings of all incidents by level', () => {
    const { incidents, findings } = verdictOfFindings([
      finding('flood', [1], { isOngoing: true }),
      finding('key-created', [1]),
      finding('burst', [50]),
    ]);
    assert.deepEqual(
      [incidents.length, ...findings.map(({ level }) => level)],
      [2, 'high', 'medium', 'low'],
    );
  });

  it('does not count a reviewed incident as open', () => {
    const findings = [finding('burst', [1]), finding('spree', [50])];
    const review = { incident: idFromTime(atHour(1)), reason: 'Drill', findings: 1 };
    assert.deepEqual(
      openIncidents(verdictOfFindings(findings, [review])).map(({ timeUsecs }) => timeUsecs),
      [atHour(50)],
    );
  });

  it('keeps a finding or a routine under a search that matches any one of its events', () => {
    const found = narrowVerdict(
      verdictOfFindings([finding('burst', [1, 2, 3])]),
      (event) => event === 7200,
    );
    assert.deepEqual([found.incidents.length, found.isNarrowed], [1, true]);
    const verdict = audit([login, ...routine(8)]);
    assert.deepEqual(
      [verdict.routine[0]!.events[3], -1].map(
        (eventRef) => narrowVerdict(verdict, (event) => event === eventRef).routine.length,
      ),
      [1, 0],
    );
  });

  it('says how many findings the baseline has reported', () => {
    const verdict = verdictOfFindings([finding('burst', [1]), finding('burst', [50])]);
    const { isNews, notes } = withoutReported(verdict, new Set(verdict.findings));
    assert.deepEqual(
      [isNews, notes],
      [true, ['Findings that the baseline has already reported, and that do not count here: 2.']],
    );
  });

  it('makes the gate “untested” if a rule or an input is at fault, but not if the log is too short', () => {
    const verdict = verdictOfFindings([finding('burst', [1])]);
    const gateWith = (...causes: NotTested['cause'][]) =>
      decideGate(
        {
          ...verdict,
          notTested: causes.map((cause) => ({
            rule: finding('flood', [1]).rule,
            cause,
            reason: '',
          })),
        },
        'high',
      );
    assert.deepEqual(
      [gateWith('log'), gateWith('log', 'rule'), gateWith('input')],
      ['fail', 'untested', 'untested'],
    );
  });

  it('keeps exports in the routine although the rules file asks for each of them', () => {
    const verdict = audit([login, ...routine(20)], {}, { levels: { 'key-exported': 'high' } });
    assert.deepEqual(
      [verdict.findings.filter(({ level }) => level === 'high').length, exportCount(verdict)],
      [20, 20],
    );
  });

  it('leaves an export with a new wrapping key out of the routine', () => {
    const wrapped = [...routine(21)].flatMap((line, day) => [
      line,
      `${parseFloat(line) + 0.01} a 1.1 NIST_AES_WRAP ${day === 20 ? 5 : 6}`,
    ]);
    const verdict = audit([login, ...wrapped]);
    assert.deepEqual([verdict.incidents.length, exportCount(verdict)], [1, 20]);
  });

  it('keeps a login in the user’s usual activity even if a custom rule reports one of its commands', () => {
    const rules = [
      {
        id: 'own',
        level: 'high',
        title: 'Own',
        table: 'actions',
        where: { opcode: 'FIND_OBJECTS_USING_COUNT' },
      },
    ];
    const { context, history, incidents } = audit(
      [login, '9000 a 2.1 LOGIN bob', '9010 a 2.1 FIND_OBJECTS_USING_COUNT'],
      {},
      { rules },
    );
    assert.deepEqual(
      [
        incidents[0]?.lead?.rule.id,
        context.withoutIncidentLogins(history.logins.get('bob')!).count,
      ],
      ['own', 2],
    );
  });
});

describe('the groups of incidents', () => {
  const clock = (time: number) => `second ${Math.round(secondOf(time))}`;
  const noteOn = (verdict: Verdict) =>
    groupIncidents([], verdict, clock)
      .map(({ title, note }) => `${title}: ${note}`)
      .join();
  const lines = [login, ...heartbeat(100)];

  it('come most urgent first, each with its count', () => {
    const listed = (['confirm', 'attention', 'now', 'confirm'] as const).map((group) => ({
      group,
    }));
    assert.deepEqual(
      groupIncidents(listed, audit(lines), clock).map(({ title, members, note }) => [
        title,
        members.length,
        note,
      ]),
      [
        ['Unresolved when the log ends (1)', 1, undefined],
        ['Needs attention (1)', 1, undefined],
        ['Changes to confirm (2)', 2, undefined],
      ],
    );
  });

  it('are left out if they are empty and there is no verdict', () => {
    assert.deepEqual(groupIncidents([], undefined, clock), []);
  });

  it('say that nothing is failing at the end of the log or the period, but not of an excerpt', () => {
    assert.deepEqual(
      [{}, { to: atSecond(50) }, { isPart: true }].map((scope) => noteOn(audit(lines, scope))),
      [
        'Unresolved when the log ends: Nothing is failing at the end of the audit log, second 100.',
        'Unresolved when the period ends: Nothing is failing at the end of the period, second 50.',
        'Unresolved when the log ends: Unknown, because not all logs could be read.',
      ],
    );
  });

  it('are titled “Happening now” only for a log group whose period reaches the time of reading', () => {
    const readAtUsecs = atSecond(200);
    assert.deepEqual(
      [{ readAtUsecs }, { readAtUsecs, to: atSecond(300) }, { readAtUsecs, to: atSecond(150) }].map(
        (scope) => groupIncidents([], audit(lines, scope), clock)[0]?.title,
      ),
      ['Happening now', 'Happening now', 'Unresolved when the period ends'],
    );
  });

  it('say why something that is still failing is not listed', () => {
    const closed = [
      { review: { incident: 'a', reason: 'Drill' } },
      { exception: { rule: 'flood', where: {}, reason: 'Job', until: Infinity } },
      {},
    ];
    assert.deepEqual(
      closed.map((more) =>
        noteOn({ ...audit(lines), failing: describedFinding('flood', [1], more) }),
      ),
      ['Reviewed', 'Excepted', 'Not listed'].map(
        (why) =>
          `Unresolved when the log ends: ${why}, but unresolved at the end of the audit log, second 100: flood.`,
      ),
    );
  });

  const isUnknown = (all: readonly string[], scope?: AuditScope) =>
    noteOn(audit([login, ...all], scope)).endsWith(
      'Unknown, because some of the latest events could not be audited.',
    );
  const readableExports = (from: number) =>
    times(20, (index) => `${from + index} a 1.1 WRAP_KEY 7`);

  it('say “Unknown” if responses in the log’s last day cannot be read', () => {
    assert.deepEqual(
      [
        isUnknown([unreadableExport(100), ...heartbeat(9 * daySeconds)]),
        ...[100 + daySeconds, 101 + daySeconds].map((end) =>
          isUnknown([...readableExports(1), unreadableExport(100), ...heartbeat(end)]),
        ),
      ],
      [false, true, false],
    );
  });

  it('ignore unreadable responses from before the period', () => {
    assert.equal(
      isUnknown([unreadableExport(100), ...heartbeat(300)], { from: atSecond(200) }),
      false,
    );
  });
});

describe('an incident of an earlier audit', () => {
  const notes = (
    id: string,
    lines: readonly string[],
    scope?: Scope,
    notTested: readonly NotTested[] = [],
  ) =>
    noteFormerIncidents(
      { incidents: [], context: contextOfLines([lateStart, ...lines], scope), notTested },
      [{ id, timeUsecs: NaN }],
    ).map((note) => note.replace(id, 'ID'));
  const gone = ['Reported earlier, and no longer an incident: ID.'];
  const lines = [login, ...routine(8)];

  it('is not mentioned if it is before the period, or if only a part was loaded', () => {
    assert.deepEqual(
      [{ from: atSecond(5) }, { from: atSecond(6) }, { isPart: true }].map((scope) =>
        notes(idFromTime(atSecond(5)), lines, scope),
      ),
      [gone, [], []],
    );
  });

  it('that has no time is noted as gone only if its rule was tested', () => {
    const notTestedEntry = (id: 'key-gone' | 'flood') =>
      ({ rule: finding(id, [0]).rule, cause: 'log', reason: '' }) as const;
    const id = `key-gone-${hashOf('7')}`;
    assert.deepEqual(
      [
        notes(id, lines, {}, [notTestedEntry('flood')]),
        notes(id, lines, {}, [notTestedEntry('flood'), notTestedEntry('key-gone')]),
        notes(id, lines, { rules: { levels: { 'key-gone': 'off' } } }),
      ],
      [gone, [], []],
    );
  });

  it('is not mentioned if it has no time and still exists', () => {
    const { incidents, context } = verdictOfFindings([
      finding('burst', [1], { anchor: { subject: '7', isDated: false } }),
    ]);
    const earlier = incidents.map(({ id }) => ({ id, timeUsecs: NaN }));
    assert.deepEqual(
      [incidents, []].map(
        (current) =>
          noteFormerIncidents({ incidents: current, context, notTested: [] }, earlier).length,
      ),
      [0, 1],
    );
  });
});

describe('the hash in an id', () => {
  it('is FNV-1a in eight digits, so that reviews of earlier versions still match', () => {
    assert.deepEqual(['', 'a', 'foobar'].map(hashOf), ['811c9dc5', 'e40c292c', 'bf9cf968']);
    assert.ok(times(100, (index) => hashOf(String(index))).every(({ length }) => length === 8));
  });
});
