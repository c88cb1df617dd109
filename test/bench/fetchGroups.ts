/** The readers of the fetch benchmark for log groups with several streams. */
import {
  CloudWatchLogsClient,
  DescribeLogGroupsCommand,
  GetLogEventsCommand,
  paginateDescribeLogStreams,
  paginateGetLogEvents,
} from '@aws-sdk/client-cloudwatch-logs';
import { toExploredLog } from '../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../src/answers/explorerModel/explorerModel';
import { atOnce } from '../../src/log/collections/slices';
import { systemClock } from '../../src/sources/clock';
import type { Cluster } from '../../src/sources/model/logGroup';
import type { LogSource } from '../../src/sources/model/logSource';
import { openEventCache } from '../../src/sources/cache/eventCache';
import { ClusterTab } from '../fixtures/clusterTab';
import { labHsm } from '../fixtures/labStreams';
import { temporaryFolder } from '../host/temporaryFolder';
import { busyCluster, type FetchRun, labCluster } from './fetchStream';

type Timing = Omit<FetchRun, 'peak'>;
type GroupReader = (source: LogSource, endpoint: string) => Promise<Timing>;

const chosenStream = labHsm(0);

export const groupReaders: Readonly<Record<string, GroupReader>> = {
  firstRows: (source) => inTab(source, busyCluster, true),
  lab: (source) => inTab(source, labCluster, false),
  sdkPage: (_source, endpoint) =>
    withSdk(endpoint, async (client) => {
      const request = { logGroupName: busyCluster.logGroup, logStreamName: chosenStream };
      return (await client.send(new GetLogEventsCommand(request))).events?.length ?? 0;
    }),
  sdkLab: (_source, endpoint) => withSdk(endpoint, eachStream),
};

/** Times a stream's tab until its model has rows: the first ones, or those of the whole cluster. */
async function inTab(source: LogSource, cluster: Cluster, isFirst: boolean): Promise<Timing> {
  const folder = await temporaryFolder('cloudhsm-bench-cache');
  const cache = openEventCache(folder.path, () => 1e10);
  const start = performance.now();
  const tab = new ClusterTab(
    { source, cluster, cache, clock: systemClock },
    `hsm:"${chosenStream}"`,
  );
  const firstRows = new Promise<void>((resolve) => (tab.onChange = resolve));
  const reading = tab.read();
  const model = new ExplorerModel({ nowMs: Date.now, locale: 'en', zone: undefined });
  try {
    await (isFirst ? firstRows : reading);
    atOnce(model.setLogs(tab.loaded.logs.map(toExploredLog), true, tab.loaded));
    atOnce(model.search(tab.search));
    if (model.overview.lines === 0) throw new Error('The tab has no rows.');
    return { ms: performance.now() - start, events: tab.count() };
  } finally {
    await reading;
    await folder.remove();
  }
}

async function withSdk(
  endpoint: string,
  read: (client: CloudWatchLogsClient) => Promise<number>,
): Promise<Timing> {
  const client = new CloudWatchLogsClient({ region: 'us-east-1', endpoint });
  // Our source has made a first request too.
  await client.send(new DescribeLogGroupsCommand());
  const start = performance.now();
  const events = await read(client);
  return { ms: performance.now() - start, events };
}

async function eachStream(client: CloudWatchLogsClient): Promise<number> {
  const logGroupName = labCluster.logGroup;
  let count = 0;
  for await (const { logStreams = [] } of paginateDescribeLogStreams(
    { client },
    { logGroupName },
  )) {
    for (const { logStreamName } of logStreams) {
      const request = { logGroupName, logStreamName, startFromHead: true };
      for await (const page of paginateGetLogEvents({ client, stopOnSameToken: true }, request))
        count += page.events?.length ?? 0;
    }
  }
  return count;
}
