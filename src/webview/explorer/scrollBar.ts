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
  private place = 0;

  /** @param moved called when the user has scrolled */
  constructor(
    private readonly scroller: Scroller,
    private readonly moved: () => void,
  ) {
    this.root.addEventListener('scroll', () => this.follow());
  }

  paint(): void {
    const { track, trackPlace } = this.scroller;
    this.track.style.height = `${track}px`;
    if (Math.abs(this.root.scrollTop - trackPlace) < 1) return;
    this.root.scrollTop = trackPlace;
    this.place = this.root.scrollTop;
  }

  wheel(event: WheelEvent): void {
    if (event.ctrlKey) return; // zooms
    event.preventDefault();
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? this.scroller.lineHeight : 1;
    this.scroller.moveBy(event.deltaY * unit);
    this.moved();
  }

  /** Follows the user's scrolling, and ignores the scroll events that `paint` causes. */
  private follow(): void {
    if (Math.abs(this.root.scrollTop - this.place) < 1) return;
    this.place = this.root.scrollTop;
    this.scroller.moveToTrack(this.place);
    this.moved();
  }
}
