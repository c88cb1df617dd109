import { KnownUsers } from '../../cluster/record/knownUsers';
import { getOrAdd } from '../../log/collections/maps';
import { OutcomeCode } from '../../log/event/outcome';
import { RowKind } from '../../log/table/eventTable';
import { fieldOf } from '../../log/syntax/auditEvent';
import { irregularityOf } from '../../log/table/irregularity';
import type { Shape } from '../../log/scan/shape';
import type { TablePiece } from '../../log/scan/tablePiece';
import { tallyOf } from '../../log/table/pieceTally';
import { BatchRepeats } from '../input/batchRepeats';
import type { Batch, EventBatch } from '../input/eventBatch';
import type { FileResult } from '../input/fileTally';
import type { InputNotes } from '../input/inputNotes';
import { DistinctEvents, rowsWithout, logIdentityOf } from '../../log/ordering/distinctEvents';
import type { LogFile } from '../input/logFile';
import { HiddenNames } from '../../log/table/hiddenNames';

export interface FileSummary {
  readonly read: FileResult;
  /** The selected events, including any that another file has too. */
  events: number;
  /** Events that could not be parsed. */
  unclear: number;
  /** Events whose stream is unknown. */
  readonly unnamed: EventCounter;
}

export interface EventCounter {
  events: number;
  failures: number;
}

/** What the events of one shape count towards. */
interface CountedKind {
  /** The counters of its opcode and its response. */
  readonly counts: readonly EventCounter[];
  readonly isCertificate: boolean;
  readonly isFailure: boolean;
  readonly isUnclear: boolean;
  readonly lacksResult: boolean;
}

/** Counts events from the columns. Only response texts are decoded, once per code. */
export class LogSummary {
  readonly files: FileSummary[] = [];
  events = 0;
  failures = 0;
  /** The number of events that occur again, and are counted once. */
  repeats = 0;
  certificates = 0;
  withoutTime = 0;
  /** Events that should have a result but do not. */
  withoutResult = 0;
  /** Unix µs; NaN if no event has a time. */
  firstUsecs = NaN;
  lastUsecs = NaN;
  readonly streams = new Map<string | undefined, EventCounter>();
  readonly opcodes = new Map<string | undefined, EventCounter>();
  /** By code and text: `163: RET_USER_LOGIN_FAILURE`. */
  readonly responses = new Map<string, EventCounter>();
  /** By the name as it is printed. */
  private readonly printedUsers = new Map<string, EventCounter>();
  private readonly knownUsers = new KnownUsers();
  private readonly distinct = new DistinctEvents({ leavesUnnumbered: true });
  private readonly kinds = new WeakMap<Shape, CountedKind>();
  private readonly responseTexts = new Map<number, string>();

  /** By the name as it is shown. See `HiddenNames`. */
  get users(): ReadonlyMap<string, EventCounter> {
    const { printedUsers, knownUsers } = this;
    const hidden = new HiddenNames(
      () => printedUsers.keys(),
      (name) => knownUsers.has(name),
    );
    const users = new Map<string, EventCounter>();
    for (const [name, { events, failures }] of printedUsers)
      increase(counterFor(users, hidden.show(name)), events, failures);
    return users;
  }

  /**
   * Counts the events of files as they are read, without keeping them.
   * @param onBatch receives every batch, and is the only one to receive client lines
   */
  async read(
    files: readonly LogFile[],
    notes: InputNotes,
    onBatch: (file: LogFile, batch: Batch) => void,
  ): Promise<void> {
    const unnumbered = new BatchRepeats(files);
    const counts: FileSummary[] = [];
    for (const [number, file] of files.entries()) {
      const counted = this.begin(notes.begin(file.name));
      counts.push(counted);
      await notes.readAll(file, (batch) => {
        onBatch(file, batch);
        if (batch.client === undefined) this.add(counted, unnumbered.add(number, batch));
      });
      if (notes.isSkipped(file.name)) this.files.pop();
    }
    await unnumbered.finish(notes, ({ file, batch, repeats, distinct }) => {
      const counted = counts[file];
      if (counted === undefined) return;
      this.add(counted, batch.select(distinct));
      counted.events += repeats.length;
      this.repeats += repeats.length;
    });
    notes.reportDuplicates(this.repeats);
  }

  /** Learns which users are real from events that need not be counted. */
  learnUsers({ table }: EventBatch): void {
    this.knownUsers.learn(table);
  }

  begin(read: FileResult): FileSummary {
    const summary = { read, events: 0, unclear: 0, unnamed: { events: 0, failures: 0 } };
    this.files.push(summary);
    return summary;
  }

  /** Counts those events of a batch that it has not seen yet. */
  add(file: FileSummary, all: EventBatch): void {
    file.events += all.length;
    const repeated = this.distinct.add(
      all.log,
      logIdentityOf(all.context.stream ?? file.read.file),
    );
    this.repeats += repeated.length;
    const batch = repeated.length === 0 ? all : all.select(rowsWithout(all.length, repeated));
    const failuresBefore = this.failures;
    for (const { piece, rows, first: row } of batch.table.parts()) {
      this.addPiece(file, batch, piece, rows, row);
    }
    if (batch.length === 0) return;
    if (batch.isOneStream) {
      this.addStream(file, batch.stream(0), batch.length, this.failures - failuresBefore);
      return;
    }
    for (let at = 0; at < batch.length; at++) {
      const failed = batch.table.outcome(at) === OutcomeCode.failure;
      this.addStream(file, batch.stream(at), 1, failed ? 1 : 0);
    }
  }

  private addStream(
    file: FileSummary,
    stream: string | undefined,
    events: number,
    failures: number,
  ): void {
    increase(counterFor(this.streams, stream), events, failures);
    if (stream === undefined) increase(file.unnamed, events, failures);
  }

  /** Adds a piece's tally, visiting each kind of event once. */
  private addPiece(
    file: FileSummary,
    batch: EventBatch,
    piece: TablePiece,
    rows: number,
    firstRow: number,
  ): void {
    const { kinds, names, times } = tallyOf(piece, rows);
    const { first, last, withoutTime } = times;
    this.withoutTime += withoutTime;
    if (!(first >= this.firstUsecs))
      this.firstUsecs = Number.isNaN(first) ? this.firstUsecs : first;
    if (!(last <= this.lastUsecs)) this.lastUsecs = Number.isNaN(last) ? this.lastUsecs : last;
    let hasCertificates = false;
    for (const { shape, at, events } of kinds) {
      const kind = this.kinds.get(shape) ?? this.addKind(shape, batch, firstRow + at);
      const failures = kind.isFailure ? events : 0;
      this.events += events;
      this.failures += failures;
      for (const count of kind.counts) increase(count, events, failures);
      if (kind.isUnclear) file.unclear += events;
      if (kind.lacksResult) this.withoutResult += events;
      if (kind.isCertificate) this.certificates += events;
      hasCertificates ||= kind.isCertificate;
    }
    if (hasCertificates) this.addCertificates(batch, firstRow, firstRow + rows);
    let hasUnknownName = false;
    for (const { number, events, failures } of names) {
      const name = piece.vocabulary.name(number) ?? '';
      increase(counterFor(this.printedUsers, name), events, failures);
      hasUnknownName ||= !this.knownUsers.has(name);
    }
    if (hasUnknownName) this.knownUsers.learnPiece(piece, rows);
  }

  /** @param row an event of that shape */
  private addKind(shape: Shape, batch: EventBatch, row: number): CountedKind {
    const { opcode, ended, isCertificate } = shape.facts;
    const response = isCertificate ? undefined : this.response(batch, row);
    const counts = [counterFor(this.opcodes, opcode)];
    if (response !== undefined) counts.push(counterFor(this.responses, response));
    const kind = {
      counts,
      isCertificate,
      isFailure: ended === OutcomeCode.failure,
      isUnclear: irregularityOf(shape.facts) === 'no-command',
      lacksResult: !isCertificate && ended === OutcomeCode.unknown,
    };
    this.kinds.set(shape, kind);
    return kind;
  }

  /** The response of a certificate event is not in the columns. */
  private addCertificates(batch: EventBatch, from: number, to: number): void {
    const { table } = batch.log;
    for (let row = from; row < to; row++) {
      if (table.kind(row) !== RowKind.certificate) continue;
      const response = this.response(batch, row);
      const failures = table.outcome(row) === OutcomeCode.failure ? 1 : 0;
      if (response !== undefined) increase(counterFor(this.responses, response), 1, failures);
    }
  }

  /** The response text. Firmware normally has one text per code, so the first is cached. */
  private response(batch: EventBatch, row: number): string | undefined {
    const { table } = batch.log;
    const code = table.responseCode(row);
    const known = code === undefined ? undefined : this.responseTexts.get(code);
    if (known !== undefined) return known;
    if (code === undefined && table.kind(row) === RowKind.audit) return undefined;
    const event = batch.event(row);
    if (event.kind === 'certificate') return event.response;
    const text = `${code ?? ''}: ${fieldOf(event, 'response')?.text ?? ''}`;
    if (code !== undefined) this.responseTexts.set(code, text);
    return text;
  }
}

function counterFor<Key>(counts: Map<Key, EventCounter>, key: Key): EventCounter {
  return getOrAdd(counts, key, () => ({ events: 0, failures: 0 }));
}

function increase(count: EventCounter, events: number, failures: number): void {
  count.events += events;
  count.failures += failures;
}

/** Most frequent first; ties keep their order of appearance. */
export function sortByFrequency<Key>(
  counts: ReadonlyMap<Key, EventCounter>,
): readonly (readonly [Key, EventCounter])[] {
  return [...counts].sort(([, one], [, other]) => other.events - one.events);
}
