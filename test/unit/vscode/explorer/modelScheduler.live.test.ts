import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { renderTicketText } from '../../../../src/answers/auditText/ticketText';
import { ExplorerModel } from '../../../../src/answers/explorerModel/explorerModel';
import { FindingsModel } from '../../../../src/answers/explorerModel/findings/findingsModel';
import type { Overview } from '../../../../src/answers/explorerModel/viewModel';
import { StreamIndexes } from '../../../../src/answers/loaders/streamIndexes';
import { defaultRules } from '../../../../src/cluster/findings/rules/rule';
import { atOnce } from '../../../../src/log/collections/slices';
import type { NamedListing } from '../../../../src/log/listings/listing';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import { ModelScheduler } from '../../../../src/vscode/explorer/modelScheduler';
import { loginOf } from '../../../extension/auditTexts';
import { clientRecord } from '../../../fixtures/clientLines';
import { textOf } from '../../../fixtures/exploredCluster';
import { keyList, namedListings, plainKey } from '../../../fixtures/listings';

const startMs = Date.UTC(2026, 2, 2, 8);

/** A tab whose clock moves only when a test waits, or by a fixed time for each job. */
class LiveTab {
  live: Overview['live'] = 'on';
  /** Whether another tab of the cluster is in Live. */
  hasLiveNeighbour = false;
  isReading = false;
  readonly model = new ExplorerModel({ nowMs: () => startMs + this.now, locale: 'en-GB' });
  readonly scheduler: ModelScheduler;
  private now = 0;
  private timer: { readonly at: number; readonly wake: () => void } | undefined;
  private readonly streams = new StreamIndexes();
  private readonly sequences = new Map<string, number>();
  private loaded = { ...this.streams.indexed, progressText: '' };

  constructor({ rowsMs = 0, rulesMs = 0 }) {
    const { model } = this;
    const slicing = { nowMs: () => this.now, pause: () => Promise.resolve(), sliceMs: 1 };
    const setLogs = model.setLogs.bind(model);
    model.setLogs = (...given) => {
      this.now += rowsMs;
      return setLogs(...given);
    };
    this.scheduler = new ModelScheduler(
      model,
      {
        logs: () => this.loaded,
        state: () => {
          const { live, isReading } = this;
          const isGrowing = live === 'on' || (live === 'off' && this.hasLiveNeighbour);
          return { live, isGrowing, isReading, canFetch: true, progressText: '' };
        },
        rules: () => {
          this.now += rulesMs;
          return Promise.resolve(defaultRules.rules);
        },
        changed: () => undefined,
        logError: assert.ifError,
      },
      { foreground: slicing, background: slicing },
      { events: Infinity, pause: () => Promise.resolve() },
      { sleep: (ms) => new Promise((wake) => (this.timer = { at: this.now + ms, wake })) },
    );
  }

  /** Delivers refused logins, a second apart, of which the last is at `atMs` after the start. */
  async refuse(count: number, atMs: number, hsm = 'hsm-aaaaaaaaaaa'): Promise<void> {
    const first = this.sequences.get(hsm) ?? 0;
    this.sequences.set(hsm, first + count);
    const events = Array.from({ length: count }, (_, at) => {
      const timestamp = startMs + atMs - (count - 1 - at) * 1000;
      const login = loginOf('app', { sequence: first + at, usecs: BigInt(timestamp) * 1000n });
      const refusal = 'Response : 163:HSM Error: RET_USER_LOGIN_FAILURE';
      return { timestamp, message: login.replace(/Response.*/, refusal) };
    });
    await this.deliver(hsm, events);
  }

  async deliver(stream: string, events: readonly StoredEvent[]): Promise<void> {
    this.streams.add(stream, events);
    await this.streams.index();
    this.loaded = { ...this.streams.indexed, progressText: '' };
    await this.update();
  }

  async setListings(listings: readonly NamedListing[]): Promise<void> {
    this.loaded = { ...this.loaded, logs: this.loaded.logs.map((log) => ({ ...log, listings })) };
    await this.update();
  }

  async update(): Promise<void> {
    this.scheduler.update();
    await setImmediate();
  }

  async wait(ms: number): Promise<void> {
    this.now += ms;
    if (this.timer !== undefined && this.timer.at <= this.now) this.timer.wake();
    await setImmediate();
  }

  /** How many events the table has, and how many the verdict covers. */
  get counts(): readonly [rows: number, checked: number] {
    const { events, verdict } = this.model.facts;
    const logs = verdict?.facts.record.logs ?? [];
    return [events.length, logs.reduce((sum, { table }) => sum + table.length, 0)];
  }

  get findings() {
    return atOnce(new FindingsModel().buildView(this.model.facts, this.model.selection));
  }

  findLagNote(): string | undefined {
    return this.findings.notes
      .filter(({ isTransient }) => isTransient === true)
      .map(({ content }) => textOf(content))
      .find((text) => text.startsWith('Checked'));
  }

  get ticket(): string {
    const { facts, judgedSet } = this.model;
    const context = { verdict: facts.verdict!, set: judgedSet!, cluster: undefined, warnings: [] };
    return atOnce(renderTicketText(facts.verdict!.incidents[0]!, context));
  }
}

describe('the scheduler of a tab in Live', () => {
  let tab: LiveTab;
  afterEach(() => tab.scheduler.dispose());

  /** The first 20 events are checked, and one more has just arrived. */
  async function begin(times: { rowsMs?: number; rulesMs?: number }): Promise<void> {
    tab = new LiveTab(times);
    await tab.refuse(20, 0);
    assert.deepEqual(tab.counts, [20, 20]);
    await tab.refuse(1, 1000);
  }

  for (const [rulesMs, restMs] of [
    [100, 2000],
    [10_000, 60_000],
  ] as const) {
    it(`shows new rows at once, and checks them ${restMs} ms after a check of ${rulesMs} ms`, async () => {
      await begin({ rulesMs });
      await tab.wait(restMs - 1);
      assert.deepEqual(tab.counts, [21, 20]);
      await tab.wait(1);
      assert.deepEqual(tab.counts, [21, 21]);
    });
  }

  for (const [rowsMs, restMs] of [
    [100, 1000],
    [2000, 5000],
  ] as const) {
    it(`shows new rows ${restMs} ms after an update of ${rowsMs} ms, but answers a search at once`, async () => {
      await begin({ rowsMs });
      tab.scheduler.search('user:app');
      await tab.wait(restMs - 1);
      assert.deepEqual([tab.model.overview.search, tab.counts], ['user:app', [20, 20]]);
      await tab.wait(1);
      assert.deepEqual(tab.counts, [21, 21]);
    });
  }

  for (const live of ['paused', 'off'] as const) {
    it(`shows and checks the last batch at once when Live is ${live}`, async () => {
      await begin({ rowsMs: 1000, rulesMs: 100 });
      assert.deepEqual(tab.counts, [20, 20]);
      tab.live = live;
      await tab.update();
      assert.deepEqual(tab.counts, [21, 21]);
    });
  }

  it('catches up when its Live is switched off, and rests again while another tab’s goes on', async () => {
    await begin({ rowsMs: 1000, rulesMs: 1000 });
    tab.hasLiveNeighbour = true;
    tab.live = 'off';
    await tab.update();
    assert.deepEqual(tab.counts, [21, 21]);
    await tab.refuse(1, 2000);
    await tab.wait(5000);
    assert.deepEqual(tab.counts, [22, 21]);
  });

  it('replays the rows in time order once Live has ended', async () => {
    await begin({});
    await tab.refuse(1, 1500, 'hsm-bbbbbbbbbbb');
    await tab.refuse(1, 5000);
    await tab.refuse(1, 3000, 'hsm-bbbbbbbbbbb');
    assert.equal(tab.model.facts.record?.isOutOfOrder, true);
    tab.live = 'off';
    await tab.update();
    assert.equal(tab.model.facts.record.isOutOfOrder, false);
  });

  it('replays the rows in time order if only the last batch is out of order', async () => {
    await begin({ rowsMs: 1000 });
    await tab.refuse(1, 1500, 'hsm-bbbbbbbbbbb');
    await tab.refuse(1, 5000);
    await tab.wait(5000);
    await tab.refuse(1, 3000, 'hsm-bbbbbbbbbbb');
    tab.live = 'off';
    await tab.update();
    assert.deepEqual([tab.counts, tab.model.facts.record?.isOutOfOrder], [[24, 24], false]);
  });

  it('shows and checks at once what a search has read', async () => {
    await begin({ rowsMs: 1000, rulesMs: 100 });
    tab.isReading = true;
    await tab.update();
    tab.isReading = false;
    await tab.refuse(1, 2000);
    assert.deepEqual(tab.counts, [22, 22]);
  });

  it('checks at once when the rules change, before an export, and when a late event has dropped the verdict', async () => {
    await begin({ rulesMs: 1000 });
    tab.scheduler.recheckRules();
    await setImmediate();
    assert.deepEqual(tab.counts, [21, 21]);
    await tab.refuse(1, 2000);
    await tab.scheduler.finishCheck();
    assert.deepEqual(tab.counts, [22, 22]);
    await tab.refuse(1, 500);
    assert.deepEqual(tab.counts, [23, 23]);
  });

  it('checks at once when a key list is added, replaced or removed, and rests while it stays', async () => {
    await begin({ rulesMs: 3000 });
    const listKey = (label: string) =>
      namedListings({ 'keys.json': keyList([plainKey(7, label)]) });
    for (const listings of [listKey('old'), listKey('new'), []]) {
      await tab.setListings(listings);
      assert.deepEqual(tab.model.judgedSet?.listings, listings);
      const { verdict } = tab.model.facts;
      await tab.setListings(listings);
      assert.ok(tab.model.facts.verdict === verdict, 'the same verdict');
    }
  });

  it('says up to when it has checked while it is over ten seconds behind the rows', async () => {
    await begin({ rulesMs: 3000 });
    await tab.refuse(1, 10_000);
    assert.equal(tab.findLagNote(), undefined);
    await tab.refuse(1, 10_001);
    assert.equal(
      tab.findLagNote(),
      'Checked up to 2 March 2026, 08:00:00 UTC. Newer events are checked within about a minute.',
    );
    await tab.refuse(1, -30_000, 'hsm-bbbbbbbbbbb');
    assert.match(tab.findLagNote() ?? '', /07:59:30/);
    await tab.wait(60_000);
    assert.deepEqual([tab.counts, tab.findLagNote()], [[24, 24], undefined]);
  });

  it('does not call its check behind because a client has logged after the last audit event', async () => {
    await begin({ rulesMs: 3000 });
    const timestamp = startMs + 30_000;
    const message = clientRecord({ time: new Date(timestamp).toISOString() });
    await tab.deliver('client', [{ timestamp, message }]);
    await tab.wait(60_000);
    assert.equal(tab.model.facts.clients.rows.length, 1);
    assert.deepEqual([tab.counts, tab.findLagNote()], [[21, 21], undefined]);
  });

  for (const live of ['on', 'off'] as const) {
    it(`keeps the card, the copy and the review of a check that was made with Live ${live} while rows arrive`, async () => {
      const describeCheck = async (added: number) => {
        tab = new LiveTab({ rulesMs: 3000 });
        tab.live = live;
        await tab.refuse(20, 0);
        tab.live = 'on';
        for (let at = 1; at <= added; at++) await tab.refuse(1, at * 1000);
        assert.deepEqual(tab.counts, [20 + added, 20]);
        tab.scheduler.dispose();
        const { extent } = tab.model.facts.verdict!.incidents[0]!;
        return [tab.findings.verdict?.incidents, tab.ticket, extent];
      };
      assert.deepEqual(await describeCheck(30), await describeCheck(0));
    });
  }
});
