import type * as vscode from 'vscode';
import type { ExplorerAddress } from '../addresses/explorerAddress';
import type { RuleSet } from '../../cluster/findings/rules/rule';
import type { AddedListings } from '../listings/addedListings';
import type { ColumnSetting } from '../decodedText/decodedDocuments';
import type { SearchSetting } from './savedSearches';

/** What the extension offers a tab. */
export interface TabHost {
  readonly globalState: vscode.Memento;
  readonly columns: ColumnSetting;
  readonly listings: AddedListings;
  readonly rules: {
    readonly current: () => Promise<RuleSet>;
    readonly uri?: vscode.Uri | undefined;
    /** Why the team's rules could not be used. */
    readonly fault?: string | undefined;
    readonly onDidChange: vscode.Event<unknown>;
  };
  readonly savedSearches: SearchSetting;
  /** The link to a search and an event. */
  readonly linkTo: (address: ExplorerAddress, search: string, event: string) => string;
  /** Called before a button of the page acts, so that it may prompt for an MFA code. */
  readonly onUserAction?: () => void;
  readonly logError: (error: unknown) => void;
}
