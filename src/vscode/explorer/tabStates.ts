import type * as vscode from 'vscode';
import type { PageState } from '../../webview/explorer/messages';

const key = 'explorer tabs';

/** Identifies a tab across extension hosts, as far as VS Code allows. */
export interface TabPosition {
  readonly uri: string;
  readonly column: number | undefined;
}

interface SavedTab extends TabPosition {
  readonly state: PageState;
}

/** A copy of each open explorer's state. VS Code keeps the original, but cannot pass it to a tab that replaces a dead one. */
export class TabStates {
  /** The most recently saved comes last. */
  private saved: readonly SavedTab[];

  constructor(
    private readonly workspaceState: Pick<vscode.Memento, 'get' | 'update'>,
    private readonly listOpenTabs: () => readonly TabPosition[],
    private readonly logError: (error: unknown) => void,
  ) {
    this.saved = workspaceState.get(key, []);
  }

  /** Falls back to the URI's latest state, because a dead tab can still be moved. */
  get({ uri, column }: TabPosition): PageState | undefined {
    const own = this.saved.filter((tab) => tab.uri === uri);
    return (own.find((tab) => tab.column === column) ?? own.at(-1))?.state;
  }

  set({ uri, column }: TabPosition, state: PageState): void {
    const splits = this.listOpenTabs().filter((tab) => tab.uri === uri && tab.column !== column);
    const others = this.saved.filter(
      (tab) => tab.uri !== uri || splits.some((split) => split.column === tab.column),
    );
    this.write([...others, { uri, column, state }]);
  }

  forgetClosedTabs(): void {
    const open = new Set(this.listOpenTabs().map(({ uri }) => uri));
    this.write(this.saved.filter(({ uri }) => open.has(uri)));
  }

  private write(saved: readonly SavedTab[]): void {
    this.saved = saved;
    this.workspaceState.update(key, saved).then(undefined, this.logError);
  }
}
