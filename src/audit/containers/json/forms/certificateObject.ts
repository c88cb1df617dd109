import type { JsonForm } from '../jsonForm';

/**
 * A certificate-storage event among other JSON. A file with only these events is read in place
 * instead.
 */
export const certificateObject: JsonForm = {
  name: 'certificates',
  read: (value, members) => {
    if (!members.has('op_code') || !members.has('object_handle')) return undefined;
    return (output) =>
      output.written({ kind: 'certificate', text: value.printed, origin: {} }, value);
  },
};
