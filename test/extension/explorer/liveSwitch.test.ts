import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { ClusterLoader } from '../../../src/answers/loaders/clusterLoader';
import { minuteMs, secondMs } from '../../../src/log/time/units';
import { systemClock } from '../../../src/sources/clock';
import { CloudWatchSource } from '../../../src/sources/cloudwatch/cloudWatchSource';
import { clusterFromLogGroup } from '../../../src/sources/model/logGroup';
import { clusterUri } from '../../../src/vscode/addresses/explorerAddress';
import type { ExplorerDocument } from '../../../src/vscode/explorer/explorerSource';
import { LiveSwitch } from '../../../src/vscode/explorer/liveSwitch';
import { TabLoading } from '../../../src/vscode/explorer/tabLoading';
import { type Endpoint, startEndpoint } from '../../endpoint/server';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { until } from '../openDocuments';

const logGroup = '/aws/cloudhsm/cluster-abcdefghij2';

describe('Live in a tab that VS Code reports as visible', () => {
  const messages = new vscode.EventEmitter<unknown>();
  let endpoint: Endpoint;
  let loading: TabLoading;
  let live: LiveSwitch;
  let aheadMs: number;
  let isWindowActive: boolean;

  beforeEach(async () => {
    endpoint = await startEndpoint();
    endpoint.store.seed(logGroup, labHsm(1), labEntries(Date.now() - minuteMs, 2));
    aheadMs = 0;
    isWindowActive = true;
    const nowMs = (): number => Date.now() + aheadMs;
    const source = new CloudWatchSource({ name: 'a', region: 'us-east-1', endpoint: endpoint.url });
    const loader = new ClusterLoader({
      cluster: clusterFromLogGroup(logGroup),
      source: () => source,
      createFetcher: () => assert.fail('A tail needs no cache.'),
      memory: { get: () => ({}), update: () => undefined },
      clock: { ...systemClock, nowMs },
      isActive: () => isWindowActive,
    });
    loading = new TabLoading(loader, assert.ifError);
    const document = { uri: clusterUri('a', logGroup), source: { loading, nowMs } };
    const panel = { visible: true, webview: { onDidReceiveMessage: messages.event } };
    live = new LiveSwitch(
      document as ExplorerDocument,
      panel as vscode.WebviewPanel,
      undefined,
      () => true,
    );
  });
  afterEach(async () => {
    live.dispose();
    loading.dispose();
    await endpoint.stop();
  });

  const waitForBilledSessions = (count: number) =>
    until(`${count} live tails are open`, () => endpoint.live.count === count);

  it('polls once its page has been silent for 15 minutes, and is live again when it is heard from', async () => {
    // A text view is always visible, but must not keep the session open.
    loading.follow({ wantsLive: () => false, isVisible: () => true });
    live.set('on');
    await waitForBilledSessions(1);
    aheadMs = 16 * minuteMs;
    await waitForBilledSessions(0);
    await until('it polls', () => loading.loaded.tail?.reason?.includes('when you view') === true);
    await until('it is live', () => {
      messages.fire({ type: 'ping' });
      return endpoint.live.count === 1;
    });
  });

  /** Lets minutes pass in which the page pings and events arrive, and waits until the tail has seen that. */
  async function passMinutes(minutes: number): Promise<void> {
    aheadMs += minutes * minuteMs;
    const count = (): number => loading.loaded.logs.reduce((sum, { log }) => sum + log.length, 0);
    // The tail asks whether to stay live after it has passed on the first.
    for (const sequence of [2, 3]) {
      const before = count();
      const entries = labEntries(Date.now() - sequence * secondMs, sequence + 1);
      endpoint.store.seed(logGroup, labHsm(1), entries.slice(-1));
      await until('an event has arrived', () => {
        messages.fire({ type: 'ping' });
        return count() > before;
      });
    }
  }

  it('stays live while the user works only in the page, polls 15 minutes later, and is live again after a click', async () => {
    isWindowActive = false;
    live.set('on');
    await waitForBilledSessions(1);
    await until('it is live', () => loading.loaded.tail?.way === 'live');
    aheadMs += 10 * minuteMs;
    messages.fire({ type: 'activity' });
    await passMinutes(14);
    assert.deepEqual([loading.loaded.tail?.way, endpoint.live.count], ['live', 1]);
    aheadMs += minuteMs;
    await until('it polls, although the page pings', () => {
      messages.fire({ type: 'ping' });
      return loading.loaded.tail?.way === 'polling' && endpoint.live.count === 0;
    });
    messages.fire({ type: 'activity' });
    await waitForBilledSessions(1);
  });

  it('polls after 15 minutes in an untouched tab, although events arrive', async () => {
    isWindowActive = false;
    live.set('on');
    await until('it is live', () => loading.loaded.tail?.way === 'live');
    await passMinutes(15);
    await waitForBilledSessions(0);
    await until('it polls', () => loading.loaded.tail?.way === 'polling');
  });

  it('polls in a restored tab, whatever the user does in its page, until Live is switched on', async () => {
    live.restore({ search: '', selected: undefined, top: undefined, isLive: true });
    messages.fire({ type: 'activity' });
    await until('it polls', () => loading.loaded.tail?.reason?.includes('restored') === true);
    assert.equal(endpoint.live.count, 0);
    live.set('on');
    await waitForBilledSessions(1);
  });
});
