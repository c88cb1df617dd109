import type { TimeFormatter } from '../../answers/explorerModel/timeFormatter';
import type { TimeTick } from '../../answers/explorerModel/timeTicks';
import type { HealthStrings } from './messages';
import type { Theme } from './theme';
import type { MsRange } from '../../log/time/units';

/** What the timeline and the charts share. */
export interface PlotContext {
  readonly strings: HealthStrings;
  readonly theme: () => Theme;
  readonly formatter: () => TimeFormatter;
  readonly ticks: (range: MsRange) => readonly TimeTick[];
}
