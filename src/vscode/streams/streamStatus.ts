import * as vscode from 'vscode';
import { sourceUrisOf } from '../addresses/decodedAddress';
import { decodedScheme, streamScheme } from '../addresses/schemes';
import { commandLink } from '../platform/commandIds';
import { plainLabel } from '../ui/plainLabel';
import { tellScreenReader } from '../ui/screenReader';
import { clusterFindingsLink } from './clusterFindingsLink';
import { checkLogsLink, type FetchedLookup } from './rawLogLenses';

/** VS Code drops the lenses of a longer document. */
const maxLensLines = 300_000;

/** What the status bar needs to know about the logs of a decoded text. */
type DecodedLookup = (
  uri: vscode.Uri,
) => readonly { readonly missing?: string | undefined; readonly hasFetchFailed?: boolean }[];

/**
 * Repeats in the status bar what must stay in sight when the lenses of the active raw stream are not. A decoded text
 * has no lenses, and gets only the link that repeats a failed fetch.
 */
export class StreamStatus implements vscode.Disposable {
  private readonly incomplete = createItem(
    'incomplete',
    vscode.l10n.t('CloudHSM: Incomplete Fetch'),
  );
  private readonly older = createItem('older', vscode.l10n.t('CloudHSM: Older Events'));
  private readonly findings = createItem('findings', vscode.l10n.t('CloudHSM: Cluster’s Findings'));
  private readonly expired = createItem('expired', vscode.l10n.t('CloudHSM: Expired Events'));
  private readonly items = [this.incomplete, this.older, this.findings, this.expired];
  /** The URIs of the open tabs of which a screen reader was told why they are empty. */
  private readonly announced = new Set<string>();
  private readonly subscription: vscode.Disposable;

  /**
   * @param onDidChange fires when more was fetched
   * @param onDidClose fires when a stream's last tab has closed
   */
  constructor(
    private readonly fetched: FetchedLookup,
    private readonly decodedLogs: DecodedLookup,
    onDidChange: vscode.Event<unknown>,
    onDidClose: vscode.Event<vscode.Uri>,
  ) {
    this.incomplete.backgroundColor = new vscode.ThemeColor('statusBarItem.warningBackground');
    this.subscription = vscode.Disposable.from(
      onDidChange(() => this.update()),
      onDidClose((uri) => this.announced.delete(uri.toString())),
      vscode.window.onDidChangeActiveTextEditor(() => this.update()),
      vscode.workspace.onDidChangeTextDocument(({ document }) => {
        if ([streamScheme, decodedScheme].includes(document.uri.scheme)) this.update();
      }),
    );
    this.update();
  }

  dispose(): void {
    vscode.Disposable.from(this.subscription, ...this.items).dispose();
  }

  private update(): void {
    const document = vscode.window.activeTextEditor?.document;
    this.showFailure(document?.uri);
    const stream = document && this.fetched(document.uri);
    if (document === undefined || stream === undefined) {
      for (const item of this.items) if (item !== this.incomplete) item.hide();
      return;
    }
    const { t } = vscode.l10n;
    const { uri, lineCount } = document;
    const { hasOlder, isRange } = stream;
    showLink(this.older, hasOlder && !isRange && stream.eventCount > 0, {
      ...commandLink(`$(arrow-up) ${t('Open older events')}`, 'cloudhsm.openOlderEvents', uri),
      tooltip: t('This tab has only the newest events of its stream.'),
    });
    showLink(this.findings, lineCount > maxLensLines, clusterFindingsLink(uri));
    if (stream.eventCount === 0 && stream.expiry !== undefined) this.showExpiry(uri, stream.expiry);
    else this.expired.hide();
  }

  private showFailure(uri: vscode.Uri | undefined): void {
    const { t } = vscode.l10n;
    const streams = uri ? sourceUrisOf(uri).flatMap((source) => this.fetched(source) ?? []) : [];
    const failed = uri ? this.decodedLogs(uri).filter((log) => log.hasFetchFailed === true) : [];
    const [notice] = streams.flatMap((stream) => stream.notice ?? []);
    const [missing] = [...streams, ...failed].flatMap((log) => log.missing ?? []);
    const warning = notice ?? missing;
    const title = notice === undefined ? t('Incomplete fetch') : t('Not up to date');
    showLink(this.incomplete, warning !== undefined, {
      ...commandLink(`$(warning) ${title}`, 'cloudhsm.openNewerEvents', uri),
      tooltip: `${plainLabel(warning ?? '', 400)} ${t('Click to fetch what is missing.')}`,
    });
  }

  /** Says why a tab is empty. It leads to the check, because expiry does not say why nothing was logged since. */
  private showExpiry(uri: vscode.Uri, sentence: string): void {
    const { t } = vscode.l10n;
    const link = checkLogsLink(uri);
    const title = `$(info) ${t('Events have expired')}`;
    const tooltip = `${plainLabel(sentence, 400)} ${t('Click to check why there are no logs.')}`;
    showLink(this.expired, true, link && { ...link, title, tooltip });
    if (this.announced.has(uri.toString())) return;
    this.announced.add(uri.toString());
    tellScreenReader(() => sentence);
  }
}

function createItem(id: string, name: string): vscode.StatusBarItem {
  const { Right } = vscode.StatusBarAlignment;
  // Right of the editor's own items, which a narrow window then drops first.
  const item = vscode.window.createStatusBarItem(`cloudhsm.stream.${id}`, Right, 51);
  item.name = name;
  return item;
}

function showLink(
  item: vscode.StatusBarItem,
  isShown: boolean,
  link: vscode.Command | undefined,
): void {
  if (!isShown || link === undefined) {
    item.hide();
    return;
  }
  item.text = link.title;
  item.tooltip = link.tooltip;
  item.command = link;
  item.show();
}
