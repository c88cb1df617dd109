import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { ClusterLoader } from '../../../src/answers/loaders/clusterLoader';
import { minuteMs } from '../../../src/log/time/units';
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

describe('Live in a tab that VS Code reports as visible and active', () => {
  const messages = new vscode.EventEmitter<unknown>();
  let endpoint: Endpoint;
  let loading: TabLoading;
  let live: LiveSwitch;
  let aheadMs: number;

  beforeEach(async () => {
    endpoint = await startEndpoint();
    endpoint.store.seed(logGroup, labHsm(1), labEntries(Date.now() - minuteMs, 2));
    aheadMs = 0;
    const nowMs = (): number => Date.now() + aheadMs;
    const source = new CloudWatchSource({ name: 'a', region: 'us-east-1', endpoint: endpoint.url });
    const loader = new ClusterLoader({
      cluster: clusterFromLogGroup(logGroup),
      source: () => source,
      createFetcher: () => assert.fail('A tail needs no cache.'),
      memory: { get: () => ({}), update: () => undefined },
      clock: { ...systemClock, nowMs },
      isActive: () => true,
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
});
