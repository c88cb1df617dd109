import { OutcomeCode } from '../../../log/event/outcome';
import { getOrAdd } from '../../../log/collections/maps';
import type { ShapeFacts } from '../../../log/scan/shape';
import { knownResponse } from '../../../log/search/searchableTexts';
import { documentedName, type CommandFacts } from '../commands';
import type { EventRef } from '../recordLog';
import { NumberList } from './columns';

/** Responses that say the HSM was out of sessions or busy, not that it turned the user down. */
export const busyResponses: ReadonlySet<number | undefined> = new Set([140, 187]);

/** The response to a second login on one connection. No password was refused, and nothing failed. */
const alreadyLoggedIn = 159;

/** The lists of events that did not succeed. An unreadable event shows neither success nor failure. */
export const Unsuccessful = { refusedLogin: 0, failed: 1, unreadable: 2, secondLogin: 3 } as const;

/** The documented name of an opcode, for its successful events, or a value of `Unsuccessful`. */
export type EventListName = string | number;

/** The commands of a cluster by opcode and outcome, in the order of the replay and with their copies. */
export class EventLists {
  readonly lists = new Map<EventListName, NumberList<EventRef>>();
  /** The successful commands on keys, users and the quorum, whatever their opcode. */
  readonly work = new NumberList<EventRef>();
  /** The documented name of each opcode in the logs, with its number. */
  readonly opcodes = new Map<string, bigint | undefined>();
  private readonly byShape = new Map<CommandFacts, NumberList<EventRef> | null>();

  add(ref: EventRef, facts: CommandFacts): void {
    let list = this.byShape.get(facts);
    if (list === undefined) this.byShape.set(facts, (list = this.listOf(facts.shape.facts)));
    if (list === null) return;
    list.add(ref);
    if (facts.verb !== undefined && facts.ended === OutcomeCode.success) this.work.add(ref);
  }

  private listOf(facts: ShapeFacts): NumberList<EventRef> | null {
    const opcode = documentedName(facts.opcode ?? '');
    this.opcodes.set(opcode, facts.opcodeCode ?? this.opcodes.get(opcode));
    const name = listNameOf(opcode, facts);
    return name === undefined ? null : getOrAdd(this.lists, name, () => new NumberList<EventRef>());
  }
}

function listNameOf(opcode: string, facts: ShapeFacts): EventListName | undefined {
  const { ended, responseCode, logType } = facts;
  if (ended === OutcomeCode.failure) {
    if (opcode !== 'CN_LOGIN' || busyResponses.has(responseCode)) return Unsuccessful.failed;
    const isHarmless =
      responseCode === alreadyLoggedIn || knownResponse(facts)?.login === 'already logged in';
    return isHarmless ? Unsuccessful.secondLogin : Unsuccessful.refusedLogin;
  }
  // An HSM records its clock by itself.
  if (logType === 'TIME_INFO_LOG' || facts.commandType === 'TIME_INFO_CMD') return undefined;
  return ended === OutcomeCode.unknown ? Unsuccessful.unreadable : opcode;
}
