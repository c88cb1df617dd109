/** Creates an element. Strings become text nodes, never HTML, because log text is untrusted. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Readonly<Record<string, string>> = {},
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}

export function button(text: string, pressed: () => void): HTMLButtonElement {
  const made = element('button', { type: 'button' }, text);
  made.addEventListener('click', pressed);
  return made;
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
export function countText(count: number): string {
  return count.toLocaleString('en-US');
}
