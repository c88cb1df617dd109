import * as assert from 'node:assert/strict';
import { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { StreamScope } from '../../../../../src/answers/explorerModel/streamScope';
import { atOnce } from '../../../../../src/log/collections/slices';
import { hsmNames, recordLogs, smallCluster } from '../../../../fixtures/cluster/clusterStory';
import { partialRollout } from '../../../../fixtures/cluster/partialRollout';
import { exploredCluster, textOf } from '../../../../fixtures/exploredCluster';
import { shownInventory } from '../../../../fixtures/shownInventory';

const cluster = partialRollout();

function exploreStream(stream: string): ExplorerModel {
  const model = new ExplorerModel({ nowMs: () => 0, locale: 'en-GB' }, new StreamScope([stream]));
  atOnce(model.setLogs(recordLogs(cluster.events)));
  atOnce(model.replay());
  return model;
}

describe('the Users and Keys views of a stream', () => {
  it('show a replaced HSM as of its last event, and say so', () => {
    const model = exploreStream(hsmNames.third);
    const users = shownInventory(model, 'users');
    assert.equal(users.shown.count, '7 users');
    assert.ok(!users.terms.includes('user:report_app'));
    assert.match(users.messages.join('\n'), /^As of the last event in this tab, 5 March/m);
    assert.equal(shownInventory(model, 'keys').shown.count, '1 key');
    assert.equal(shownInventory(model, 'keys', 'until:2026-12-01').shown.count, '1 key');
  });

  it('show a current HSM as of the end of the log', () => {
    const { terms, messages } = shownInventory(exploreStream(hsmNames.first), 'users');
    assert.ok(terms.includes('user:report_app'));
    assert.doesNotMatch(messages.join(), /As of/);
  });

  it('offer the cluster if the stream has none, and no search to clear', () => {
    const { empty } = shownInventory(exploreStream('application'), 'users').shown;
    assert.equal(textOf(empty?.content), 'This stream shows no user.');
    assert.equal(empty?.action?.label, 'Show the whole cluster');
  });
});

describe('a word in the search of the Users and Keys views', () => {
  it('finds those whose events have it, unless it is part of a name @slow', () => {
    const model = exploredCluster(cluster);
    const find = (search: string) => shownInventory(model, 'users', search).terms.toSorted();
    assert.deepEqual(find('failed'), ['user:payments_app']);
    assert.deepEqual(find('-failed'), find('-is:failed'));
    assert.deepEqual(find('wrong password'), ['user:payments_app']);
    assert.deepEqual(find('report'), ['user:report_app']);
    assert.equal(shownInventory(model, 'keys', 'generate').terms.length, 2);
  });

  it('finds the failures even if someone has tried the name “failed”', () => {
    const tried = smallCluster();
    for (const name of ['failed', 'signing_app']) tried.tryPassword(name, tried.hsms[0]!);
    assert.deepEqual(shownInventory(exploredCluster(tried), 'users', 'failed').terms, [
      'user:signing_app',
    ]);
  });
});

describe('the link of many unknown names', () => {
  it('excludes the users instead of listing every name', () => {
    const sprayed = smallCluster();
    const names = Array.from({ length: 30 }, (_, at) => `guess${at}`);
    for (const name of [...names, 'admin']) sprayed.tryPassword(name, sprayed.hsms[0]!);
    const model = exploredCluster(sprayed);
    const group = shownInventory(model, 'users').shown.groups.find(({ id }) => id === 'unknown');
    assert.equal(group?.search, 'opcode:CN_LOGIN is:failed -user:admin');
    assert.equal(atOnce(model.search(group.search)).coverage.shown, names.length);
  });
});
