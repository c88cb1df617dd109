import * as vscode from 'vscode';
import { openRulesAction } from '../../answers/explorerModel/findings/findingNotes';
import { showGapAction } from '../../answers/explorerModel/missingEvents';
import { parseSearchAction } from '../../answers/explorerModel/overview/emptyState';
import { ReadAction } from '../../answers/explorerModel/pageNotes';
import { parseReadBeforeAction } from '../../answers/explorerModel/unreadLogins';
import { withoutLinks } from '../../log/text/withoutLinks';
import { asHumanError } from '../../sources/humanError';
import { noLogsUri } from '../addresses/noLogsAddress';
import type { ExplorerDocument } from './explorerSource';
import type { TabHost } from './tabHost';
import type { LiveSwitch } from './liveSwitch';
import type { TabSearches } from './tabSearches';
import type { TabTable } from './tabTable';
import type { TabContext } from './tabView';
import { remedyButton } from '../ui/remedies';
import { executeCommand } from '../platform/commandIds';
import { leaveScopeId } from '../../answers/explorerModel/streamScope';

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
      this.tab.request({ readAction: ReadAction.reload });
    };
    return error && (remedyButton(error, run) ?? { title: vscode.l10n.t('Try Again'), run });
  }

  /** Runs a `PageAction` by its id. */
  run(id: string): void {
    this.act(id).catch((error: unknown) => this.showError(error));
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

  private async act(id: string): Promise<void> {
    const { document, host, table, searches } = this.parts;
    const { address, uri } = document;
    const { commands } = vscode;
    if (id === 'copyText') table.copyRawText();
    else if (id === showGapAction) table.showGap();
    else if (id === leaveScopeId) await this.parts.leaveScope();
    else if (id === 'saveSearch') await searches.save();
    else if (id === 'otherTime') await searches.askForTime();
    else if (id === 'openInLog') await executeCommand('cloudhsm.goToRawEvent');
    else if (id === 'addLogs') await executeCommand('cloudhsm.mergeLogs');
    else if (id === 'writeReport') await executeCommand('cloudhsm.writeAuditReport');
    else if (id === openRulesAction) await commands.executeCommand('vscode.open', host.rules.uri);
    else if (id === 'remedy') await this.remedy?.run();
    else if (id === 'plainText') await commands.executeCommand('vscode.openWith', uri, 'default');
    else if (id === 'noLogs' && address.kind === 'cluster')
      await commands.executeCommand('markdown.showPreview', noLogsUri(address));
    else if (id === ReadAction.live) this.tab.request({ live: 'on' });
    else if (parseReadBeforeAction(id) !== undefined)
      this.tab.request({ readAction: id, event: table.selectedId });
    else this.tab.request({ search: parseSearchAction(id), readAction: id });
  }
}
