import type * as vscode from 'vscode';
import type { LogSource } from '../../sources/logSource';
import { HealthView, type ViewedCluster, type ViewActions } from './healthView';

/** The open health views, one per cluster. */
export class HealthViews {
  private readonly views = new Map<string, HealthView>();

  /** @param extensionUri locates the page's script */
  constructor(
    private readonly extensionUri: vscode.Uri,
    private readonly findSource: (connection: string) => LogSource,
    private readonly report: (error: unknown) => void,
  ) {}

  /** Opens a cluster's health view, or reveals and reloads the existing one. */
  show(of: ViewedCluster, actions: ViewActions): void {
    const key = JSON.stringify([of.connection, of.cluster.logGroup]);
    const known = this.views.get(key);
    if (known !== undefined) {
      known.showAgain();
      return;
    }
    const view = new HealthView(of, this.extensionUri, () => this.findSource(of.connection), {
      actions,
      report: this.report,
      closed: () => this.views.delete(key),
    });
    this.views.set(key, view);
  }

  activeCluster() {
    const of = [...this.views.values()].find(({ panel }) => panel.active)?.of;
    return of && { connection: of.connection, logGroup: of.cluster.logGroup };
  }

  dispose(): void {
    for (const view of [...this.views.values()]) view.dispose();
  }
}
