import { opcodeByCode, opcodeByName } from './opcodes';

/** Whether an opcode's name and number contradict the published ones. */
export function opcodeDisagrees({
  name,
  code,
}: {
  readonly name: string;
  readonly code: bigint | undefined;
}): boolean {
  if (code === undefined) return false;
  const byName = opcodeByName(name);
  if (byName?.code !== undefined) return byName.code !== code;
  // A known name without a published number may have any number.
  return byName === undefined && opcodeByCode(code) !== undefined;
}
