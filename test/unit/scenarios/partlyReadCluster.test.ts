import assert from 'node:assert/strict';
import { toExploredLog } from '../../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../../src/answers/explorerModel/explorerModel';
import type { RichText } from '../../../src/answers/explorerModel/viewModel';
import type { ClusterMemory } from '../../../src/answers/loaders/clusterLoader';
import { atOnce } from '../../../src/log/collections/slices';
import { secondMs, usecsToMs } from '../../../src/log/time/units';
import { systemClock } from '../../../src/sources/clock';
import { CloudWatchSource } from '../../../src/sources/cloudwatch/cloudWatchSource';
import type { Endpoint } from '../../endpoint/server';
import { forgottenDeletion, toStoredEvents } from '../../fixtures/cluster/forgottenDeletion';
import { scriptedTexts, scriptStartUsecs } from '../../fixtures/cluster/scriptedLog';
import { ClusterTab } from '../../fixtures/clusterTab';
import { eagerRates } from '../../fixtures/eagerRates';
import { linesOf, textOf } from '../../fixtures/exploredCluster';
import { toSearch } from '../../fixtures/filters';
import { useGroupEndpoint } from '../cli/cloudwatch/groupEndpoint';
import { type ScratchCache, scratchCache, stream } from '../sources/fetch/scratchCache';
import type { ExplorerAction } from '../../../src/answers/explorerModel/explorerAction';
import { asReadAction } from '../../fixtures/pageActions';

const { cluster } = stream;
/** About half a day. */
const allowance = 60_000;
const unreadLogin = 'Unknown: the login may be in the time that was not read.';
const readBefore = 'Read the time before this event';

describe('a cluster of which the explorer has read only the last hours @slow', () => {
  let endpoint: Endpoint;
  let scratch: ScratchCache;
  let memory: ClusterMemory;
  let tab: ClusterTab;
  useGroupEndpoint(cluster.logGroup, (started) => (endpoint = started));
  beforeEach(async () => {
    for (const [hsm, events] of forgottenDeletion())
      endpoint.store.seed(cluster.logGroup, hsm, events);
    const connection = { name: 'test', region: 'us-east-1', endpoint: endpoint.url };
    const source = new CloudWatchSource(connection, { rates: eagerRates() });
    scratch = await scratchCache(systemClock);
    memory = { allowance };
    tab = new ClusterTab({ source, cluster, cache: scratch.cache, clock: systemClock, memory });
    await tab.read();
  });
  afterEach(() => scratch.remove());

  /** Runs an action if there is one, reads what the search needs, and shows it. */
  async function find(text: string, action?: ExplorerAction): Promise<ExplorerModel> {
    const search = toSearch(text);
    if (action !== undefined) tab.logs.request(asReadAction(action), search);
    if (tab.logs.needsRead(search))
      await tab.logs.read(search, tab.show, new AbortController().signal);
    const model = new ExplorerModel({ nowMs: () => Date.now(), locale: 'en' });
    atOnce(model.setLogs(tab.loaded.logs.map(toExploredLog)));
    model.setState({ ...model.facts.state, canFetch: true, unread: tab.loaded.unread ?? [] });
    atOnce(model.replay());
    atOnce(model.search(text));
    atOnce(model.diagnose());
    return model;
  }

  /** What the details say about the sender of the first event. */
  function whoOf(model: ExplorerModel): RichText {
    const line = linesOf(model).findIndex(({ kind }) => kind === 'event');
    return model.details(line)?.facts.find(({ label }) => label === 'Who')?.value ?? [];
  }

  const notesOf = (text: string): string[] =>
    tab.logs
      .notes(toSearch(text))
      .map(({ content, isWarning, action }) =>
        `${isWarning ? '!' : ''}${textOf(content)} [${action?.label ?? ''}]`.trim(),
      );
  const sentPatterns = (): ReadonlySet<unknown> =>
    new Set(
      endpoint.requests.flatMap(
        ({ input }) => (input as { filterPattern?: string }).filterPattern ?? [],
      ),
    );

  it('does not blame an earlier user of the connection, and offers to read the time before', async () => {
    await find('since:2026-03-06T07:30Z until:2026-03-06T08:30Z');
    assert.match(textOf(whoOf(await find('opcode:CN_WRAP_KEY'))), /^backup_job/);
    assert.equal(textOf(whoOf(await find('key:262200'))), `${unreadLogin} ${readBefore}`);
  });

  it('finds the sender with that link, whatever times are searched, and keeps its allowance', async () => {
    const search = 'key:262200 since:2026-03-08T13:59Z until:2026-03-08T14:01Z';
    const { action } = whoOf(await find(search)).at(-1)!;
    assert.match(textOf(whoOf(await find(search, action))), /^cleanup_job, inferred/);
    assert.equal(memory.allowance, allowance);
  });

  it('goes on from where it stopped each time, up to the beginning', async () => {
    const { action } = whoOf(await find('key:262200')).at(-1)!;
    const unreadUntil = (): number => tab.logs.unread().find(({ from }) => from === 0)?.to ?? 0;
    let clicks = 0;
    for (let before = unreadUntil(); before > 0; before = unreadUntil(), clicks++) {
      await find('key:262200', action);
      assert.ok(unreadUntil() < before);
    }
    assert.ok(clicks > 5, `${clicks} clicks`);
    assert.equal(tab.logs.unread().length, 1, 'the time after the event stays unread');
  });

  it('offers no link for a command that needs no login', async () => {
    assert.deepEqual(whoOf(await find('opcode:CN_BACKUP_BEGIN')), []);
  });

  it('offers no link if the login is missing from the time that was read', async () => {
    const [hsm, events] = [...forgottenDeletion()][0]!;
    const lastSecond = (events.at(-1)!.timestamp - usecsToMs(scriptStartUsecs)) / secondMs;
    const later = ['5.1 LOGIN bob', '5.1 -', '5.1 WRAP_KEY 77'].map(
      (event, at) => `${lastSecond + at + 1} a ${event}`,
    );
    const text = scriptedTexts([...events.map(() => '0 a 0.0 -'), ...later]).get(hsm)!;
    endpoint.store.seed(cluster.logGroup, hsm, toStoredEvents(text));
    await tab.reload();
    const who = textOf(whoOf(await find('key:77')));
    assert.equal(who, 'The user is unknown: a login may be among the missing events.');
  });

  for (const search of ['by:cleanup_job', 'user:cleanup_job']) {
    it(`warns that ${search} finds only the events that name the user`, async () => {
      await find(search);
      assert.match(
        notesOf(search).join(),
        /^!Searched by .* not the other commands that they sent/,
      );
    });
  }

  for (const search of ['by:cleanup_job', 'by:cleanup_job since:2026-03-07 until:2026-03-10']) {
    it(`offers to read the rest, with the logins, for ${search}`, async () => {
      await find(search);
      const [{ action, isWarning } = assert.fail()] = tab.logs.notes(toSearch(search));
      assert.deepEqual([isWarning, action?.label], [true, 'Read the rest']);
      assert.equal((await find(search, action)).overview.coverage.shown, 6);
      assert.deepEqual(notesOf(search), []);
    });
  }

  it('warns of unread logins before a time that is read, only in a search for a user', async () => {
    const since = `since:${new Date(usecsToMs(tab.loaded.unread?.at(-1)?.to ?? NaN)).toISOString()}`;
    await find(`by:app ${since}`);
    assert.match(notesOf(`by:app ${since}`).join(), /^!Not read: .* If the user logged in then/);
    assert.deepEqual(notesOf(`is:failed ${since}`), []);
  });

  for (const search of ['key:262200', 'key:262200 -by:app', 'is:failed -user:app']) {
    it(`does not warn so of ${search}`, async () => {
      await find(search);
      assert.match(notesOf(search).join(), /^Searched by event text only, [^.]*\. \[Read more\]$/);
    });
  }

  it('has CloudWatch search for the word failed as an outcome', async () => {
    const { overview } = await find('failed');
    assert.equal(overview.coverage.shown, 80);
    const alternatives = '?"HSM Error" ?"response"';
    assert.deepEqual([...sentPatterns()], [alternatives]);
  });

  it('offers to read the rest for a search that CloudWatch cannot filter', async () => {
    await find('cleanup');
    assert.match(notesOf('cleanup').join(), /^!Not read: [^.]*\. \[Read the rest\],\[Read more\]$/);
    const [{ action } = assert.fail()] = tab.logs.notes(toSearch('cleanup'));
    assert.equal((await find('cleanup', action)).overview.coverage.shown, 6);
    assert.deepEqual(notesOf('cleanup'), []);
  });

  it('reads the rest of only the searched time and stream', async () => {
    const [hsm, other] = forgottenDeletion().keys();
    const search = `cleanup hsm:${hsm} since:2026-03-07 until:2026-03-10`;
    await find(search);
    const [{ action } = assert.fail()] = tab.logs.notes(toSearch(search));
    assert.equal(action?.label, 'Read the rest');
    await find(search, action);
    const isUnread = (terms: string): boolean =>
      notesOf(`cleanup ${terms}`).join().startsWith('!Not read');
    assert.ok(!isUnread(`hsm:${hsm} since:2026-03-07 until:2026-03-10`));
    assert.ok(isUnread(`hsm:${other} since:2026-03-07 until:2026-03-10`), 'another stream');
    assert.ok(isUnread(`hsm:${hsm} since:2026-03-12 until:2026-03-13`), 'another time');
  });

  it('reads a later search before the rest of an earlier one', async () => {
    const [{ action } = assert.fail()] = tab.logs.notes(toSearch('cleanup'));
    tab.logs.request(asReadAction(action), toSearch('cleanup'));
    const before = endpoint.requests.length;
    await find('since:2026-03-05T10:00Z until:2026-03-05T11:00Z');
    const [first] = endpoint.requests.slice(before).flatMap(({ input }) => {
      const { endTime } = input as { endTime?: number };
      return endTime ?? [];
    });
    assert.ok(first! < Date.parse('2026-03-06'), 'the first request is for the searched time');
    assert.deepEqual(tab.logs.unread(), []);
  });

  it('stops reading the rest that one tab no longer wants, and goes on with those of others', async () => {
    const days = ['04', '07', '10'].map(
      (day) => `since:2026-03-${day} until:2026-03-${day}T23:59Z`,
    );
    const tabs = days.map((day) => {
      const ending = new AbortController();
      tab.logs.request({ kind: 'readRestOfSearch' }, toSearch(`cleanup ${day}`), ending.signal);
      return ending;
    });
    tabs[1]!.abort();
    await find('since:2026-03-13T10:00Z until:2026-03-13T11:00Z');
    assert.deepEqual(
      days.map((day) => notesOf(`cleanup ${day}`).join().startsWith('!Not read')),
      [false, true, false],
    );
  });

  it('offers to search for a number as a key, and not for another key', async () => {
    const diagnosisOf = async (text: string): Promise<string> =>
      textOf((await find(text)).overview.diagnosis);
    assert.match(await diagnosisOf('262200'), /^No event that .* Did you mean key:262200\?$/);
    await find('since:2026-03-17T09:00Z until:2026-03-17T10:00Z');
    assert.match(await diagnosisOf('262301'), /Did you mean key:262301\?$/);
    assert.match(await diagnosisOf('262300'), /^CloudWatch can .* Did you mean key:262300\?$/);
    assert.doesNotMatch(await diagnosisOf('key:262301'), /262300/);
    assert.equal(await diagnosisOf('163'), '', 'a response code');
    assert.doesNotMatch(
      await diagnosisOf('262301 since:2026-03-18'),
      /key:/,
      'a time that was read',
    );
  });
});
