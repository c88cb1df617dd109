import assert from 'node:assert/strict';
import {
  type ExploredLog,
  toExploredLog,
} from '../../../../../src/answers/explorerModel/exploredLog';
import { buildFindingsBadge } from '../../../../../src/answers/explorerModel/findings/findingsModel';
import { LocatedVerdict } from '../../../../../src/answers/explorerModel/findings/locatedVerdict';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { clusterStory, recordLogs } from '../../../../fixtures/cluster/clusterStory';
import { exploredLogs } from '../../../../fixtures/exploredCluster';
import { guideLog } from '../../../../fixtures/guideEvents';
import { shownInventory } from '../../../../fixtures/shownInventory';
import { knownClusters } from '../../../../fixtures/workloads/knownClusters';

/** One workload has a new HSM every day. */
const maxStreams = 3;

function assertIncidentsFollowEvents(logs: readonly ExploredLog[]): void {
  let expected = 0;
  const { incidents, events } = exploredLogs(logs).facts;
  const streams = incidents.flatMap((one) =>
    one.events.map((position) => events.kindAt(position)!.sourceName),
  );
  for (const name of [...new Set(streams)].slice(-maxStreams)) {
    const tab = exploredLogs(logs, name);
    const { facts } = tab;
    const located = new LocatedVerdict(facts.verdict!, facts);
    for (const search of ['', 'failed', 'deleted', 'login', '-login', 'since:2026-03-20']) {
      atOnce(tab.search(search));
      const { open } = atOnce(located.filter(tab.selection));
      assert.equal(buildFindingsBadge(facts, tab.selection)?.count, String(open.length));
      for (const one of facts.incidents) {
        if (!one.events.some((position) => tab.selection.found.has(position))) continue;
        expected++;
        assert.ok(open.includes(one), `${name}, “${search}”: ${one.incident.headline}`);
        assert.ok(tab.overview.findings.some(({ incident }) => incident !== undefined));
      }
    }
  }
  assert.ok(expected > 0);
}

describe('the tab of a stream @slow', () => {
  it('lists every incident of which it shows an event, after an attack and a restore', () => {
    assertIncidentsFollowEvents(recordLogs(clusterStory().events));
  });

  for (const recipe of knownClusters) {
    it(`lists every incident of which it shows an event, in the workload ${recipe.name}`, () => {
      const { logs } = recipe.generate({ scale: 0.02 });
      assertIncidentsFollowEvents(
        logs.map(({ hsm, text }, at) => toExploredLog({ name: hsm, log: AuditLog.of(text) }, at)),
      );
    });
  }

  it('has the users and keys of its cluster, if it is the only stream and mixes HSMs', () => {
    const name = 'hsm-abcdefghijk';
    const logs = [toExploredLog({ name, log: AuditLog.of(guideLog()) }, 0)];
    for (const kind of ['users', 'keys'] as const) {
      const { terms } = shownInventory(exploredLogs(logs), kind);
      assert.ok(terms.length > 0);
      assert.deepEqual(shownInventory(exploredLogs(logs, name), kind).terms, terms);
    }
  });
});
