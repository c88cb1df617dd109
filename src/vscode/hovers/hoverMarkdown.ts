import * as vscode from 'vscode';
import type { HoverDescription } from '../../log/reference/hoverDescription';
import type { Phrase, PhrasePart } from '../../log/text/phrase';
import { printable } from '../../log/text/printable';

/** Hovers truncate longer texts. */
const maxLength = 1000;

/**
 * Escapes all punctuation, so that the text cannot produce a link, command, image, HTML, icon or
 * line break.
 */
export function escapeHoverText(text: string): string {
  return printable(text, maxLength)
    .replace(/[!-/:-@[-`{-~]/g, '\\$&')
    .replace(/ {2,}/g, (blanks) => '&nbsp;'.repeat(blanks.length));
}

/** Only moves the cursor. No other command can run from a hover. */
const goToCommand = 'editor.action.goToLocations';

/** @param document contains the events that the description links to */
export function renderHover(
  { title, paragraphs, list, reference, page }: HoverDescription,
  document?: vscode.Uri,
): vscode.MarkdownString {
  const render = (phrases: readonly Phrase[]): string =>
    phrases
      .filter(({ length }) => length > 0)
      .map((phrase) => phrase.map((part) => renderLinkedPart(part, document)).join(''))
      .join('\n\n');
  // The address is trusted: it is from the reference tables.
  const link =
    page && `[${escapeHoverText(page.title)}](${page.url} "${escapeHoverText(page.tooltip)}")`;
  const { items = [], footer = [] } = list ?? {};
  const bullets = items.map((item) => `- ${render([item])}`).join('\n');
  const body = [render([title, ...paragraphs]), bullets, render([footer])].filter(Boolean);
  const sections = [body.join('\n\n'), `${render(reference)} ${link ?? ''}`.trim()];
  const markdown = new vscode.MarkdownString(sections.filter(Boolean).join('\n\n---\n\n'));
  const hasLinks = [...paragraphs, ...items].flat().some(({ line }) => line !== undefined);
  if (document?.scheme !== 'file' && hasLinks)
    markdown.isTrusted = { enabledCommands: [goToCommand] };
  return markdown;
}

function renderLinkedPart(part: PhrasePart, document: vscode.Uri | undefined): string {
  if (part.line === undefined || document === undefined) return renderPart(part);
  return `[${renderPart(part)}](${lineAddress(document, part.line + 1)})`;
}

/** The link to a line. VS Code drops links to documents other than files, so those use a command link. */
function lineAddress(uri: vscode.Uri, lineNumber: number): string {
  if (uri.scheme === 'file') return uri.with({ fragment: `L${lineNumber}` }).toString();
  const range = {
    startLineNumber: lineNumber,
    startColumn: 1,
    endLineNumber: lineNumber,
    endColumn: 1,
  };
  const query = JSON.stringify([uri, { lineNumber, column: 1 }, [{ uri, range }], 'goto']);
  return vscode.Uri.from({ scheme: 'command', path: goToCommand, query }).toString();
}

function renderPart({ text, look }: PhrasePart): string {
  if (look === undefined) return escapeHoverText(text);
  if (look === 'strong') {
    // The renderer misses the end of bold text after a space, or after one of these, even if escaped.
    const bold = escapeHoverText(text)
      .replace(/\\([`<[])/g, (_, mark: string) => `&#${mark.charCodeAt(0)};`)
      .replace(/^ | $/g, '&nbsp;');
    return `**${bold}**`;
  }
  // Code has no escapes: it ends only at a run of backticks as long as the one that began it.
  const code = printable(text, maxLength);
  const longestRun = Math.max(0, ...(code.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(longestRun + 1);
  return longestRun === 0 ? `${fence}${code}${fence}` : `${fence} ${code} ${fence}`;
}
