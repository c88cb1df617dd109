/**
 * Runs the fetch benchmark's endpoint in its own process. Takes an event count and reports its URL.
 */
import { startEndpoint } from '../endpoint/server';
import { labEntries, labHsm } from '../fixtures/labStreams';
import { auditEvents } from './fixtures/auditLog';
import { busyCluster, labCluster, labStreams, streamOfBench } from './fetchStream';

const usecsPattern = /usecs:\s*(\d+)/;

async function serve(count: number): Promise<void> {
  const endpoint = await startEndpoint({
    latencyMs: 100,
    // A small bucket, so that no reader benefits from a burst.
    quotas: {
      GetLogEvents: { perSecond: 25, burst: 5 },
      FilterLogEvents: { perSecond: 25, burst: 5 },
    },
    idleMs: 600_000,
  });
  const events = [];
  for (const message of auditEvents(20_210_304)) {
    if (events.length === count) break;
    events.push({ timestamp: Math.floor(Number(usecsPattern.exec(message)?.[1]) / 1000), message });
  }
  endpoint.store.seed(streamOfBench.cluster.logGroup, streamOfBench.name, events);
  for (const hsm of [0, 1, 2]) {
    const hsmEvents = events.filter((_, at) => at % 3 === hsm);
    endpoint.store.seed(busyCluster.logGroup, labHsm(hsm), hsmEvents);
  }
  for (let hsm = 0; hsm < labStreams; hsm++) {
    const begin = Date.now() - (hsm + 1) * 86_400_000;
    endpoint.store.seed(labCluster.logGroup, labHsm(hsm), labEntries(begin));
  }
  const bytes = events.reduce((sum, { message }) => sum + Buffer.byteLength(message) + 26, 0);
  process.on('message', () => process.send?.({ requests: endpoint.requests.length }));
  process.on('disconnect', () => process.exit());
  process.send?.({ url: endpoint.url, bytes });
}

serve(Number(process.argv[2])).catch((error: unknown) => {
  console.error(error);
  process.exit(1);
});
