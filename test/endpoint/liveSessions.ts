import type { Clock } from './clock';
import type { StreamMessage } from './eventStream';
import type { LogEvent } from './eventKey';
import type { LogGroup, LogStore, LogStream } from './store';

/** Source: CloudWatch Logs API Reference, StartLiveTail. */
export interface LiveTailOptions {
  /** The update interval. AWS uses 1000. */
  readonly updateMs?: number;
  /** The session length. AWS uses three hours. */
  readonly sessionMs?: number;
  /** Updates with more events are sampled. AWS uses 500. */
  readonly perUpdate?: number;
  /** False makes the operation unknown. */
  readonly isKnown?: boolean;
}

const SERVICE = { updateMs: 1000, sessionMs: 3 * 3_600_000, perUpdate: 500, isKnown: true };

export interface TailRequest {
  readonly groups: readonly LogGroup[];
  /** Undefined: every stream. */
  readonly streamNames: readonly string[] | undefined;
  readonly wants: (message: string) => boolean;
}

interface Result {
  readonly logStreamName: string;
  readonly logGroupIdentifier: string;
  readonly message: string;
  readonly timestamp: number;
  readonly ingestionTime: number;
}

export class LiveSessions {
  private readonly options: Required<LiveTailOptions>;
  private readonly open = new Set<AbortController>();
  private started = 0;

  constructor(
    private readonly store: LogStore,
    private readonly clock: Clock,
    options: LiveTailOptions = {},
  ) {
    this.options = { ...SERVICE, ...options };
  }

  get isKnown(): boolean {
    return this.options.isKnown;
  }

  get count(): number {
    return this.open.size;
  }

  /** Drops every session's connection, like a network failure. */
  cut(): void {
    for (const session of this.open) session.abort(new Error('The connection is cut.'));
  }

  /** Yields a session's messages until it expires. */
  async *messages(request: TailRequest, signal: AbortSignal): AsyncGenerator<StreamMessage> {
    const { updateMs, sessionMs, perUpdate } = this.options;
    const cut = new AbortController();
    this.open.add(cut);
    const ending = AbortSignal.any([cut.signal, signal]);
    let waiting: Result[] = [];
    const unsubscribe = this.store.onAppend((group, stream, events) => {
      waiting.push(...results(request, group, stream, events));
    });
    const sessionId = `00000000-0000-4000-9000-${(++this.started).toString(16).padStart(12, '0')}`;
    const end = this.clock.nowMs() + sessionMs;
    try {
      yield { kind: 'event', type: 'initial-response', body: {} };
      yield {
        kind: 'event',
        type: 'sessionStart',
        body: {
          requestId: sessionId,
          sessionId,
          logGroupIdentifiers: request.groups.map(({ name }) => name),
          logStreamNames: request.streamNames ?? [],
        },
      };
      while (this.clock.nowMs() < end) {
        await this.clock.sleep(updateMs, ending);
        const sampled = waiting.length > perUpdate;
        const sessionResults = waiting.slice(0, perUpdate);
        waiting = [];
        const body = { sessionMetadata: { sampled }, sessionResults };
        yield { kind: 'event', type: 'sessionUpdate', body };
      }
      const body = { message: 'The session has timed out.' };
      yield { kind: 'exception', type: 'SessionTimeoutException', body };
    } finally {
      unsubscribe();
      this.open.delete(cut);
    }
  }
}

function results(
  { groups, streamNames, wants }: TailRequest,
  group: LogGroup,
  { name }: LogStream,
  events: readonly LogEvent[],
): Result[] {
  if (!groups.includes(group) || streamNames?.includes(name) === false) return [];
  return events
    .filter(({ message }) => wants(message))
    .map(({ message, timestamp, ingestionTime }) => ({
      logStreamName: name,
      logGroupIdentifier: group.name,
      message,
      timestamp,
      ingestionTime,
    }));
}
