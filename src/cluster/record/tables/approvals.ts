import { getOrAdd } from '../../../log/collections/maps';
import type { ExactNumber } from '../../../log/text/exactNumber';
import type { Change } from './presence';
import type { EventRef } from '../recordLog';

/** Who holds a token: a login's number, or the connection if the login is not in the log. */
export type TokenHolder = number | object;

interface Token {
  /** The CN_APPROVE_TOKEN that was recorded first. */
  readonly approval: Change;
  /** The session handles that submitted it, one per HSM. */
  readonly sessions: (ExactNumber | undefined)[];
  isSpent: boolean;
}

/** Bounds the unused tokens that are remembered for one holder. */
const maxTokens = 64;

/**
 * Tracks quorum tokens during the replay. A user requests a token, the approvers sign it outside
 * the HSM, and the same user submits it. It then authorises one command, and ends with its login
 * or session (`quorum-auth-chsm-cli-admin` and `cloudhsm_cli-qm-token-gen` in the user guide). Its
 * service and expiry are not checked.
 */
export class Approvals {
  /** By the event that approved it. */
  private readonly tokens = new Map<EventRef, Token>();
  /** Oldest first. A holder that has only requested a token has an empty list. */
  private readonly held = new Map<TokenHolder, Token[]>();
  /** The commands of holders, each with the approval that it used. */
  private readonly commands = new Map<EventRef, Change | undefined>();

  get isEmpty(): boolean {
    return this.held.size === 0;
  }

  request(holder: TokenHolder): Token[] {
    return getOrAdd(this.held, holder, () => []);
  }

  /** @param approval the original, if another HSM recorded it first */
  approve(holder: TokenHolder, approval: Change, session: ExactNumber | undefined): void {
    const token = getOrAdd(this.tokens, approval.event, () => ({
      approval,
      sessions: [],
      isSpent: false,
    }));
    token.sessions.push(session);
    const tokens = this.request(holder);
    if (!tokens.includes(token) && tokens.push(token) > maxTokens) tokens.shift();
  }

  /**
   * Spends the holder's oldest token on a successful command.
   * @param command the original, if another HSM recorded it first
   */
  use(holder: TokenHolder, command: EventRef): void {
    const tokens = this.held.get(holder);
    if (tokens === undefined || this.commands.get(command) !== undefined) return;
    const token = tokens.find(({ isSpent }) => !isSpent);
    this.commands.set(command, token?.approval);
    if (token === undefined) return;
    token.isSpent = true;
    if (tokens.every(({ isSpent }) => isSpent)) this.held.delete(holder);
  }

  /** Deletes a holder's tokens. */
  drop(holder: TokenHolder): void {
    this.held.delete(holder);
  }

  /** Deletes the tokens that were submitted in one session. */
  dropSession(holder: TokenHolder, session: ExactNumber | undefined): void {
    for (const token of this.held.get(holder) ?? []) {
      if (token.sessions.includes(session)) token.isSpent = true;
    }
  }

  /** Whether the command's login had requested a token, approved or not. */
  hadToken(command: EventRef): boolean {
    return this.commands.has(command);
  }

  /** The approval that a command used, if any. */
  approvalOf(command: EventRef): Change | undefined {
    return this.commands.get(command);
  }
}
