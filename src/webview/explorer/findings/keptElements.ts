/** A screen reader begins again when its element is replaced or moved, so a redraw leaves unchanged ones in place. */

interface Kept {
  readonly json: string;
  readonly element: HTMLElement;
}

/** The elements of the last drawing, by key. */
export class KeptElements {
  private earlier = new Map<string, Kept>();
  private current = new Map<string, Kept>();

  /** Begins a redraw. An element that it does not ask for is forgotten. */
  begin(): void {
    this.earlier = this.current;
    this.current = new Map();
  }

  /** Makes the next redraw render everything. */
  clear(): void {
    this.current.clear();
  }

  /** @param content all that `render` depends on. The element is rendered again only if this has changed. */
  keep(key: string, content: unknown, render: () => HTMLElement): HTMLElement {
    const json = JSON.stringify(content);
    const earlier = this.earlier.get(key);
    const element = earlier?.json === json ? earlier.element : render();
    this.current.set(key, { json, element });
    return element;
  }
}

/** Like `replaceChildren`, but does not take out a child that stays. */
export function updateChildren(parent: HTMLElement, children: readonly Node[]): void {
  const staying = new Set(children);
  for (const child of Array.from(parent.childNodes)) if (!staying.has(child)) child.remove();
  let next = parent.firstChild;
  for (const child of children) {
    if (child === next) next = next.nextSibling;
    else parent.insertBefore(child, next);
  }
}
