import assert from 'node:assert/strict';
import { seededRandom } from '../../../../generators/sample/random';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { auditLogs } from '../../../../src/answers/questions/audit';
import { defaultRules } from '../../../../src/cluster/findings/rules/rule';
import type { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { buildClusterState } from '../../../../src/cluster/record/clusterState';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { usecsToMs } from '../../../../src/log/time/units';
import {
  clusterStory,
  simulateWork,
  smallCluster,
  twinClients,
} from '../../../fixtures/cluster/clusterStory';
import { randomCluster } from '../../../fixtures/cluster/randomCluster';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import type { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';

/** The text of each HSM's log. */
type Streams = ReadonlyMap<string, string>;

const pollMs = 2000;

function streamsOf({ hsms }: SimulatedCluster): Streams {
  return new Map(
    hsms.map(({ name, events }) => [name, events.map(({ text }) => `${text}\n\n`).join('')]),
  );
}

function readAtOnce(streams: Streams): LogSet {
  return new LogSet(Array.from(streams, ([name, text]) => ({ name, log: AuditLog.of(text) })));
}

/**
 * Delivers the events as Live does, and replays them after each poll. Each stream stays in order.
 * @param lagMs how late the next event of a stream is
 */
function deliver(streams: Streams, lagMs: (stream: number) => number): LogSet {
  const polls = new Map<number, Map<number, number>>();
  const whole = readAtOnce(streams).logs;
  for (const [stream, { log }] of whole.entries()) {
    let poll = 0;
    for (let row = 0; row < log.length; row++) {
      poll = Math.max(
        poll,
        Math.ceil((usecsToMs(log.table.timeUsecs(row)) + lagMs(stream)) / pollMs),
      );
      const end = row + 1 < log.length ? log.table.start(row + 1) : log.text.length;
      polls.set(poll, (polls.get(poll) ?? new Map<number, number>()).set(stream, end));
    }
  }
  let set = new LogSet(whole.map(({ name }) => ({ name, log: AuditLog.of('') })));
  for (const [, ends] of [...polls].sort(([one], [other]) => one - other)) {
    const logs = set.logs.map(({ name, log }, stream) => {
      const end = ends.get(stream);
      return {
        name,
        log: end === undefined ? log : AuditLog.of(whole[stream]!.log.text.slice(0, end), log),
      };
    });
    set = new LogSet(logs, set);
    atOnce(set.replay());
  }
  return set;
}

function describeEvents(record: ClusterRecord): readonly unknown[] {
  return record.logs.flatMap(({ table }, log) =>
    Array.from({ length: table.length }, (_, row) => [
      record.senderAt(log, row),
      record.originalOf(log, row),
    ]),
  );
}

function describeAnswers(set: LogSet): unknown {
  const record = atOnce(set.record());
  const { findings } = atOnce(auditLogs(set, defaultRules.rules));
  return {
    findings: findings.map(({ level, sentence }) => `${level}: ${sentence}`),
    state: buildClusterState(record, record.lastUsecs),
    events: describeEvents(record),
  };
}

/** Each event with its copies, whichever of them counts as the original. */
function listCopies(record: ClusterRecord): readonly string[] {
  const commands = new Map<number, number[]>();
  record.visitCopies((copy, original) =>
    commands.set(original, [...(commands.get(original) ?? [original]), copy]),
  );
  return Array.from(commands.values(), (events) =>
    events.sort((one, other) => one - other).join(),
  ).sort();
}

describe('logs whose HSMs deliver with lags of their own', () => {
  const busyCluster = (seed: number): SimulatedCluster => {
    const cluster = smallCluster(seed, false);
    simulateWork(cluster, 60);
    return cluster;
  };
  const clusters = {
    'random clusters': randomCluster,
    'busy clusters': busyCluster,
    'clusters that replace an HSM': clusterStory,
    'clients that log in at once': (seed: number) => twinClients(seed, []),
  };
  for (const [name, createCluster] of Object.entries(clusters)) {
    it(`give the findings, state, senders and copies of the whole logs, for ${name} @slow`, () => {
      for (const [index, maxLagMs] of [8000, 8000, 30_000, 55_000, 300_000].entries()) {
        const streams = streamsOf(createCluster(index + 1));
        const random = seededRandom(index);
        const lags: number[] = [];
        const set = deliver(streams, (stream) => {
          if (lags[stream] === undefined || random.chance(0.05))
            lags[stream] = random.integer(0, maxLagMs);
          return lags[stream];
        });
        assert.deepEqual(
          describeAnswers(set),
          describeAnswers(readAtOnce(streams)),
          `seed ${index + 1}`,
        );
      }
    });
  }

  /** Both HSMs log at first, and then record each of 20 commands, 1.5 s apart. */
  function repeatOnBoth(command: (number: number) => string): Streams {
    const lines = Array.from({ length: 20 }, (_, number) => [
      `${100 + number * 1.5} a ${number + 2}.1 ${command(number)}`,
      `${100.02 + number * 1.5} b ${number + 2}.1 ${command(number)}`,
    ]);
    const start = [0, 1, 2].flatMap((second) => [
      `${second} a 1.1 LOGIN app`,
      `${second}.02 b 1.1 LOGIN app`,
    ]);
    return scriptedTexts([...start, ...lines.flat()]);
  }

  const commands = {
    'refused logins': () => 'LOGIN bob !163',
    logins: () => 'LOGIN bob',
    'deletions of keys': (number: number) => `TOMBSTONE_OBJECT ${number + 100}`,
  };
  for (const [name, command] of Object.entries(commands)) {
    it(`pair ${name} by their times, even before they are replayed in order`, () => {
      const streams = repeatOnBoth(command);
      const expected = listCopies(atOnce(readAtOnce(streams).replay()));
      assert.equal(expected.length, 23);
      for (const lagsMs of [
        [0, 7000],
        [7000, 0],
        [0, 45_000],
        [45_000, 0],
      ]) {
        const record = atOnce(deliver(streams, (stream) => lagsMs[stream]!).replay());
        assert.ok(record.isOutOfOrder);
        assert.deepEqual(listCopies(record), expected, lagsMs.join());
      }
    });
  }

  it('are replayed again only once for a question, and not at all if they came in order', () => {
    const streams = repeatOnBoth(commands['refused logins']);
    const punctual = deliver(streams, () => 0);
    const continued = atOnce(punctual.replay());
    assert.equal(atOnce(punctual.record()), continued);

    const late = deliver(streams, (stream) => stream * 7000);
    const { hsms } = atOnce(late.record());
    assert.equal(atOnce(new LogSet(late.logs, late).record()).hsms, hsms);
  });
});
