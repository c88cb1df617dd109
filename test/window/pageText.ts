import type { Locator } from 'playwright-core';

/** A highlighted token in the editor. */
export interface Token {
  readonly text: string;
  /** The computed colour: `rgb(156, 220, 254)`. */
  readonly color: string;
  readonly bold: boolean;
  readonly italic: boolean;
  readonly underlined: boolean;
}

/** A row of a tree in the side bar. */
export interface TreeRow {
  /** 1 for a root. */
  readonly level: number;
  readonly label: string;
  /** The dimmed text after the label, or ''. */
  readonly description: string;
  /** Undefined for a row that cannot be expanded. */
  readonly expanded: boolean | undefined;
}

/** A rectangle of the page, in CSS pixels. */
interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/*
 * Minimal DOM types, since the project compiles without them. The callbacks below run in the
 * browser and cannot capture variables.
 */
export interface PageElement {
  readonly textContent: string | null;
  readonly childNodes: ArrayLike<PageElement>;
  readonly ownerDocument: { createRange(): PageRange };
  getAttribute(name: string): string | null;
  querySelector(selector: string): PageElement | null;
  getBoundingClientRect(): Box;
}
interface PageRange {
  setStart(node: PageElement, offset: number): void;
  setEnd(node: PageElement, offset: number): void;
  getBoundingClientRect(): Box;
}
declare function getComputedStyle(element: PageElement): {
  readonly color: string;
  readonly fontWeight: string;
  readonly fontStyle: string;
  readonly textDecorationLine: string;
};

/** Replaces the editor's non-breaking spaces. */
export function plainText(text: string | null): string {
  return (text ?? '').replaceAll('\u00a0', ' ').replace(/[\u200b\u200c\u200e]/g, '');
}

/** A snapshot of the rendered lines, top to bottom, without trailing spaces. */
export async function textsFromTop(lines: Locator): Promise<readonly string[]> {
  const texts = await lines.evaluateAll((elements: PageElement[]) =>
    elements
      .map((element) => ({ y: element.getBoundingClientRect().y, text: element.textContent }))
      .sort((one, other) => one.y - other.y)
      .map(({ text }) => text),
  );
  return texts.map((text) => plainText(text).trimEnd());
}

/** A snapshot of a tree's rows, top to bottom. */
export async function treeRowsOf(rows: Locator): Promise<readonly TreeRow[]> {
  const read = await rows.evaluateAll((elements: PageElement[]) =>
    elements
      .map((element) => ({
        y: element.getBoundingClientRect().y,
        level: Number(element.getAttribute('aria-level')),
        label: element.querySelector('.label-name')?.textContent ?? '',
        description: element.querySelector('.label-description')?.textContent ?? '',
        expanded: element.getAttribute('aria-expanded'),
      }))
      .sort((one, other) => one.y - other.y),
  );
  return read.map(({ level, label, description, expanded }) => ({
    level,
    label: plainText(label),
    description: plainText(description),
    expanded: expanded === null ? undefined : expanded === 'true',
  }));
}

/** The tokens of a rendered `.view-line`, in order. */
export async function tokensOf(line: Locator): Promise<readonly Token[]> {
  const tokens = await line.locator('xpath=./span/span').evaluateAll((spans: PageElement[]) =>
    spans.map((span) => {
      const style = getComputedStyle(span);
      return {
        text: span.textContent,
        color: style.color,
        bold: Number(style.fontWeight) >= 600,
        italic: style.fontStyle === 'italic',
        underlined: style.textDecorationLine.includes('underline'),
      };
    }),
  );
  return tokens.map((token) => ({ ...token, text: plainText(token.text) }));
}

/** The bounding box of the text's first occurrence in an element, if any. */
export async function boxOfText(
  element: Locator,
  text: string,
  timeout?: number,
): Promise<Box | undefined> {
  const measure = (root: PageElement, wanted: string): Box | undefined => {
    const texts: { node: PageElement; start: number; length: number }[] = [];
    let whole = '';
    const collect = (node: PageElement): void => {
      const children = Array.from(node.childNodes);
      const nodeText = node.textContent ?? '';
      if (children.length === 0 && nodeText) {
        texts.push({ node, start: whole.length, length: nodeText.length });
        whole += nodeText.replaceAll('\u00a0', ' ');
      }
      children.forEach(collect);
    };
    collect(root);
    const from = whole.indexOf(wanted);
    if (from < 0) return undefined;
    const findTextNode = (offset: number): (typeof texts)[number] | undefined =>
      texts.find((part) => offset >= part.start && offset < part.start + part.length);
    const first = findTextNode(from);
    const last = findTextNode(from + wanted.length - 1);
    if (!first || !last) return undefined;
    const range = root.ownerDocument.createRange();
    range.setStart(first.node, from - first.start);
    range.setEnd(last.node, from + wanted.length - last.start);
    const { x, y, width, height } = range.getBoundingClientRect();
    return { x, y, width, height };
  };
  return element.evaluate(measure, text, timeout === undefined ? {} : { timeout });
}
