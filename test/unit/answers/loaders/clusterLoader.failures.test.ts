import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { generateSampleStreams } from '../../../../generators/sample/story';
import { findLogsEnd } from '../../../../src/answers/explorerModel/explorerFacts';
import { toExploredLog } from '../../../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../../../src/answers/explorerModel/explorerModel';
import { listMissing } from '../../../../src/answers/input/namedLog';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { auditLogs } from '../../../../src/answers/questions/audit';
import { generateReportBytes } from '../../../../src/answers/questions/report';
import { defaultRules } from '../../../../src/cluster/findings/rules/rule';
import { atOnce } from '../../../../src/log/collections/slices';
import { dayMs, hourMs, minuteMs, msToUsecs } from '../../../../src/log/time/units';
import type { Clock } from '../../../../src/sources/clock';
import { HumanError } from '../../../../src/sources/humanError';
import type { LogStream, StoredEvent } from '../../../../src/sources/model/logGroup';
import type { LogSource } from '../../../../src/sources/model/logSource';
import { EndlessPagesError } from '../../../../src/sources/pageGuard';
import { ClusterTab, numberedEvents } from '../../../fixtures/clusterTab';
import { toSearch } from '../../../fixtures/filters';
import { MemorySource } from '../../sources/fetch/memorySource';
import { scratchCache, stream, type ScratchCache } from '../../sources/fetch/scratchCache';

describe('a cluster’s tab whose fetch fails @slow', () => {
  const { cluster } = stream;
  const groupArn = `arn:aws:logs:eu-west-1:111122223333:log-group:${cluster.logGroup}`;
  const sample = generateSampleStreams(1);
  const denied = 'hsm-c2pmvg5lsoa';
  const readAtMs = Math.max(...sample.map(({ events }) => events.at(-1)!.timestamp)) + minuteMs;
  const minute = new Date(readAtMs).toISOString().slice(0, 16).replace('T', ' ');
  const unfetched = `Events that arrived after ${minute} UTC may be missing, because a fetch failed.`;
  const expired = new HumanError('Expired.');
  let stored: { readonly name: string; readonly events: readonly StoredEvent[] }[];
  /** Returns the error for a request. One for the list of streams has no name. */
  let refuse: (name?: string) => Error | undefined;
  let nowMs: number;
  let scratch: ScratchCache;
  let tab: ClusterTab;

  const clock: Clock = {
    nowMs: () => nowMs,
    sleep: async (_ms, signal) => {
      await setImmediate();
      signal?.throwIfAborted();
    },
  };

  function assertAllowed(name?: string): void {
    const error = refuse(name);
    if (error !== undefined) throw error;
  }

  const source: LogSource = {
    clusters: () => assert.fail('No cluster is listed.'),
    settings: () => Promise.resolve(undefined),
    async *streams() {
      assertAllowed();
      const items = stored.map(({ name }): LogStream => ({
        cluster,
        name,
        kind: 'hsm',
        arn: `${groupArn}:log-stream:${name}`,
        creationTime: readAtMs - 100 * dayMs,
        lastEventTime: undefined,
      }));
      yield await Promise.resolve({ items, hasMore: false });
    },
    async *read({ name }, options) {
      assertAllowed(name);
      const { events } = stored.find((one) => one.name === name)!;
      const delivered = events.filter(({ timestamp }) => timestamp < nowMs);
      yield* new MemorySource(delivered, 10_000).read(name, options);
    },
  };

  beforeEach(async () => {
    [stored, nowMs, refuse] = [[...sample], readAtMs, () => undefined];
    scratch = await scratchCache(clock);
    tab = new ClusterTab({ source, cluster, cache: scratch.cache, clock });
  });
  afterEach(() => scratch.remove());

  function audit() {
    const set = new LogSet(tab.loaded.logs);
    const ids = stored.map(({ name }) => name);
    const hsmList = { ids, inService: ids, readAtUsecs: msToUsecs(readAtMs) };
    const verdict = atOnce(auditLogs(set, defaultRules.rules, { hsmList }));
    return { verdict, incidents: verdict.incidents.map(({ id, level }) => `${id} ${level}`) };
  }

  async function readFirstPage(period = {}): Promise<string> {
    const set = new LogSet(tab.loaded.logs);
    const verdict = atOnce(auditLogs(set, defaultRules.rules, period));
    const options = {
      verdict,
      format: 'html',
      nameOf: () => null,
      rulesFile: undefined,
      version: '1.0.0',
    } as const;
    const html = new TextDecoder().decode(await generateReportBytes(set, options, atOnce));
    return html.slice(html.indexOf('<body'), html.indexOf('I have reviewed'));
  }

  function assertBehind(): void {
    assert.deepEqual(listMissing(tab.loaded.logs), [unfetched]);
    assert.ok(tab.notes.includes(unfetched), tab.notes);
    const { verdict } = audit();
    assert.deepEqual([verdict.isPart, verdict.facts.unreadFromUsecs], [false, msToUsecs(readAtMs)]);
  }

  function assertCurrent(): void {
    assert.deepEqual([listMissing(tab.loaded.logs), tab.logs.leftOut], [[], []]);
    assert.doesNotMatch(tab.notes, /could not|may be missing/);
  }

  /** Switches Live on. `waitFor` resolves at the first published change for which a condition holds. */
  function follow() {
    const stop = new AbortController();
    const viewer = { wantsLive: () => false, isVisible: () => true };
    const ended = tab.logs.follow(viewer, tab.show, stop.signal);
    const waitFor = (holds: () => boolean) =>
      new Promise<void>((resolve) => (tab.onChange = () => (holds() ? resolve() : undefined)));
    return { stop, ended, waitFor };
  }

  for (const refresh of ['reload', 'read'] as const) {
    it(`keeps its incidents, and lacks the time since the last read until it recovers (${refresh})`, async () => {
      await tab.read();
      const before = audit();
      assert.ok(before.incidents.length > 3);
      refuse = () => expired;
      for (nowMs of [readAtMs + hourMs, readAtMs + 3 * dayMs]) {
        await assert.rejects(tab[refresh](), expired);
        assertBehind();
      }
      assert.deepEqual(audit().incidents, before.incidents);
      refuse = () => undefined;
      await tab.read();
      assertCurrent();
    });
  }

  function fetchNewest(): Promise<ClusterTab> {
    tab.logs.request({ kind: 'fetchNewest' }, toSearch(''));
    return tab.read();
  }

  it('fetches the newest events on request, seconds after a read, and is behind if that fails', async () => {
    stored = [{ name: denied, events: numberedEvents(50, readAtMs + 1000, hourMs) }];
    await tab.read();
    nowMs += 2000;
    assert.equal((await tab.read()).count(), 49);
    refuse = () => expired;
    await assert.rejects(fetchNewest(), expired);
    assertBehind();
    refuse = () => undefined;
    assert.equal((await fetchNewest()).count(), 50);
    assertCurrent();
    assert.ok(!tab.logs.needsRead(toSearch('')));
  });

  it('knows the account of its cached events if it is opened during the failure', async () => {
    stored = [{ name: denied, events: numberedEvents(50, readAtMs - minuteMs, hourMs) }];
    await tab.read();
    refuse = () => expired;
    const memory = { streams: [denied] };
    tab = new ClusterTab({ source, cluster, cache: scratch.cache, clock, memory });
    await assert.rejects(tab.read(), expired);
    assert.equal(tab.loaded.logs[0]?.arn, `${groupArn}:log-stream:${denied}`);
  });

  it('keeps the incident of an HSM whose stream is empty', async () => {
    stored.push({ name: 'hsm-emptyaaaaaa', events: [] });
    const hasSilence = () =>
      audit().verdict.findings.some(({ sentence }) => sentence.includes('stream has no events'));
    await tab.read();
    assert.ok(hasSilence());
    refuse = () => expired;
    await assert.rejects(tab.reload(), expired);
    assert.ok(hasSilence());
  });

  it('does not say that its events end now', async () => {
    const findEnd = () => {
      const model = new ExplorerModel({ nowMs: () => nowMs, locale: 'en-GB' });
      model.setState({ ...model.facts.state, canFetch: true });
      atOnce(model.setLogs(tab.loaded.logs.map(toExploredLog)));
      return findLogsEnd(model.facts);
    };
    await tab.read();
    assert.equal(findEnd(), 'now');
    refuse = () => expired;
    await assert.rejects(tab.reload(), expired);
    assert.equal(findEnd(), 'log');
  });

  it('says on page 1 of a report what was not fetched, unless the period ended before', async () => {
    await tab.read();
    refuse = () => expired;
    await assert.rejects(tab.reload(), expired);
    const page = await readFirstPage();
    assert.match(page, /incidents are open[^]*read only in part/);
    assert.match(page, new RegExp(`Not fetched[^]*Events after ${minute} UTC`));
    const earlier = await readFirstPage({ to: msToUsecs(readAtMs - dayMs) });
    assert.doesNotMatch(earlier, /Not fetched|read only in part/);
  });

  it('gives no all-clear on page 1 if the main rules did not run', async () => {
    stored = ['hsm-aaaaaaaaaaa', denied].map((name) => ({
      name,
      events: numberedEvents(50, readAtMs - minuteMs, hourMs),
    }));
    refuse = (name) => (name === denied ? expired : undefined);
    await assert.rejects(tab.read(), expired);
    const page = await readFirstPage();
    assert.match(page, /The main rules were not tested/);
    assert.doesNotMatch(page, /No incident needs attention|No open incidents/);
  });

  it('does not count a refresh that fetched only the newest of the new events', async () => {
    stored = [{ name: denied, events: numberedEvents(30_000, readAtMs + 6 * hourMs, 2000) }];
    await tab.read();
    const count = tab.count();
    nowMs += 6 * hourMs;
    refuse = () => (tab.count() > count ? expired : undefined);
    await assert.rejects(tab.read(), expired);
    assert.ok(count < tab.count() && tab.count() < 30_000);
    assertBehind();
  });

  it('is behind after Cancel, but not after a read that a newer search has replaced', async () => {
    await tab.read();
    nowMs += hourMs;
    await assert.rejects(tab.read(AbortSignal.abort()));
    assertCurrent();
    await assert.rejects(tab.read(AbortSignal.abort(new HumanError('Cancelled.'))));
    assertBehind();
  });

  it('names the one stream that a reload may not read', async () => {
    await tab.read();
    nowMs += hourMs;
    refuse = (name) => (name === denied ? expired : undefined);
    await assert.rejects(tab.reload(), expired);
    assertBehind();
    assert.equal(tab.notes, `The log of ${denied} could not be read. ${unfetched}`);
  });

  it('names a stream that it could never read, and does not call all times unread', async () => {
    refuse = (name) => (name === denied ? expired : undefined);
    await assert.rejects(tab.read(), expired);
    const sentence = `The log of ${denied} could not be read.`;
    assert.deepEqual([tab.notes, tab.logs.describeMissing()], [sentence, sentence]);
    assert.ok(audit().verdict.isPart);
    refuse = () => undefined;
    await tab.read();
    assertCurrent();
  });

  it('keeps its incidents if the stream of a new HSM cannot be read', async () => {
    await tab.read();
    const { incidents } = audit();
    nowMs += hourMs;
    const added = { name: 'hsm-newaaaaaaaa', events: numberedEvents(5, nowMs - minuteMs, 1000) };
    stored.push(added);
    refuse = (name) => (name === added.name ? expired : undefined);
    await assert.rejects(tab.read(), expired);
    assertBehind();
    assert.match(tab.logs.describeMissing() ?? '', /^The log of hsm-newa+ could not be read/);
    assert.deepEqual(
      audit().incidents.filter((one) => incidents.includes(one)),
      incidents,
    );
    refuse = () => undefined;
    await tab.read();
    assertCurrent();
    assert.equal(tab.count(added.name), 5);
  });

  describe('in Live', () => {
    const outage = new HumanError('Unreachable.', undefined, { nature: 'passing' });
    const isBehind = (): boolean => listMissing(tab.loaded.logs).length > 0;

    it('fetches the newest events on request', async () => {
      const { stop, ended } = follow();
      await tab.read();
      assert.ok(!tab.logs.needsRead(toSearch('')));
      refuse = () => expired;
      const failures = [fetchNewest(), ended].map((one) => assert.rejects(one, expired));
      await Promise.all(failures).finally(() => stop.abort());
    });

    it('is behind for as long as any stream fails, and no longer', async () => {
      await tab.read();
      nowMs += hourMs;
      refuse = (name) => (name === denied ? outage : undefined);
      const { stop, ended, waitFor } = follow();
      let changes = 0;
      await waitFor(isBehind);
      await waitFor(() => !isBehind() || ++changes > 10);
      assertBehind();
      refuse = () => undefined;
      await waitFor(() => !isBehind());
      assertCurrent();
      stop.abort();
      await ended;
    });

    it('is behind while it leaves out a stream whose pages never end', async () => {
      await tab.read();
      refuse = (name) => (name === denied ? new EndlessPagesError('GetLogEvents', 100) : undefined);
      const { stop, ended, waitFor } = follow();
      await waitFor(isBehind);
      assertBehind();
      stop.abort();
      await ended;
    });

    it('stays behind if Live is switched off while it fails', async () => {
      await tab.read();
      refuse = () => outage;
      const { stop, ended, waitFor } = follow();
      await waitFor(isBehind);
      stop.abort();
      await ended;
      assertBehind();
    });

    it('is behind once an error has ended Live, and fetches at the next read', async () => {
      await tab.read();
      const { ended } = follow();
      await tab.read();
      refuse = () => expired;
      await assert.rejects(ended, expired);
      assertBehind();
      refuse = () => undefined;
      await tab.read();
      assertCurrent();
    });
  });
});
