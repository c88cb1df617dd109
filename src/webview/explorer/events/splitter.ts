import { takeKeys } from '../../keyboard';
import { element } from '../../rendering';
import type { DetailsSize } from '../messages';

/** From this width on, the details stand beside the table. Must match the style sheet. */
const besideQuery = '(width >= 1400px)';
/** In CSS pixels. */
const keyStep = 22;
const minSize = { height: 66, width: 260 };
/** The height is that of the headings and three rows. Must match the style sheet. */
const minTableSize = { height: 112, width: 480 };

/** The edge between the table and the details. It is moved by dragging, or with the arrow keys. */
export class Splitter {
  readonly root = element('div', { class: 'splitter', role: 'separator', tabindex: '0' });
  private readonly beside = matchMedia(besideQuery);

  /** @param area holds the table and the pane, and gets the size as a style */
  constructor(
    label: string,
    private readonly area: HTMLElement,
    private readonly pane: HTMLElement,
    private size: DetailsSize,
    private readonly saveSize: (size: DetailsSize) => void,
  ) {
    const { root } = this;
    root.setAttribute('aria-label', label);
    root.setAttribute('aria-valuenow', '50');
    root.addEventListener('pointerdown', ({ button, pointerId }) => {
      if (button === 0) root.setPointerCapture(pointerId);
    });
    root.addEventListener('pointermove', ({ pointerId, clientX, clientY }) => {
      if (!root.hasPointerCapture(pointerId)) return;
      const { right, bottom } = area.getBoundingClientRect();
      this.resize(this.beside.matches ? right - clientX : bottom - clientY);
    });
    root.addEventListener('dblclick', () => this.resize(undefined));
    takeKeys(root, (key) => this.handleKey(key));
    new ResizeObserver(() => this.updateAria()).observe(pane);
    this.apply();
  }

  private get side(): keyof DetailsSize {
    return this.beside.matches ? 'width' : 'height';
  }

  /** @param pixels undefined for the default */
  private resize(pixels: number | undefined): void {
    const { side } = this;
    const maxSize = this.area.getBoundingClientRect()[side] - minTableSize[side];
    const size =
      pixels === undefined
        ? pixels
        : Math.round(Math.max(minSize[side], Math.min(maxSize, pixels)));
    this.size = { ...this.size, [side]: size };
    this.apply();
    this.saveSize(this.size);
  }

  private apply(): void {
    for (const side of ['height', 'width'] as const) {
      const pixels = this.size[side];
      // The window may have shrunk since.
      const size = `min(${pixels}px, 100cq${side[0]} - ${minTableSize[side]}px)`;
      this.area.style.setProperty(`--details-${side}`, pixels === undefined ? '' : size);
    }
  }

  private updateAria(): void {
    const { root, side } = this;
    const share = this.pane.getBoundingClientRect()[side] / this.area.getBoundingClientRect()[side];
    root.setAttribute('aria-orientation', side === 'width' ? 'vertical' : 'horizontal');
    // Hidden details keep their value, because Orca announces every change.
    if (share > 0) root.setAttribute('aria-valuenow', String(Math.round(100 * share)));
  }

  private handleKey(key: string): boolean {
    const now = this.pane.getBoundingClientRect()[this.side];
    const larger = now + keyStep;
    const smaller = now - keyStep;
    const pixels = {
      ArrowUp: larger,
      ArrowLeft: larger,
      ArrowDown: smaller,
      ArrowRight: smaller,
      Home: 0,
      End: Infinity,
    }[key];
    if (pixels === undefined) return false;
    this.resize(pixels);
    return true;
  }
}
