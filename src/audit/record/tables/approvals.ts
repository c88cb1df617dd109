import type { Change } from './presence';
import type { Place } from '../recordLog';

/** A quorum token: one user requests it, others approve it, and it then authorises a command. */
export interface Token {
  readonly asked: Change;
  /** The first user or quorum command that used it. */
  readonly used: Change | undefined;
}

interface OpenToken extends Token {
  used: Change | undefined;
  /** The number of approvals in the cluster before the request. */
  readonly before: number;
}

/** An upper bound on the size of a quorum. */
const maxApprovals = 64;

/** Tracks quorum tokens and their approvals during the replay. */
export class Approvals {
  readonly tokens: Token[] = [];
  private readonly approvals: Change[] = [];
  private readonly open = new Map<object, OpenToken>();
  /** For each command that used a token, its range in `approvals`. */
  private readonly approved = new Map<Place, readonly [from: number, to: number]>();

  /** @param connection any object that identifies the requesting connection */
  ask(connection: object, asked: Change, isCopy: boolean): void {
    const token: OpenToken = { asked, used: undefined, before: this.approvals.length };
    this.open.set(connection, token);
    if (!isCopy) this.tokens.push(token);
  }

  approve(change: Change): void {
    this.approvals.push(change);
  }

  /** Records a command that may require a quorum. */
  use(connection: object, change: Change): void {
    const token = this.open.get(connection);
    if (token === undefined) return;
    token.used ??= change;
    this.approved.set(change.event, [token.before, this.approvals.length]);
  }

  /** Call when the connection ends or its tokens are deleted. */
  drop(connection: object): void {
    if (this.open.size > 0) this.open.delete(connection);
  }

  /** Whether the command's connection had requested a token. */
  hadToken(command: Place): boolean {
    return this.approved.has(command);
  }

  /** The approvals between a command and the last token request on its connection. */
  of(command: Place): readonly Change[] {
    const [from, to] = this.approved.get(command) ?? [0, 0];
    return this.approvals.slice(Math.max(from, to - maxApprovals), to);
  }
}
