import { OutcomeCode } from '../../../log/event/outcome';
import { getOrAdd } from '../../../log/collections/maps';
import { Has, Shape } from '../../../log/scan/shape';
import { TablePiece } from '../../../log/scan/tablePiece';
import { Vocabulary } from '../../../log/scan/vocabulary';
import { EventTable } from '../../../log/table/eventTable';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { parseNamed } from '../../../log/syntax/values';
import {
  buildCommandFacts,
  createdTypeOf,
  readCommandKeys,
  readOtherKey,
  type CommandFacts,
} from '../commands';
import type { Spelling, UserNames } from '../tables/userNames';

/** Cached by shape number. */
const factsOfVocabulary = new WeakMap<Vocabulary, (CommandFacts | undefined)[]>();

const noForm = { rows: 0, extras: 0, start: 0, line: 0, wide: false, isUnbroken: true };
const noPiece = new TablePiece(noForm, new Vocabulary());
const noTable = new EventTable();
const noFacts = buildCommandFacts(
  new Shape({ isCertificate: false, ended: OutcomeCode.unknown, has: 0, bare: 0 }),
);

/**
 * A cursor on one row of a table. `EventTable` looks up a row's piece and shape for each field; the
 * record reads many fields per row, so this looks them up once.
 */
export class EventReader {
  table = noTable;
  row = 0;
  facts = noFacts;
  /** Replaces the printed time until the next move. */
  redated: number | undefined;
  /** Stands in for a missing sequence number until the next move. */
  place: number | undefined;
  private piece = noPiece;
  /** The piece's row range in the table, and the current row's index in the piece. */
  private first = 0;
  private end = 0;
  private at = 0;
  private factsByShape: (CommandFacts | undefined)[] = [];

  private spellings: (Spelling | undefined)[] = [];

  /** @param names gives each user one spelling, and drops masked names; without it, names are as printed */
  constructor(private readonly names?: UserNames) {}

  /** A row outside the table reads as an event without fields. */
  moveTo(table: EventTable, row: number): void {
    if (row >= this.end || row < this.first || table !== this.table) this.seek(table, row);
    this.row = row;
    this.redated = this.place = undefined;
    this.at = row - this.first;
    const shape = this.piece.shapes[this.at];
    this.facts = shape === undefined ? noFacts : (this.factsByShape[shape] ?? this.learn(shape));
  }

  private seek(table: EventTable, row: number): void {
    const { piece = noPiece, first, end } = table.partAt(row);
    this.table = table;
    this.piece = piece;
    this.first = first;
    this.end = end;
    this.factsByShape = getOrAdd(factsOfVocabulary, piece.vocabulary, () => []);
    if (this.names !== undefined) this.spellings = this.names.cacheOf(piece.vocabulary);
  }

  private learn(shape: number): CommandFacts {
    return (this.factsByShape[shape] = buildCommandFacts(this.piece.vocabulary.shape(shape)));
  }

  /** Unix µs; NaN if missing. */
  get timeUsecs(): number {
    return this.redated ?? this.piece.times[this.at] ?? NaN;
  }

  /** Rounded above 2^53; NaN if missing. */
  get sequence(): number {
    return (this.facts.has & (Has.sequence | Has.wideSequence)) === Has.sequence
      ? (this.piece.sequences[this.at] ?? 0)
      : (this.place ?? Number(this.table.exactSequence(this.row)));
  }

  get session(): ExactNumber | undefined {
    return (this.facts.has & (Has.session | Has.wideSession)) === Has.session
      ? this.piece.sessions[this.at]
      : this.table.exactSession(this.row);
  }

  get bootKey(): string {
    return this.piece.vocabulary.bootKey(this.piece.reboots[this.at] ?? 0);
  }

  get user(): string | undefined {
    const { user, target } = this.facts.shape;
    // If the target is masked, hide the sender too, or callers would take it for the target.
    return target >= 0 && this.userName(target) === undefined ? undefined : this.userName(user);
  }

  get targetUser(): string | undefined {
    return this.userName(this.facts.shape.target);
  }

  get userId(): string | undefined {
    return this.name(this.facts.shape.userId);
  }

  /** The type of the user that a command is about. If a target is printed, `User Type` is the sender's. */
  get targetType(): string | undefined {
    const { targetUser, facts } = this;
    if (facts.shape.target < 0) return facts.userType;
    const printed = this.table.detail(this.row, 'targetUserType');
    if (printed !== undefined) return printed.slice(0, parseNamed(printed).nameEnd);
    return targetUser !== undefined && targetUser === this.user ? facts.userType : undefined;
  }

  /** The type of the user that a command creates. CN_CREATE_USER may create any, so the printed one holds. */
  get createdType(): string | undefined {
    const type = createdTypeOf(this.facts.opcode);
    return type === 'CN_CRYPTO_USER' ? (this.targetType ?? type) : type;
  }

  /** The first of `readCommandKeys`, or 0. */
  get key(): ExactNumber {
    const { privateKey, publicKey, key, wideKeys } = this.facts.shape;
    if (wideKeys || this.hasBothKeyForms) return readCommandKeys(this.table, this.row)[0] ?? 0;
    return this.extra(privateKey) || this.extra(publicKey) || this.extra(key);
  }

  /** `readOtherKey`, or 0. */
  get otherKey(): ExactNumber {
    return this.hasBothKeyForms ? (readOtherKey(this.table, this.row) ?? 0) : 0;
  }

  private get hasBothKeyForms(): boolean {
    const { privateKey, publicKey, key } = this.facts.shape;
    return key >= 0 && (privateKey >= 0 || publicKey >= 0);
  }

  /** The public key of a key pair, or 0. */
  get secondKey(): ExactNumber {
    const { publicKey, wideKeys } = this.facts.shape;
    return wideKeys || this.extra(publicKey) !== 0
      ? (readCommandKeys(this.table, this.row)[1] ?? 0)
      : 0;
  }

  /** Registers the spelling of this event's users with `names`. Reading `user` or `targetUser` does so too. */
  learnNames(): void {
    this.userName(this.facts.shape.user);
    this.userName(this.facts.shape.target);
  }

  private userName(slot: number): string | undefined {
    if (slot < 0) return undefined;
    if (this.names === undefined) return this.name(slot);
    const spelling = this.spelling(slot);
    if (spelling?.isAccepted === false && this.facts.ended === OutcomeCode.success)
      this.names.accept(spelling, this.name(slot) ?? '');
    return spelling?.isMasked === false ? spelling.name : undefined;
  }

  private spelling(slot: number): Spelling | undefined {
    const number = this.extra(slot);
    const known = this.spellings[number];
    if (known !== undefined) return known;
    const printed = this.name(slot);
    return printed === undefined
      ? undefined
      : (this.spellings[number] = this.names?.spellingOf(printed));
  }

  private name(slot: number): string | undefined {
    return slot < 0 ? undefined : this.piece.vocabulary.name(this.extra(slot));
  }

  private extra(slot: number): number {
    return slot < 0 ? 0 : (this.piece.extras[(this.piece.extrasAt[this.at] ?? 0) + slot] ?? 0);
  }
}
