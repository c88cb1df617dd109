import * as l10n from '@vscode/l10n';

/** `a`, `a and b`, `a, b and c`. A comma comes before the last item if another has its own “and”. */
export function formatList(items: readonly string[]): string {
  const [others, last = ''] = [items.slice(0, -1).join(', '), items.at(-1)];
  if (items.length < 2) return last;
  return others.includes(' and ')
    ? l10n.t('{0}, and {1}', others, last)
    : l10n.t('{0} and {1}', others, last);
}

/** `a to b`, or `a` if both are the same. */
export function formatFromTo(from = '', to = ''): string {
  return from === to ? from : l10n.t('{0} to {1}', from, to);
}
