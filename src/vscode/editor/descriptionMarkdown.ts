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
export function escapeMarkdown(text: string): string {
  return printable(text, maxLength)
    .replace(/[!-/:-@[-`{-~]/g, '\\$&')
    .replace(/ {2,}/g, (blanks) => '&nbsp;'.repeat(blanks.length));
}

/**
 * Renders a hover. The result is untrusted, so command links do not run.
 * @param document contains the events that the description links to
 */
export function descriptionMarkdown(
  { title, paragraphs, reference, page }: HoverDescription,
  document?: vscode.Uri,
): vscode.MarkdownString[] {
  const writer = new HoverWriter(document);
  for (const phrase of [title, ...paragraphs]) writer.addParagraph(phrase);
  const hasReference = reference.some(({ length }) => length > 0);
  if (hasReference || page !== undefined) writer.addMarkdown('\n\n---');
  for (const phrase of reference) writer.addParagraph(phrase);
  if (page !== undefined) {
    // The address is trusted: it is from the reference tables.
    const link = `[${escapeMarkdown(page.title)}](${page.url} "${escapeMarkdown(page.tooltip)}")`;
    writer.addMarkdown(`${hasReference ? ' ' : '\n\n'}${link}`);
  }
  return writer.sections;
}

class HoverWriter {
  private section = new vscode.MarkdownString('');
  readonly sections = [this.section];

  constructor(private readonly document: vscode.Uri | undefined) {}

  addMarkdown(markdown: string): void {
    this.section.value += markdown;
  }

  addParagraph(phrase: Phrase): void {
    if (phrase.length > 0 && this.section.value !== '') this.addMarkdown('\n\n');
    for (const part of phrase) {
      const target =
        part.line === undefined
          ? undefined
          : this.document?.with({ fragment: `L${part.line + 1}` });
      if (target === undefined) this.addMarkdown(partMarkdown(part));
      else this.addLink(partMarkdown(part), target);
    }
  }

  /**
   * VS Code drops a link to a document that is no file, unless it is relative to `baseUri`. That
   * also gives the line, so each further link needs a section of its own.
   */
  private addLink(text: string, target: vscode.Uri): void {
    if (target.scheme === 'file') {
      this.addMarkdown(`[${text}](${target.toString()})`);
      return;
    }
    if (this.section.baseUri !== undefined) {
      this.section.value = this.section.value.replace(/ · $/, '');
      this.section = new vscode.MarkdownString('');
      this.sections.push(this.section);
    }
    this.section.baseUri = target;
    this.addMarkdown(`[${text}](${relativeLink(target)})`);
  }
}

function partMarkdown({ text, look }: PhrasePart): string {
  if (look === undefined) return escapeMarkdown(text);
  if (look === 'strong') {
    // The renderer misses the end of bold text after a space, or after one of these, even if escaped.
    const bold = escapeMarkdown(text)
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

function relativeLink({ path }: vscode.Uri): string {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return `./${encodeURIComponent(name).replace(/[()'*!]/g, (one) => `%${one.charCodeAt(0).toString(16)}`)}`;
}
