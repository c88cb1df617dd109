import * as vscode from 'vscode';
import type { Description } from '../../log/reference/description';
import { printable } from '../../log/text/printable';

/** Hovers truncate longer texts. */
const maxLength = 1000;

/**
 * Escapes all punctuation, so that the text cannot produce a link, command, image, HTML, icon or
 * line break.
 */
export function escapeMarkdown(text: string): string {
  return printable(text, maxLength)
    .replace(/[!-/:-@[-`{-~]/g, '\\$&')
    .replace(/ {2,}/g, (blanks) => '&nbsp;'.repeat(blanks.length));
}

/**
 * Renders a description for a hover. The result is untrusted, so command links do not run.
 * @param document contains the event that the description links to
 */
export function descriptionMarkdown(
  description: Description,
  document?: vscode.Uri,
): vscode.MarkdownString {
  const { title, sentences, facts, link, citations = [], event } = description;
  const [first, ...rest] = sentences;
  const blocks = [`**${escapeMarkdown(title)}**`];
  if (first !== undefined) blocks.push(escapeMarkdown(first));
  if (facts.length > 0) {
    blocks.push(
      facts
        .map(([name, value]) => `- ${escapeMarkdown(name)}: ${escapeMarkdown(value)}`)
        .join('\n'),
    );
  }
  if (event !== undefined) {
    const place = escapeMarkdown(event.place);
    const shown = document === undefined ? place : `[${place}](${fileName(document)})`;
    blocks.push(`${escapeMarkdown(event.name)}: ${shown}`);
  }
  blocks.push(...rest.map(escapeMarkdown));
  // Trusted URLs from the reference tables.
  const links = [
    ...(link === undefined ? [] : [`[${escapeMarkdown(vscode.l10n.t('Documentation'))}](${link})`]),
    ...citations.map(({ url, tooltip }, at) => {
      const text = at === 0 ? vscode.l10n.t('Source') : vscode.l10n.t('Source {0}', at + 1);
      return `[${escapeMarkdown(text)}](${url} "${escapeMarkdown(tooltip)}")`;
    }),
  ];
  if (links.length > 0) blocks.push(links.join(' · '));
  const markdown = new vscode.MarkdownString(blocks.join('\n\n'));
  if (event !== undefined && document !== undefined) {
    markdown.baseUri = document.with({ fragment: `L${event.line + 1}` });
  }
  return markdown;
}

/**
 * A relative link to the document itself. VS Code drops links with custom schemes, but resolves
 * relative ones against `baseUri`.
 */
function fileName({ path }: vscode.Uri): string {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return `./${encodeURIComponent(name).replace(/[()'*!]/g, (one) => `%${one.charCodeAt(0).toString(16)}`)}`;
}
