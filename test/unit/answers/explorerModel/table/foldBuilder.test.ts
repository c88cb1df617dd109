import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { EventActions } from '../../../../../src/answers/explorerModel/columns/eventActions';
import { EventColumns } from '../../../../../src/answers/explorerModel/columns/eventColumns';
import { EventSet } from '../../../../../src/answers/explorerModel/columns/eventSet';
import { FoldBuilder } from '../../../../../src/answers/explorerModel/table/foldBuilder';
import { orderByAction } from '../../../../../src/answers/explorerModel/table/eventFolds';
import { recordLogs, smallCluster, simulateWork } from '../../../../fixtures/cluster/clusterStory';

describe('folding', () => {
  it('gives the same lines whatever the step size @slow', () => {
    const cluster = smallCluster(5, false);
    for (let round = 0; round < 40; round++) {
      simulateWork(cluster, 10);
      const client = cluster.connect().logIn('payments_app');
      for (let keys = round % 6; keys > 0; keys--) client.deleteKey(client.makeSessionKey());
      client.leave();
    }
    const all = recordLogs(cluster.events);
    for (const logs of [all, all.slice(0, 1)]) {
      const events = new EventColumns();
      atOnce(events.read(logs));
      atOnce(new EventActions(events).annotate(atOnce(ClusterRecord.buildInSteps(logs))));
      for (const leftOut of [2, 3, 7, Infinity]) {
        const found = new EventSet(0, events.length);
        for (let position = 0; position < events.length; position += leftOut)
          found.delete(position);
        const shown = atOnce(orderByAction(events, found));
        const foldInSteps = (step: number) => {
          const folding = new FoldBuilder(events, shown, (time) => time + 300e6, new Set());
          while (folding.next(step));
          return { firsts: [...folding.firsts.subarray(0, folding.length)], moved: folding.moved };
        };
        for (const step of [5, 1000]) assert.deepEqual(foldInSteps(step), foldInSteps(1));
      }
    }
  });
});
