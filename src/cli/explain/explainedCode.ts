import * as l10n from '@vscode/l10n';
import { describeOpcode } from '../../audit/describe/describeName';
import type { Description } from '../../audit/describe/description';
import { opcodeByName } from '../../audit/reference/opcodes';
import { responseByCode, responseByText } from '../../audit/reference/responses';
import { describeClientCode } from '../../client/describeClientLine';
import { pkcs11ByCode, pkcs11ByName } from '../../client/reference/pkcs11Codes';
import { opcodeName } from '../../audit/cloudwatchSearch/opcodeWord';

const printedNumber = /^(?:0x[\da-f]{1,16}|\d{1,20})$/i;
const printedName = /^(?:CKR|RET|ERR|CN)_\w+$/i;

/** Whether a word looks like a code or is a known one. */
export function isCode(word: string): boolean {
  return printedNumber.test(word) || printedName.test(word) || describeCode(word).length > 0;
}

/** Every meaning of a code: as a PKCS #11 return value, an HSM response and an opcode. */
export function describeCode(word: string): readonly Description[] {
  const number = printedNumber.test(word) ? BigInt(word) : undefined;
  const name = word.toUpperCase();
  const returned = number === undefined ? pkcs11ByName(name) : pkcs11ByCode(number);
  const response = number === undefined ? responseByText(name) : responseByCode(number);
  const opcode = opcodeByName(opcodeName(word));
  return [
    ...(returned === undefined
      ? []
      : [describeClientCode({ set: 'pkcs11', ...numbered(returned) })]),
    ...(response === undefined ? [] : [describeClientCode({ set: 'hsm', ...numbered(response) })]),
    ...(opcode === undefined ? [] : [describeNamedOpcode(opcode)]),
  ];
}

function numbered({ name, code: value }: { readonly name: string; readonly code?: bigint }): {
  readonly name: string;
  readonly code: number | undefined;
} {
  return { name, code: value === undefined ? undefined : Number(value) };
}

function describeNamedOpcode({
  name,
  code: value,
}: {
  readonly name: string;
  readonly code?: bigint;
}): Description {
  const printed = value === undefined ? name : `${name} (0x${value.toString(16)})`;
  return { title: l10n.t('Opcode {0}', printed), ...describeOpcode({ name, code: value }) };
}
