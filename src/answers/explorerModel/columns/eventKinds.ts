import { getOrAdd } from '../../../log/collections/maps';
import type { CommandSender } from '../../../cluster/record/senders';
import { printedSenderName } from '../../../log/table/sender';
import type { ReplayCommand } from '../../../log/reference/opcode';
import { commandOf } from '../../../cluster/record/commands';
import { hsmOfRow } from '../../../cluster/record/replay/bootEvents';
import type { ShapeFacts } from '../../../log/scan/shape';
import type { TablePiece } from '../../../log/scan/tablePiece';
import type { Vocabulary } from '../../../log/scan/vocabulary';
import { FormerNames, type NamedTable } from '../../../log/search/formerNames';
import { formatTerm } from '../../../log/search/searchTerms';
import { formatAnyOfTerm } from '../../../log/search/searchText';
import type { TypedValue } from '../../../log/search/searchTokens';
import { hsmTest } from '../../../log/search/valueMatching';
import type { TextTest } from '../../../log/text/wildcard';
import { TupleInterner } from './tupleInterner';
import type { ExploredLog } from '../exploredLog';
import { KindSamples } from './kindSamples';

/**
 * Shared by all events with the same command, outcome, users and HSM. Kinds are few, so searches,
 * sentences and counts are evaluated per kind, and loops over events only compare numbers.
 */
export interface EventKind {
  readonly facts: ShapeFacts;
  readonly command: ReplayCommand;
  /** The stream that it came in, if known. */
  readonly stream?: string | undefined;
  /** That stream, or else the name of its log. */
  readonly sourceName: string;
  /** Its stream or file, unless the replay finds or guesses another. */
  readonly hsm: string;
  /** As printed. Untrusted. */
  readonly user: string | undefined;
  readonly target: string | undefined;
  /** Who sent the command, if known yet. Untrusted. */
  readonly who: string | undefined;
  readonly isInferred: boolean;
  readonly isTimed: boolean;
  /** Equal for kinds that can share a line, such as those that differ only in their HSM. */
  readonly foldClass: number;
}

/** A piece of a log's table. `first` is its first row. */
export interface LogPiece {
  readonly explored: ExploredLog;
  readonly log: number;
  readonly piece: TablePiece;
  readonly first: number;
}

/** Interns event kinds. */
export class EventKinds {
  readonly all: EventKind[] = [];
  readonly samples = new KindSamples();
  private readonly combinations = new TupleInterner();
  private readonly kindOfCombination: number[] = [];
  private readonly byText = new Map<string, number>();
  private readonly foldClasses = new Map<string, number>();
  /** By kind and sender: the variants that `withSender` has derived. */
  private readonly senderVariants: (Map<string | undefined, number[]> | undefined)[] = [];
  /** By log. */
  private readonly logs = new Map<number, NamedTable>();
  private readonly streams = new Set<string>();
  private lastSource = 0;
  private readonly sources = new Map<Vocabulary, Map<number, number>>();

  get formerNames(): FormerNames {
    return new FormerNames([...this.logs.values()]);
  }

  /** Tests whether the values of `hsm:` name an HSM, or a stream that has its events. */
  hsmTest(values: readonly TypedValue[]): TextTest {
    const isNamed = hsmTest(values, this.formerNames);
    const inStreams = new Set(
      this.all.flatMap(({ hsm, sourceName }) => (isNamed(sourceName) ? hsm : [])),
    );
    return (hsm) => inStreams.has(hsm) || isNamed(hsm);
  }

  /** The search term for exactly one HSM. `hsm:` matches prefixes, and a whole id may begin another stream's name. */
  hsmTerm(name: string): string {
    const isPrefix = [...this.streams].some((other) => other !== name && other.startsWith(name));
    return isPrefix ? formatAnyOfTerm('hsm', [name]) : formatTerm('hsm', name);
  }

  /** An even id for a log and vocabulary. The next odd number is for events without a time. */
  private source(log: number, vocabulary: Vocabulary): number {
    const ofVocabulary = getOrAdd(this.sources, vocabulary, () => new Map<number, number>());
    return getOrAdd(ofVocabulary, log, () => (this.lastSource += 2));
  }

  /** Writes the kinds of a piece's rows [from, to) to `column`, starting at `start`. */
  read(part: LogPiece, from: number, to: number, column: Uint32Array, start: number): void {
    const { log, piece } = part;
    const { vocabulary, shapes, reboots, times, extras, extrasAt } = piece;
    const { combinations, kindOfCombination } = this;
    const source = this.source(log, vocabulary);
    for (let at = from, position = start; at < to; at++, position++) {
      const shape = shapes[at] ?? 0;
      const { user, target } = vocabulary.shape(shape);
      const extra = extrasAt[at] ?? 0;
      const combination = combinations.intern(
        Number.isNaN(times[at] ?? NaN) ? source + 1 : source,
        shape,
        reboots[at] ?? 0,
        user < 0 ? noName : (extras[extra + user] ?? 0) | 0,
        target < 0 ? noName : (extras[extra + target] ?? 0) | 0,
      );
      if (combination === kindOfCombination.length) kindOfCombination.push(this.add(part, at));
      column[position] = kindOfCombination[combination] ?? 0;
    }
  }

  private add({ log, explored, piece, first }: LogPiece, at: number): number {
    const { table } = explored;
    const row = first + at;
    const shape = piece.vocabulary.shape(piece.shapes[at] ?? 0);
    const { facts } = shape;
    const isTimed = !Number.isNaN(piece.times[at] ?? NaN);
    const who = printedSenderName(table, row);
    const isInferred = false;
    const [user, target] = [table.user(row), table.targetUser(row)];
    const hsm = hsmOfRow(explored, row);
    const stream = explored.isFetched ? explored.name : (table.stream(row) ?? explored.stream);
    this.logs.set(log, explored);
    this.streams.add(stream ?? hsm);
    const command = facts.isCertificate ? 'other' : commandOf(facts);
    const sourceName = stream ?? explored.name;
    const kind = {
      facts,
      command,
      stream,
      sourceName,
      hsm,
      user,
      target,
      who,
      isInferred,
      isTimed,
    };
    const { length } = this.all;
    const number = this.intern(kind);
    if (number === length) this.samples.add(number, piece, at, shape);
    return number;
  }

  /** The variant of a kind with the actor and HSM that the record found. */
  withSender(number: number, { name, sure }: CommandSender, hsm: string): number {
    const kind = this.all[number];
    if (kind === undefined) return number;
    const isInferred = sure === 'inferred';
    if (kind.who === name && kind.isInferred === isInferred && kind.hsm === hsm) return number;
    const byName = (this.senderVariants[number] ??= new Map<string | undefined, number[]>());
    const known = byName.get(name) ?? [];
    for (const one of known) {
      const other = this.all[one];
      if (other?.isInferred === isInferred && other.hsm === hsm) return one;
    }
    const { length } = this.all;
    const found = this.intern({ ...kind, who: name, isInferred, hsm });
    if (found === length) this.samples.addLike(found, number);
    byName.set(name, [...known, found]);
    return found;
  }

  private intern(kind: Omit<EventKind, 'foldClass'>): number {
    const { facts, stream, sourceName, hsm, user, target, who, isInferred, isTimed } = kind;
    const { opcode, commandType, userType, responseCode, responseText } = facts;
    const common = JSON.stringify([
      facts.isCertificate,
      // An absent value differs from an empty one.
      ...[opcode, commandType, userType, responseCode, responseText, user, target, who].map(
        (one) => one ?? null,
      ),
      String(facts.opcodeCode),
      facts.ended,
    ]);
    const own = JSON.stringify([
      isInferred,
      isTimed,
      stream,
      sourceName,
      hsm,
      facts.logType ?? null,
    ]);
    return getOrAdd(this.byText, `${own} ${common}`, () => {
      const foldClass = getOrAdd(this.foldClasses, common, () => this.foldClasses.size);
      return this.all.push({ ...kind, foldClass }) - 1;
    });
  }
}

/** Placeholder for an absent name. */
const noName = -1;
