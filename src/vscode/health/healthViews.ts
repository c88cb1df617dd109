import type * as vscode from 'vscode';
import type { Cluster, LogSource } from '../../sources/logSource';
import { HealthView } from './healthView';
import type { EventPlace, EventSources } from './timelineEvents';
import type { TimeRange } from '../../sources/timeRange';

/** The cluster that a view shows. */
export interface ViewedCluster {
  readonly connection: string;
  readonly cluster: Cluster;
}

/** The actions that a view offers. */
export interface ViewActions {
  /** Opens an event in its document. */
  event(of: ViewedCluster, place: EventPlace): Promise<void>;
  /** Opens the decoded log and CloudTrail events of a time range. */
  range(of: ViewedCluster, range: TimeRange, sources: EventSources): Promise<void>;
  /** Prompts for a file and saves the export. */
  save(of: ViewedCluster, exported: HealthExport): Promise<void>;
}

export interface HealthExport {
  readonly extension: 'csv' | 'png';
  readonly bytes: Uint8Array;
}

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

  dispose(): void {
    for (const view of [...this.views.values()]) view.dispose();
  }
}
