import type { Clock } from '../../answers/explorerModel/clock';
import type { TimeTick } from '../../answers/explorerModel/timeTicks';
import type { Words } from './messages';
import type { Theme } from './theme';
import type { TimeRange } from './timelineScale';

/** What the timeline and the charts share. */
export interface PlotContext {
  readonly words: Words;
  readonly theme: () => Theme;
  readonly clock: () => Clock;
  readonly ticks: (range: TimeRange) => readonly TimeTick[];
}
