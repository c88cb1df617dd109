/** The messages between the Users and Keys views and the extension. */
import type { LinesRequest, LinesResponse } from '../messages';
import type {
  InventoryLine,
  InventoryViewModel,
  Sorting,
} from '../../../answers/explorerModel/inventory/inventoryViewModel';
import type { inventoryStrings } from './inventoryStrings';

export type InventoryStrings = Readonly<ReturnType<typeof inventoryStrings>>;

export interface InventoryUpdate {
  readonly type: 'inventory';
  readonly strings: InventoryStrings;
  readonly inventory: InventoryViewModel;
  /** Whether it has the same search and sorting as before, so that the table stays where it is. */
  readonly isSame: boolean;
  /** The line of the selected row, if it is still listed. */
  readonly selected: number | undefined;
  /** The first lines. */
  readonly top: readonly InventoryLine[];
}

export type ToInventory = InventoryUpdate | LinesResponse<InventoryLine>;

export type FromInventory =
  | LinesRequest
  | { readonly type: 'sort'; readonly sorting: Sorting | undefined }
  | { readonly type: 'select'; readonly row: string }
  | { readonly type: 'now' | 'chooseTime' | 'copyCommand' };

/** The state that survives a reload. The time is part of the search. */
export interface InventoryState {
  readonly sorting?: Sorting | undefined;
  /** The `search` of the selected row. */
  readonly selected?: string;
  /** The groups that the user has expanded or collapsed. */
  readonly expanded?: Readonly<Record<string, boolean>>;
}
