import { element } from '../rendering';
import type { Scroller } from './scroller';

/** The browser's scroll bar and the wheel, for a table that draws only its visible rows. */
export class ScrollBar {
  private readonly track = element('div');
  readonly root = element(
    'div',
    { class: 'scrollbar', 'aria-hidden': 'true', tabindex: '-1' },
    this.track,
  );
  private scrollTop = 0;

  /** @param onScroll called when the user has scrolled */
  constructor(
    private readonly scroller: Scroller,
    private readonly onScroll: () => void,
  ) {
    this.root.addEventListener('scroll', () => this.follow());
  }

  paint(): void {
    const { track, trackOffset } = this.scroller;
    this.track.style.height = `${track}px`;
    if (Math.abs(this.root.scrollTop - trackOffset) >= 1) this.root.scrollTop = trackOffset;
    // A track that has become shorter moves the bar by itself, which is not the user's scrolling either.
    this.scrollTop = this.root.scrollTop;
  }

  wheel(event: WheelEvent): void {
    if (event.ctrlKey) return; // zooms
    if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) return; // scrolls sideways
    event.preventDefault();
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? this.scroller.lineHeight : 1;
    this.scroller.moveBy(event.deltaY * unit);
    this.onScroll();
  }

  /** Follows the user's scrolling, and ignores the scroll events that `paint` causes. */
  private follow(): void {
    if (Math.abs(this.root.scrollTop - this.scrollTop) < 1) return;
    this.scrollTop = this.root.scrollTop;
    this.scroller.moveToTrack(this.scrollTop);
    this.onScroll();
  }
}
