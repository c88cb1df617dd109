import { getOrAdd } from '../../log/collections/maps';
import { OutcomeCode } from '../../log/event/outcome';
import type { EventTable } from '../../log/table/eventTable';
import { Has, type Shape, type ShapeFacts } from '../../log/scan/shape';
import type { TablePiece } from '../../log/scan/tablePiece';
import type { Vocabulary } from '../../log/scan/vocabulary';

/** Bit flags for the parts of an audit event. */
export const EventPart = {
  time: 1,
  sequence: 2,
  reboot: 4,
  commandType: 8,
  opcode: 16,
  session: 32,
  response: 64,
  logType: 128,
  user: 256,
  userType: 512,
  privateKey: 1024,
  publicKey: 2048,
  key: 4096,
  targetUser: 8192,
} as const;

/** The parts that every event has, in both generations of the format. */
export const commonParts = 255;

/** Only some firmware prints these, and it is not documented when. `findShortEvents` checks them. */
export const optionalParts = EventPart.key | EventPart.targetUser;

export const partCount = 14;

/** Events that differ only in numbers and names, and so can be checked together. */
export interface CheckedKind {
  readonly facts: ShapeFacts;
  /** Bits of `EventPart`; 0 for certificate events. */
  readonly parts: number;
  readonly count: number;
}

/** The kinds of event in a log. There are few, however large the log is. */
export class CheckedKinds {
  /**
   * @param numbers each row's kind number
   * @param all the kinds by number
   */
  constructor(
    private readonly numbers: Uint32Array,
    readonly all: ReadonlyMap<number, CheckedKind>,
  ) {}

  number(row: number): number {
    return this.numbers[row] ?? 0;
  }

  /** The rows of the kinds whose facts pass a test, ascending. */
  rowsWhere(test: (facts: ShapeFacts) => boolean): readonly number[] {
    const wanted = [...this.all].filter(([, { facts }]) => test(facts));
    return this.rowsOf(new Set(wanted.map(([number]) => number)));
  }

  /** The rows of the given kinds, ascending. */
  rowsOf(numbers: ReadonlySet<number>): readonly number[] {
    const rows: number[] = [];
    if (numbers.size === 0) return rows;
    for (let row = 0; row < this.numbers.length; row++) {
      if (numbers.has(this.number(row))) rows.push(row);
    }
    return rows;
  }
}

/** A key for what determines an event's last lines: opcode, log type and failure. */
export function commandKeyOf({ opcode, logType, ended }: ShapeFacts): string | undefined {
  if (opcode === undefined || logType === undefined) return undefined;
  return `${ended === OutcomeCode.failure} ${logType}\n${opcode}`;
}

export function* groupEventsByKind(
  table: EventTable,
): Generator<undefined, CheckedKinds, undefined> {
  // Each shape gets four numbers: with or without a time, and with or without a reboot counter.
  const numbers = new Uint32Array(table.length);
  const known = new Map<string, { readonly facts: ShapeFacts; readonly first: number }>();
  /** Shape numbers differ between threads and between the parts of a joined log. */
  const numberings = new Map<Vocabulary, number[]>();
  const counts: number[] = [];
  const firstNumber = ({ facts, identity: key }: Shape): number => {
    let shape = known.get(key);
    if (shape === undefined) {
      known.set(key, (shape = { facts, first: counts.length }));
      counts.push(0, 0, 0, 0);
    }
    return shape.first;
  };
  const add = (
    { times, shapes, reboots, vocabulary }: TablePiece,
    rows: number,
    row: number,
  ): void => {
    const ofShape = getOrAdd(numberings, vocabulary, () => []);
    let boot = -1;
    let counterBit = 0;
    for (let at = 0; at < rows; at++) {
      if (reboots[at] !== boot) {
        boot = reboots[at] ?? 0;
        counterBit = vocabulary.boot(boot)?.counter === undefined ? 0 : 2;
      }
      const shape = shapes[at] ?? 0;
      const first = (ofShape[shape] ??= firstNumber(vocabulary.shape(shape)));
      const number = first + counterBit + (Number.isNaN(times[at]) ? 0 : 1);
      numbers[row + at] = number;
      counts[number] = (counts[number] ?? 0) + 1;
    }
  };
  for (const { piece, rows, first } of table.parts()) {
    yield;
    add(piece, rows, first);
  }
  const all = new Map<number, CheckedKind>();
  for (const { facts, first } of known.values()) {
    for (let number = first; number < first + 4; number++) {
      const count = counts[number] ?? 0;
      if (count === 0) continue;
      const parts = partsOf(facts, number - first);
      all.set(number, { facts, parts, count });
    }
  }
  return new CheckedKinds(numbers, all);
}

/** @param variant bit flags: 1 if the events have a time, 2 if they have a reboot counter */
function partsOf(facts: ShapeFacts, variant: number): number {
  const { has, commandType, opcode, ended, logType, userType, isCertificate } = facts;
  if (isCertificate) return 0;
  let parts = 0;
  if ((variant & 1) !== 0) parts |= EventPart.time;
  if ((variant & 2) !== 0) parts |= EventPart.reboot;
  if ((has & Has.sequence) !== 0) parts |= EventPart.sequence;
  if (commandType !== undefined) parts |= EventPart.commandType;
  if (/\w/.test(opcode ?? '')) parts |= EventPart.opcode;
  if ((has & Has.session) !== 0) parts |= EventPart.session;
  if (ended !== OutcomeCode.unknown) parts |= EventPart.response;
  if (logType !== undefined) parts |= EventPart.logType;
  if ((has & Has.user) !== 0) parts |= EventPart.user;
  if (userType !== undefined) parts |= EventPart.userType;
  if ((has & Has.privateKey) !== 0) parts |= EventPart.privateKey;
  if ((has & Has.publicKey) !== 0) parts |= EventPart.publicKey;
  if ((has & Has.key) !== 0) parts |= EventPart.key;
  if ((has & Has.target) !== 0) parts |= EventPart.targetUser;
  return parts;
}
