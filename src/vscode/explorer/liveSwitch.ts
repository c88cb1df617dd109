import * as vscode from 'vscode';
import * as l10n from '@vscode/l10n';
import { warningNote } from '../../answers/explorerModel/pageNotes';
import type { Overview, PageNote } from '../../answers/explorerModel/viewModel';
import { tabName, baseName } from '../addresses/tabName';
import { describeLive, type LiveMode } from './liveStatus';
import type { TabLoading } from './tabLoading';
import type { LoadedLogs, ReadTime, TailViewer } from '../../answers/loaders/logLoader';
import type { Arrivals } from '../../answers/explorerModel/table/arrivals';
import type { SourceLog } from '../decodedText/sourceLogs';
import type { ExplorerDocument } from './explorerSource';
import type { StreamScope } from '../../answers/explorerModel/streamScope';
import { ArrivalTracker, listTimedRows } from '../../answers/loaders/arrivalTracker';
import type { FromPage, PageState } from '../../webview/explorer/messages';
import { msToUsecs, secondMs } from '../../log/time/units';

/** A page pings its host several times within this. */
const maxSilenceMs = 5 * secondMs;

interface ShownLogs {
  readonly logs: LoadedLogs;
  readonly lastRead: ReadTime | undefined;
}

/**
 * Controls whether a tab shows new events. While paused, the rows do not change, and it polls to
 * count the events that wait.
 */
export class LiveSwitch {
  mode: LiveMode = 'off';
  /** What the tab showed when it was paused. */
  private frozen: ShownLogs | undefined;
  private tracker: ArrivalTracker | undefined;
  /** The state that the context key was set to since the tab became active. */
  private contextKeyState: Overview['live'] | undefined;
  private readonly loading: TabLoading;
  private readonly viewer: TailViewer;
  /** When the page last sent a message. Unix ms. */
  private heardAtMs = -Infinity;
  /** When the user last worked in the page. Unix ms. */
  private usedAtMs = -Infinity;
  private readonly listening: vscode.Disposable;
  /** Speaks for the tab while that is hidden. */
  private readonly status = vscode.window.createStatusBarItem(vscode.StatusBarAlignment.Left, 50);

  /** @param isLoaded whether the tab has the current events of its search */
  constructor(
    private readonly document: ExplorerDocument,
    private readonly panel: vscode.WebviewPanel,
    private readonly scope: StreamScope | undefined,
    private readonly isLoaded: () => boolean,
  ) {
    const { loading, nowMs } = document.source;
    this.loading = loading;
    this.listening = panel.webview.onDidReceiveMessage(({ type }: FromPage) => {
      this.heardAtMs = nowMs();
      if (type === 'activity') this.usedAtMs = nowMs();
    });
    this.viewer = {
      wantsLive: () => this.mode === 'on',
      isPaused: () => this.mode === 'paused',
      isVisible: () => panel.visible,
      isViewed: () => panel.visible && nowMs() - this.heardAtMs < maxSilenceMs,
      usedAtMs: () => this.usedAtMs,
    };
    this.status.name = l10n.t('CloudHSM: Live Events');
  }

  get state(): Overview['live'] {
    const { mode, loading } = this;
    if (loading.loader.follow === undefined) return 'unavailable';
    if (!loading.isFollowedBy(this.viewer)) return 'off';
    return mode === 'restored' ? 'on' : mode;
  }

  /** The logs that the tab shows. */
  get logs(): LoadedLogs {
    return this.shown.logs;
  }

  /** When those logs were last known to be complete. */
  get lastRead(): ReadTime | undefined {
    return this.shown.lastRead;
  }

  private get shown(): ShownLogs {
    if (this.state === 'paused' && this.frozen !== undefined) return this.frozen;
    return { logs: this.loading.loaded, lastRead: this.document.source.lastRead?.() };
  }

  /** While paused, the time of the last event shown, Unix µs; otherwise Infinity. */
  get pausedAtUsecs(): number {
    if (this.state !== 'paused') return Infinity;
    return Math.max(
      0,
      ...this.logs.logs
        .map(({ log }) => log.table.timeUsecs(log.length - 1))
        .filter(Number.isFinite),
    );
  }

  /** Marks a log of a paused tab, so that evidence does not call it whole. */
  markIfFrozen(log: SourceLog): SourceLog {
    // An existing `contiguousPart` takes the loader's events, which are not frozen.
    if (this.shown !== this.frozen || log.contiguousPart !== undefined) return log;
    // What is exported from a paused tab ends at its last row, and not at its last read.
    const from = this.pausedAtUsecs;
    const contiguousPart = (): SourceLog => ({
      ...log,
      leftOut: [...(log.leftOut ?? []), { cause: 'unfetched', from, to: Infinity }],
      missing: l10n.t('Live was paused, so the events that arrived since then are left out.'),
    });
    return { ...log, contiguousPart };
  }

  /** What Live has added since it was last switched on. It stays marked when Live is off. */
  get arrivals(): Arrivals | undefined {
    return this.tracker?.arrivals;
  }

  /** Call when the logs have changed. */
  update(): void {
    this.tracker?.update(this.loading.loaded, this.loading.isReading);
    // Undoing an edit of the connection must not start a billed session.
    if (this.loading.isSuspended && this.mode === 'on') this.mode = 'restored';
    // A restored pause has no rows to hold until they have loaded.
    if (this.state === 'paused' && this.frozen === undefined && this.isLoaded())
      this.frozen = this.shown;
  }

  get notes(): readonly PageNote[] {
    if (this.state !== 'paused') return [];
    const count = (logs: LoadedLogs): number =>
      listTimedRows(logs, this.scope?.streams).reduce((sum, { length }) => sum + length, 0);
    const text = l10n.t(
      'Paused. Events waiting: {0}.',
      count(this.loading.loaded) - count(this.logs),
    );
    return [warningNote(text, { kind: 'resumeLive', label: l10n.t('Resume') })];
  }

  /** Updates the status bar and the context key for the tail's keybindings. */
  showState(): void {
    const { panel, state } = this;
    this.showStatusItem();
    const modes = { on: 'running', paused: 'paused', off: 'stopped', unavailable: undefined };
    if (panel.active && state !== this.contextKeyState)
      void vscode.commands.executeCommand('setContext', 'cloudhsm.tailMode', modes[state]);
    this.contextKeyState = panel.active ? state : undefined;
  }

  private showStatusItem(): void {
    const { mode, state, status } = this;
    const isWanted = mode !== 'off' && state !== 'unavailable' && !this.panel.visible;
    const name = tabName(baseName(this.document.uri));
    const { error, loaded } = this.loading;
    const following = { isFollowing: state !== 'off', error, loaded };
    const shown = isWanted ? describeLive(name, mode, following) : undefined;
    if (shown === undefined) {
      status.hide();
      return;
    }
    const { viewType, viewColumn } = this.panel;
    status.command = {
      title: '',
      command: 'vscode.openWith',
      arguments: [this.document.uri, viewType, viewColumn],
    };
    status.text = shown.text;
    status.tooltip = shown.tooltip;
    status.backgroundColor =
      shown.tone && new vscode.ThemeColor(`statusBarItem.${shown.tone}Background`);
    status.show();
  }

  dispose(): void {
    this.loading.unfollow(this.viewer);
    this.listening.dispose();
    this.status.dispose();
  }

  /** Continues as a saved state says, by polling. */
  restore({ isLive, isPaused }: PageState): void {
    if (isLive !== true || this.mode !== 'off') return;
    this.set('restored');
    if (isPaused === true) this.mode = 'paused';
    this.update();
  }

  /** @param mode omit to restart in the same mode after a failure */
  set(mode = this.mode): void {
    if (mode === 'paused' && this.mode === 'off') return;
    // The billed session would start unannounced, whenever the connection is back.
    if (mode === 'on' && this.loading.isSuspended) return;
    if (this.mode === 'off' && mode !== 'off') {
      this.tracker = new ArrivalTracker(
        msToUsecs(this.document.source.nowMs()),
        this.scope?.streams,
      );
      this.update();
    }
    if (mode !== this.mode) this.frozen = mode === 'paused' ? this.shown : undefined;
    this.mode = mode;
    if (mode === 'off') this.loading.unfollow(this.viewer);
    else this.loading.follow(this.viewer);
  }
}
