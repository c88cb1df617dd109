import { printableLines } from './printable';

/**
 * Disables `[text](target)` links. VS Code renders them, command links included, in notifications
 * and input box messages, and so do SARIF viewers. Names from settings, logs and URIs could inject
 * one. Invisible and bidi characters are escaped too. VS Code truncates long text itself.
 */
export function withoutLinks(sentence: string): string {
  return printableLines(sentence).replaceAll('](', '] (');
}
