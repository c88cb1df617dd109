import * as vscode from 'vscode';
import { csvByteOrderMark } from '../../log/export/csv';
import { printable } from '../../log/text/printable';
import { clusterId } from '../../sources/clusterHealth/healthSource';
import { asHumanError } from '../../sources/humanError';
import { type LogSource, healthOf } from '../../sources/logSource';
import { offerRemedy, showError } from '../remedies';
import {
  spans,
  type FromPage,
  type HealthPage,
  type Span,
  type ToPage,
} from '../../webview/health/messages';
import { pageWords } from '../../webview/health/pageWords';
import { healthCsv, pngBytes } from './healthExport';
import { healthPage, spanLength } from './healthPage';
import { loadParts } from './pageLoading';
import { loadEvents } from './timelineLoading';
import {
  timelineEvents,
  type TimelineEvents,
  type EventPlace,
  type EventSources,
} from './timelineEvents';
import { showPage, zoneKey } from '../panelPage';
import { type Cluster, clusterLabel } from '../../sources/logGroup';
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
  /** Holds the time zone, which the explorer shares. */
  readonly globalState: vscode.Memento;
}

export interface HealthExport {
  readonly extension: 'csv' | 'png';
  readonly bytes: Uint8Array;
}

export interface HealthViewHost {
  readonly actions: ViewActions;
  readonly report: (error: unknown) => void;
  readonly closed: () => void;
}

/** A webview with the health of one cluster: its metrics as charts, under one timeline of events. */
export class HealthView implements vscode.Disposable {
  readonly panel: vscode.WebviewPanel;
  private abort = new AbortController();
  private page: HealthPage | undefined;
  private events: TimelineEvents | undefined;
  private span: Span = 'day';

  constructor(
    readonly of: ViewedCluster,
    extensionUri: vscode.Uri,
    private readonly source: () => LogSource,
    private readonly host: HealthViewHost,
  ) {
    this.panel = vscode.window.createWebviewPanel(
      'cloudhsm.health',
      vscode.l10n.t('Health of {0}', printable(clusterLabel(of.cluster))),
      vscode.ViewColumn.Active,
      { retainContextWhenHidden: true },
    );
    this.panel.webview.onDidReceiveMessage((message: FromPage) => {
      this.receive(message).catch((error: unknown) => this.failed(error));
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
    this.load(this.span).catch((error: unknown) => this.failed(error));
  }

  dispose(): void {
    this.panel.dispose();
  }

  private async receive(message: FromPage): Promise<void> {
    const { globalState } = this.host.actions;
    switch (message.type) {
      case 'ready':
        this.send({ type: 'words', words: pageWords(), zone: globalState.get(zoneKey) });
        await this.load(this.span);
        return;
      case 'span':
        if (spans.includes(message.span)) await this.load(message.span);
        return;
      case 'zone':
        await globalState.update(zoneKey, message.zone);
        return;
      case 'open': {
        const place = this.events?.place(message.row);
        if (place !== undefined) await this.host.actions.event(this.of, place);
        return;
      }
      case 'openRange': {
        const range = { from: Math.floor(message.from), to: Math.ceil(message.to) };
        if (this.events !== undefined) {
          await this.host.actions.range(this.of, range, this.events.within(range));
        }
        return;
      }
      case 'csv':
        if (this.page !== undefined) {
          await this.host.actions.save(this.of, {
            extension: 'csv',
            bytes: new TextEncoder().encode(csvByteOrderMark + healthCsv(this.page)),
          });
        }
        return;
      case 'png':
        await this.host.actions.save(this.of, { extension: 'png', bytes: pngBytes(message.url) });
    }
  }

  /** Loads metrics and events for a span and renders each as it arrives. */
  private async load(span: Span): Promise<void> {
    this.abort.abort();
    this.abort = new AbortController();
    const { signal } = this.abort;
    this.span = span;
    this.send({ type: 'loading', span });
    try {
      const source = this.source();
      const health = await healthOf(source);
      const range = { from: health.now() - spanLength[span], to: health.now() };
      const { cluster } = this.of;
      let page: HealthPage | undefined;
      let loaded:
        | { readonly events: TimelineEvents; readonly notes: readonly string[] }
        | undefined;
      // A new page clears the timeline, so the timeline follows each page.
      const showEvents = (): void => {
        if (page === undefined || loaded === undefined) return;
        this.events = loaded.events;
        this.send({ type: 'timeline', timeline: loaded.events.timeline, notes: loaded.notes });
      };
      await Promise.all([
        this.each(loadEvents(source, health, cluster, range, signal, timeout), (read) => {
          const { streams, trail, trailCutAt, notes } = read;
          loaded = { events: timelineEvents(streams, trail, trailCutAt), notes };
          showEvents();
        }),
        this.each(loadParts(health, cluster, range, signal, timeout), (parts) => {
          const names = [printable(clusterId(cluster)), parts.hsmType, parts.state];
          const title = names.filter((name) => name !== undefined).join(' · ');
          this.page = page = healthPage({ ...parts, title, span, range });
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
  private async each<Result extends { readonly causes: readonly unknown[] }>(
    results: AsyncIterable<Result>,
    show: (result: Result) => void,
  ): Promise<void> {
    for await (const result of results) {
      for (const cause of result.causes) this.host.report(cause);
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

  private failed(error: unknown): void {
    this.host.report(error);
    void showError(asHumanError(error), () => this.retry());
  }
}

/** Rendering twice loses keyboard focus, so wait a second for the slower parts. */
const timeout = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 1000));
