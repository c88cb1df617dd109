import assert from 'node:assert/strict';
import { toExploredLog } from '../../../../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import type { Overview } from '../../../../../src/answers/explorerModel/viewModel';
import { LogSet } from '../../../../../src/answers/logSet/logSet';
import type { NamedLog } from '../../../../../src/answers/input/namedLog';
import { auditLogs } from '../../../../../src/answers/questions/audit';
import { withReview } from '../../../../../src/cluster/findings/incidents/reviews';
import { withException } from '../../../../../src/cluster/findings/rules/editRules';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { logOf, rowOf } from '../../../../../src/cluster/record/recordLog';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { eventIdOfRow } from '../../../../../src/answers/explorerModel/columns/eventIds';
import { eventLinesOf, textOf } from '../../../../fixtures/exploredCluster';
import { generateSampleStreams } from '../../../../../generators/sample/story';

function explore(logs: readonly NamedLog[], rules = '{}'): ExplorerModel {
  const model = new ExplorerModel({ nowMs: () => Date.UTC(2026, 3, 18), locale: 'en-GB' });
  atOnce(model.setLogs(logs.map(toExploredLog)));
  atOnce(model.replay());
  atOnce(model.checkRules(readRules(rules)));
  return model;
}

/** The top incident and the count of the others, as the banner says them. */
function bannerOf({ findings }: Overview): string {
  return findings
    .flatMap(({ content, incident, more = '' }) =>
      incident ? `${textOf(content)} ${more}`.trim() : [],
    )
    .join('\n');
}

const notesOf = ({ coverage }: Overview) =>
  coverage.notes.map(({ content }) => textOf(content)).join('\n');

describe('the incidents in the explorer', () => {
  let logs: readonly NamedLog[];
  const auditIncidents = () => atOnce(auditLogs(new LogSet(logs), readRules('{}'))).incidents;

  before(() => {
    logs = generateSampleStreams(1).map(({ name, events }) => ({
      name,
      log: AuditLog.of(events.map(({ message }) => `${message}\n\n`).join('')),
    }));
  });

  it('are summarised in one banner, with the first incident, its date and a count of the others @slow', () => {
    const [top, ...rest] = auditIncidents();
    const { overview } = explore(logs);
    assert.equal(bannerOf(overview), `${top?.headline} and ${rest.length} more`);
    assert.equal(overview.findings[0]?.incident?.when, 'yesterday at 18:31, until the log ends');
  });

  it('each link to a search that shows and marks every step @slow', () => {
    const model = explore(logs);
    for (const [index, { steps, headline }] of auditIncidents().entries()) {
      const overview = atOnce(model.search(model.facts.incidents[index]?.search ?? ''));
      assert.deepEqual(overview.faults, []);
      assert.ok(overview.coverage.shown < 100, headline);
      assert.notEqual(bannerOf(overview), '', headline);
      for (const { event, sentence } of steps) {
        const id = eventIdOfRow(logs[logOf(event!)]!.log.table, rowOf(event!));
        const [line] = model.lines(model.lineOf(id) ?? -1, 1);
        assert.ok(line?.kind === 'event' && line.incident !== undefined, sentence);
        assert.match(line.label, /, part of an incident \(\w+\)$/);
      }
    }
  });

  it('mark no routine event, and name the step in the details @slow', () => {
    const model = explore(logs);
    atOnce(model.search('opcode:CN_BACKUP_END'));
    assert.deepEqual(
      new Set(eventLinesOf(model).map(({ incident }) => incident)),
      new Set([undefined]),
    );
    assert.doesNotMatch(JSON.stringify(model.details(1)), /Incident|not known|unknown|"Who"/);
    atOnce(model.search('key:262155 opcode:CN_WRAP_KEY'));
    const fact = model.details(1)?.facts.find(({ label }) => label === 'Incident');
    assert.match(textOf(fact?.value), /^Step (\d) of \1 · signing_app exported key 262155, after /);
  });

  it('are limited to those that match the search @slow', () => {
    const model = explore(logs);
    const bannerFor = (search: string) => bannerOf(atOnce(model.search(search)));
    assert.equal(bannerFor('opcode:CN_BACKUP_END'), '');
    assert.equal(
      bannerFor('since:2026-03-10 until:2026-03-11'),
      'payments_app exported key 262152',
    );
    assert.equal(
      bannerFor('key:262155'),
      'signing_app exported key 262155, after backup_officer reset the password of signing_app',
    );
  });

  it('leave out what was reviewed or excepted @slow', () => {
    const [first, ...rest] = auditIncidents();
    const rules = withException(withReview('{}', first!, 'Planned'), {
      rule: 'key-imported',
      where: {},
      reason: 'A migration',
      since: '2026-03-01',
      until: '2026-04-30',
    });
    const open = rest.map(({ headline }) => headline).filter((one) => !one.includes('imported'));
    assert.ok(open.length < rest.length);
    assert.equal(bannerOf(explore(logs, rules).overview), `${open[0]} and ${open.length - 1} more`);
  });

  it('come with a warning if a team rule was not tested, or the logs are partly loaded @slow', () => {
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
