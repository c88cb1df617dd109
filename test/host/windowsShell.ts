/** On Windows, a .cmd file such as npm's or VS Code's runs only in a shell. */
export const needsShell = process.platform === 'win32';

/** Quotes an argument for that shell, which splits at spaces. */
export function quoteForShell(arg: string): string {
  return needsShell ? `"${arg}"` : arg;
}

/**
 * The first two parameters of `spawn` with `shell: needsShell`. A shell gets one whole line, because Node.js warns of
 * separate arguments.
 * @param program quoted if it is a path. A .cmd file that is found by a quoted name mistakes its own folder.
 */
export function joinForShell(program: string, args: readonly string[]): [string, string[]] {
  return needsShell ? [[program, ...args.map(quoteForShell)].join(' '), []] : [program, [...args]];
}
