import { withoutLinks } from './withoutLinks';

const activeCharacters = [
  // An HTML tag or entity
  /<(?=\S)|&(?=#|\w{1,32};)/,
  // The target of a link in Markdown or Jira
  /(?<=\])\(|\|(?=[^\s[\]|]+\])/,
  // A URL, also with Markdown's escapes
  /:?\\?\/\\?\//,
  // A mail address or a mention
  /@(?=\S)/,
  // A host. The listed endings of files and HSM types are not top-level domains.
  /(?<=www\\?)\.|(?<=\S)\.(?=\p{L}{2})(?!(?:log|gz|txt|csv|(?:nd)?json|hsmaudit|medium)\b)/u,
];
const anyActive = new RegExp(activeCharacters.map(({ source }) => source).join('|'), 'giu');

/**
 * Puts brackets around what could become a link or HTML, as incident responders do: `https[://]example[.]com`.
 * Unlike an escape, this works without knowing which markup the text will be pasted into.
 */
export function defang(text: string): string {
  // An added bracket must not complete a link itself.
  return withoutLinks(text.replace(anyActive, '[$&]'));
}
