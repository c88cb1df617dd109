import assert from 'node:assert/strict';
import { type ExploredLog, toExploredLog } from '../../../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../../../src/answers/explorerModel/explorerModel';
import { FindingsModel } from '../../../../src/answers/explorerModel/findings/findingsModel';
import { StreamScope } from '../../../../src/answers/explorerModel/streamScope';
import type { Overview } from '../../../../src/answers/explorerModel/viewModel';
import { atOnce } from '../../../../src/log/collections/slices';
import { hsmNames, recordLogs, smallCluster } from '../../../fixtures/cluster/clusterStory';
import { eventLinesOf, textOf } from '../../../fixtures/exploredCluster';
import { indexClientLog } from '../../../../src/log/client/indexing/clientIndex';

const { first, second, third } = hsmNames;

/** A cluster in which only the first HSM has refused a password, seven times. */
const cluster = smallCluster();
cluster.pass(3 * 86_400); // keeps the setup, which every HSM logged, out of that incident
for (let attempt = 0; attempt < 7; attempt++) cluster.tryPassword('payments_app', cluster.hsms[0]!);
const logs = recordLogs(cluster.events);

function explore(
  streams?: readonly string[],
  shownLogs: readonly ExploredLog[] = logs,
): ExplorerModel {
  const options = { nowMs: () => Number(cluster.now / 1000n), locale: 'en-GB' };
  const model = new ExplorerModel(options, streams && new StreamScope(streams));
  atOnce(model.setLogs(shownLogs));
  atOnce(model.replay());
  atOnce(model.checkRules());
  return model;
}

const notesOf = ({ coverage }: Overview): string[] =>
  coverage.notes.map(({ content }) => textOf(content));

/** The names in the HSM column, the HSM filter and the lanes. */
function hsmPartsOf({ hasHsmColumn, facets, chart }: Overview): unknown {
  return {
    hasHsmColumn,
    filter: facets
      .find(({ title }) => title === 'HSM')
      ?.values.map(({ label }) => label)
      .sort(),
    lanes: chart?.lanes.map(({ name }) => name),
  };
}

const noHsmParts = { hasHsmColumn: false, filter: undefined, lanes: [] };

describe('the explorer with a stream as its scope', () => {
  it('counts only that stream’s events, and leaves the search box empty', () => {
    const { overview } = explore([second]);
    assert.equal(overview.search, '');
    assert.equal(overview.scope?.label, second);
    assert.equal(overview.coverage.count, `${cluster.events[1]!.length} events`);
    assert.doesNotMatch(notesOf(overview).join(), /hsm-|HSMs/);
  });

  it('shows no event of another stream, whatever is typed', () => {
    const model = explore([second]);
    for (const search of [
      'login',
      '-admin',
      'since:30d',
      'login "',
      `hsm:${first},${second}`,
      'admin OR logout',
    ]) {
      atOnce(model.search(search));
      const hsms = eventLinesOf(model).flatMap((line) => line.hsms.map(({ title }) => title));
      assert.deepEqual(
        hsms.filter((name) => name !== second),
        [],
        search,
      );
    }
    assert.ok(atOnce(model.search('login')).coverage.shown > 0);
  });

  it('says so if only other streams have matches', () => {
    const model = explore([second]);
    const { coverage } = atOnce(model.search('is:failed'));
    assert.equal(coverage.shown, 0);
    const note = coverage.notes.find(({ action }) => action?.label === 'Show the whole cluster');
    assert.equal(textOf(note?.content), 'Other streams have 7 matching events.');
    assert.doesNotMatch(notesOf(atOnce(model.search('login'))).join(), /Other streams/);
  });

  it('says that its stream is empty, even if other streams have events', () => {
    const { coverage, empty } = explore(['hsm-eeeeeeeeeee']).overview;
    assert.equal(coverage.count, '0 events');
    assert.equal(textOf(empty?.content), 'No audit events found in this stream.');
  });

  it('has no HSM column, filter or lane', () => {
    const model = explore([second]);
    assert.deepEqual(hsmPartsOf(model.overview), noHsmParts);
    assert.doesNotMatch(
      eventLinesOf(model)
        .flatMap(({ terms = [] }) => terms)
        .join(),
      /hsm:/,
    );
  });

  it('has a filter and a lane for each of several streams, and for no other', () => {
    const model = explore([second, third]);
    const both = { hasHsmColumn: true, filter: ['bbbb', 'cccc'], lanes: ['bbbb', 'cccc'] };
    assert.deepEqual(hsmPartsOf(model.overview), both);
    assert.deepEqual(hsmPartsOf(atOnce(model.search('hsm:bbbb'))), { ...both, lanes: ['bbbb'] });
  });

  it('has a headline only about that stream, and counts the other incidents in Findings', () => {
    const headlineOf = (model: ExplorerModel): string =>
      textOf(model.overview.findings[0]?.content);
    assert.match(headlineOf(explore([first])), /payments_app/);
    const model = explore([second]);
    assert.doesNotMatch(headlineOf(model), /refused|locked/);
    const { notes } = atOnce(new FindingsModel().buildView(model.facts, model.selection));
    assert.match(
      notes.map(({ content }) => textOf(content)).join(),
      /incidents in other streams: 1 high/,
    );
  });

  it('suggests values with their counts in that stream', () => {
    const suggestionsFor = (stream: string): string =>
      JSON.stringify(explore([stream]).suggest('is:', 3).items);
    assert.match(suggestionsFor(first), /is:failed","detail":"7/);
    assert.doesNotMatch(suggestionsFor(second), /is:failed","detail":"7/);
  });
});

describe('the explorer with a stream of client logs as its scope', () => {
  it('shows and counts the lines of that stream', () => {
    const line =
      '2026-04-17T10:00:01.000Z ERROR [123] ThreadId(1) [cloudhsm_pkcs11::login] C_Login failed, returning 0x000000a0\n';
    const clients = ['task/1', 'task/12'].map((name, at) => ({
      name,
      log: atOnce(indexClientLog(line.repeat(2 + at))),
    }));
    const model = new ExplorerModel(
      { nowMs: () => 0, locale: 'en-GB' },
      new StreamScope(['task/1']),
    );
    assert.equal(atOnce(model.setLogs([], false, { clients })).coverage.count, '2 client lines');
  });
});

describe('the explorer of one file', () => {
  it('does not present the file as an HSM in any column, filter, lane or summary', () => {
    const { log } = logs[0]!;
    const { overview } = explore(undefined, [
      toExploredLog({ name: undefined, fileName: 'a.log', log }, 0),
    ]);
    assert.deepEqual(hsmPartsOf(overview), noHsmParts);
    assert.doesNotMatch(JSON.stringify(overview), /a\.log/);
  });
});

describe('a scope in the text of a search', () => {
  const scope = new StreamScope(['lab/a "b", c']);

  it('can be added, parsed and removed without changing the typed search', () => {
    for (const typed of [
      '',
      'hsm:lab',
      '-hsm:other',
      'hsm:"other" failed',
      'failed user:a,b',
      '"wrong password" since:2h',
    ]) {
      const text = scope.addTo(typed);
      assert.deepEqual(StreamScope.fromText(text)?.streams, scope.streams);
      assert.equal(scope.removeFrom(text), typed);
    }
  });

  it('is removed from the search of a tab that version 0.6.0 stored', () => {
    assert.equal(new StreamScope([first]).removeFrom(`hsm:"${first}" is:failed`), 'is:failed');
    assert.equal(new StreamScope([first, second]).removeFrom(`hsm:"${first}","${second}"`), '');
  });

  it('is not removed if it names other streams, or only some of them', () => {
    const text = `hsm:"${first}" failed`;
    assert.equal(new StreamScope([second]).removeFrom(text), text);
    assert.equal(new StreamScope([first, second]).removeFrom(text), text);
  });

  it('is not taken from a prefix or an exclusion', () => {
    for (const text of ['hsm:aaaa', `-hsm:"${first}"`])
      assert.equal(StreamScope.fromText(text), undefined);
  });
});
