import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';

export interface ShownHover {
  /** The Markdown parts, joined by blank lines. */
  readonly markdown: string;
  /** The visible text, without escapes or markup. */
  readonly visibleText: string;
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
  return { markdown, visibleText: stripMarkup(markdown), parts, range: hover.range };
}

/** The hover in the middle of a text's first occurrence. */
export async function hoverOn(document: vscode.TextDocument, text: string): Promise<ShownHover> {
  const from = document.getText().indexOf(text);
  assert.ok(from >= 0, `"${text}" is not in the document`);
  const hover = await hoverAt(document, document.positionAt(from + Math.floor(text.length / 2)));
  assert.ok(hover, `nothing is said about "${text}"`);
  return hover;
}

/** An escape, or else a code span, in which nothing is interpreted. */
const escapeOrCode = /\\([!-/:-@[-`{-~])|(`+)(?!`)(.*?[^`])\2(?!`)/g;

/** A link that a hover makes: to a page of the reference tables, or to a line of its document. */
const ownLink =
  /(?<!\\)\[((?:\\.|[^[\]\\\n])*)\]\((?:https:\/\/[\w./#?=&-]+ "(?:\\.|[^"\\])*"\)$|(?:command:editor\.action\.goToLocations\?[\w.%~-]+|file:[\w./%~-]+#L\d+)\))/gm;

function stripMarkup(markdown: string): string {
  return markdown
    .replace(ownLink, '$1')
    .replace(/(?<!\\)\*\*/g, '')
    .replace(/&nbsp;/g, ' ')
    .replace(escapeOrCode, '$1$3')
    .replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)));
}

/**
 * The punctuation that a renderer could interpret, after removing escapes and the hover's own
 * markup: code, bold text, bullets, the rule and its links.
 */
export function liveMarkup(markdown: string): string {
  return markdown
    .replace(escapeOrCode, 'x')
    .replace(ownLink, '$1')
    .replace(/&nbsp;|&#(?:60|91|96);|^---$|^- /gm, 'x')
    .replace(/\*\*([^*\n]+)\*\*/g, '$1')
    .replace(/[^!-/:-@[-`{-~]/g, '');
}
