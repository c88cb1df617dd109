/** Finds a user's rules for failures in VS Code's settings for token colours, which nobody has validated. */

/** The scopes of a failure in the grammar, and its semantic token in a large log. */
const failureScopes = [
  'invalid.response.code.cloudhsm-audit',
  'invalid.response.text.cloudhsm-audit',
  'invalid.response.cloudhsm-audit',
];
const failureTokens = ['cloudhsmFailure', 'cloudhsmFailure:cloudhsm-audit'];

/**
 * @param setting the value of `editor.tokenColorCustomizations` or `editor.semanticTokenColorCustomizations`
 * @param theme the name of the current theme
 */
export function coloursFailures(setting: unknown, theme: string): boolean {
  const ofTheme = Object.entries(membersOf(setting)).filter(([key]) => namesTheme(key, theme));
  return [setting, ...ofTheme.map(([, section]) => section)].some((section) => {
    const { textMateRules, rules } = membersOf(section);
    const tokenStyles = failureTokens.map((token) => membersOf(rules)[token]);
    return (
      [textMateRules].flat().some(isFailureRule) ||
      tokenStyles.some((style) => typeof style === 'string' || hasForeground(style))
    );
  });
}

/** Whether a key such as `[Monokai][*Dark*]` names a theme. */
function namesTheme(key: string, theme: string): boolean {
  return Array.from(key.matchAll(/\[(\*?)(.*?)(\*?)\]/g)).some(([, before, name = '', after]) => {
    if (before) return after ? theme.includes(name) : theme.endsWith(name);
    return after ? theme.startsWith(name) : theme === name;
  });
}

function isFailureRule(rule: unknown): boolean {
  const { scope, settings } = membersOf(rule);
  const selectors = [scope].flat().flatMap((one) => String(one).split(','));
  return hasForeground(settings) && selectors.some(selectsFailure);
}

function selectsFailure(selector: string): boolean {
  const [own = '', ...parents] = selector.trim().split(/\s+/).reverse();
  const selects = (prefix: string, scope: string): boolean => `${scope}.`.startsWith(`${prefix}.`);
  return (
    failureScopes.some((scope) => selects(own, scope)) &&
    parents.every((parent) => selects(parent, 'source.cloudhsm-audit'))
  );
}

function hasForeground(style: unknown): boolean {
  return typeof membersOf(style).foreground === 'string';
}

function membersOf(value: unknown): Readonly<Record<string, unknown>> {
  return Object(value) as Record<string, unknown>;
}
