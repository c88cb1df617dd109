import type { Change } from './presence';
import type { Place } from './recordLog';

/** A quorum token: what somebody asks for, others approve, and a command is then run with. */
export interface Token {
  readonly asked: Change;
  /** The first command on users or the quorum that was run with it. */
  readonly used: Change | undefined;
}

interface OpenToken extends Token {
  used: Change | undefined;
  /** How many approvals there were before. */
  readonly before: number;
}

/** No quorum is larger. */
const mostApprovals = 64;

/** The tokens of a cluster and who approved them, as its events tell them one behind the other. */
export class Approvals {
  readonly tokens: Token[] = [];
  private readonly approvals: Change[] = [];
  private readonly open = new Map<object, OpenToken>();
  /** Of each command that was run with a token, which approvals there were: from one up to another. */
  private readonly approved = new Map<Place, readonly [from: number, to: number]>();

  /** @param connection the one that asks, any object that stands for it */
  ask(connection: object, asked: Change, isCopy: boolean): void {
    const token: OpenToken = { asked, used: undefined, before: this.approvals.length };
    this.open.set(connection, token);
    if (!isCopy) this.tokens.push(token);
  }

  approve(change: Change): void {
    this.approvals.push(change);
  }

  /** A command that a quorum may guard. */
  use(connection: object, change: Change): void {
    const token = this.open.get(connection);
    if (token === undefined) return;
    token.used ??= change;
    this.approved.set(change.event, [token.before, this.approvals.length]);
  }

  /** The connection ends, or its tokens are deleted. */
  drop(connection: object): void {
    if (this.open.size > 0) this.open.delete(connection);
  }

  /** Whether the connection that ran a command had asked for a token. */
  hadToken(command: Place): boolean {
    return this.approved.has(command);
  }

  /** The approvals that were given between the last token of the connection that ran a command and the command. */
  of(command: Place): readonly Change[] {
    const [from, to] = this.approved.get(command) ?? [0, 0];
    return this.approvals.slice(Math.max(from, to - mostApprovals), to);
  }
}
