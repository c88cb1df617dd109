import type * as vscode from 'vscode';
import type { LogSource } from '../../sources/model/logSource';
import { HealthView, type ViewedCluster, type HealthActions } from './healthView';

/** The open health views, one per cluster. */
export class HealthViews {
  private readonly views = new Map<string, HealthView>();

  /** @param extensionUri locates the page's script */
  constructor(
    private readonly extensionUri: vscode.Uri,
    private readonly findSource: (connection: string) => LogSource,
    private readonly logError: (error: unknown) => void,
  ) {}

  /** Opens a cluster's health view, or reveals and reloads the existing one. */
  show(viewed: ViewedCluster, actions: HealthActions): void {
    const key = JSON.stringify([viewed.connection, viewed.cluster.logGroup]);
    const known = this.views.get(key);
    if (known !== undefined) {
      known.showAgain();
      return;
    }
    const view = new HealthView(
      viewed,
      this.extensionUri,
      () => this.findSource(viewed.connection),
      {
        actions,
        logError: this.logError,
        closed: () => this.views.delete(key),
      },
    );
    this.views.set(key, view);
  }

  activeCluster() {
    const viewed = [...this.views.values()].find(({ panel }) => panel.active)?.viewed;
    return viewed && { connection: viewed.connection, logGroup: viewed.cluster.logGroup };
  }

  dispose(): void {
    for (const view of [...this.views.values()]) view.dispose();
  }
}
