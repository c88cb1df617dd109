import type { healthStrings } from './healthStrings';
import type { MsRange } from '../../log/time/units';

/** The messages between the health page and the extension. Everything must survive structured cloning. */

/** The selectable time spans. */
export const healthSpans = ['hour', 'day', 'week', 'month'] as const;
export type HealthSpan = (typeof healthSpans)[number];

/** What a tab shows. VS Code stores it for the page, and returns it after a window reload. */
export interface HealthState extends HealthLayout {
  readonly connection: string;
  readonly logGroup: string;
  /** The cluster's display name. */
  readonly name: string;
  /** Its `Name` tag, for the tab's title. Untrusted. */
  readonly nameTag?: string | undefined;
  readonly span: HealthSpan;
}

/** The part of the state that the page changes by itself. */
export interface HealthLayout {
  readonly view?: 'charts' | 'table';
  readonly isSideBySide?: boolean;
  /** The time that the charts are zoomed to; null for all of it, because messages drop undefined. */
  readonly zoom?: MsRange | null;
}

/** A line across a chart: the metric's warning level, its limit or an alarm threshold. */
export interface ThresholdMark {
  readonly kind: 'attention' | 'limit' | 'alarm';
  readonly value: number;
  /** For example `limit 2,048`. */
  readonly label: string;
}

/** A period in which an alarm was active, in Unix seconds. */
export interface AlarmShade {
  readonly fromSeconds: number;
  readonly toSeconds: number;
  /** Never set: see `MsRange`. */
  readonly unit?: 'seconds';
  /** The alarm's name. */
  readonly alarm: string;
}

/** A CloudWatch alarm, formatted for display. */
export interface ChartAlarm {
  readonly name: string;
  /** An HSM id or "whole cluster". */
  readonly hsm: string;
  /** `≥ 1,800` */
  readonly condition: string;
  /** Why its threshold is not drawn. */
  readonly unmarked?: string;
}

/** One HSM's value for each of the chart's times; null for no data. */
export interface ChartSeries {
  readonly name: string;
  readonly values: readonly (number | null)[];
}

/** One metric as a small chart. */
export interface MetricChart {
  readonly metric: string;
  readonly title: string;
  readonly meaning: string;
  readonly format: 'yes or no' | '°C' | 'bytes/s' | 'count';
  /** Shown instead of the chart if there is no data. */
  readonly message?: string;
  /** Unix seconds, ascending. */
  readonly timesSeconds: readonly number[];
  readonly series: readonly ChartSeries[];
  readonly marks: readonly ThresholdMark[];
  readonly alarms: readonly ChartAlarm[];
  /** Messages about the alarms that have no mark. */
  readonly unmarked: readonly string[];
  readonly shades: readonly AlarmShade[];
}

/** The timeline's events as columns, sorted by time. */
export interface HealthTimeline {
  /** Labels, from top to bottom. */
  readonly lanes: readonly string[];
  /** Unix ms. */
  readonly times: Float64Array;
  /** Index into `lanes`. */
  readonly lane: Uint8Array;
  /** 1 if the event failed or was rejected. */
  readonly failed: Uint8Array;
  /** Index into `kinds`. */
  readonly kind: Uint32Array;
  /** Index into `sources`. */
  readonly source: Uint16Array;
  /** 1 if the row duplicates one on the event's category lane. */
  readonly isDuplicate: Uint8Array;
  /** Opcodes and API call names. Untrusted. */
  readonly kinds: readonly string[];
  /** HSM names and "CloudTrail". Untrusted. */
  readonly sources: readonly string[];
}

/** The cluster's current health, whatever time the charts show. */
export interface HealthSummary {
  /** `tick` only if everything was read and is fine, and `low` if something is unknown. */
  readonly level: 'high' | 'medium' | 'low' | 'tick';
  readonly sentence: string;
  /** What could not be read or determined; may be empty. */
  readonly caveat: string;
}

/** Everything on the page except the events. */
export interface HealthPage extends MsRange {
  readonly title: string;
  readonly summary: HealthSummary;
  readonly span: HealthSpan;
  readonly hsms: readonly string[];
  readonly charts: readonly MetricChart[];
  /** Says what a point stands for, if that is more than a minute. Otherwise it is empty. */
  readonly resolution: string;
  /** Messages about what could not be loaded and what to do. */
  readonly notes: readonly string[];
  /** Below the charts: the metrics that have none, and the state of each alarm. */
  readonly footnotes: readonly string[];
}

/** The page's localised strings. */
export type HealthStrings = Readonly<ReturnType<typeof healthStrings>>;

export type ToPage =
  | {
      readonly type: 'strings';
      readonly strings: HealthStrings;
      readonly zone?: string | undefined;
      readonly layout?: HealthLayout;
    }
  | { readonly type: 'state'; readonly state: HealthState }
  | { readonly type: 'loading'; readonly span: HealthSpan }
  | { readonly type: 'page'; readonly page: HealthPage }
  /** Loading ended with an error. */
  | { readonly type: 'failed'; readonly sentence: string }
  | {
      readonly type: 'timeline';
      readonly timeline: HealthTimeline;
      readonly notes: readonly string[];
      /** Offers to check why. */
      readonly hasNoLogs?: boolean;
    };

export type FromPage =
  | { readonly type: 'ready' }
  | { readonly type: 'ping' }
  | { readonly type: 'layout'; readonly layout: HealthLayout }
  | { readonly type: 'span'; readonly span: HealthSpan }
  /** An IANA time zone, or undefined for UTC. */
  | { readonly type: 'zone'; readonly zone: string | undefined }
  /** A row of the timeline. */
  | { readonly type: 'open'; readonly row: number }
  /** Unix ms. */
  | { readonly type: 'openRange'; readonly from: number; readonly to: number }
  | { readonly type: 'checkLogs' }
  | { readonly type: 'csv' }
  /** The picture as a data URL. */
  | { readonly type: 'png'; readonly url: string };
