import { memoize } from '../collections/maps';
import {
  certificateOutcome,
  findResponseFault,
  responseOutcome,
  OutcomeCode,
} from '../event/outcome';
import { parseHex, parseNamed, parseResponse } from '../syntax/values';
import { ValueClass } from './scanLabels';
import { ScanState, type ScanMemory } from './scanMemory';
import { userTypeDisagrees } from '../reference/userTypes';
import { LacksCode, Has, roleMismatchBit, type ShapeFacts } from './shape';
import { Vocabulary } from './vocabulary';

interface Named {
  readonly name: string;
  readonly code: bigint | undefined;
}

/** The same few opcodes, types and responses recur in thousands of small files, so they are parsed once. */
const maxParsed = 4096;

const utf8 = new TextDecoder();

/**
 * Fills a vocabulary from the scanner's interned values. The scanner never interprets a value; each
 * is parsed here, once, with the decoder's parsers.
 */
export class ScannedValues {
  vocabulary = new Vocabulary();
  private knownValues = 0;
  private knownShapes = 0;
  /** Indexed by value class, then by number. */
  private texts: string[][] = [];
  private readonly named = memoize((printed: string): Named => {
    const { nameEnd, code } = parseNamed(printed);
    return { name: printed.slice(0, nameEnd), code };
  }, maxParsed);
  private readonly response = memoize(parseResponse, maxParsed);

  constructor(private readonly memory: ScanMemory) {}

  /** Clears the scanner's hash tables and switches to a new vocabulary. */
  begin(): void {
    const { valueList, shapeList, classCounts } = this.memory.exports;
    this.freeSlots(valueList.value, this.knownValues);
    this.freeSlots(shapeList.value, this.knownShapes);
    this.memory.bytes.fill(0, classCounts.value, classCounts.value + 64);
    this.vocabulary = new Vocabulary();
    this.knownValues = this.knownShapes = 0;
    this.texts = [];
  }

  /** Clears only the listed slots: a small log uses a few out of thousands. */
  private freeSlots(list: number, count: number): void {
    const { words } = this.memory;
    for (let index = 0; index < count; index++) {
      const slot = (words[((list + 16 * index) >> 2) + 3] ?? 0) >> 2;
      words.fill(0, slot, slot + 4);
    }
  }

  /** Adds the values and shapes found since the last call to the vocabulary. */
  learn(): void {
    this.learnValues();
    this.learnShapes();
  }

  private learnValues(): void {
    const { bytes, exports, state, words } = this.memory;
    const count = state[ScanState.values] ?? 0;
    for (; this.knownValues < count; this.knownValues++) {
      const at = (exports.valueList.value + 16 * this.knownValues) >> 2;
      const address = words[at] ?? 0;
      const tag = words[at + 1] ?? 0;
      const number = words[at + 2] ?? 0;
      const text = utf8.decode(bytes.subarray(address, address + (tag & 0xffff)));
      const valueClass = tag >>> 16;
      if (valueClass === ValueClass.name) this.vocabulary.setName(number, text);
      else if (valueClass === ValueClass.reboot) {
        this.vocabulary.setBoot(number, { stream: undefined, counter: parseHex(text) });
      } else {
        (this.texts[valueClass] ??= [])[number] = text;
      }
    }
  }

  private learnShapes(): void {
    const { exports, state, words } = this.memory;
    const count = state[ScanState.shapeNews] ?? 0;
    for (; this.knownShapes < count; this.knownShapes++) {
      const at = (exports.shapeList.value + 16 * this.knownShapes) >> 2;
      const facts = this.shapeFacts(words[at] ?? 0, words[at + 1] ?? 0);
      this.vocabulary.setShape(words[at + 2] ?? 0, facts);
    }
  }

  private shapeFacts(low: number, high: number): ShapeFacts {
    const value = (valueClass: number, number: number): string | undefined =>
      this.texts[valueClass]?.[number];
    const operation = (low >>> 24) | ((high & 0xf) << 8);
    const result = (high >>> 4) & 0xfff;
    const has = (low & 0x1ff) | ((low & 0x800) === 0 ? 0 : Has.userId) | ((low & 0xf000) << 4);
    if ((low & 0x200) !== 0) {
      const response = value(ValueClass.result, result);
      const opcode = value(ValueClass.operation, operation);
      const ended = OutcomeCode[certificateOutcome(response)];
      return { isCertificate: true, opcode, responseText: response, ended, has, bare: 0 };
    }
    let bare = 0;
    const named = (
      field: 'commandType' | 'opcode' | 'logType' | 'userType',
      number: number,
    ): Named | undefined => {
      const printed = value(ValueClass[field], number);
      if (printed === undefined) return undefined;
      const read = this.named(printed);
      if (read.code === undefined) bare |= LacksCode[field];
      return read;
    };
    const commandType = named('commandType', (low >>> 16) & 0xff);
    const opcode = named('opcode', operation);
    const logType = named('logType', (high >>> 16) & 0xff);
    const userType = named('userType', high >>> 24);
    if (userType !== undefined && userTypeDisagrees(userType)) bare |= roleMismatchBit;
    const response = value(ValueClass.response, result);
    const read = response === undefined ? undefined : this.response(response);
    const { code, verdict } = read ?? {};
    const responseText = response?.slice(read?.textStart);
    return {
      isCertificate: false,
      commandType: commandType?.name,
      opcode: opcode?.name,
      opcodeCode: opcode?.code,
      logType: logType?.name,
      userType: userType?.name,
      responseCode: code === undefined ? undefined : Number(code),
      responseFault: findResponseFault(code, verdict, responseText),
      responseText,
      timeFault: (low & 0x400) === 0 ? undefined : 'different',
      ended: OutcomeCode[responseOutcome(code, verdict)],
      has,
      bare,
    };
  }
}
