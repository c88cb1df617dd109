import { getOrAdd } from '../collections/maps';
import { Has, type Shape, type ShapeFacts } from '../scan/shape';
import type { TablePiece } from '../scan/tablePiece';
import type { AuditLog } from '../table/auditLog';
import type { EventTable } from '../table/eventTable';
import { hsmIdIn } from '../syntax/hsmId';
import type { Vocabulary } from '../scan/vocabulary';

/** The source of some events: a log stream, or else a file, which may be from any HSM. */
export interface LogIdentity {
  readonly name: string;
  readonly isStream: boolean;
}

/** Consecutive sequence numbers share a page. */
const pageBits = 6;
const pageLength = 1 << pageBits;
const poolLength = 256 * pageLength;

/** A little more than `maxHsmsPerCluster`. Events of further writers with the same numbers are kept by name. */
const maxPages = 32;

interface Page {
  readonly writer: LogIdentity;
  /** From `at` on, the hash of the event with each sequence number, or 0. */
  readonly hashes: Int32Array;
  readonly at: number;
}

/** A boot within a piece, and the pages that it used last. */
interface BootPages {
  readonly writer: LogIdentity;
  readonly pagesByNumber: Map<number, Page[]>;
  number: number;
  pages: Page[];
  /** The boot's own page, if no other page can hold a duplicate of its events. */
  only: Page | undefined;
}

interface DistinctOptions {
  /** Whether to skip the rows that `UnnumberedRepeats` decides. Whoever counts events must. */
  readonly leavesUnnumbered?: boolean;
  /** Receives the writers of each repeated event and of its first occurrence. */
  readonly onRepeat?: (writer: LogIdentity, first: LogIdentity) => void;
}

/**
 * Recognises events that were seen before, as in overlapping exports. Two events are the same if
 * their time, reboot counter, sequence number, session and opcode are, unless they belong to two
 * different log streams. An event without a sequence number is compared by its text, and one
 * without a time never repeats. It keeps a 32-bit hash of each event, and no table.
 */
export class DistinctEvents {
  /** The number of repeated events so far. */
  repeats = 0;
  private readonly writers = new Map<string, LogIdentity>();
  /** By reboot counter, then by the high bits of the sequence number. */
  private readonly pages = new Map<bigint | undefined, Map<number, Page[]>>();
  /** The writers of events that are not in a page. */
  private readonly others = new Map<
    string,
    { first: LogIdentity; readonly all: Set<LogIdentity> }
  >();
  /** By shape number. */
  private readonly opcodes = new WeakMap<Vocabulary, Int32Array>();
  private pool = new Int32Array(0);
  private used = 0;

  constructor(private readonly options: DistinctOptions = {}) {}

  /**
   * Adds the rows [from, to) of a log.
   * @param otherwise the writer of events that name no stream
   * @returns those that were seen before, ascending
   */
  add(log: AuditLog, otherwise: LogIdentity, from = 0, to = log.length): readonly number[] {
    const repeated: number[] = [];
    for (let row = from; row < to;) {
      const { piece, first, end } = log.table.partAt(row);
      if (piece === undefined) break;
      this.addPiece(log, piece, otherwise, first, row - first, Math.min(end, to) - first, repeated);
      row = end;
    }
    this.repeats += repeated.length;
    return repeated;
  }

  private addPiece(
    log: AuditLog,
    piece: TablePiece,
    otherwise: LogIdentity,
    firstRow: number,
    from: number,
    to: number,
    repeated: number[],
  ): void {
    const { vocabulary, times, shapes, reboots, sequences, sessions } = piece;
    let opcodes = this.opcodes.get(vocabulary);
    if (opcodes === undefined || opcodes.length < vocabulary.numberLimit)
      this.opcodes.set(vocabulary, (opcodes = new Int32Array(2 * vocabulary.numberLimit)));
    const boots: (BootPages | undefined)[] = [];
    for (let at = from; at < to; at++) {
      const time = times[at] ?? NaN;
      if (Number.isNaN(time)) continue;
      const shape = shapes[at] ?? 0;
      const reboot = reboots[at] ?? 0;
      const opcode = (opcodes[shape] ||= hashOpcode(vocabulary.shape(shape)));
      if (
        opcode === 0 &&
        this.options.leavesUnnumbered &&
        isUnnumbered(vocabulary.shape(shape).facts)
      )
        continue;
      const boot = (boots[reboot] ??= this.pagesOfBoot(vocabulary.boot(reboot), otherwise));
      const hash = hashEvent(time, sessions[at] ?? 0, opcode);
      const first =
        opcode === 0
          ? this.addOther(`${time} ${log.eventText(firstRow + at).trim()}`, boot.writer)
          : this.addNumbered(boot, sequences[at] ?? 0, hash, time);
      if (first !== undefined) {
        repeated.push(firstRow + at);
        this.options.onRepeat?.(boot.writer, first);
      } else if (boot.only !== undefined && opcode !== 0) {
        at = fillPage(boot.only, piece, opcodes, at, to);
      }
    }
  }

  /** @returns the writer of the event's first occurrence; undefined if this is the first */
  private addNumbered(
    boot: BootPages,
    sequence: number,
    hash: number,
    time: number,
  ): LogIdentity | undefined {
    const { writer } = boot;
    const slot = sequence & (pageLength - 1);
    if (boot.number !== sequence >>> pageBits) {
      boot.number = sequence >>> pageBits;
      boot.pages = boot.pagesByNumber.get(boot.number) ?? [];
      if (boot.pages.length === 0) boot.pagesByNumber.set(boot.number, boot.pages);
    }
    const { pages } = boot;
    let free: Page | undefined;
    let candidates = 0;
    boot.only = undefined;
    for (const page of pages) {
      if (!mayBeSameHsm(page.writer, writer)) continue;
      candidates++;
      const known = page.hashes[page.at + slot];
      if (known === hash) return page.writer;
      if (known === 0 && page.writer === writer) free = page;
    }
    if (pages.length === maxPages) return this.addOther(`${time} ${sequence} ${hash}`, writer);
    const isAlone = candidates === (free === undefined ? 0 : 1);
    if (free === undefined) pages.push((free = this.newPage(writer)));
    if (isAlone && pages.length < maxPages) boot.only = free;
    free.hashes[free.at + slot] = hash;
    return undefined;
  }

  private addOther(identity: string, writer: LogIdentity): LogIdentity | undefined {
    const known = this.others.get(identity);
    if (known === undefined) this.others.set(identity, { first: writer, all: new Set([writer]) });
    else if (mayBeSameHsm(known.first, writer)) return known.first;
    else if (known.all.has(writer)) return writer;
    else known.all.add(writer);
    return undefined;
  }

  private newPage(writer: LogIdentity): Page {
    if (this.used === this.pool.length) [this.pool, this.used] = [new Int32Array(poolLength), 0];
    return { writer, hashes: this.pool, at: (this.used += pageLength) - pageLength };
  }

  private pagesOfBoot(
    boot: { readonly stream: string | undefined; readonly counter: bigint | undefined } | undefined,
    otherwise: LogIdentity,
  ): BootPages {
    const own = boot?.stream === undefined ? otherwise : { name: boot.stream, isStream: true };
    const key = `${own.isStream} ${own.name}`;
    const writer = getOrAdd(this.writers, key, () => own);
    const pagesByNumber = getOrAdd(this.pages, boot?.counter, () => new Map<number, Page[]>());
    return { writer, pagesByNumber, number: -1, pages: [], only: undefined };
  }
}

function hashEvent(time: number, session: number, opcode: number): number {
  return time ^ Math.imul(session, 0x9e3779b1) ^ opcode || 1;
}

/**
 * The fast path: adds the rows after `first` while they are new and belong on its page.
 * @param opcodes the opcode hashes of the shapes seen so far
 * @returns the last row that it has taken
 */
function fillPage(
  { hashes, at: base }: Page,
  { times, shapes, reboots, sequences, sessions }: TablePiece,
  opcodes: Int32Array,
  first: number,
  end: number,
): number {
  const reboot = reboots[first];
  const lowest = (sequences[first] ?? 0) - ((sequences[first] ?? 0) % pageLength);
  let at = first + 1;
  for (; at < end && reboots[at] === reboot; at++) {
    const slot = (sequences[at] ?? 0) - lowest;
    const opcode = opcodes[shapes[at] ?? 0] ?? 0;
    const time = times[at] ?? NaN;
    if (slot < 0 || slot >= pageLength || hashes[base + slot] !== 0) break;
    if (opcode === 0 || Number.isNaN(time)) break;
    hashes[base + slot] = hashEvent(time, sessions[at] ?? 0, opcode);
  }
  return at - 1;
}

function mayBeSameHsm(one: LogIdentity, other: LogIdentity): boolean {
  return one === other || !one.isStream || !other.isStream;
}

/** Hashes a shape's opcode; 0 if its events have no sequence number. */
function hashOpcode({ facts: { has, opcode = '' } }: Shape): number {
  if ((has & Has.sequence) === 0) return 0;
  let hash = 0;
  for (let at = 0; at < opcode.length; at++)
    hash = Math.imul(hash ^ opcode.charCodeAt(at), 0x01000193);
  return hash | 1;
}

/** Whether events lack a sequence number, but have enough to be recognised. */
export function isUnnumbered({ isCertificate, has, opcode }: ShapeFacts): boolean {
  const isRecognisable = opcode !== undefined || (has & Has.session) !== 0;
  return !isCertificate && (has & Has.sequence) === 0 && isRecognisable;
}

/** Whether it is for `UnnumberedRepeats` to say if a row is a duplicate. */
export function isUnnumberedRow(table: EventTable, row: number): boolean {
  const facts = table.facts(row);
  return facts !== undefined && isUnnumbered(facts) && !Number.isNaN(table.timeUsecs(row));
}

/** The writer of a log's unnamed events. A file may hold any HSM's, unless it is named after one. */
export function logIdentityOf(name: string, isFetched = false): LogIdentity {
  return { name, isStream: isFetched || hsmIdIn(name) === name };
}

/** Joins the duplicates that `DistinctEvents` has found with those of `UnnumberedRepeats`, ascending. */
export function joinRepeats(
  repeated: readonly number[],
  unnumbered: Iterable<number> | undefined,
): readonly number[] {
  return unnumbered ? [...repeated, ...unnumbered].sort((one, other) => one - other) : repeated;
}

/** The rows from 0 to `length` without `dropped`, which is ascending. */
export function rowsWithout(length: number, dropped: readonly number[]): Uint32Array {
  const rows = new Uint32Array(length - dropped.length);
  for (let row = 0, next = 0; row < length; row++) {
    if (dropped[next] === row) next++;
    else rows[row - next] = row;
  }
  return rows;
}
