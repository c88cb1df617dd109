/** Creates an element. Strings become text nodes, never HTML, because log text is untrusted. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Readonly<Record<string, string>> = {},
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children);
  return node;
}

export function button(
  content: Node | string,
  onClick: (event: MouseEvent) => void,
  attributes: Readonly<Record<string, string>> = {},
): HTMLButtonElement {
  const node = element('button', { type: 'button', ...attributes }, content);
  node.addEventListener('click', onClick);
  return node;
}

/** Returns a function that schedules one `paint` for the next frame, however often it is called. */
export function oncePerFrame(paint: () => void): () => void {
  let frame: number | undefined;
  return () => {
    frame ??= requestAnimationFrame(() => {
      frame = undefined;
      paint();
    });
  };
}

/** Applies style sheets. The page's policy allows no style elements. */
export function adoptStyle(...texts: readonly string[]): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(texts.join('\n'));
  document.adoptedStyleSheets = [sheet];
}

/** Puts a tooltip beside `x`, on the side with more room. All in CSS pixels. */
export function placeTip(tip: HTMLElement, x: number, width: number, gap = 12): void {
  const isRight = x > width / 2;
  tip.style.left = isRight ? '' : `${x + gap}px`;
  tip.style.right = isRight ? `${width - x + gap}px` : '';
}

/** Makes a chart a slider: screen readers announce its value and pass keys through to it. */
export function makeSlider(chart: HTMLElement, label: string, help: string): void {
  chart.tabIndex = 0;
  chart.setAttribute('role', 'slider');
  chart.setAttribute('aria-label', label);
  chart.setAttribute('aria-description', help);
  chart.setAttribute('aria-valuemin', '0');
}

/** Tells screen readers which of its `count` points a slider is at. */
export function setSlider(chart: HTMLElement, at: number, count: number, text: string): void {
  chart.setAttribute('aria-valuemax', String(Math.max(0, count - 1)));
  chart.setAttribute('aria-valuenow', String(at));
  chart.setAttribute('aria-valuetext', text);
}

/** Fills the `{0}`, `{1}` placeholders of a localised string. */
export function fillPlaceholders(
  sentence: string,
  ...values: readonly (string | number)[]
): string {
  return values.reduce<string>(
    // A callback, because `replace` would expand `$` patterns in a string.
    (text, value, index) => text.replace(`{${index}}`, () => String(value)),
    sentence,
  );
}

/** Formats a count: `1,234`. */
export function formatPageCount(count: number): string {
  return count.toLocaleString('en-US');
}

/** Whether any of these parts has changed. Rendering one again loses focus and any click in progress. */
export function hasChangedParts<Whole>(
  before: Whole | undefined,
  after: Whole,
  ...parts: readonly (keyof Whole)[]
): boolean {
  return parts.some((part) => JSON.stringify(after[part]) !== JSON.stringify(before?.[part]));
}
