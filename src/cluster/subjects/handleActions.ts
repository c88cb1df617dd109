import { OutcomeCode } from '../../log/event/outcome';
import type { ShapeFacts } from '../../log/scan/shape';
import { commandOf, verbOf } from '../record/commands';

/** What a command does to a key or certificate. */
export type HandleAction =
  | 'create'
  | 'import'
  | 'derive'
  | 'export'
  | 'delete'
  | 'share'
  | 'modify'
  | 'receive'
  | 'copy'
  | 'use';

/** By verb, replay command or certificate operation. */
const actions = new Map<string | undefined, HandleAction>([
  ['generate-key', 'create'],
  ['CreateObject', 'create'],
  ['import', 'import'],
  ['derive-key', 'derive'],
  ['export', 'export'],
  ['delete', 'delete'],
  ['DestroyObject', 'delete'],
  ['share', 'share'],
  ['modify', 'modify'],
  ['SetAttributeValues', 'modify'],
  ['insert-key', 'receive'],
  ['extract-key', 'copy'],
  ['use-key', 'use'],
]);

/** What an event asked for, whatever its outcome; undefined if the reference does not say. */
export function requestedActionOf({
  opcode = '',
  isCertificate,
}: ShapeFacts): HandleAction | undefined {
  if (isCertificate) return actions.get(opcode);
  return actions.get(verbOf(opcode)) ?? actions.get(commandOf({ opcode }));
}

/** What an event did; undefined unless it succeeded. */
export function completedActionOf(facts: ShapeFacts): HandleAction | undefined {
  return facts.ended === OutcomeCode.success ? requestedActionOf(facts) : undefined;
}
