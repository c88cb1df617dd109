/** Times fetching a 300,000-event stream against a serial reader and the AWS CLI. */
import { fork, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { devNull } from 'node:os';
import * as path from 'node:path';
import { temporaryFolder } from '../host/temporaryFolder';
import type { FetchRun } from './fetchStream';
import { labStreams, streamOfBench } from './fetchStream';
import { amount, median } from './measure';
import { countWords, printReport, runBench, timeWords, type Figure } from './report';

const events = amount(300_000, 3000);
const fewerEvents = amount(100_000, 1000);
/** The AWS CLI loop starts a process per page, so a subset is enough to measure its rate. */
const loopEvents = amount(40_000, 500);
const rounds = amount(3, 1);
const pageRounds = amount(5, 1);
const perSecond = 25;
const pageBytes = 1_048_576;
const minShare = 0.9;
const minTimes = 2.4;
/** The allowed memory growth for three times the events. */
const maxGrowth = 1.3;
/** The time allowed to show the first decoded page, on top of its request, in ms. */
const maxBehindMs = 50;

interface BenchEndpoint {
  readonly child: ChildProcess;
  readonly url: string;
  readonly events: number;
  /** The stream's size as the service counts it. */
  readonly bytes: number;
}

const environment: NodeJS.ProcessEnv = {
  ...process.env,
  AWS_ACCESS_KEY_ID: 'AKIDEXAMPLE',
  AWS_SECRET_ACCESS_KEY: 'secret',
  AWS_DEFAULT_REGION: 'us-east-1',
  AWS_CONFIG_FILE: devNull,
  AWS_SHARED_CREDENTIALS_FILE: devNull,
  AWS_EC2_METADATA_DISABLED: 'true',
  AWS_PAGER: '',
  NODE_NO_WARNINGS: '1',
};

async function serve(count: number): Promise<BenchEndpoint> {
  const child = fork(path.join(__dirname, 'fetchEndpoint.js'), [String(count)]);
  const [{ url, bytes }] = (await once(child, 'message')) as [{ url: string; bytes: number }];
  return { child, url, bytes, events: count };
}

async function requestsOf({ child }: BenchEndpoint): Promise<number> {
  child.send('count');
  const [{ requests }] = (await once(child, 'message')) as [{ requests: number }];
  return requests;
}

type Reader =
  | 'parallel'
  | 'serial'
  | 'first'
  | 'request'
  | 'firstRows'
  | 'sdkPage'
  | 'lab'
  | 'sdkLab';

/** @param expected the event count; omit for single-page readers */
function readOnce(kind: Reader, { url }: BenchEndpoint, expected?: number): FetchRun {
  const script = path.join(__dirname, 'fetchOnce.js');
  const { stdout, stderr, status } = spawnSync(process.execPath, [script, kind, url], {
    encoding: 'utf8',
    env: environment,
  });
  if (status !== 0) throw new Error(stderr);
  const run = JSON.parse(stdout) as FetchRun;
  if (expected !== undefined && run.events !== expected)
    throw new Error(`${kind} read ${run.events} of ${expected} events.`);
  return run;
}

/** Runs `state --cache` twice. */
async function cacheFigure(served: BenchEndpoint): Promise<Figure> {
  const folder = await temporaryFolder('cloudhsm-bench-cache');
  const run = async () => {
    const [before, start] = [await requestsOf(served), performance.now()];
    const args = ['state', streamOfBench.cluster.name, '--endpoint', served.url];
    const { stdout, stderr, status } = spawnSync(
      process.execPath,
      [path.join(__dirname, '../../src/cli/main.js'), ...args, '--cache', folder.path],
      { env: environment, maxBuffer: Infinity },
    );
    if (status !== 0) throw new Error(String(stderr));
    const ms = performance.now() - start;
    const requests = (await requestsOf(served)) - before;
    return { stdout, requests, words: `${requests} requests, ${timeWords(ms)}` };
  };
  try {
    const [first, second] = [await run(), await run()];
    if (!first.stdout.equals(second.stdout)) throw new Error('The cache changed the output.');
    const ratio = second.requests / first.requests;
    return {
      what: '`state --cache`, second run',
      measured: second.words,
      beside: { what: 'the first run', measured: first.words, ratio },
      goal: { words: 'at most a tenth of the requests', met: ratio <= 0.1 },
    };
  } finally {
    await folder.remove();
  }
}

function firstRowsFigure(served: BenchEndpoint): Figure {
  const runs = Array.from({ length: pageRounds }, () => ({
    ours: readOnce('firstRows', served).ms,
    page: readOnce('sdkPage', served).ms,
  }));
  const ms = median(runs.map(({ ours }) => ours));
  const pageMs = median(runs.map(({ page }) => page));
  return {
    what: 'First rows of one stream of a busy cluster',
    measured: timeWords(ms),
    beside: { what: 'one page with the SDK', measured: timeWords(pageMs), ratio: ms / pageMs },
    goal: { words: 'at most 1.5 times', met: ms / pageMs <= 1.5 },
  };
}

async function labFigure(served: BenchEndpoint): Promise<Figure> {
  const run = async (kind: Reader) => {
    const before = await requestsOf(served);
    const { ms } = readOnce(kind, served, 6 * labStreams);
    return { ms, words: `${(await requestsOf(served)) - before} requests, ${timeWords(ms)}` };
  };
  const ours = await run('lab');
  const loop = await run('sdkLab');
  return {
    what: `${labStreams} small streams in the explorer`,
    measured: ours.words,
    beside: { what: 'an SDK loop over them', measured: loop.words, ratio: ours.ms / loop.ms },
    goal: { words: 'no slower', met: ours.ms <= loop.ms },
  };
}

const groupArgs = ['--log-group-name', streamOfBench.cluster.logGroup];
const streamArgs = [...groupArgs, '--log-stream-name', streamOfBench.name];

/** The usual shell loop, since `get-log-events` does not paginate. */
const getLogEvents = `
token=
while :; do
  answer=$(aws logs get-log-events ${streamArgs.join(' ')} --start-from-head \${token:+--next-token "$token"} \\
    --endpoint-url "$ENDPOINT" --output json) || exit 1
  next=$(printf '%s' "$answer" | sed -n 's/.*"nextForwardToken": "\\([^"]*\\)".*/\\1/p')
  printf '%s' "$answer"
  [ "$next" = "$token" ] && exit 0
  token=$next
done`;

/** Readers are compared by rate, because slow ones read less. */
interface Throughput {
  readonly what: string;
  readonly events: number;
  readonly bytes: number;
  readonly ms: number;
}

const awsReaders = [
  {
    what: '`aws logs filter-log-events`',
    command: (url: string) => [
      ...['aws', 'logs', 'filter-log-events', ...groupArgs],
      ...['--endpoint-url', url, '--output', 'json'],
    ],
  },
  { what: '`aws logs get-log-events` in a loop', command: () => ['sh', '-c', getLogEvents] },
] as const;

function hasAws(): boolean {
  return spawnSync('aws', ['--version'], { env: environment }).status === 0;
}

/** In ms. */
function awsOnce(command: readonly string[], { url }: BenchEndpoint): number {
  const start = process.hrtime.bigint();
  const { status, stderr } = spawnSync(command[0] ?? '', command.slice(1), {
    env: { ...environment, ENDPOINT: url },
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(stderr);
  return Number(process.hrtime.bigint() - start) / 1e6;
}

function rateOf({ events: count, ms }: Throughput): number {
  return count / ms;
}

function speedWords({ bytes, events, ms }: Throughput): string {
  const seconds = ms / 1000;
  return `${timeWords(ms)} (${countWords(events / seconds)} events/s, ${(bytes / 1e6 / seconds).toFixed(1)} MB/s)`;
}

async function fetchBench(): Promise<void> {
  const served = await serve(events);
  const fewer = await serve(fewerEvents);
  const loop = await serve(loopEvents);
  try {
    const runs: { parallel: FetchRun[]; serial: FetchRun[] } = { parallel: [], serial: [] };
    let requests = 0;
    for (let round = 0; round < rounds; round++) {
      const before = await requestsOf(served);
      runs.parallel.push(readOnce('parallel', served, events));
      requests = (await requestsOf(served)) - before;
      runs.serial.push(readOnce('serial', served, events));
    }
    const pages = { first: [] as FetchRun[], request: [] as FetchRun[] };
    for (let round = 0; round < pageRounds; round++) {
      pages.request.push(readOnce('request', served));
      pages.first.push(readOnce('first', served));
    }
    const firstMs = median(pages.first.map((run) => run.ms));
    const requestMs = median(pages.request.map((run) => run.ms));
    const small = readOnce('parallel', fewer, fewerEvents);
    const ms = median(runs.parallel.map((run) => run.ms));
    const ours: Throughput = { what: 'Fetch into the cache', events, bytes: served.bytes, ms };
    const serialMs = median(runs.serial.map((run) => run.ms));
    const others: Throughput[] = [
      { ...ours, what: 'a serial reader on the same SDK', ms: serialMs },
    ];
    const isInstalled = hasAws();
    for (const [index, { what, command }] of isInstalled ? awsReaders.entries() : []) {
      const from = index === 0 ? fewer : loop;
      others.push({ ...from, what, ms: awsOnce(command(from.url), from) });
    }
    const peak = median(runs.parallel.map((run) => run.peak));
    const ceiling = (served.bytes / pageBytes / perSecond) * 1000;
    const fastest = Math.max(...others.map(rateOf));
    printReport(
      'Fetch a stream',
      [
        `${countWords(events)} events, ${(served.bytes / pageBytes).toFixed(0)} full pages; 100 ms latency, ${perSecond} requests a second; medians of ${rounds} runs in turn, the AWS command line once, on fewer events. ${requests} requests in the last run. Ratios are of the time for an event.`,
        ...(isInstalled ? [] : ['Not installed here: `aws`.']),
      ],
      [
        {
          what: ours.what,
          measured: speedWords(ours),
          beside: {
            what: 'what the quota allows',
            measured: timeWords(ceiling),
            ratio: ms / ceiling,
          },
          goal: {
            words: `at least ${minShare * 100}% of the quota`,
            met: ceiling / ms >= minShare,
          },
        },
        ...others.map((other): Figure => ({
          what: ours.what,
          measured: timeWords(ms),
          beside: {
            what:
              other.events === events
                ? other.what
                : `${other.what}, ${countWords(other.events)} events`,
            measured: speedWords(other),
            ratio: rateOf(other) / rateOf(ours),
          },
          ...(rateOf(other) === fastest && {
            goal: {
              words: `${minTimes} times as fast`,
              met: rateOf(ours) / rateOf(other) >= minTimes,
            },
          }),
        })),
        {
          what: `First ${countWords(pages.first[0]?.events ?? 0)} events decoded after the click`,
          measured: timeWords(firstMs),
          beside: {
            what: 'the request for them alone',
            measured: timeWords(requestMs),
            ratio: firstMs / requestMs,
          },
          goal: {
            words: `at most ${maxBehindMs} ms more`,
            met: firstMs - requestMs <= maxBehindMs,
          },
        },
        {
          what: 'Most memory while fetching',
          measured: `${countWords(peak / 1e6)} MB`,
          beside: {
            what: `the same for ${countWords(fewerEvents)} events`,
            measured: `${countWords(small.peak / 1e6)} MB`,
            ratio: peak / small.peak,
          },
          goal: { words: `at most ${maxGrowth} times`, met: peak / small.peak <= maxGrowth },
        },
        await cacheFigure(served),
        firstRowsFigure(fewer),
        await labFigure(fewer),
      ],
    );
  } finally {
    served.child.kill();
    fewer.child.kill();
    loop.child.kill();
  }
}

runBench(fetchBench);
