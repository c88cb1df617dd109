import { textContainer } from './textContainer';

const certificate =
  /^[\s[,]*\{(?:\s*"(?:response|attributes|timestamp)"\s*:\s*(?:"[^"]{0,64}"|\d{1,20}|null|\[[^\]]{0,2048}\])\s*,){0,3}\s*"(?:object_handle|op_code)"\s*:/;

/**
 * Plain certificate-storage events: JSON objects, compact or indented, concatenated or in an array.
 * Source: AWS CloudHSM user guide, "Audit logs for certificate storage".
 */
export const certificateText = textContainer('certificates', ({ text }) => certificate.test(text));
