import type { ResponseFault } from '../event/outcome';
import type { TimeFault } from '../event/timeFault';

/** The fields that many events share: everything except position, numbers and user names. */
export interface ShapeFacts {
  readonly isCertificate: boolean;
  readonly commandType?: string | undefined;
  readonly opcode?: string | undefined;
  /** The number printed after the opcode's name. */
  readonly opcodeCode?: bigint | undefined;
  readonly logType?: string | undefined;
  readonly userType?: string | undefined;
  readonly responseCode?: number | undefined;
  readonly responseFault?: ResponseFault | undefined;
  /** The response text after code and verdict; the whole response for a certificate event. */
  readonly responseText?: string | undefined;
  readonly timeFault?: TimeFault | undefined;
  /** A value of `OutcomeCode`. */
  readonly ended: number;
  /** Bits of `Has`. */
  readonly has: number;
  /** Bits of `LacksCode`. */
  readonly bare: number;
}

/**
 * Flags for names without a readable code: `CN_LOGIN` or `CN_LOGIN (0xd` instead of `CN_LOGIN
 * (0xd)`.
 */
export const LacksCode = { commandType: 1, opcode: 2, logType: 4, userType: 8 } as const;

/** Stored with the `LacksCode` flags: the user type's code is documented for a different user type. */
export const roleMismatchBit = 16;

/** Stored with them too: a handle is in exponent form, such as `5.71203948812346E+017`. */
export const roundedHandleBit = 32;

/** Flags for a row's optional fields. Those up to `column` must match assembly/memory.ts. */
export const Has = {
  sequence: 1,
  session: 2,
  privateKey: 4,
  publicKey: 8,
  key: 16,
  user: 32,
  target: 64,
  /** A key handle does not fit in 32 bits: each takes two extras. */
  wideKeys: 128,
  column: 256,
  userId: 512,
  wideSequence: 1024,
  wideSession: 2048,
  /** The length does not fit in 16 bits. */
  wideLength: 4096,
  /** A label occurs twice. */
  repeated: 8192,
  /** A line has no label and is not just a timestamp. */
  otherText: 16384,
  /** A line has an unknown label. */
  otherLabel: 32768,
  /** The first of `details`; the others have the next bits. */
  detail: 65536,
} as const;

/** The lines of newer firmware that are indexed as printed. Their order must match the scanner's. */
export const detailFields = ['targetUserType', 'targetUserId', 'operation', 'userIds'] as const;
export type DetailField = (typeof detailFields)[number];

/**
 * Shared fields plus the layout of a row's extras, its optional 32-bit values. Indexes are relative
 * to the row's first extra; -1 means absent.
 */
export class Shape {
  readonly column: number;
  readonly privateKey: number;
  readonly publicKey: number;
  readonly key: number;
  readonly user: number;
  readonly target: number;
  readonly userId: number;
  readonly details: readonly number[];
  /** The extras that hold the number of a name. */
  readonly names: readonly number[];
  readonly sequenceHigh: number;
  readonly sessionHigh: number;
  readonly length: number;
  readonly wideKeys: boolean;
  /** The number of extras per row. */
  readonly extras: number;
  private knownKey: string | undefined;

  constructor(readonly facts: ShapeFacts) {
    let next = 0;
    const allocate = (bit: number, size = 1): number => {
      if ((facts.has & bit) === 0) return -1;
      next += size;
      return next - size;
    };
    this.wideKeys = (facts.has & Has.wideKeys) !== 0;
    const keySize = this.wideKeys ? 2 : 1;
    this.column = allocate(Has.column);
    this.privateKey = allocate(Has.privateKey, keySize);
    this.publicKey = allocate(Has.publicKey, keySize);
    this.key = allocate(Has.key, keySize);
    this.user = allocate(Has.user);
    this.target = allocate(Has.target);
    this.userId = allocate(Has.userId);
    this.details = detailFields.map((_, at) => allocate(Has.detail << at));
    this.names = [this.user, this.target, this.userId, ...this.details].filter((slot) => slot >= 0);
    this.sequenceHigh = allocate(Has.wideSequence);
    this.sessionHigh = allocate(Has.wideSession);
    this.length = allocate(Has.wideLength);
    this.extras = next;
  }

  /** See `shapeKey`. */
  get identity(): string {
    return (this.knownKey ??= shapeKey(this.facts));
  }
}

/** Identifies a shape across vocabularies. */
export function shapeKey(facts: ShapeFacts): string {
  const { commandType, opcode, opcodeCode, logType, userType, responseCode } = facts;
  const { responseFault, responseText, timeFault } = facts;
  return JSON.stringify([
    facts.isCertificate,
    // A missing name differs from an empty one.
    ...[
      commandType,
      opcode,
      logType,
      userType,
      responseCode,
      responseFault,
      responseText,
      timeFault,
    ].map((value) => value ?? null),
    opcodeCode?.toString(),
    facts.ended,
    facts.has,
    facts.bare,
  ]);
}
