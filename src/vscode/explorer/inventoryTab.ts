import * as vscode from 'vscode';
import { InventoryModel } from '../../answers/explorerModel/inventory/inventoryModel';
import type {
  InventoryKind,
  Sorting,
} from '../../answers/explorerModel/inventory/inventoryViewModel';
import type { Steps } from '../../log/collections/slices';
import type {
  FromInventory,
  InventoryState,
  ToInventory,
} from '../../webview/explorer/inventory/inventoryMessages';
import { inventoryStrings } from '../../webview/explorer/inventory/inventoryStrings';
import { runListingAction } from './listingActions';
import { firstScreenLines } from './modelScheduler';
import type { TabView, ViewContext } from './tabView';
import { executeCommand } from '../platform/commandIds';

/** The extension's half of the Users view and the Keys view. */
export class InventoryTab implements TabView<FromInventory, InventoryState> {
  private readonly inventory: InventoryModel;
  private sorting: Sorting | undefined;
  private selected: string | undefined;
  /** What the page shows. */
  private displayed: { version: number; order: string; command: string | undefined } | undefined;
  /** Whether an update is queued. It will use the latest search and record, so one is enough. */
  private isUpdateQueued = false;
  /** Whether the page has been sent the count since it loaded. */
  private hasBadge = false;

  constructor(
    private readonly kind: InventoryKind,
    private readonly context: ViewContext<ToInventory>,
  ) {
    this.inventory = new InventoryModel(kind, context.model);
  }

  load(state: InventoryState | undefined): void {
    this.sorting = state?.sorting;
    this.selected = state?.selected;
    this.displayed = undefined;
    this.hasBadge = false;
  }

  update(): void {
    const { model, isVisible, ask, logError } = this.context;
    // Apply the search to the previous table while the new one is built.
    if (isVisible()) this.show();
    // The count on a hidden view's tab waits for the findings.
    const isDue =
      isVisible() || model.facts.verdict !== undefined || model.logSet?.refusal !== undefined;
    if (!isDue || this.isUpdateQueued || model.logSet === undefined) return;
    const { isCounted, isBuilt } = this.inventory;
    if (this.hasBadge && isCounted && (isBuilt || !isVisible())) return;
    this.isUpdateQueued = true;
    ask(() => this.catchUp()).then(undefined, logError);
  }

  private *catchUp(): Steps<void> {
    const { inventory, kind } = this;
    const { isVisible, setBadge, host, document } = this.context;
    this.isUpdateQueued = false;
    const count = yield* inventory.count();
    const label =
      kind === 'keys'
        ? vscode.l10n.t('{0} persistent keys', count ?? '')
        : vscode.l10n.t('{0} users', count ?? '');
    setBadge(count === undefined ? undefined : { count, label });
    this.hasBadge = true;
    if (!isVisible() || inventory.isBuilt) return;
    yield* inventory.build(host.listings.of(document.uri));
    this.show();
  }

  private show(): void {
    const { inventory, sorting, context } = this;
    const view = inventory.buildView(sorting);
    const order = JSON.stringify([context.model.selection.search.text, sorting]);
    context.post({
      type: 'inventory',
      strings: inventoryStrings(),
      inventory: view,
      isSame: order === this.displayed?.order,
      selected: inventory.lineOf(this.selected),
      top: inventory.lines(0, firstScreenLines),
    });
    this.displayed = { version: view.version, order, command: view.command };
  }

  receive(message: FromInventory): void {
    const { post, model, request, showToast, logError } = this.context;
    switch (message.type) {
      case 'lines': {
        const { version, first, count } = message;
        if (version === this.displayed?.version)
          post({ type: 'lines', version, first, lines: this.inventory.lines(first, count) });
        break;
      }
      case 'sort':
        this.sorting = message.sorting;
        this.show();
        break;
      case 'select':
        this.selected = message.row;
        break;
      case 'now':
        request({ search: model.withTime('') });
        break;
      case 'chooseTime':
        executeCommand('cloudhsm.showClusterAt', this.kind).then(undefined, logError);
        break;
      case 'copyCommand':
        vscode.env.clipboard
          .writeText(this.displayed?.command ?? '')
          .then(() => showToast(vscode.l10n.t('Copied the command.')), logError);
        break;
      case 'listing':
        runListingAction(message.action, this.context).catch(logError);
    }
  }
}
