import * as vscode from 'vscode';
import { csvByteOrderMark } from '../../log/export/csv';
import { printable } from '../../log/text/printable';
import { clusterId } from '../../sources/model/healthSource';
import { asHumanError } from '../../sources/humanError';
import { type LogSource, openHealthSource } from '../../sources/model/logSource';
import { offerRemedy, showError } from '../ui/remedies';
import {
  healthSpans,
  type FromPage,
  type HealthPage,
  type HealthSpan,
  type ToPage,
} from '../../webview/health/messages';
import { healthStrings } from '../../webview/health/healthStrings';
import { formatHealthCsv, decodePngUrl } from './healthExport';
import { buildHealthPage, spanLengthMs } from './healthPage';
import { loadHealthParts } from './pageLoading';
import { type LoadedEvents, loadTimelineEvents } from './timelineLoading';
import {
  buildTimelineEvents,
  type TimelineEvents,
  type TimelineEventLocation,
  type EventSources,
} from './timelineEvents';
import { executeCommand } from '../platform/commandIds';
import { showPage, zoneKey } from '../ui/panelPage';
import { type Cluster, clusterLabel } from '../../sources/model/logGroup';
import type { MsRange } from '../../log/time/units';

/** The cluster that a view shows. */
export interface ViewedCluster {
  readonly connection: string;
  readonly cluster: Cluster;
}

/** The actions that a view offers. */
export interface HealthActions {
  /** Opens an event in its document. */
  openEvent(viewed: ViewedCluster, location: TimelineEventLocation): Promise<void>;
  /** Opens the decoded log and CloudTrail events of a time range. */
  openRange(viewed: ViewedCluster, range: MsRange, sources: EventSources): Promise<void>;
  /** Prompts for a file and saves the export. */
  save(viewed: ViewedCluster, exported: HealthExport): Promise<void>;
  /** Holds the time zone, which the explorer shares. */
  readonly globalState: vscode.Memento;
}

export interface HealthExport {
  readonly extension: 'csv' | 'png';
  readonly bytes: Uint8Array;
}

export interface HealthViewHost {
  readonly actions: HealthActions;
  readonly logError: (error: unknown) => void;
  readonly closed: () => void;
}

/** A webview with the health of one cluster: its metrics as charts, under one timeline of events. */
export class HealthView implements vscode.Disposable {
  readonly panel: vscode.WebviewPanel;
  private abort = new AbortController();
  private page: HealthPage | undefined;
  private events: TimelineEvents | undefined;
  private span: HealthSpan = 'day';

  constructor(
    readonly viewed: ViewedCluster,
    extensionUri: vscode.Uri,
    private readonly source: () => LogSource,
    private readonly host: HealthViewHost,
  ) {
    this.panel = vscode.window.createWebviewPanel(
      'cloudhsm.health',
      vscode.l10n.t('Health of {0}', printable(clusterLabel(viewed.cluster))),
      vscode.ViewColumn.Active,
      { retainContextWhenHidden: true },
    );
    this.panel.webview.onDidReceiveMessage((message: FromPage) => {
      this.receive(message).catch((error: unknown) => this.onError(error));
    });
    this.panel.onDidDispose(() => {
      this.abort.abort();
      host.closed();
    });
    showPage(this.panel, extensionUri, 'health.js');
  }

  /** Reveals and reloads the view. */
  showAgain(): void {
    this.panel.reveal();
    this.load(this.span).catch((error: unknown) => this.onError(error));
  }

  dispose(): void {
    this.panel.dispose();
  }

  private async receive(message: FromPage): Promise<void> {
    const { globalState } = this.host.actions;
    switch (message.type) {
      case 'ready':
        this.send({ type: 'strings', strings: healthStrings(), zone: globalState.get(zoneKey) });
        await this.load(this.span);
        return;
      case 'span':
        if (healthSpans.includes(message.span)) await this.load(message.span);
        return;
      case 'zone':
        await globalState.update(zoneKey, message.zone);
        return;
      case 'open': {
        const location = this.events?.locate(message.row);
        if (location !== undefined) await this.host.actions.openEvent(this.viewed, location);
        return;
      }
      case 'openRange': {
        const range = { from: Math.floor(message.from), to: Math.ceil(message.to) };
        if (this.events !== undefined) {
          await this.host.actions.openRange(this.viewed, range, this.events.sourcesWithin(range));
        }
        return;
      }
      case 'checkLogs': {
        const { connection, cluster } = this.viewed;
        await executeCommand('cloudhsm.checkLogs', { connection, logGroup: cluster.logGroup });
        return;
      }
      case 'csv':
        if (this.page !== undefined) {
          await this.host.actions.save(this.viewed, {
            extension: 'csv',
            bytes: new TextEncoder().encode(csvByteOrderMark + formatHealthCsv(this.page)),
          });
        }
        return;
      case 'png':
        await this.host.actions.save(this.viewed, {
          extension: 'png',
          bytes: decodePngUrl(message.url),
        });
    }
  }

  /** Loads metrics and events for a span and renders each as it arrives. */
  private async load(span: HealthSpan): Promise<void> {
    this.abort.abort();
    this.abort = new AbortController();
    const { signal } = this.abort;
    this.span = span;
    this.send({ type: 'loading', span });
    try {
      const source = this.source();
      const health = await openHealthSource(source);
      const range = { from: health.nowMs() - spanLengthMs[span], to: health.nowMs() };
      const { cluster } = this.viewed;
      let page: HealthPage | undefined;
      let loaded: (LoadedEvents & { readonly events: TimelineEvents }) | undefined;
      // A new page clears the timeline, so the timeline follows each page.
      const showEvents = (): void => {
        if (page === undefined || loaded === undefined) return;
        const { events, notes, hasNoLogs } = loaded;
        this.events = events;
        this.send({ type: 'timeline', timeline: events.timeline, notes, hasNoLogs });
      };
      await Promise.all([
        this.showEach(
          loadTimelineEvents(source, health, cluster, range, signal, timeout),
          (read) => {
            const { streams, trail, trailCutAtMs } = read;
            loaded = { ...read, events: buildTimelineEvents(streams, trail, trailCutAtMs) };
            showEvents();
          },
        ),
        this.showEach(loadHealthParts(health, cluster, range, signal, timeout), (parts) => {
          const names = [printable(clusterId(cluster)), parts.hsmType, parts.state];
          const title = names.filter((name) => name !== undefined).join(' · ');
          this.page = page = buildHealthPage({ ...parts, title, span, range });
          this.send({ type: 'page', page });
          showEvents();
        }),
      ]);
    } catch (error) {
      if (signal.aborted) return;
      this.send({ type: 'failed', sentence: printable(asHumanError(error).message, Infinity) });
      throw error;
    }
  }

  /** Logs the errors of each result, and shows it. */
  private async showEach<Result extends { readonly causes: readonly unknown[] }>(
    results: AsyncIterable<Result>,
    show: (result: Result) => void,
  ): Promise<void> {
    for await (const result of results) {
      for (const cause of result.causes) this.host.logError(cause);
      // VS Code shows equal notifications once.
      offerRemedy(result.causes[0], () => this.retry());
      show(result);
    }
  }

  private send(message: ToPage): void {
    void this.panel.webview.postMessage(message);
  }

  /** A notification can outlive the view. */
  private retry(): void {
    if (!this.abort.signal.aborted) this.showAgain();
  }

  private onError(error: unknown): void {
    this.host.logError(error);
    void showError(asHumanError(error), () => this.retry());
  }
}

/** Rendering twice loses keyboard focus, so wait a second for the slower parts. */
const timeout = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 1000));
