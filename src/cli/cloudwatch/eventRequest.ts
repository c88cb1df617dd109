import * as l10n from '@vscode/l10n';
import { HumanError } from '../../sources/humanError';
import type { LogSource } from '../../sources/logSource';
import type { Cluster } from '../../sources/logGroup';
import type { TimeRange } from '../../sources/timeRange';
import { type CommandArgs, type Option, exitCodes } from '../command';
import { matchExitCode } from '../inputOptions';
import { type Io, tell } from '../io';
import { complain, sourceOf, namedStreams } from './connectionOptions';
import { localAdvice } from './operandAdvice';
import { clusterOf } from './groupOperands';
import { EventPrinter } from './eventPrinter';
import { timeRangeOf } from './timeOption';

export const streamsOption: Option = {
  value: 'NAME',
  about: () => l10n.t('only this stream; can be repeated (default: all)'),
  multiple: true,
};

/** The resolved options of `fetch`, `search` and `tail`. */
export interface EventRequest {
  readonly source: LogSource;
  readonly cluster: Cluster;
  readonly range: TimeRange;
  readonly printer: EventPrinter;
  /** The `--stream` values; undefined means all streams. */
  readonly streams: readonly string[] | undefined;
}

/**
 * @param now Unix ms
 * @param since the default start in Unix ms; if omitted, the start of the log
 * @throws HumanError if the connection options are unusable
 */
export async function resolveEventRequest(
  words: CommandArgs,
  io: Io,
  now: number,
  signal: AbortSignal,
  { since, retriesLists = true }: { readonly since?: number; readonly retriesLists?: boolean } = {},
): Promise<EventRequest> {
  const source = await sourceOf(words, io, signal, { retriesLists });
  const cluster = clusterOf(words.words[0] ?? '');
  const range = timeRangeOf(words, now, since);
  const printer = new EventPrinter(io, words);
  return { source, cluster, range, printer, streams: namedStreams(words) };
}

export interface CommandResult {
  /** Whether everything requested could be read. */
  readonly isWhole: boolean;
  readonly hasMatch: boolean;
}

/** @returns the exit code */
function finish(words: CommandArgs, io: Io, { isWhole, hasMatch }: CommandResult): number {
  if (!isWhole) io.markIncomplete?.();
  const advice = isWhole || hasMatch || 'query' in words.values ? undefined : localAdvice(words);
  if (advice !== undefined) io.complain(`cloudhsm-logs: ${advice}\n`);
  if (words.values['exit-code'] !== true) return isWhole ? exitCodes.done : exitCodes.found;
  return matchExitCode(hasMatch, isWhole);
}

/**
 * Runs a command until it ends or is interrupted, prints any error and returns the exit code.
 * @param run receives the controller that an interrupt aborts
 */
export async function untilInterrupted(
  words: CommandArgs,
  io: Io,
  run: (stopping: AbortController) => Promise<CommandResult>,
): Promise<number> {
  const stopping = new AbortController();
  const stop = (): void => stopping.abort();
  const ends = io.onInterrupt(stop);
  try {
    return finish(words, io, await run(stopping));
  } catch (error) {
    const isInterrupted = stopping.signal.aborted && !(error instanceof HumanError);
    if (isInterrupted) tell(io, l10n.t('Interrupted before anything was read.'));
    else complain(io, error);
    return finish(words, io, { isWhole: false, hasMatch: false });
  } finally {
    ends();
    stop();
  }
}
