import assert from 'node:assert/strict';
import {
  silentHsms,
  stillSilentHsms,
} from '../../../../../../src/cluster/findings/detect/events/silentHsms';
import { daySeconds } from '../../scenarios/scenario';
import { contextOfLogs, atSecond, secondOf } from '../contexts';
import { tableTest, detectorFindings } from '../departures/departures';
import {
  eventLabels,
  contextOfScript,
  contextInOrder,
  findingsOf,
  hsmDeletion,
  logsOf,
  hsmIdOf,
  onEach,
  untestedReason,
  auditScript,
  type Script,
  type ScriptScope,
} from '../scripts';

/** Logins that only HSM a records. */
const logins = (...seconds: readonly number[]): string[] =>
  seconds.map((at, index) => `${at} a ${index + 2}.1 LOGIN bob`);
/** HSM b logs nothing after second 100, and misses three logins. */
const silenceStart: Script = [onEach('ab', 0), onEach('b', 100), logins(1000, 3000, 5000)];
const endedSilence: Script = [...silenceStart, onEach('ab', 7300)];
const pastSilences = (script: Script, scope?: ScriptScope) =>
  detectorFindings(silentHsms, contextOfScript(script, scope));
const ongoingSilences = (script: Script, scope?: ScriptScope) =>
  detectorFindings(stillSilentHsms, contextOfScript(script, scope));
const spans = (all: ReturnType<typeof pastSilences>) =>
  all.map(({ rows }) =>
    rows.map(({ timeUsecs, lastUsecs }) => `${secondOf(timeUsecs)}-${secondOf(lastUsecs)}`).join(),
  );

describe('a silence that is over', () => {
  it('says how long it lasted and how many logins the HSM missed', () => {
    const [one] = pastSilences([...endedSilence, logins(6000)]);
    assert.deepEqual(
      [one?.headline, one?.sentence, one?.why],
      [
        'hsm-bbbbbbbbbbb was silent for 2 hours',
        'hsm-bbbbbbbbbbb was silent for 2 hours, while the other HSMs kept logging.',
        'The other HSMs logged 4 logins in that time, and no end marker says that this one was deleted.',
      ],
    );
    assert.deepEqual(one?.measure, { unit: 'logins', measured: 4, limit: 3 });
  });

  it('is reported as stopped work of one HSM, with its duration as its size', () => {
    const [{ question, joins, repeatKey, size, isOngoing } = assert.fail()] =
      pastSilences(endedSilence);
    assert.deepEqual(
      [question, joins, repeatKey, size, isOngoing],
      ['stopped', 'hsm', hsmIdOf('b'), 7200e6, false],
    );
  });

  it('is marked as inferred, and cites the events on either side', () => {
    const verdict = auditScript([...endedSilence, onEach('b', 7400)]);
    const [one] = findingsOf('hsm-silent', verdict);
    assert.deepEqual(
      [eventLabels(verdict, one?.events), one?.sure, one?.involvement.hsms],
      [['b 100', 'b 7300'], 'inferred', [hsmIdOf('b')]],
    );
  });

  it('is not also reported as ongoing', () => {
    assert.deepEqual([ongoingSilences(endedSilence), pastSilences(silenceStart)], [[], []]);
  });

  tableTest(
    'does not count a login within ten seconds of its beginning',
    (at: number) =>
      pastSilences([onEach('ab', 100), logins(at, 3000, 5000), onEach('ab', 7300)]).length,
    [
      [109, 0],
      [110, 1],
    ],
  );

  tableTest(
    'does not count a login within ten seconds of its end',
    (at: number) =>
      pastSilences([onEach('ab', 100), logins(1000, 3000, at), onEach('ab', 7300)]).length,
    [
      [7289, 1],
      [7290, 0],
    ],
  );

  tableTest(
    'needs more than an hour from the first missed login to the last',
    (at: number) =>
      pastSilences([onEach('ab', 100), logins(1000, 3000, at), onEach('ab', 7300)]).length,
    [
      [4600, 0],
      [4601, 1],
    ],
  );

  tableTest(
    'does not count a login in the ten minutes after another HSM joined',
    (at: number) => pastSilences([...endedSilence, onEach('c', at), onEach('c', 5000)]).length,
    [
      [2400, 1],
      [2401, 0],
    ],
  );

  it('is one finding with the next silence, if the HSM logged only briefly in between', () => {
    const all = pastSilences([...endedSilence, logins(8000, 10_000, 12_000), onEach('ab', 14_500)]);
    assert.deepEqual([spans(all), all[0]?.measure?.measured], [['100-7300,7300-14500'], 6]);
  });

  it('is reported although events are missing just before and just after it', () => {
    assert.deepEqual(
      spans(pastSilences([...endedSilence, '50 b 0.0 -', '7350 b 0.0 -', onEach('b', 7400)])),
      ['100-7300'],
    );
  });

  tableTest(
    'is reported in a part of the log unless the HSM restarted during it',
    (restarts: readonly number[]) =>
      pastSilences([...endedSilence, onEach('b', 7400), restarts.map((at) => `${at} b RESTART`)], {
        isPart: true,
      }).length,
    [
      [[50], 1],
      [[7000], 0],
      [[7350], 1],
      [[50, 7000], 0],
    ],
  );

  it('is reported in the whole log even if the HSM restarted during it', () => {
    assert.deepEqual(spans(pastSilences([...endedSilence, '7000 b RESTART'])), ['100-7300']);
  });

  tableTest(
    'is not reported if the HSM’s clock went back by most of its length within a day',
    (order: readonly number[]) => {
      const lines = [
        ...onEach('a', 0),
        ...logins(5000, 7000, 9000),
        ...order.flatMap((at) => onEach('b', at)),
      ];
      return spans(detectorFindings(silentHsms, contextInOrder(lines))).join();
    },
    [
      [[100, 10_100, 10_000], '100-10100'],
      [[100, 10_100, 10_101, 5200], '100-10100'],
      [[100, 10_100, 10_101, 5000], ''],
      [[100, 10_100, 96_000, 90_000], ''],
      [[100, 10_100, 97_000, 91_000], '100-10100'],
      [[10_000, 100], ''],
      [[9000, 100, 10_000], '100-10000'],
    ],
  );
});

describe('an ongoing silence', () => {
  const ongoingSilence: Script = [...silenceStart, onEach('a', 7300)];

  it('lasts until the end of the log, and is happening now', () => {
    const all = ongoingSilences(ongoingSilence);
    assert.deepEqual(
      [spans(all), all[0]?.headline, all[0]?.isOngoing],
      [['100-7300'], 'hsm-bbbbbbbbbbb has been silent for 2 hours', true],
    );
  });

  it('counts a login that is the last event of the log', () => {
    assert.deepEqual(spans(ongoingSilences(silenceStart)), ['100-5000']);
  });

  it('is reported if the HSM logs again only after the audited period', () => {
    assert.deepEqual(
      ongoingSilences(endedSilence, { to: atSecond(7300) }).map(({ isOngoing }) => isOngoing),
      [true],
    );
  });

  it('is reported if the HSM is deleted only after the audited period', () => {
    const script = [...ongoingSilence, '8000 b 0.0 END_MARKER_OPCODE'];
    assert.deepEqual(
      [ongoingSilences(script, { to: atSecond(8000) }).length, ongoingSilences(script).length],
      [1, 0],
    );
  });

  it('names an HSM that may have replaced the silent one', () => {
    assert.equal(
      ongoingSilences([...ongoingSilence, onEach('c', 7290)])[0]?.sentence,
      'hsm-bbbbbbbbbbb has been silent for 2 hours, while the other HSMs kept logging. hsm-ccccccccccc joined 2 hours after its last event, and may have replaced it.',
    );
  });

  it('looks for a replacement from the start of the last of several silences', () => {
    const script = [
      ...endedSilence,
      logins(8000, 10_000, 12_000),
      onEach('c', 6000),
      onEach('c', 12_000),
      onEach('d', 18_100),
      onEach('ac', 18_200),
    ];
    assert.match(
      ongoingSilences(script)[0]?.sentence ?? '',
      /hsm-d+ joined 3 hours after its last event/,
    );
  });

  it('names no HSM that joined after the audited period, or after the silence was over', () => {
    const later = ongoingSilences([...ongoingSilence, onEach('c', 8000)], { to: atSecond(7500) });
    const over = pastSilences([...endedSilence, onEach('c', 7200)]);
    assert.deepEqual(
      [...later, ...over].map(({ sentence }) => sentence.includes('joined')),
      [false, false],
    );
  });

  it('is not tested in the log of a single HSM', () => {
    assert.equal(
      untestedReason('hsm-silent', auditScript([logins(0, 100)])),
      'It needs the logs of at least two HSMs.',
    );
  });
});

describe('a silence before an HSM was deleted', () => {
  const script: Script = [...silenceStart, onEach('a', daySeconds)];

  tableTest(
    'lasts until the deletion that CloudTrail shows, or else the end of the log',
    (at: number) => spans(pastSilences(script, { listings: [hsmDeletion('b', at)] })).join(),
    [
      [200, ''],
      [7300, '100-7300'],
      [2 * daySeconds, `100-${daySeconds}`],
    ],
  );

  it('is not reported in a part of the log', () => {
    assert.deepEqual(
      pastSilences(script, { listings: [hsmDeletion('b', 7300)], isPart: true }),
      [],
    );
  });
});

describe('a silence during which events may have expired before they were read', () => {
  tableTest(
    'is not reported if that HSM’s events expired soon after the silence began',
    ([hsm, from]: readonly [string, number]) => {
      const times = { from: atSecond(from), to: atSecond(from + 10) };
      const leftOut = [{ cause: 'lapse', hsm: hsmIdOf(hsm), ...times } as const];
      const logs = logsOf(silenceStart).map((log) => ({ ...log, leftOut }));
      return detectorFindings(stillSilentHsms, contextOfLogs(logs)).length;
    },
    [
      [['b', 50], 1],
      [['b', 2000], 0],
      [['b', 6000], 1],
      [['a', 2000], 1],
    ],
  );
});

describe('a silence of an HSM that AWS does not list', () => {
  const listedAt = (second: number): ScriptScope => ({
    hsmList: { ids: [hsmIdOf('a')], inService: [hsmIdOf('a')], readAtUsecs: atSecond(second) },
  });

  it('is still ongoing if the list is older than the HSM’s last event', () => {
    const isOngoing = (second: number) =>
      findingsOf('hsm-silent', auditScript(silenceStart, listedAt(second)))[0]?.isOngoing;
    assert.deepEqual([isOngoing(50), isOngoing(6000)], [true, false]);
  });

  it('keeps its incident and its level if the HSM was often silent before', () => {
    const script = [0, 3, 6, 9, 12, 15].flatMap((day) => [
      onEach('ab', day * daySeconds),
      ...(day < 15 ? [onEach('ab', day * daySeconds + 7300)] : []),
      logins(...[1000, 3000, 5000].map((second) => day * daySeconds + second)),
    ]);
    const grades = (scope?: ScriptScope) =>
      findingsOf('hsm-silent', auditScript(script, scope))
        .map(({ level, timeUsecs, plain }) => `${secondOf(timeUsecs)} ${level} ${plain.incident}`)
        .sort();
    assert.match(grades().join(), / low /);
    assert.deepEqual(grades(listedAt(16 * daySeconds)), grades());
  });
});
