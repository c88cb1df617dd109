import assert from 'node:assert/strict';
import type { ExplorerModel } from '../../../../src/answers/explorerModel/explorerModel';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { readRules } from '../../../../src/cluster/findings/rules/readRules';
import { atOnce } from '../../../../src/log/collections/slices';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import { exploredCluster } from '../../../fixtures/exploredCluster';

/** Searches for the incident that has a rule, and counts the events shown by their opcode. */
function opcodesOf(model: ExplorerModel, rule: string): Record<string, number> {
  const { search } = model.facts.incidents.find(({ incident }) =>
    incident.findings.some((one) => one.rule.id === rule),
  )!;
  assert.deepEqual(atOnce(model.search(search)).faults, []);
  const counts: Record<string, number> = {};
  const { events } = model.events(undefined);
  for (let at = 0; at < events.length; at++) {
    const { auditLog, row } = events.at(at)!;
    const opcode = /Opcode\s*:\s*(\w+)/.exec(auditLog.eventText(row))?.[1] ?? '';
    counts[opcode] = (counts[opcode] ?? 0) + 1;
  }
  return counts;
}

/** Six exports amid other events, days after the login. */
function exploreTheft(): ExplorerModel {
  const cluster = smallCluster();
  cluster.pass(3 * 86_400);
  const client = cluster.connect().logIn('payments_app');
  cluster.pass(3 * 86_400);
  for (let key = 901; key <= 906; key++) {
    client.exportKey(key, 900);
    cluster.connect();
  }
  return exploredCluster(cluster);
}

describe('the search for an incident', () => {
  it('finds every export with its wrapping step, and none of the events in between', () => {
    const { CN_WRAP_KEY: wraps, ...others } = opcodesOf(exploreTheft(), 'key-exported');
    assert.deepEqual([wraps, Object.values(others)], [6, [6]]);
  });

  it('finds all failed logins before a successful one, and that login on every HSM', () => {
    const cluster = smallCluster();
    cluster.pass(3 * 86_400);
    for (let attempt = 0; attempt < 30; attempt++)
      cluster.tryPassword('payments_app', cluster.hsms[0]!);
    cluster.connect().logIn('payments_app');
    assert.deepEqual(opcodesOf(exploredCluster(cluster), 'login-after-failures'), {
      CN_LOGIN: 30 + cluster.hsms.length,
    });
  });

  it('can be narrowed and excluded, and selects the same events for an export', () => {
    const model = exploreTheft();
    const { search } = model.facts.incidents.find(({ events }) => events.length === 12)!;
    const count = (text: string): number => atOnce(model.search(text)).coverage.shown;
    assert.equal(count(`${search} opcode:CN_WRAP_KEY`), 6);
    assert.equal(count(`-${search}`), count('') - 12);
    const exported = new LogSet(model.facts.logs).timeline({
      duplicates: 'drop',
      search: model.parse(search),
    });
    assert.equal(atOnce(exported).length, 12);
  });

  it('finds nothing, and says so, once the incident no longer exists', () => {
    const model = exploreTheft();
    atOnce(model.search(model.facts.incidents[0]!.search));
    const { coverage, faults } = atOnce(model.checkRules({ ...readRules('{}'), rules: [] }));
    assert.equal(coverage.shown, 0);
    assert.match(faults[0]?.sentence ?? '', /no such incident/);
  });

  it('treats a value that is not an id as a plain word', () => {
    const [term] = exploreTheft().parse('incident:4711').terms;
    assert.deepEqual(term?.wanted, { kind: 'word', word: 'incident:4711' });
  });
});
