/** What the Users and Keys views are sent. All text is untrusted, and there are no run-time imports. */
import type { PageAction, PageNote, RichText } from '../viewModel';

export type InventoryKind = 'users' | 'keys';
export type IncidentLevel = 'critical' | 'high' | 'medium';

/** The text of a cell that has no value. A row's label for screen readers leaves it out. */
export const dashText = '–';

export interface CellView {
  readonly content: RichText;
  /** A second line, in tables that have room for one. */
  readonly below?: RichText;
  /** Colours the last line. A warning also gets a sign. */
  readonly tone?: IncidentLevel | 'warning';
  /** Explains the cell. */
  readonly title?: string;
}

export interface InventoryRow {
  readonly kind: 'row';
  /** The search that shows its history. It also identifies the row. */
  readonly search: string;
  /** Its highest open incident. */
  readonly incident?: { readonly level: IncidentLevel; readonly label: string };
  /** One for each column. */
  readonly cells: readonly CellView[];
}

export type InventoryLine = InventoryRow | { readonly kind: 'heading'; readonly text: string };

export interface ColumnView {
  readonly id: string;
  readonly title: string;
  /** The minimum width in CSS pixels, and the column's share of any extra room. */
  readonly width: number;
  readonly grow?: number | undefined;
  /** A narrow table drops the column with the highest number first. One without a number stays. */
  readonly drop?: number | undefined;
  /** Whether the first click sorts downwards, as for times. */
  readonly startsDown?: boolean | undefined;
}

export interface Sorting {
  readonly column: string;
  readonly isDown: boolean;
}

/** What is summed up below the table, such as the session keys. */
export interface GroupView {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly items: readonly RichText[];
  /** Whether the items are short enough to share a line. */
  readonly isCompact?: boolean;
  /** The search that shows its events. */
  readonly search?: string;
}

export interface InventoryViewModel {
  /** Grows whenever a line may have changed. */
  readonly version: number;
  readonly lines: number;
  /** `6 keys`, `2 of 6 keys`; empty until they are known. */
  readonly count: string;
  /** The chosen time; undefined for the end of the log. */
  readonly asOf: string | undefined;
  /** Whether the tab's HSMs are gone, so that its end is their last event. */
  readonly hasEnded?: boolean;
  readonly columns: readonly ColumnView[];
  readonly sorting: Sorting | undefined;
  readonly notes: readonly PageNote[];
  /** Notes that name the listings in use, or ask for one. */
  readonly listings: readonly PageNote[];
  /** The command that prints a listing, if one is missing or partial. */
  readonly command: string | undefined;
  readonly add: PageAction;
  /** Why there are no lines. */
  readonly empty: PageNote | undefined;
  readonly groups: readonly GroupView[];
}
