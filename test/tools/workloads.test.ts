import assert from 'node:assert/strict';
import { checkLog } from '../../src/cluster/check/checkLog';
import { AuditLog } from '../../src/log/table/auditLog';
import { heldBackClusters } from '../fixtures/workloads/heldBackClusters';
import { knownClusters } from '../fixtures/workloads/knownClusters';
import { figures, score, type PlainFinding } from '../fixtures/workloads/score';
import { dayUsecs, type GeneratedCluster, type Occurrence } from '../fixtures/workloads/truth';

const small = { scale: 0.1 };

describe('the simulated workloads', () => {
  for (const recipe of [...knownClusters, ...heldBackClusters]) {
    it(`generate well-formed logs for ${recipe.name}, with only the planted gaps`, () => {
      const { logs, incidents, hasBeginning } = recipe.generate(small);
      const gaps: string[] = [];
      let lateStarts = 0;
      for (const { hsm, text, senders, missing } of logs) {
        const log = AuditLog.of(text);
        assert.equal(log.length, senders.length);
        const codes = checkLog(log, { oneStream: 'known' })
          .filter(({ severity }) => severity !== 'information')
          .map(({ code }) => code);
        if (codes[0] === 'late-start') lateStarts += codes.splice(0, 1).length;
        assert.deepEqual(codes, missing > 0 ? ['sequence-gap'] : []);
        if (missing > 0) gaps.push(hsm);
      }
      assert.equal(lateStarts === 0, hasBeginning);
      const cuts = incidents.filter(({ name }) => name.includes('cut out'));
      assert.deepEqual(
        gaps,
        cuts.flatMap(({ hsms }) => hsms),
      );
    });
  }

  describe('when findings are scored', () => {
    let cluster: GeneratedCluster;
    const noName = () => undefined;
    const findingFor = ({ from, users, keys, hsms }: Occurrence, level = 'high'): PlainFinding => ({
      level,
      timeUsecs: from,
      users,
      keys,
      hsms,
    });
    before(() => {
      cluster = knownClusters[0]!.generate(small);
    });

    it('counts incidents only among the first 20 findings of level medium or higher', () => {
      const [first, next, low, late] = cluster.incidents;
      const ranked = [
        findingFor(low!, 'low'),
        ...Array.from({ length: 19 }, () => findingFor(first!)),
        findingFor(next!, 'medium'),
        findingFor(late!),
      ];
      assert.deepEqual(figures([score(cluster, ranked, noName)]), {
        found: 2,
        planted: 4,
        falseAlarms: 0,
        findings: 21,
        wrongNames: 0,
      });
    });

    it('allows one finding for a real change, and counts a repeat or a wrong time or user as false', () => {
      const change = findingFor(cluster.changes.at(-1)!);
      const incident = findingFor(cluster.incidents[0]!);
      const wrong = [
        { ...change },
        { ...incident, timeUsecs: incident.timeUsecs + dayUsecs },
        { ...incident, users: ['kmsuser'] },
      ];
      const { found, falseAlarms } = score(cluster, [change, ...wrong], noName);
      assert.deepEqual({ found, falseAlarms }, { found: [], falseAlarms: wrong });
    });

    it('counts wrongly inferred user names, ignoring case', () => {
      const { hsm, senders } = cluster.logs[0]!;
      const nameOf = (name: string, index: number) => {
        if (name !== hsm) return undefined;
        return index === 0 ? 'admin' : senders[index]?.toUpperCase();
      };
      assert.equal(score(cluster, [], nameOf).wrongNames, 1);
    });
  });
});
