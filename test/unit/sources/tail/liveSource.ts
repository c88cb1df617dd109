import type { Clock } from '../../../../src/sources/clock';
import { HumanError } from '../../../../src/sources/humanError';
import type {
  EventPage,
  LiveOptions,
  LiveUpdate,
  LogSource,
  StreamReadOptions,
} from '../../../../src/sources/model/logSource';
import type { ListPage } from '../../../../src/sources/model/listPage';
import type { LogStream, StoredEvent, StreamName } from '../../../../src/sources/model/logGroup';
import { MemorySource } from '../fetch/memorySource';

export const cluster = { logGroup: '/aws/cloudhsm/cluster-a', name: 'cluster-a', arn: undefined };

/** One second of a session: an update, or how the session ends. */
export type SessionStep =
  | {
      readonly sent: readonly (readonly [stream: string, event: StoredEvent])[];
      readonly sampled?: true;
    }
  | 'ends'
  | 'silent'
  | Error;

/** An in-memory cluster with scripted live sessions. */
export class LiveSource implements LogSource {
  readonly streamsByName = new Map<string, MemorySource>();
  /** The script of each session, second by second. */
  sessions: ((second: number) => SessionStep)[] = [];
  sessionErrors: (Error | undefined)[] = [];
  sessionCount = 0;
  reads = 0;
  /** How long a page takes, in ms. */
  pageMs = 0;
  /** Called before each page. Throw to fail the request. */
  beforePage: () => void = () => undefined;

  constructor(private readonly clock: Clock) {}

  add(name: string, ...events: readonly StoredEvent[]): void {
    const known = this.streamsByName.get(name) ?? new MemorySource([], 100);
    this.streamsByName.set(name, known);
    known.add(events);
  }

  // oxlint-disable-next-line require-yield, typescript/require-await -- not what is tested
  async *clusters(): AsyncIterable<never> {
    throw new Error('The clusters were asked for.');
  }

  // oxlint-disable-next-line typescript/require-await -- the contract is asynchronous
  async *streams(): AsyncIterable<ListPage<LogStream>> {
    const items = [...this.streamsByName.keys()].map((name): LogStream => ({
      cluster,
      name,
      kind: 'hsm',
      arn: undefined,
      lastEventTime: undefined,
    }));
    yield { items, hasMore: false };
  }

  async *read({ name }: StreamName, options: StreamReadOptions): AsyncIterable<EventPage> {
    this.reads++;
    this.beforePage();
    const stream = this.streamsByName.get(name);
    if (stream === undefined) throw new HumanError(`There is no stream ${name}.`);
    for await (const page of stream.read(name, options)) {
      if (this.pageMs > 0) await this.clock.sleep(this.pageMs, options.signal);
      yield page;
    }
  }

  async *liveTail(_cluster: unknown, { signal }: LiveOptions): AsyncIterable<LiveUpdate> {
    const number = this.sessionCount++;
    const refusal = this.sessionErrors[number];
    await Promise.resolve();
    if (refusal !== undefined) throw refusal;
    yield { events: [], isSampled: false };
    const session = this.sessions[number] ?? ((): SessionStep => ({ sent: [] }));
    for (let second = 1; ; second++) {
      await this.clock.sleep(1000, signal);
      const step = session(second);
      if (step === 'ends') return;
      if (step === 'silent') return await new Promise<never>(() => undefined);
      if (step instanceof Error) throw step;
      yield {
        events: step.sent.map(([streamName, event]) => ({ streamName, event })),
        isSampled: step.sampled ?? false,
      };
    }
  }
}
