/*
 * uPlot passes `navigator.language` to `Intl` as it loads, so this must be imported before it. A
 * browser may take a tag such as `en-US@posix` from its environment, which `Intl` refuses.
 */
try {
  Intl.getCanonicalLocales(navigator.language);
} catch {
  Object.defineProperty(navigator, 'language', { value: 'en-US' });
}
