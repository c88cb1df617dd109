import type { IncidentView } from '../../../answers/explorerModel/findings/findingsViewModel';
import { takeKeys } from '../../keyboard';
import { button, element, fillPlaceholders } from '../../rendering';
import type { RenderContext } from './renderContext';

/** The checkboxes of the open incidents, and the bar that reviews the ticked ones together. */
export class ReviewCheckboxes {
  private ticked: ReadonlySet<string> = new Set();
  /** The incidents that can be ticked, in the order of the page. */
  private listed: readonly IncidentView[] = [];
  /** The incidents that were ticked when their verdict was withdrawn, until the next one comes. */
  private held: readonly IncidentView[] = [];
  /** The incidents that each box stands for. */
  private readonly idsByBox = new WeakMap<HTMLInputElement, readonly string[]>();
  /** Where a Shift-click's range begins. */
  private anchor = '';
  readonly bar = element('div', { class: 'tickBar', 'data-key': 'ticks' });
  private context: RenderContext | undefined;

  /** @param container has the boxes, some of which outlast a redraw */
  constructor(private readonly container: HTMLElement) {}

  /**
   * Begins a redraw. So that nothing is reviewed unseen, an incident loses its tick if it is no longer listed, or has
   * grown while there was no verdict.
   * @param hasVerdict false for a moment after an event that came out of order
   */
  reset(context: RenderContext, incidents: readonly IncidentView[], hasVerdict: boolean): void {
    const held = [...this.held, ...this.listed.filter(({ id }) => this.ticked.has(id))];
    this.held = hasVerdict ? [] : held;
    this.context = context;
    this.listed = incidents;
    const sizes = new Set(held.map(formatSize));
    const unchanged = this.listed.filter((one) => sizes.has(formatSize(one))).map(({ id }) => id);
    this.set(unchanged, true);
  }

  /** A box for one incident, or for all of a group. */
  createBox(label: string, ids: readonly string[]): HTMLElement {
    const box = element('input', { type: 'checkbox', 'aria-label': label });
    this.idsByBox.set(box, ids);
    this.show(box);
    box.addEventListener('click', ({ shiftKey }) => {
      const { listedIds } = this;
      const ends = [...ids, shiftKey ? this.anchor : ''].map((id) => listedIds.indexOf(id));
      const known = ends.filter((at) => at >= 0);
      this.anchor = ids[0] ?? '';
      this.set(listedIds.slice(Math.min(...known), Math.max(...known) + 1), box.checked);
    });
    takeKeys(box, (key) => {
      const { boxes } = this;
      const step = { ArrowUp: -1, ArrowDown: 1 }[key];
      if (step !== undefined) boxes[boxes.indexOf(box) + step]?.focus();
      else if (key === 'Enter') this.send();
      else return false;
      return true;
    });
    return box;
  }

  /** In the order of the page. */
  private get boxes(): readonly HTMLInputElement[] {
    return [...this.container.querySelectorAll('input')];
  }

  private get listedIds(): readonly string[] {
    return this.listed.map(({ id }) => id);
  }

  private set(ids: readonly string[], isTicked: boolean): void {
    const isKept = (id: string): boolean => (ids.includes(id) ? isTicked : this.ticked.has(id));
    this.ticked = new Set(this.listedIds.filter(isKept));
    for (const box of this.boxes) this.show(box);
    const label = fillPlaceholders(this.context?.strings.reviewTicked ?? '', this.ticked.size);
    const review = button(label, () => this.send(), { class: 'action primary' });
    this.bar.replaceChildren(this.ticked.size > 0 ? review : '');
  }

  private show(box: HTMLInputElement): void {
    const ids = this.idsByBox.get(box) ?? [];
    box.checked = ids.every((id) => this.ticked.has(id));
    box.indeterminate = !box.checked && ids.some((id) => this.ticked.has(id));
  }

  private send(): void {
    if (this.ticked.size > 0) this.context?.send({ type: 'review', incidents: [...this.ticked] });
  }
}

/** Changes when an incident grows. The label of its link has the number of its events. */
export function formatSize({ id, level, steps, events }: IncidentView): string {
  return JSON.stringify([id, level, steps.length, events?.label]);
}
