/** Says whether a user exists, for every answer that would otherwise hide its name as a password. */
import { OutcomeCode } from '../../log/event/outcome';
import type { ReplayCommand } from '../../log/reference/opcode';
import type { ShapeFacts } from '../../log/scan/shape';
import type { TablePiece } from '../../log/scan/tablePiece';
import type { EventTable } from '../../log/table/eventTable';
import { tallyOf } from '../../log/table/pieceTally';
import { userKey } from '../../log/table/sender';
import { commandOf } from './commands';
import { wrongPasswordCode } from './lockouts';

/** Only the text of this response is public, not its number. */
const userExists = /already (?:created|exists)/i;

/** Whether the answer to a command can show that an HSM has a user, or lacks it. */
export function looksUpUser(command: ReplayCommand): boolean {
  return command === 'login' || command === 'create-user' || command === 'delete-user';
}

/** Whether the refusal of such a command shows that its user exists. */
export function isRefusalOfUser({ responseCode, responseText = '' }: ShapeFacts): boolean {
  return responseCode === wrongPasswordCode || userExists.test(responseText);
}

/**
 * The users that events show to be real, because a command with their name has succeeded. A wrong password shows it too, but
 * only for a name that an account can have.
 */
export class KnownUsers {
  /** By `userKey`. */
  private readonly keys = new Set<string>();

  constructor(tables: readonly EventTable[] = []) {
    for (const table of tables) this.learn(table);
  }

  learn(table: EventTable): void {
    for (const { piece, rows } of table.parts()) this.learnPiece(piece, rows);
  }

  /** Learns from the first `rows` rows of a piece. */
  learnPiece(piece: TablePiece, rows: number): void {
    const tally = tallyOf(piece, rows);
    const accepted = tally.listNames(({ ended }) => ended === OutcomeCode.success);
    const refused = tally
      .listNames((facts) => isRefusalOfUser(facts) && looksUpUser(commandOf(facts)))
      .filter((name) => /^\w+$/.test(name));
    for (const name of [...accepted, ...refused]) this.keys.add(userKey(name));
  }

  has(name: string): boolean {
    return this.keys.has(userKey(name));
  }
}
