import assert from 'node:assert/strict';
import { clientLineId } from '../../../../../src/answers/explorerModel/client/clientTimeline';
import { eventIdAt } from '../../../../../src/answers/explorerModel/columns/eventIds';
import { toExploredLog } from '../../../../../src/answers/explorerModel/exploredLog';
import type { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { clientRecord } from '../../../../fixtures/clientLines';
import { busyDays, clusterStory } from '../../../../fixtures/cluster/clusterStory';
import { eventLinesOf, exploredCluster, exploredText } from '../../../../fixtures/exploredCluster';
import { refusedLoginsText } from '../../../../fixtures/refusedLogins';

function idAt({ facts }: ExplorerModel, position: number): string {
  return eventIdAt(facts.logs, facts.events, position);
}

/** The id in the details of the line that has this id. */
function shownId(model: ExplorerModel, id: string): string | undefined {
  return model.details(model.lineOf(id) ?? -1)?.id;
}

function countOpen(model: ExplorerModel): number {
  return eventLinesOf(model).filter(({ fold }) => fold === 'open').length;
}

function load(model: ExplorerModel, text: string): void {
  atOnce(model.setLogs([toExploredLog({ name: 'hsm-a', log: AuditLog.of(text) }, 0)], true));
  atOnce(model.replay());
}

describe('an event inside a fold', () => {
  const text = refusedLoginsText();
  const events = text.split(/^(?=Time:)/m);

  for (const order of ['newest', 'oldest'] as const) {
    it(`gets a line of its own wherever it is in a cluster, ${order} first @slow`, () => {
      const model = exploredCluster(clusterStory());
      model.sort(order);
      for (let position = 0; position < model.facts.events.length; position += 3) {
        const id = idAt(model, position);
        model.unfoldTo(id);
        assert.equal(shownId(model, id), id);
      }
    });

    it(`gets a line of its own among the repetitions of a client log, ${order} first`, () => {
      const lines = [0, 1, 2, 3].map((at) =>
        clientRecord({ time: `2026-03-02T08:00:0${at}.000Z` }),
      );
      const clients = [{ log: atOnce(indexClientLog(lines.join('\n'))), name: 'app.log' }];
      const model = exploredText('');
      atOnce(model.setLogs([], true, { clients }));
      model.sort(order);
      assert.equal(eventLinesOf(model).length, 1);
      const id = clientLineId(0, 2);
      model.unfoldTo(id);
      assert.equal(shownId(model, id), id);
    });
  }

  it('leaves the fold closed if that shows it, and opens it once the order turns', () => {
    const model = exploredText(text);
    const id = (model.keptId = idAt(model, 200));
    model.unfoldTo(id);
    assert.deepEqual([shownId(model, id), countOpen(model)], [id, 0]);
    model.sort('oldest');
    assert.deepEqual([shownId(model, id), countOpen(model)], [id, 1]);
  });

  it('is shown as soon as it has been read', () => {
    const id = idAt(exploredText(text), 50);
    const model = exploredText(events.slice(100).join(''));
    model.keptId = id;
    load(model, text);
    assert.equal(shownId(model, id), id);
  });

  it('stays shown when older events move every position', () => {
    const model = exploredText(events.slice(100).join(''));
    const id = idAt(model, 0);
    model.fold(model.lineOf(id)!, true);
    load(model, text);
    assert.deepEqual([shownId(model, id), countOpen(model)], [id, 1]);
  });

  it('knows the line of its fold', () => {
    const model = exploredText(text);
    const id = idAt(model, 50);
    const foldLine = model.lineOf(id);
    model.unfoldTo(id);
    assert.equal(eventLinesOf(model).find((line) => line.id === id)?.foldLine, foldLine);
  });

  it('is skipped for the event that a closed fold shows, on the way to the next match', () => {
    const model = exploredText(text);
    const { events: shown, at } = model.events(model.lineOf(idAt(model, 5)));
    const above = shown.findNeighbour(at, 'previous', () => true);
    assert.equal(shown.at(above!)?.row, 200);
    const hidden = shown.findNeighbour(at, 'previous', (_, row) => row === 50);
    assert.equal(shown.at(hidden!)?.row, 50);
  });

  it('does not make a large search finish its table at once @slow', () => {
    const model = exploredCluster(busyDays());
    atOnce(model.search('-logout'));
    const ids = Array.from({ length: 50 }, (_, position) => idAt(model, position));
    const id = ids.find((one) => (shownId(model, one) ?? one) !== one)!;
    model.sort('newest'); // empties the cache of searches
    model.keptId = id;
    atOnce(model.search('-logout', { lines: 3, events: 1 }));
    model.unfoldTo(id);
    assert.deepEqual([model.overview.hasMoreLines, model.isBelowTop(id)], [true, true]);
    atOnce(model.finishTable());
    assert.equal(shownId(model, id), id);
  });
});
