import { printable } from '../../log/text/printable';

/**
 * Makes log text safe for labels in which VS Code renders `$(name)` as an icon. Inserts a
 * zero-width space, because a backslash escape breaks quick pick filtering and is visible in trees.
 * @param limit in characters; longer text is visibly truncated
 */
export function plainLabel(text: string, limit = 80): string {
  return printable(text, limit).replaceAll('$(', '$\u200b(');
}
