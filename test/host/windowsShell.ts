/** On Windows, a .cmd file such as npm's or VS Code's runs only in a shell. */
export const needsShell = process.platform === 'win32';

/** Quotes an argument for that shell, which splits at spaces. */
export function quoted(word: string): string {
  return needsShell ? `"${word}"` : word;
}
