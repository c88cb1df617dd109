/** On Windows, a .cmd file such as npm's or VS Code's runs only in a shell. */
export const needsShell = process.platform === 'win32';

/** Quotes an argument for that shell, which splits at spaces. */
export function quoteForShell(arg: string): string {
  return needsShell ? `"${arg}"` : arg;
}
