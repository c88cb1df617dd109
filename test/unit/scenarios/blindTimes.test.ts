import assert from 'node:assert/strict';
import { assessCompleteness } from '../../../src/answers/export/evidenceRecord';
import type { SourceRange } from '../../../src/answers/export/manifest';
import type { NamedLog } from '../../../src/answers/input/namedLog';
import { LogSet } from '../../../src/answers/logSet/logSet';
import { auditLogs } from '../../../src/answers/questions/audit';
import { generateReportBytes } from '../../../src/answers/questions/report';
import { buildStateAnswer } from '../../../src/answers/questions/state';
import { groupIncidents } from '../../../src/cluster/findings/incidentGroups';
import { readRules } from '../../../src/cluster/findings/rules/readRules';
import { defaultRules } from '../../../src/cluster/findings/rules/rule';
import type { LeftOutTime } from '../../../src/cluster/record/recordLog';
import { atOnce } from '../../../src/log/collections/slices';
import { hourSeconds, hourUsecs, usecsToMs } from '../../../src/log/time/units';
import { scriptedLogs, scriptStartUsecs } from '../../fixtures/cluster/scriptedLog';

const [a, b] = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb'] as const;

/** Gives the command of an HSM in an hour: `-` for a missing event, and undefined for none. */
type Story = (hsm: string, hour: number) => string | undefined;
const logIn: Story = () => 'LOGIN bob';
const endEarly: Story = (hsm, hour) => (hsm === 'a' && hour > 9 ? undefined : 'LOGIN bob');

/** The logs of two HSMs for 24 hours. */
function setOf(extra: Partial<NamedLog>, story = logIn): LogSet {
  const lines = Array.from({ length: 24 }, (_, hour) =>
    ['a', 'b'].flatMap((hsm) => {
      const command = story(hsm, hour);
      return command === undefined ? [] : `${hour * hourSeconds} ${hsm} ${hour + 1}.1 ${command}`;
    }),
  );
  return new LogSet(
    scriptedLogs(...lines.flat()).map(({ name, log }) => ({ name, log, ...extra })),
  );
}

/** Leaves out some hours of the first HSM. */
function leaveOut(cause: LeftOutTime['cause'], from: number, to: number): Partial<NamedLog> {
  const toUsecs = (hour: number): number => scriptStartUsecs + hour * hourUsecs;
  return { leftOut: [{ cause, hsm: a, from: toUsecs(from), to: toUsecs(to) }] };
}

const audit = (set: LogSet) => atOnce(auditLogs(set, defaultRules.rules));

function listAccused(set: LogSet, rule: string): readonly string[] {
  return audit(set).findings.flatMap((one) => (one.rule.id === rule ? one.hsms : []));
}

function describeEnd(set: LogSet): string {
  return groupIncidents([], audit(set), () => 'then')[0]?.note ?? '';
}

async function renderReport(set: LogSet): Promise<string> {
  const options = { format: 'md', nameOf: () => null, rulesFile: undefined, version: '1' } as const;
  const bytes = await generateReportBytes(set, { ...options, verdict: audit(set) }, (steps) =>
    Promise.resolve(atOnce(steps)),
  );
  return Buffer.from(bytes).toString();
}

describe('a log that is blind', () => {
  const claims = [/has no gaps/, /none was created or deleted/];

  it('differs from a whole one, of which the report and the state are certain', async () => {
    const set = setOf({});
    const report = await renderReport(set);
    for (const claim of claims) assert.match(report, claim);
    assert.equal(atOnce(buildStateAnswer(set)).state.blindCaveat, undefined);
    assert.match(describeEnd(set), /^Nothing is failing/);
  });

  for (const [extra, reason] of [
    [leaveOut('lapse', 9.5, 30), 'Some events expired before they were cached'],
    [leaveOut('unfetched', 9.5, Infinity), 'Some of the time was not fetched'],
    [leaveOut('unread', 9.5, Infinity), 'Some of the time was not read'],
    [{ isPart: true }, 'Only a part of the logs is loaded'],
  ] as const) {
    it(`claims no absence in a report, in a state or at its end: “${reason}”`, async () => {
      const set = setOf(extra, endEarly);
      const report = await renderReport(set);
      for (const claim of claims) assert.doesNotMatch(report, claim);
      const { blindCaveat } = atOnce(buildStateAnswer(set)).state;
      assert.equal(blindCaveat, `${reason}, so this may be incomplete.`);
      assert.match(describeEnd(set), /^Unknown/);
      assert.deepEqual(listAccused(set, 'hsm-silent'), []);
    });
  }

  it('says that nothing is failing at the end of the loaded part, if only earlier time was not read', () => {
    const set = setOf(leaveOut('unread', -5, 0));
    assert.equal(describeEnd(set), 'Nothing is failing at the end of the loaded part, then.');
  });

  it('calls the evidence of a time range complete, if only time outside it was not read', () => {
    const record = atOnce(setOf(leaveOut('unread', -5, 0)).record());
    const from = new Date(usecsToMs(scriptStartUsecs)).toISOString();
    const assess = (range?: SourceRange) =>
      assessCompleteness(record, [0], { complete: true, ...(range && { range }) }).complete;
    assert.deepEqual(
      [assess({ from }), assess({ to: from }), assess()],
      [true, undefined, undefined],
    );
  });

  it('does not count 0 missing events for an HSM whose lapse has left no gap', async () => {
    const lines = (await renderReport(setOf(leaveOut('lapse', 9.5, 30), endEarly))).split('\n');
    const missingOf = (hsm: string) =>
      lines
        .find((line) => line.startsWith(`| ${hsm} `))
        ?.split('|')
        .at(-2)
        ?.trim();
    assert.deepEqual([missingOf(a), missingOf(b)], ['unknown', '0']);
  });

  it('excuses the gap of the HSM that was not fetched, but not another’s in the same time', () => {
    const story: Story = (_, hour) => (hour === 5 ? '-' : 'LOGIN bob');
    const set = setOf(leaveOut('unfetched', 4.5, 5.5), story);
    assert.deepEqual(listAccused(set, 'events-missing'), [b]);
  });

  it('excuses no gap in events that another log has added after the end of a cache', () => {
    const story: Story = (hsm, hour) => (hsm === 'a' && hour === 15 ? '-' : 'LOGIN bob');
    const set = setOf(leaveOut('unfetched', 9.5, Infinity), story);
    assert.deepEqual(listAccused(set, 'events-missing'), [a]);
  });

  it('is not blind after the end marker of an HSM that was not fetched again', () => {
    const story: Story = (hsm, hour) =>
      hsm === 'a' && hour === 9 ? 'END_MARKER_OPCODE' : endEarly(hsm, hour);
    const set = setOf(leaveOut('unfetched', 9.5, Infinity), story);
    assert.match(describeEnd(set), /^Nothing is failing/);
  });

  it('is blind after the end of a cached stream, if other logs go on for hours', () => {
    const set = setOf(leaveOut('cache-end', 9.5, Infinity), endEarly);
    assert.match(describeEnd(set), /^Unknown/);
    assert.deepEqual(listAccused(set, 'hsm-silent'), []);
  });

  it('finds the silence of an HSM that began long before the end of its cached stream', () => {
    const set = setOf(leaveOut('cache-end', 22.5, Infinity), endEarly);
    assert.deepEqual(listAccused(set, 'hsm-silent'), [a]);
  });

  it('finds a silence at the end of a file that goes on after a cache', () => {
    const [cached] = setOf(leaveOut('cache-end', 5.5, Infinity), (hsm, hour) =>
      hour > 5 ? undefined : logIn(hsm, hour),
    ).logs;
    const set = new LogSet([cached!, ...setOf({}, endEarly).logs]);
    assert.deepEqual(listAccused(set, 'hsm-silent'), [a]);
  });

  it('finds a silence after the end of a cache, if a newer cache or the log group has that time', () => {
    const older = setOf(leaveOut('cache-end', 9.5, Infinity), endEarly).logs;
    for (const end of [23.5, Infinity]) {
      const newer = setOf(leaveOut('cache-end', end, Infinity), endEarly).logs;
      assert.deepEqual(listAccused(new LogSet([...older, ...newer]), 'hsm-silent'), [a]);
      assert.deepEqual(listAccused(new LogSet([...newer, ...older]), 'hsm-silent'), [a]);
    }
  });

  it('doubts nothing but a short silence if a cached stream ends within an hour of the others', () => {
    const lines = Array.from({ length: 60 }, (_, minute) =>
      (minute < 10 ? ['a', 'b'] : ['b']).map(
        (hsm) => `${minute * 60} ${hsm} ${minute + 1}.1 LOGIN bob`,
      ),
    );
    const rules = readRules(JSON.stringify({ thresholds: { silenceLength: '10m' } }));
    const judge = (extra: Partial<NamedLog>) => {
      const logs = scriptedLogs(...lines.flat()).map(({ name, log }) => ({ name, log, ...extra }));
      const { findings, facts } = atOnce(auditLogs(new LogSet(logs), rules));
      return [findings.some(({ rule }) => rule.id === 'hsm-silent'), facts.blind.whyUnproven()];
    };
    assert.deepEqual(judge({}), [true, undefined]);
    assert.deepEqual(judge(leaveOut('cache-end', 0.16, Infinity)), [false, undefined]);
  });

  it('is not blind because a stream was deleted, but does not call its HSM silent too', () => {
    const set = setOf(leaveOut('deleted-stream', 9, 30), endEarly);
    assert.equal(audit(set).facts.blind.whyUnproven(), undefined);
    assert.deepEqual(listAccused(set, 'hsm-silent'), []);
    assert.deepEqual(listAccused(setOf({}, endEarly), 'hsm-silent'), [a]);
  });
});
