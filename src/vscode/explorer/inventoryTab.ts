import * as vscode from 'vscode';
import { InventoryModel } from '../../answers/explorerModel/inventory/inventoryModel';
import type { InventoryKind, Sorting } from '../../answers/explorerModel/inventory/shownInventory';
import type { Steps } from '../../log/slices';
import type {
  FromInventory,
  InventoryState,
  ToInventory,
} from '../../webview/explorer/inventory/inventoryMessages';
import { inventoryWords } from '../../webview/explorer/inventory/inventoryWords';
import { runListingAction } from './listingActions';
import { firstLines } from './modelWork';
import type { TabView, ViewContext } from './tabView';
import { executeCommand } from '../commandIds';

/** The extension's half of the Users view and the Keys view. */
export class InventoryTab implements TabView<FromInventory, InventoryState> {
  private readonly inventory: InventoryModel;
  private sorting: Sorting | undefined;
  private selected: string | undefined;
  /** What the page shows. */
  private shown: { version: number; order: string; command: string | undefined } | undefined;
  /** Whether an update is queued. It will use the latest search and record, so one is enough. */
  private isAsked = false;
  /** Whether the page has been sent the count since it loaded. */
  private hasBadge = false;

  constructor(
    private readonly kind: InventoryKind,
    private readonly context: ViewContext<ToInventory>,
  ) {
    this.inventory = new InventoryModel(kind, context.model);
  }

  load(kept: InventoryState | undefined): void {
    this.sorting = kept?.sorting;
    this.selected = kept?.selected;
    this.shown = undefined;
    this.hasBadge = false;
  }

  update(): void {
    const { model, isVisible, ask, report } = this.context;
    // Apply the search to the previous table while the new one is built.
    if (isVisible()) this.show();
    // The count on a hidden view's tab waits for the findings.
    const isDue =
      isVisible() || model.facts.verdict !== undefined || model.logSet?.refusal !== undefined;
    if (!isDue || this.isAsked || model.logSet === undefined) return;
    const { isCounted, isBuilt } = this.inventory;
    if (this.hasBadge && isCounted && (isBuilt || !isVisible())) return;
    this.isAsked = true;
    ask(() => this.catchUp()).then(undefined, report);
  }

  private *catchUp(): Steps<void> {
    const { inventory, kind } = this;
    const { isVisible, setBadge, host, document } = this.context;
    this.isAsked = false;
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
    const shown = inventory.show(sorting);
    const order = JSON.stringify([context.model.selection.search.text, sorting]);
    context.post({
      type: 'inventory',
      words: inventoryWords(),
      inventory: shown,
      isSame: order === this.shown?.order,
      selected: inventory.lineOf(this.selected),
      top: inventory.lines(0, firstLines),
    });
    this.shown = { version: shown.version, order, command: shown.command };
  }

  receive(message: FromInventory): void {
    const { post, model, request, say, report } = this.context;
    switch (message.type) {
      case 'lines': {
        const { version, first, count } = message;
        if (version === this.shown?.version)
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
        executeCommand('cloudhsm.showClusterAt', this.kind).then(undefined, report);
        break;
      case 'copyCommand':
        vscode.env.clipboard
          .writeText(this.shown?.command ?? '')
          .then(() => say(vscode.l10n.t('Copied the command.')), report);
        break;
      case 'listing':
        runListingAction(message.action, this.context).catch(report);
    }
  }
}
