import { memoizeByLine, type ClientLine } from '../lines/clientLine';
import type { ClientPiece } from '../indexing/clientPiece';
import { clientOutcome } from '../lineRoles';
import { isFailedRecord } from '../lines/describeClientLine';

/** Where and when a client log mentions something. */
export interface Mention {
  /** From 0. */
  readonly line: number;
  /** Unix ms on the client's clock. */
  readonly timeMs: number | undefined;
}

type TimedMention = Mention & { readonly timeMs: number };

/** The limit on addresses, and on keys. */
const maxMentions = 200;
/** The lines of one failure are written within this many ms. */
const sameFailureMs = 20;

/**
 * Collects the addresses, keys and failed logins that can be linked to the audit log. No public
 * source maps PKCS #11 sessions, object handles or node numbers to it.
 */
export class ClientMentions {
  /** The first mention of each. */
  readonly addresses = new Map<string, Mention>();
  /** The last failure with each key handle. */
  readonly keys = new Map<string, Mention>();
  /** The failed logins as the SDK logged them, and as the application did a little later. */
  private readonly logins = { sdk: [] as TimedMention[], application: [] as TimedMention[] };

  /** @param hasKeys false saves reading the key of each failure in a piece */
  constructor(private readonly hasKeys = true) {}

  /** @param wanted by row; 0 skips the row */
  addPiece(piece: ClientPiece, wanted?: Uint8Array): void {
    const matters = piece.samples.map(
      (sample) =>
        (sample.hsm !== undefined && !this.addresses.has(sample.hsm)) ||
        (this.hasKeys && sample.key !== undefined && isFailedRecord(sample)) ||
        isFailedLogin(sample),
    );
    if (!matters.includes(true)) return;
    for (let row = 0; row < piece.length; row++) {
      if (matters[piece.kinds[row] ?? 0] !== true || wanted?.[row] === 0) continue;
      this.add(piece.sample(row), piece.lineNumber(row) - 1, piece.timeMs(row), piece.key(row));
    }
  }

  /** @param decoded the line, or a sample that differs only in time and key */
  add(decoded: ClientLine, line: number, timeMs = decoded.timeMs, key = decoded.key): void {
    const { hsm } = decoded;
    if (hsm !== undefined && !this.addresses.has(hsm) && this.addresses.size < maxMentions) {
      this.addresses.set(hsm, { line, timeMs });
    }
    const hasRoom = key !== undefined && (this.keys.size < maxMentions || this.keys.has(key));
    if (hasRoom && isFailedRecord(decoded)) this.keys.set(key, { line, timeMs });
    if (timeMs === undefined || !isFailedLogin(decoded)) return;
    const logins = this.logins[decoded.kind === 'record' ? 'sdk' : 'application'];
    if (Math.abs(timeMs - (logins.at(-1)?.timeMs ?? Infinity)) > sameFailureMs)
      logins.push({ line, timeMs });
  }

  /** Oldest first. */
  get failedLogins(): readonly TimedMention[] {
    const { sdk, application } = this.logins;
    return (sdk.length > 0 ? sdk : application).toSorted((one, other) => one.timeMs - other.timeMs);
  }
}

/** Whether a line has an address, a key or a failed login to look up in the audit log. */
export function isLinkable(line: ClientLine): boolean {
  return (
    line.hsm !== undefined ||
    (isFailedRecord(line) && (line.key !== undefined || isFailedLogin(line)))
  );
}

/** Unknown user, wrong password, wrong role. */
const refusals: readonly (number | undefined)[] = [157, 163, 206];

/** Whether an HSM refused a login. One that fails in the library, such as a repeated login, leaves no audit event. */
const isFailedLogin = memoizeByLine((line) => clientOutcome(line) === 'failure' && isRefusal(line));

function isRefusal({ message, codes }: ClientLine): boolean {
  return (
    /Incorrect authentication credentials|AccountLockedException/.test(message) ||
    codes.some(({ set, code, name }) =>
      set === 'hsm'
        ? refusals.includes(code)
        : name === 'CKR_PIN_INCORRECT' || name === 'CKR_PIN_LOCKED',
    )
  );
}
