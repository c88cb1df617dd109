import { eventOfFields } from '../../eventFields';
import type { JsonForm } from '../jsonForm';
import { saidIn } from '../saidIn';
import { holdsEvent } from './messageText';

/** Field values are shorter than this, messages longer. */
const shortestMessage = 100;

/** An event with one member per field: flat JSON from forwarders, or our own JSON lines. */
export const fieldMembers: JsonForm = {
  name: 'fields',
  read: (value, members) => {
    // Prefer the original message to fields extracted from it.
    const hasMessage = [...members.values()].some(
      (one) => one.length > shortestMessage && holdsEvent(one),
    );
    const event = hasMessage ? undefined : eventOfFields(saidIn(value.entries));
    return event && ((output) => output.written(event, value));
  },
};
