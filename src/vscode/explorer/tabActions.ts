import * as vscode from 'vscode';
import { type ExplorerAction, isExplorerAction } from '../../answers/explorerModel/explorerAction';
import { withoutLinks } from '../../log/text/withoutLinks';
import { asHumanError } from '../../sources/humanError';
import { noLogsUri } from '../addresses/noLogsAddress';
import type { ExplorerDocument } from './explorerSource';
import type { TabHost } from './tabHost';
import { askListingTime, showListingMenu } from './listingActions';
import type { LiveSwitch } from './liveSwitch';
import type { TabSearches } from './tabSearches';
import type { TabTable } from './tabTable';
import type { TabContext } from './tabView';
import { remedyButton } from '../ui/remedies';
import { executeCommand } from '../platform/commandIds';

interface ActionParts {
  readonly document: ExplorerDocument;
  readonly host: TabHost;
  readonly table: TabTable;
  readonly searches: TabSearches;
  readonly live: LiveSwitch;
  readonly leaveScope: () => Promise<void>;
}

/** Runs the buttons and links of a tab's page, and says why if one fails. */
export class TabActions {
  constructor(
    private readonly tab: TabContext,
    private readonly parts: ActionParts,
  ) {}

  /** The button beside the reader's error. */
  get remedy(): ReturnType<typeof remedyButton> {
    const { document, live } = this.parts;
    const { error } = document.source.loading;
    if (document.source.connection?.isOutdated === true) {
      const reload = () => executeCommand('cloudhsm.searchAgain', document.uri);
      return { title: vscode.l10n.t('Reload Events'), run: reload };
    }
    const run = (): void => {
      live.set();
      this.tab.request({ readAction: { kind: 'reload' } });
    };
    return error && (remedyButton(error, run) ?? { title: vscode.l10n.t('Try Again'), run });
  }

  /** Runs an action that the page sent. This is the one place that checks it. */
  receive(action: unknown): void {
    if (isExplorerAction(action)) this.run(action).catch((error: unknown) => this.showError(error));
    else this.parts.host.logError(new Error('The page sent an action that is not valid.'));
  }

  copyLink(search: string, event: string): void {
    const { document, host, table } = this.parts;
    try {
      table.copy(host.linkTo(document.address, search, event));
    } catch (error) {
      this.showError(error);
    }
  }

  private showError(error: unknown): void {
    this.parts.host.logError(error);
    void vscode.window.showErrorMessage(withoutLinks(asHumanError(error).message));
  }

  private async run(action: ExplorerAction): Promise<void> {
    const { tab, parts } = this;
    const { document, host, table, searches } = parts;
    const { address, uri } = document;
    const { commands } = vscode;
    switch (action.kind) {
      case 'reload':
      case 'readMore':
      case 'readRest':
      case 'readRestOfSearch':
      case 'searchUnread':
      case 'fetchGaps':
        tab.request({ readAction: action });
        break;
      case 'readBefore':
        tab.request({ readAction: action, event: table.selectedId });
        break;
      case 'search':
        tab.request({ search: action.search });
        break;
      case 'resumeLive':
        tab.request({ live: 'on' });
        break;
      case 'remedy':
        await this.remedy?.run();
        break;
      case 'saveSearch':
        await searches.save();
        break;
      case 'otherTime':
        await searches.askForTime();
        break;
      case 'leaveScope':
        await parts.leaveScope();
        break;
      case 'copyText':
        table.copyRawText();
        break;
      case 'showGap':
        table.showGap();
        break;
      case 'openInLog':
        await executeCommand('cloudhsm.goToRawEvent');
        break;
      case 'addLogs':
        await executeCommand('cloudhsm.mergeLogs');
        break;
      case 'writeReport':
        await executeCommand('cloudhsm.writeAuditReport');
        break;
      case 'addListing':
        await executeCommand('cloudhsm.addListing');
        break;
      case 'showListingMenu':
        await showListingMenu(action.file, parts);
        break;
      case 'setListingTime':
        await askListingTime(action.file, parts);
        break;
      case 'openRules':
        await commands.executeCommand('vscode.open', host.rules.uri);
        break;
      case 'plainText':
        await commands.executeCommand('vscode.openWith', uri, 'default');
        break;
      case 'noLogs':
        if (address.kind === 'cluster')
          await commands.executeCommand('markdown.showPreview', noLogsUri(address));
    }
  }
}
