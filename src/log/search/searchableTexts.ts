import * as l10n from '@vscode/l10n';
import { categoryOf } from '../event/category';
import { OutcomeCode } from '../event/outcome';
import { certificateOperationByName } from '../reference/certificateEvents';
import { opcodeByName } from '../reference/opcodes';
import { responseByCode, responseByText, type HsmResponse } from '../reference/responses';
import { userTypeByName } from '../reference/userTypes';
import type { ShapeFacts } from '../scan/shape';

/**
 * The searchable text of a shape: its printed values and their descriptions, in English and in the
 * user's language. A role has only its traditional name: `officer` finds it, `admin` does not.
 */
export function searchableTexts(facts: ShapeFacts): readonly string[] {
  const { commandType, opcode, logType, userType = '', responseText } = facts;
  const printed = [commandType, opcode, logType, userType, responseText];
  const known = [...operationTexts(facts), ...outcomeTexts(facts), ...responseTexts(facts)]
    .concat(sentence(facts) ?? [], userTypeByName(userType)?.role ?? [])
    .flatMap((text) => [text, l10n.t(text)])
    .map((text) => text.replace('{0}', ''));
  return [...printed, ...known].filter((text) => text !== undefined);
}

/** An operation's category and display name. */
export function operationTexts(facts: ShapeFacts): readonly string[] {
  const { opcode = '' } = facts;
  const all = [categoryOf(opcode), knownOperation(facts)?.short, opcodeByName(opcode)?.formerly];
  return all.filter((text) => text !== undefined);
}

export function knownOperation({ opcode = '', isCertificate }: ShapeFacts) {
  return isCertificate ? certificateOperationByName(opcode) : opcodeByName(opcode);
}

/** The sentence in the explorer's table. */
function sentence(facts: ShapeFacts): string | undefined {
  const known = knownOperation(facts);
  if (facts.ended !== OutcomeCode.failure) return known?.done;
  return known !== undefined && 'failed' in known ? known.failed : undefined;
}

function outcomeTexts({ ended, isCertificate }: ShapeFacts): readonly string[] {
  if (ended === OutcomeCode.unknown) return [];
  const [word, verdict] =
    ended === OutcomeCode.success ? ['succeeded', 'HSM Return'] : ['failed', 'HSM Error'];
  return isCertificate ? [word] : [word, verdict];
}

/** A response's name, whichever firmware printed it, and its short reason. */
export function responseTexts(facts: ShapeFacts): readonly string[] {
  const known = facts.isCertificate ? undefined : knownResponse(facts);
  return known === undefined
    ? []
    : [known.name, ...(known.short === undefined ? [] : [known.short])];
}

export function knownResponse({
  responseCode,
  responseText = '',
}: Partial<Pick<ShapeFacts, 'responseCode' | 'responseText'>>): HsmResponse | undefined {
  return (
    (responseCode === undefined ? undefined : responseByCode(BigInt(responseCode))) ??
    responseByText(responseText)
  );
}
