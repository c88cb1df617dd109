import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';

export interface ShownHover {
  /** The Markdown parts, joined by blank lines. */
  readonly markdown: string;
  /** The visible text, without escapes or markup. */
  readonly words: string;
  readonly parts: readonly vscode.MarkdownString[];
  readonly range: vscode.Range;
}

/** The one hover at a place, or undefined. */
export async function hoverAt(
  document: vscode.TextDocument,
  position: vscode.Position,
): Promise<ShownHover | undefined> {
  const hovers = await vscode.commands.executeCommand<vscode.Hover[]>(
    'vscode.executeHoverProvider',
    document.uri,
    position,
  );
  const [hover, ...others] = hovers;
  if (hover === undefined) return undefined;
  assert.equal(others.length, 0, 'a second hover stands at the same place');
  assert.ok(hover.range, 'the hover has no range');
  const parts = hover.contents.map((content) => {
    assert.ok(content instanceof vscode.MarkdownString);
    return content;
  });
  const markdown = parts.map(({ value }) => value).join('\n\n');
  return { markdown, words: words(markdown), parts, range: hover.range };
}

/** The hover in the middle of a text's first occurrence. */
export async function hoverOn(document: vscode.TextDocument, text: string): Promise<ShownHover> {
  const from = document.getText().indexOf(text);
  assert.ok(from >= 0, `"${text}" is not in the document`);
  const hover = await hoverAt(document, document.positionAt(from + Math.floor(text.length / 2)));
  assert.ok(hover, `nothing is said about "${text}"`);
  return hover;
}

function words(markdown: string): string {
  return markdown
    .replace(/(?<!\\)\*\*/g, '')
    .replace(/&nbsp;/g, ' ')
    .replace(/\\([!-/:-@[-`{-~])/g, '$1');
}

/** Links to the pages that the reference tables name, on a line of their own. */
const referenceLink =
  /^(?:(?:^| · )\[(?:Documentation|Source(?: \d)?)\]\(https:\/\/[\w./#?=&-]+(?: "(?:\\.|[^"\\])*")?\))+$/;

/**
 * The punctuation that a renderer could interpret, after removing escapes and the hover's own
 * markup (bold title, list items, the Documentation and Source links, one event link).
 */
export function liveMarkup(markdown: string): string {
  return markdown
    .split('\n')
    .map((line) =>
      line
        .replace(referenceLink, '')
        .replace(/^[\w ]+: \[((?:\\.|[^\]\\])*)\]\(\.\/[\w.%-]+(?:#[\w,-]+)?\)$/, '$1')
        .replace(/\\[!-/:-@[-`{-~]/g, '')
        .replace(/&nbsp;/g, '')
        .replace(/^\*\*([^*]*)\*\*$/, '$1')
        .replace(/^- ([^:]*): /, '$1'),
    )
    .join('\n')
    .replace(/[^!-/:-@[-`{-~]/g, '');
}
