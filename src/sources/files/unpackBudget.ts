/** Limits against decompression bombs. */
export interface UnpackLimits {
  /** Maximum output in bytes. */
  readonly size: number;
  /** Maximum ratio of the output to the size of the outermost file. */
  readonly ratio: number;
  /** The output size from which `ratio` applies. */
  readonly ratioFrom: number;
}

/**
 * Audit logs compress 10 to 30 times, and one repeated event about 300 times. Output is streamed,
 * so `size` limits time rather than memory. `ratioFrom` admits a repetitive syslog in a support bundle.
 */
export const defaultUnpackLimits: UnpackLimits = {
  size: 64 * 2 ** 30,
  ratio: 500,
  ratioFrom: 256 << 20,
};

/** The most that a file of `packed` bytes may unpack to. */
export function maxUnpackedBytes(
  packed: number,
  { size, ratio, ratioFrom } = defaultUnpackLimits,
): number {
  return Math.min(size, Math.max(ratioFrom, ratio * packed));
}

/** Counts the output of one layer of compression during one reading. */
export interface UnpackMeter {
  /** How many more bytes it may produce. */
  room(): number;
  /** Counts bytes if they fit, and returns whether they did. */
  add(bytes: number): boolean;
}

/**
 * What a file or pipe may unpack to. All its layers and all members of an archive share it, because separate
 * limits would multiply. A member counts with its largest layer, and once however often it is read.
 */
export class UnpackBudget {
  private readonly byMember = new Map<string, number>();
  private total = 0;

  /** @param packedBytes the size of the outermost file, or what has arrived of a pipe */
  constructor(
    private readonly packedBytes: () => number,
    private readonly limits = defaultUnpackLimits,
  ) {}

  createMeter(member: string): UnpackMeter {
    let produced = 0;
    const counted = (): number => this.byMember.get(member) ?? 0;
    const room = (): number =>
      maxUnpackedBytes(this.packedBytes(), this.limits) - this.total + counted() - produced;
    const add = (bytes: number): boolean => {
      if (bytes > room()) return false;
      produced += bytes;
      if (produced > counted()) {
        this.total += produced - counted();
        this.byMember.set(member, produced);
      }
      return true;
    };
    return { room, add };
  }
}

/** For a file or document that is in no archive. */
export function createFileMeter(packedBytes: number): UnpackMeter {
  return new UnpackBudget(() => packedBytes).createMeter('');
}
