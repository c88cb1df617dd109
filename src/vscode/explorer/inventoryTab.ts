import * as vscode from 'vscode';
import { InventoryModel } from '../../answers/explorerModel/inventory/inventoryModel';
import type {
  InventoryKind,
  Sorting,
} from '../../answers/explorerModel/inventory/inventoryViewModel';
import type { Verdict } from '../../cluster/findings/verdict';
import type { Steps } from '../../log/collections/slices';
import type {
  FromInventory,
  InventoryState,
  ToInventory,
} from '../../webview/explorer/inventory/inventoryMessages';
import { inventoryStrings } from '../../webview/explorer/inventory/inventoryStrings';
import type { Badge } from '../../webview/explorer/messages';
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
  /** What the count on the view's tab was last computed for. */
  private counted: { readonly verdict: Verdict | undefined; readonly search: string } | undefined;
  /** Whether the table was dropped while the view was hidden, and has not been built again. */
  private isReleased = false;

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
    this.counted = undefined;
  }

  update(): void {
    const { model, isVisible, ask, logError } = this.context;
    // Apply the search to the previous table while the new one is built.
    if (isVisible()) this.show();
    // The count on a hidden view's tab waits for the findings.
    const isDue =
      isVisible() || model.facts.verdict !== undefined || model.logSet?.refusal !== undefined;
    if (!isDue || this.isUpdateQueued || model.logSet === undefined) return;
    // It can take a replay of all events, so in Live it keeps the pace of the rules.
    const { verdict, state } = model.facts;
    const { search } = model.overview;
    const isCounted = verdict === this.counted?.verdict && search === this.counted?.search;
    if (isCounted && state.isGrowing === true && !isVisible()) return;
    this.counted = { verdict, search };
    this.isUpdateQueued = true;
    ask(() => this.catchUp()).then(undefined, logError);
  }

  private *catchUp(): Steps<void> {
    const { inventory } = this;
    const { model, isVisible, host, document } = this.context;
    this.isUpdateQueued = false;
    // In Live, each check has a record of its own, which an outdated table would keep in memory.
    if (model.facts.state.isGrowing === true && !isVisible() && !inventory.isBuilt) {
      inventory.release();
      this.isReleased = true;
    }
    if ((isVisible() || inventory.countsRows) && !inventory.isBuilt) {
      yield* inventory.build(host.listings.of(document.uri));
      this.isReleased = false;
      if (isVisible()) this.show();
    }
    const counts = yield* inventory.count();
    this.showBadge(counts && this.buildBadge(counts));
  }

  private showBadge(badge: Badge | undefined): void {
    // Otherwise the search has changed meanwhile, and the next count is on its way.
    if (!this.isUpdateQueued) this.context.setBadge(badge);
  }

  private buildBadge(counts: readonly [found: number, all: number]): Badge {
    const { format } = this.context.model.facts;
    const share = format.share(...counts);
    const label =
      this.kind === 'keys'
        ? vscode.l10n.t('{0} persistent keys', share)
        : vscode.l10n.t('{0} users', share);
    return { count: format.count(counts[0]), label };
  }

  private show(): void {
    const { inventory, sorting, context } = this;
    const order = JSON.stringify([context.model.selection.search.text, sorting]);
    // The page still has its rows, and would lose its place in an empty table.
    if (this.isReleased && order === this.displayed?.order) return;
    const view = inventory.buildView(sorting);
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
    }
  }
}
