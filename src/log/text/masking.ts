/**
 * Whether a value is replaced by asterisks, as a data protection policy does. No valid name has any.
 * Source: CloudWatch Logs API Reference, PutDataProtectionPolicy.
 */
export function isMasked(text: string): boolean {
  return text.includes('***');
}
