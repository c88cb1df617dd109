import type { Overview } from '../../answers/explorerModel/viewModel';
import { element } from '../rendering';
import type { ExplorerStrings } from './messages';
import { SpokenStatus, type ViewStatus } from './spokenStatus';

/** A status waits this long, so that it does not interrupt typing. */
const delayMs = 500;
const toastMs = 4000;

/** Speaks to screen readers, and shows short messages as a toast. */
export class Announcer {
  /** Two regions, so that a count never replaces a message before that is read. */
  private readonly liveRegion = element('div', { class: 'said', 'aria-live': 'polite' });
  private readonly statusRegion = element('div', { class: 'said', 'aria-live': 'polite' });
  private readonly toast = element('div', { class: 'toast', 'aria-hidden': 'true', hidden: '' });
  readonly roots = [this.liveRegion, this.statusRegion, this.toast];
  private toastTimer: ReturnType<typeof setTimeout> | undefined;
  private statusTimer: ReturnType<typeof setTimeout> | undefined;
  private readonly spoken = new SpokenStatus();
  private overview: Overview | undefined;
  /** Undefined until the view has answered the latest search. */
  private status: ViewStatus | undefined;
  /** Whether the latest search may still read events, which would change its count. */
  private mayRead = false;

  constructor(private readonly strings: ExplorerStrings) {}

  showOverview(overview: Overview): void {
    const before = this.overview;
    const { search, coverage, live } = overview;
    this.overview = overview;
    const isNewSearch = search !== before?.search;
    const hasRead = before?.coverage.isReading === true && !coverage.isReading;
    if (isNewSearch || (hasRead && this.mayRead)) this.expectAnswer();
    this.mayRead = isNewSearch || (this.mayRead && !hasRead);
    if (live === 'off' && (before?.live === 'on' || before?.live === 'paused'))
      this.say(this.strings.liveEnded);
    // While events load, the count waits until it stops changing.
    if (coverage.isReading) this.cancelStatus();
    if (this.status !== undefined) this.report(this.status);
  }

  /** Has the next status announced with its count, even in Live. */
  expectAnswer(): void {
    this.cancelStatus();
    this.status = undefined;
    this.spoken.expectAnswer();
  }

  /** Takes the status of the visible view. */
  report(status: ViewStatus): void {
    this.status = status;
    this.statusTimer ??= setTimeout(() => this.announceStatus(), delayMs);
  }

  private cancelStatus(): void {
    clearTimeout(this.statusTimer);
    this.statusTimer = undefined;
  }

  private announceStatus(): void {
    this.cancelStatus();
    const { answers = [], notes = [] } = this.status ?? {};
    const { live, isGrowing, coverage } = this.overview ?? {};
    const isLive = isGrowing === true || live === 'on' || live === 'paused';
    // The warnings and remarks above a view, such as an error of Live, are about every view.
    const shared = coverage?.notes.filter(({ isWarning, isBrief }) => isWarning || !isBrief) ?? [];
    const text = this.spoken.take({ answers, notes: [...new Set([...notes, ...shared])] }, isLive);
    if (text !== '') this.statusRegion.textContent = text;
  }

  say(text: string): void {
    this.liveRegion.textContent = text;
  }

  sayAndShow(text: string): void {
    this.say(text);
    this.toast.textContent = text;
    this.toast.hidden = false;
    clearTimeout(this.toastTimer);
    this.toastTimer = setTimeout(() => (this.toast.hidden = true), toastMs);
  }
}
