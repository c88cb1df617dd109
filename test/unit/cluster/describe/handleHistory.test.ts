import assert from 'node:assert/strict';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { buildSubjectHistory } from '../../../../src/answers/questions/subjectHistory';
import { describeHandleHistory } from '../../../../src/cluster/describe/handleHistory';
import { readPrintedKeys } from '../../../../src/cluster/record/commands';
import type { LifetimeSummary } from '../../../../src/cluster/record/subjectHistory';
import { memoize } from '../../../../src/log/collections/maps';
import type { ExactNumber } from '../../../../src/log/text/exactNumber';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { Locale } from '../../../../src/log/time/moments';
import { recordLogs } from '../../../fixtures/cluster/clusterStory';
import { randomCluster } from '../../../fixtures/cluster/randomCluster';
import { scriptedLogs, scriptStartUsecs } from '../../../fixtures/cluster/scriptedLog';
import { fieldHovers, phraseText } from '../../../fixtures/hoverText';
import { caseCount } from '../../../host/caseCount';

const locale = new Locale(() => 0, 'en-GB');
const formatTime = (usecs: number): string => `${(usecs - scriptStartUsecs) / 1e6}`;

/** The lines of the history of an event's first key, with times in seconds. */
function historyAt(set: LogSet, row: number, logNumber = 0): readonly string[] {
  const { logs } = set;
  const { log } = logs[logNumber]!;
  const record = atOnce(set.replay());
  const handle = BigInt(readPrintedKeys(log.table, row)[0]!);
  const locate = (_log: number, other: number) => ({ text: `in row ${other}` });
  const context = {
    log,
    logNumber,
    row,
    record,
    cluster: { record, logs },
    names: undefined,
    locate,
    formatTime,
  };
  const { paragraphs, list } = describeHandleHistory(handle, [], locale, context);
  return [...paragraphs, ...(list?.items ?? []), list?.footer ?? []]
    .map(phraseText)
    .filter(Boolean);
}

const scripted = (...lines: string[]) => new LogSet(scriptedLogs(...lines));
/** One command a second on one HSM, without a login. */
const commands = (...all: string[]) => scripted(...all.map((one, at) => `${at} a 1.1 ${one}`));
const reused = 'The log also has another key with this handle. In this log:';

describe('the history in a key’s hover', () => {
  it('links to what happened, and says when and by whom', () => {
    const [first] = scriptedLogs(
      '0 a 1.1 LOGIN bob',
      '60 a 1.1 GENERATE_KEY 7',
      '90 a 1.1 WRAP_KEY 7',
    );
    assert.match(
      fieldHovers(first!.log, 2).find(({ field }) => field.id === 'privateKey')!.text,
      /In this log:\n- \[Created\]\(#12\) on March 2, 2026, 08:01 UTC, by \*\*bob\*\* \(inferred\)\n---/,
    );
  });

  it('names who deleted a key if only the HSM that deleted it later has the login', () => {
    const set = scripted(
      '0 a 1.1 LOGIN bob',
      '1 a 1.1 WRAP_KEY 7',
      '50 b 2.1 DESTROY_OBJECT 7',
      '51 a 1.1 DESTROY_OBJECT 7',
    );
    assert.match(historyAt(set, 1).join(), /Deleted on 50, by \*\*bob\*\* \(inferred\)/);
  });

  it('keeps apart two session keys that have one handle on two HSMs', () => {
    const set = scripted(
      '0 a 1.1 UNWRAP_KEY 7',
      '1 a 1.1 DESTROY_OBJECT 7',
      '3 b 1.1 GENERATE_KEY 7',
      '4 b 1.1 DESTROY_OBJECT 7',
    );
    assert.match(historyAt(set, 0, 1).join(), /another key with this handle/);
    assert.match(historyAt(set, 0, 1).join(), /Deleted on 4/);
    assert.match(historyAt(set, 1, 1).join(), /Created on 3/);
  });

  it('ranks creation, the last export and deletion above failures, and those above use', () => {
    const start = ['GENERATE_KEY 7', 'NIST_AES_WRAP 7', 'NIST_AES_WRAP 7', 'WRAP_KEY 7 !198'];
    assert.deepEqual(historyAt(commands(...start, 'TOMBSTONE_OBJECT 7 !198'), 1), [
      'In this log:',
      'Created on 0',
      'Export failed on 3',
      'Deletion failed on 4',
      '1 more event',
    ]);
    assert.deepEqual(
      historyAt(commands(...start, 'WRAP_KEY 7', 'WRAP_KEY 7', 'TOMBSTONE_OBJECT 7'), 1),
      ['In this log:', 'Created on 0', 'Exported on 5', 'Deleted on 6', '3 more events'],
    );
  });

  it('uses every HSM, and counts a command once, even if logs overlap', () => {
    const { logs } = scripted(
      '0 a 1.1 GENERATE_KEY 7',
      '1 a 1.1 EXTRACT_MASKED_OBJECT_USER 7',
      '1.1 b 1.1 INSERT_MASKED_OBJECT_USER 7',
      '50 b 1.1 WRAP_KEY 7',
      '90 a 1.1 TOMBSTONE_OBJECT 7',
      '90.1 b 1.1 TOMBSTONE_OBJECT 7',
    );
    for (const all of [logs, [...logs, ...logs]])
      assert.deepEqual(historyAt(new LogSet(all), 2, 1), [
        'In the loaded logs:',
        'Created on 0',
        'Copied for another HSM on 1',
        'Exported on 50',
      ]);
  });

  it('begins another key when a deleted handle returns as a copy, also without numbers or times', () => {
    const insert = 'INSERT_MASKED_OBJECT_USER 7';
    const { text } = commands(insert, 'TOMBSTONE_OBJECT 7', insert, 'WRAP_KEY 7').logs[0]!.log;
    for (const [removed, when] of [
      [/^$/g, 'on 2'],
      [/Sequence.*\n/g, 'on 2'],
      [/Time.*\n/g, 'in row 2'],
    ] as const) {
      const set = new LogSet([{ name: undefined, log: AuditLog.of(text.replace(removed, '')) }]);
      assert.deepEqual(historyAt(set, 3), [reused, `Received as a copy ${when}`]);
    }
  });

  it('leaves a deletion with its key, even if the next key’s time is no later', () => {
    for (const second of [20, 15]) {
      const set = scripted(
        '10 a 1.1 GENERATE_KEY 7',
        '20 a 1.1 DESTROY_OBJECT 7',
        `${second} a 1.1 GENERATE_KEY 7`,
        '30 a 1.1 WRAP_KEY 7',
      );
      assert.deepEqual(historyAt(set, 1), [reused, 'Created on 10']);
      assert.deepEqual(historyAt(set, 3), [reused, `Created on ${second}`]);
    }
  });

  it('does not call a key deleted if the command more likely deleted another', () => {
    const set = commands('WRAP_KEY 7 !198', 'TOMBSTONE_OBJECT 7 | Key Handle : 9');
    assert.deepEqual(historyAt(set, 0).slice(1), ['Deletion of this or another key on 1']);
  });

  it('keeps apart the session keys that two HSMs have under one handle', () => {
    const set = scripted(
      '0 a 1.1 GENERATE_KEY 7',
      '20 b 1.1 GENERATE_KEY 7',
      '40 a 1.1 WRAP_KEY 7',
      '60 b 1.1 DESTROY_OBJECT 7',
    );
    assert.deepEqual(historyAt(set, 0, 0).slice(1), ['Exported on 40']);
    assert.deepEqual(historyAt(set, 0, 1).slice(1), ['Deleted on 60']);
  });

  it('does not take a derivation from the key for its creation, and says which way it was shared', () => {
    const set = commands('WRAP_KEY 7', 'DERIVE_KEY 7', 'SHARE_OBJECT 7 | Operation : unshare (0)');
    assert.deepEqual(historyAt(set, 0).slice(1), ['Used to derive a key on 1', 'Unshared on 2']);
  });

  it('keeps a certificate apart from a key with the same number', () => {
    const certificates = ['CreateObject', 'DestroyObject'].map((operation, at) =>
      JSON.stringify({
        object_handle: 7,
        op_code: operation,
        response: 'OK',
        attributes: null,
        timestamp: scriptStartUsecs / 1000 + at * 1000,
      }),
    );
    const log = AuditLog.of(commands('WRAP_KEY 7').logs[0]!.log.text + certificates.join('\n'));
    const set = new LogSet([{ name: undefined, log }]);
    assert.deepEqual(
      [historyAt(set, 0), historyAt(set, 1)],
      [[], ['In this log:', 'Deleted on 1']],
    );
  });

  it('agrees with the lifetime in `life`, on random clusters with gaps and reused handles @slow', () => {
    let reusedCount = 0;
    for (let seed = 1; seed <= caseCount(10); seed++) {
      const { events, random } = randomCluster(seed);
      const logs = recordLogs(events, () => seed % 2 === 0 || random.integer(0, 30) > 0);
      const fewHandles = (text: string) =>
        text.replace(/(?<=Key Handle\s*: )[1-9]\d*/g, (handle) => `${1 + (Number(handle) % 5)}`);
      // On one HSM, the time alone says which key has a handle.
      const alone = logs.map(({ name, log }) => [{ name, log: AuditLog.of(fewHandles(log.text)) }]);
      for (const set of [logs, ...alone].map((some) => new LogSet(some)))
        for (const [number, { log }] of set.logs.entries())
          for (let row = 0; row < log.length; row++)
            if (compareWithLife(set, number, row) > 1) reusedCount++;
    }
    assert.ok(reusedCount > 0);
  });
});

const lifeOf = memoize(
  (set: LogSet) => memoize((key: ExactNumber) => atOnce(buildSubjectHistory(set, { key }))),
  1,
);

/** @returns how many lifetimes the event's handle has */
function compareWithLife(set: LogSet, logNumber: number, row: number): number {
  const { table } = set.logs[logNumber]!.log;
  const [key] = readPrintedKeys(table, row);
  if (key === undefined) return 0;
  const record = atOnce(set.record());
  const original = record.originalOf(logNumber, row);
  const time = original === undefined ? table.timeUsecs(row) : record.usecsOf(original);
  const history = lifeOf(set)(key);
  const entries = [...record.keys.withHandle(key)];
  const starts = entries.map(({ marks }, at) => (at === 0 ? -Infinity : marks[0]!.timeUsecs));
  const index = starts.findLastIndex((start) => start <= time);
  const life = history.lives.rows[index] as unknown as LifetimeSummary | undefined;
  if (life === undefined) return 0;
  const lines = historyAt(set, row, logNumber);
  const shown = (pattern: RegExp) =>
    lines
      .filter((line) => pattern.test(line))
      .map((line) => line.replace(/^.* on |\*| \(inferred\)/g, ''));
  const expected = (usecs: number | null, by: string | null) =>
    usecs === null || usecs === time ? [] : [formatTime(usecs) + (by ? `, by ${by}` : '')];
  assert.deepEqual(shown(/^(Created|Imported)/), expected(life.made, life.madeBy));
  if (!entries[index]!.endedUnlogged)
    assert.deepEqual(shown(/^Deleted/), expected(life.deleted, life.deletedBy));
  const { rows } = history.events;
  const [from = 0, to = Infinity] = starts.slice(index);
  const times = Array.from({ length: rows.length }, (_, at) => Number(rows.at(at)!.time));
  const events = times.filter((usecs) => usecs >= from && usecs < to);
  const more = Number(/^\d+/.exec(lines.at(-1) ?? '') ?? 0);
  assert.equal(1 + shown(/ on /).length + more, events.length);
  return entries.length;
}
