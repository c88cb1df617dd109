import * as l10n from '@vscode/l10n';
import { shellQuote } from '../../log/text/printable';
import type { Attempt, CheckStep, StepResult } from './checkStep';
import {
  newestStep,
  readStep,
  retentionStep,
  searchStep,
  streamsInService,
  type NewestEvents,
} from './readingSteps';
import { clusterStep, groupStep, roleStep, streamStep } from './writingSteps';
import { HumanError } from '../humanError';
import { loggedRecently, type ClusterFacts } from '../model/healthSource';
import { type LogSource, readFirstPage, openHealthSource } from '../model/logSource';
import { findInPages } from '../model/listPage';
import { type Cluster, type LogStream, matchesLogGroup } from '../model/logGroup';

/** Diagnoses missing logs, step by step from the cluster to its newest event. */

export interface CheckedCluster {
  readonly cluster: Cluster;
  readonly source: LogSource;
  readonly region: string | undefined;
  readonly profile: string | undefined;
  readonly nowMs: number;
}

/** Streams to inspect. The most recently active are listed first. */
const maxStreams = 200;
/** Streams to ask for their newest event: as many as a cluster can have HSMs. */
const maxAsked = 28;

/** Search window on each side of the newest event. */
const searchedMs = 60_000;

/** Runs every step, even after a failure. Throws only on cancellation. */
export async function runLogChecks(
  { cluster, source, region, profile, nowMs }: CheckedCluster,
  signal?: AbortSignal,
): Promise<readonly CheckStep[]> {
  const where = [
    ...(region === undefined ? [] : ['--region', region]),
    ...(profile === undefined ? [] : ['--profile', profile]),
  ];
  const aws = (...args: readonly string[]): string =>
    ['aws', ...args, ...where].map(shellQuote).join(' ');
  const attempt = async <Value>(ask: () => Promise<Value>): Promise<Attempt<Value>> => {
    try {
      return { value: await ask() };
    } catch (error) {
      signal?.throwIfAborted();
      if (error instanceof HumanError) return { error };
      throw error;
    }
  };
  const askedFacts = attempt(async () => (await openHealthSource(source)).facts(cluster, signal));
  const [facts, role, group, streams] = await Promise.all([
    askedFacts,
    attempt(async () => (await openHealthSource(source)).serviceRole(signal)),
    attempt(() =>
      findInPages(source.clusters(signal), (one) => matchesLogGroup(one, cluster.logGroup)),
    ),
    attempt(() => listStreams(source, cluster, askedFacts, signal)),
  ]);
  const hasGroup = 'error' in group ? undefined : group.value !== undefined;
  const newest = 'error' in streams ? undefined : streams.value[0];
  const living =
    'error' in streams
      ? streams
      : await attempt(() =>
          readNewestEvents(source, streamsInService(facts, streams.value), signal),
        );
  const times = 'error' in living ? [] : living.value.asked.map(({ newestMs }) => newestMs);
  const isLogging = [newest?.lastEventTime, ...times].some((time) => loggedRecently(time, nowMs));
  const read = newest && (await attempt(() => readFirstPage(source, newest, signal)));
  const steps: [title: string, StepResult][] = [
    [
      l10n.t('The cluster exists and is activated'),
      clusterStep(cluster, facts, isLogging, region, aws),
    ],
    [l10n.t('The log group exists in this region'), groupStep(cluster, group, region, aws)],
    [l10n.t('CloudHSM may write logs (service-linked role)'), roleStep(role, hasGroup, aws)],
    [l10n.t('Each HSM has a log stream'), streamStep(facts, streams, hasGroup)],
    [l10n.t('Events are kept'), retentionStep(cluster, group, hasGroup, aws)],
    [l10n.t('There are events'), newestStep(facts, living, group, nowMs)],
    [l10n.t('You may read the events'), readStep(newest, read)],
  ];
  // Without filter patterns, searching needs only read access.
  if (source.search !== undefined) {
    const found = newest && (await attempt(() => trySearch(source, newest, nowMs, signal)));
    steps.push([l10n.t('You may search the events'), searchStep(found)]);
  }
  return steps.map(([title, result]) => ({ title, ...result }));
}

/** Summarizes the steps in one sentence. */
export function summarizeSteps(steps: readonly CheckStep[]): string {
  const has = (wanted: CheckStep['outcome']): boolean =>
    steps.some(({ outcome }) => outcome === wanted);
  if (has('failed')) return l10n.t('Start with the first step that failed.');
  return has('unknown')
    ? l10n.t('Nothing failed, but some steps could not be checked.')
    : l10n.t('Nothing is wrong: logs are written and can be read.');
}

async function listStreams(
  source: LogSource,
  cluster: Cluster,
  askedFacts: Promise<Attempt<ClusterFacts | undefined>>,
  signal: AbortSignal | undefined,
): Promise<readonly LogStream[]> {
  const streams: LogStream[] = [];
  for await (const { items } of source.streams(cluster, signal)) {
    streams.push(...items);
    if (streams.length >= maxStreams) break;
  }
  const facts = await askedFacts;
  if (streams.length < maxStreams || 'error' in facts) return streams;
  // The order of the list can lag, so a current HSM may come after all of these.
  for (const { id } of facts.value?.hsms ?? []) {
    if (streams.some(({ name }) => name === id)) continue;
    const found = await findInPages(source.streams(cluster, signal, id), ({ name }) => name === id);
    if (found !== undefined) streams.push(found);
  }
  return streams;
}

/** Reads each stream's newest event, because the times in the stream metadata can lag. */
async function readNewestEvents(
  source: LogSource,
  streams: readonly LogStream[],
  signal: AbortSignal | undefined,
): Promise<NewestEvents> {
  const asked = streams.slice(0, maxAsked).map(async (stream) => {
    const events = await readFirstPage(source, stream, signal, { pageEvents: 1 });
    return { ...stream, newestMs: events.at(-1)?.timestamp };
  });
  return { asked: await Promise.all(asked), isAll: streams.length <= maxAsked };
}

/** Searches around the newest event to keep the scan small. */
async function trySearch(
  source: LogSource,
  { cluster, name, lastEventTime }: LogStream,
  now: number,
  signal: AbortSignal | undefined,
): Promise<void> {
  const time = lastEventTime ?? now;
  const range = { from: time - searchedMs, to: time + searchedMs };
  const options = { pattern: '', streams: [name], range, signal };
  const pages = source.search?.(cluster, options)[Symbol.asyncIterator]();
  await pages?.next(); // any response proves the permission
  await pages?.return?.();
}
