import assert from 'node:assert/strict';
import { exploredLog } from '../../../../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import type { Finding, Overview } from '../../../../../src/answers/explorerModel/shown';
import { LogSet } from '../../../../../src/answers/logSet';
import type { NamedLog } from '../../../../../src/answers/namedLog';
import { verdictOf } from '../../../../../src/answers/questions/audit';
import {
  readRules,
  withException,
  withReview,
} from '../../../../../src/cluster/findings/readRules';
import { logOf, rowOf } from '../../../../../src/cluster/record/recordLog';
import { atOnce } from '../../../../../src/log/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { idOfRow } from '../../../../../src/answers/explorerModel/columns/eventIds';
import { textOf } from '../../../../fixtures/exploredCluster';
import { tellStory } from '../../../../fixtures/sample/story';

function explore(logs: readonly NamedLog[], rules = '{}'): ExplorerModel {
  const model = new ExplorerModel({ now: () => Date.UTC(2026, 3, 18), locale: 'en-GB' });
  atOnce(model.setLogs(logs.map(exploredLog)));
  atOnce(model.explain());
  atOnce(model.checkRules(readRules(rules)));
  return model;
}

function bannersOf({ findings, moreIncidents }: Overview): readonly Finding[] {
  return [...findings, ...(moreIncidents?.findings ?? [])].filter(({ badge }) => badge);
}

const headlinesOf = (overview: Overview) => bannersOf(overview).map(({ words }) => words[0]?.text);
const notesOf = ({ coverage }: Overview) =>
  coverage.notes.map(({ words }) => textOf(words)).join('\n');

describe('the incidents in the explorer', () => {
  let logs: readonly NamedLog[];
  const audited = () => atOnce(verdictOf(new LogSet(logs), readRules('{}'))).incidents;

  before(() => {
    logs = tellStory(1).map(({ name, events }) => ({
      name,
      log: AuditLog.of(events.map(({ message }) => `${message}\n\n`).join('')),
    }));
  });

  it('are those of the audit in its order, three at first and the rest on request', () => {
    const incidents = audited();
    const { overview } = explore(logs);
    assert.deepEqual(
      bannersOf(overview).map(({ badge, words }) => [badge, words[0]?.text]),
      incidents.map(({ level, headline }) => [level, headline]),
    );
    assert.equal(overview.findings.length, 3);
    assert.equal(overview.moreIncidents?.show, `Show ${incidents.length - 3} more incidents`);
  });

  it('each link to a search that shows every step', () => {
    const model = explore(logs);
    const banners = bannersOf(model.overview);
    for (const [index, { steps, headline }] of audited().entries()) {
      const overview = atOnce(model.search(banners[index]?.search ?? ''));
      assert.deepEqual(overview.faults, []);
      assert.ok(overview.coverage.shown < 100, headline);
      assert.ok(headlinesOf(overview).includes(headline), headline);
      for (const { event, sentence } of steps) {
        const id = idOfRow(logs[logOf(event!)]!.log.table, rowOf(event!));
        assert.notEqual(model.lineOf(id), undefined, sentence);
      }
    }
  });

  it('are only those that the search touches', () => {
    const model = explore(logs);
    const found = (search: string) => headlinesOf(atOnce(model.search(search)));
    assert.deepEqual(found('opcode:CN_BACKUP_END'), []);
    assert.deepEqual(found('since:2026-03-10 until:2026-03-11'), [
      'payments_app exported key 262152',
    ]);
    assert.match(found('key:262155').join('\n'), /^backup_officer .* exported key 262155$/);
  });

  it('leave out what was reviewed or excepted', () => {
    const [first, ...rest] = audited();
    const rules = withException(withReview('{}', first!, 'Planned'), {
      rule: 'key-imported',
      where: {},
      reason: 'A migration',
      since: '2026-03-01',
      until: '2026-04-30',
    });
    const open = rest.map(({ headline }) => headline).filter((one) => !one.includes('imported'));
    assert.ok(open.length < rest.length);
    assert.deepEqual(headlinesOf(explore(logs, rules).overview), open);
  });

  it('come with a warning if a rule of the team was not tested, or the logs are a part', () => {
    const rule = { id: 'idle', title: 'Idle', level: 'high', table: 'users' };
    const rules = JSON.stringify({ rules: [{ ...rule, where: { silence: { atLeast: '200d' } } }] });
    assert.doesNotMatch(notesOf(explore(logs).overview), /not tested|may be missing/);
    assert.match(
      notesOf(explore(logs, rules).overview),
      /Your rule idle was not tested\. It needs 200/,
    );
    const part = explore(logs.map((log) => ({ ...log, isPart: true })));
    assert.match(notesOf(part.overview), /Incidents may be missing/);
  });
});
