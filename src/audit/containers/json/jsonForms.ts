import type { ContainerName } from '../container';
import { certificateObject } from './forms/certificateObject';
import { fieldMembers } from './forms/fieldMembers';
import { lambdaEvent } from './forms/lambdaEvent';
import { logEvent } from './forms/logEvent';
import { messageText } from './forms/messageText';
import { subscriptionRecord } from './forms/subscriptionRecord';
import type { GiveEvents, JsonForm } from './jsonForm';
import type { JsonValue } from './jsonValue';

/** Every JSON form. The first match wins. */
export const jsonForms: readonly JsonForm[] = [
  subscriptionRecord,
  lambdaEvent,
  logEvent,
  certificateObject,
  fieldMembers,
  messageText,
];

/** Matches a value against the known forms. */
export function readForm(
  value: JsonValue,
  members: ReadonlyMap<string, JsonValue>,
): { readonly form: ContainerName; readonly give: GiveEvents } | undefined {
  for (const form of jsonForms) {
    const give = form.read(value, members);
    if (give !== undefined) return { form: form.name, give };
  }
  return undefined;
}
