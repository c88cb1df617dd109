import assert from 'node:assert/strict';
import { ExplorerModel } from '../../../../src/answers/explorerModel/explorerModel';
import { describeRawField } from '../../../../src/answers/explorerModel/table/rawHover';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { scriptedLogs } from '../../../fixtures/cluster/scriptedLog';
import { linesOf, textOf } from '../../../fixtures/exploredCluster';

const script = [
  '10 a 1.1 LOGIN bob',
  '20 a 1.1 GENERATE_KEY 7',
  '30 a 1.1 WRAP_KEY 7',
  '40 b 1.1 LOGIN eve',
  '50 b 1.1 SHARE_OBJECT 7 | UserIDs : 4',
  '60 b 1.1 DESTROY_OBJECT 7',
];

/** The details of every row, oldest first. */
function listDetails(model: ExplorerModel) {
  return linesOf(model)
    .flatMap((_, line) => model.details(line) ?? [])
    .reverse();
}

describe('the explorer, while new events wait for their replay', () => {
  for (const [situation, replayed] of [
    ['the first events have come', 0],
    ['a stream has grown, and another has appeared', 2],
    ['a second stream has grown', 4],
  ] as const) {
    describe(`because ${situation}`, () => {
      let model: ExplorerModel;
      beforeEach(() => {
        model = new ExplorerModel({ nowMs: () => 0, locale: 'en-GB' });
        atOnce(model.setLogs(scriptedLogs(...script.slice(0, replayed))));
        atOnce(model.replay());
        atOnce(model.setLogs(scriptedLogs(...script)));
      });

      it('shows their details, and their sender only after the replay', () => {
        const senders = (): readonly string[] =>
          listDetails(model).map(({ facts }) =>
            textOf(facts.find(({ label }) => label === 'Who')?.value ?? []),
          );
        assert.equal(senders().length, script.length);
        assert.equal(senders().at(-1), '');
        atOnce(model.replay());
        assert.match(senders().at(-1)!, /^eve, inferred/);
      });

      it('knows whose next event to go to only after the replay', () => {
        const findUser = () => model.events(undefined).events.subject({ log: 1, row: 2 }, 'user');
        assert.equal(findUser(), undefined);
        atOnce(model.replay());
        assert.deepEqual(findUser(), { kind: 'user', name: 'eve' });
      });

      it('has a hover for every field', () => {
        for (const { id, raw } of listDetails(model))
          for (const field of raw.flat().flatMap((part) => part.field ?? []))
            assert.ok(describeRawField(model.facts, id, field, 'en'));
      });
    });
  }
});

describe('the explorer, when a log grows by events that it had without numbers', () => {
  it('shows and replays each of them once', () => {
    const [whole] = scriptedLogs(...script.slice(0, 3));
    const log = AuditLog.of(whole!.log.text.replaceAll(/^(?:Sequence No|Reboot).*\n/gm, ''));
    const result = { name: 'result.csv', log, table: log.table };
    const model = new ExplorerModel({ nowMs: () => 0, locale: 'en-GB' });
    for (const length of [1, 3]) {
      atOnce(model.setLogs([result, ...scriptedLogs(...script.slice(0, length))]));
      atOnce(model.replay());
      const { events, record } = model.facts;
      assert.deepEqual([events.length, events.repeats], [3, length]);
      assert.equal(record?.events.lists.get('CN_WRAP_KEY')?.length, 1);
    }
  });
});
