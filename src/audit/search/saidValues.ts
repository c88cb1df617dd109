import { categoryOf } from '../event/category';
import { opcodeByCode } from '../reference/opcodes';
import type { ShapeFacts } from '../scan/shape';
import { opcodeName, opcodeNames } from '../cloudwatchSearch/opcodeWord';
import { parseDecimal, parseHex } from '../text/values';
import type { Wanted } from './search';
import type { TypedValue } from './searchTokens';
import { operationWords, responseWords } from './shapeWords';

/** Whether events say what was typed for a field. */

/** A number as it is printed, in hex or in decimal. */
export function exactNumberOf(text: string): bigint | undefined {
  return parseHex(text.toLowerCase()) ?? parseDecimal(text);
}

/** The same with what stands around it in a line: `(0xd)`. */
export function numberIn(word: string): bigint | undefined {
  return exactNumberOf(word.replace(/^[([]|[)\],;]+$/g, ''));
}

/** Whether an HSM is the one that is named: whole between quotes, else by the beginning of its name. */
export function isHsm(stream: string, { text, isQuoted }: TypedValue): boolean {
  if (isQuoted) return stream === text;
  const [name, typed] = [stream.toLowerCase(), text.toLowerCase()];
  return name.startsWith(typed) || name.startsWith(`hsm-${typed}`);
}

const categories: ReadonlySet<string | undefined> = new Set(opcodeNames.map(categoryOf));

/** A category by its whole name; else any words for it. */
export function isAbout(facts: ShapeFacts, { text }: TypedValue): boolean {
  const typed = text.toLowerCase();
  if (categories.has(typed)) return categoryOf(facts.opcode ?? '') === typed;
  return operationWords(facts).some((words) => words.toLowerCase().includes(typed));
}

/** An opcode by its number, or as it is printed; without quotes also as people call it, or a part of a name. */
export function isOpcode(
  { opcode, opcodeCode }: ShapeFacts,
  { numbers, values }: Extract<Wanted, { kind: 'opcode' | 'response' }>,
): boolean {
  const isNumber = (number: bigint): boolean =>
    opcodeCode === undefined
      ? opcode !== undefined && opcodeByCode(number)?.name === opcode
      : opcodeCode === number;
  return numbers.some(isNumber) || values.some((value) => isNamed(opcode, value));
}

function isNamed(opcode: string | undefined, { text, isQuoted }: TypedValue): boolean {
  if (opcode === undefined || isQuoted || opcode === text) return opcode === text;
  const name = opcodeName(text);
  return opcodeNames.includes(name)
    ? opcode === name
    : opcode.toLowerCase().includes(text.toLowerCase());
}

export function saysResponse(facts: ShapeFacts, text: string): boolean {
  const { responseText } = facts;
  if (responseText === undefined) return false;
  const typed = text.toLowerCase();
  return [responseText, ...responseWords(facts)].some((words) =>
    words.toLowerCase().includes(typed),
  );
}
