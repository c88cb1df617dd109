/** Compares output with what a page shows. There, `…` stands for the rest of a line, or alone for any lines. */
import { linesOf } from './examples';

export function fits(shown: string, output: string): boolean {
  const lines = linesOf(shown).map((line) =>
    line.trim() === '…'
      ? '(?:.*\\n)*'
      : `${line.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&').replace(/ ?…$/, '.*')}\\n`,
  );
  return new RegExp(`^${lines.join('')}$`).test(`${linesOf(output).join('\n')}\n`);
}

/** Replaces each line that the output lacks with the most similar one, and keeps the elisions. */
export function updateExample(shown: string, output: string): string {
  const lines = linesOf(output);
  if (!shown.includes('…')) return `${lines.join('\n')}\n`;
  const replace = (line: string): string => {
    if (line.trim() === '…' || lines.some((one) => fits(line, one))) return line;
    const words = line.trim().split(/ +/);
    const countSharedWords = (one: string): number =>
      words.filter((word) => one.includes(word)).length;
    const [closest = ''] = lines.toSorted(
      (one, other) => countSharedWords(other) - countSharedWords(one),
    );
    if (!line.endsWith('…')) return closest;
    return `${(closest.match(/ *\S+/g) ?? []).slice(0, words.length - 1).join('')} …`;
  };
  return `${linesOf(shown).map(replace).join('\n')}\n`;
}
