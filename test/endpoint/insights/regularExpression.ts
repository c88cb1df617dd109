/** Like RE2, the service has no lookaround or backreferences. */
const unsupported = /\(\?<?[=!]|\\[1-9]/;
const inlineFlags = /^\(\?([ims]+)\)/;

/** Compiles a query's regular expression; undefined if the service would reject it. */
export function regularExpression(source: string): RegExp | undefined {
  if (unsupported.test(source)) return undefined;
  const [whole = '', flags = ''] = inlineFlags.exec(source) ?? [];
  try {
    return new RegExp(source.slice(whole.length), flags);
  } catch {
    return undefined;
  }
}
