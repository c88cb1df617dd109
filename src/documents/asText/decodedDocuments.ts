import * as vscode from 'vscode';
import { explorerScheme } from '../explorerScheme';
import { distinctNames } from '../files/baseName';
import type { AuditLog } from '../../audit/table/auditLog';
import type { EventColumn } from '../../audit/decoded/decodedColumns';
import { decodedSteps } from '../../audit/decoded/decodedSteps';
import type { DecodedView } from '../../audit/decoded/decodedView';
import { decodedAddress, type DecodedAddress, wantedEvents } from './decodedAddress';
import { MergedPlaces } from './mergedPlaces';
import { shownWith } from '../readingPlaces';
import { ReadonlyFiles, type FileContent, type FileContents } from '../files/readonlyFiles';
import { hostSlicing, inSlices } from '../../audit/slices';
import { restBeforeReading, restMs, type MadeIn } from './restBeforeReading';
import type { SourceLogs, SourceLog } from './sourceLogs';
import { SourceWatch } from './sourceWatch';
import { streamAddress } from '../streams/streamAddress';
import type { StreamDocuments } from '../streams/streamDocuments';
import { tailScheme, decodedScheme } from './textSchemes';

/** A decoded document: its file's content and the view behind it. */
interface DecodedDocument extends FileContent {
  readonly view: DecodedView;
  readonly logs: readonly SourceLog[];
  /** As the setting had them: a merged view has one more. */
  readonly columns: readonly EventColumn[];
  readonly making: MadeIn;
}

/** Logs that the explorer's reader keeps for a view, until this is disposed of. */
export interface HeldLogs {
  /** @throws HumanError where nothing could be read */
  logs(): Promise<readonly SourceLog[]>;
  dispose(): void;
}

/** What a view asks of the explorer's reader. */
export interface HoldRequest {
  readonly source: vscode.Uri;
  readonly search: string;
  /** Whether new events are asked for. */
  readonly isTail: boolean;
  readonly changed: () => void;
}

/** Where views get what is no document of the editor. */
export interface ExploredSources {
  readonly hold: (request: HoldRequest) => Promise<HeldLogs>;
  /** How many events the text of a tail shows. */
  readonly tailLimit: () => number;
}

/** A view that is being made. */
interface Making {
  readonly logs: readonly SourceLog[];
  readonly columns: readonly EventColumn[];
  readonly abort: AbortController;
  readonly document: Promise<DecodedDocument>;
}

/** The columns of decoded views, as the setting has them. */
export interface ColumnSetting {
  readonly value: readonly EventColumn[];
  readonly onDidChange: vscode.Event<unknown>;
}

/** VS Code gives no text of more than 50 MB to an extension: no hover, no way to the raw event. */
const mostCharacters = 45_000_000;

/** The decoded views, as the files of the scheme `cloudhsm-decoded`. They follow their logs. */
export class DecodedDocuments implements FileContents, vscode.Disposable {
  private readonly documents = new Map<string, DecodedDocument>();
  private readonly making = new Map<string, Making>();
  /** By view, then by source. */
  private readonly held = new Map<string, Map<string, Promise<HeldLogs>>>();
  private readonly subscriptions: vscode.Disposable[] = [];
  /** Logs that are being typed in, by address. */
  private readonly rests = new Map<string, NodeJS.Timeout>();
  /** When they were last decoded anew, by address. Unix ms. */
  private readonly refreshed = new Map<string, number>();
  private readonly places = new MergedPlaces();
  private readonly watch = new SourceWatch((source) => this.refreshGrown(source));
  private readonly logChanges = new vscode.EventEmitter<vscode.Uri>();
  /** Fires with the address of a log that is another one in a view, or that one view more or less shows. */
  readonly onDidChangeLog = this.logChanges.event;
  readonly files: ReadonlyFiles;

  /**
   * @param clock Unix ms
   * @param report takes every error, for the log
   */
  constructor(
    private readonly streams: StreamDocuments,
    private readonly sources: SourceLogs,
    private readonly explored: ExploredSources,
    private readonly columns: ColumnSetting,
    private readonly clock: () => number,
    private readonly report: (error: unknown) => void,
  ) {
    this.files = new ReadonlyFiles(this, report);
    this.subscriptions.push(
      streams.onDidChange((source) => this.refresh(source)),
      columns.onDidChange(() => {
        for (const key of this.documents.keys()) this.files.changed(vscode.Uri.parse(key, true));
      }),
      vscode.workspace.onDidChangeTextDocument(({ document }) => {
        this.refreshAtRest(document.uri);
      }),
      vscode.workspace.onDidCloseTextDocument((document) => {
        // A change of the language comes as close and open, too, of a document that stays open.
        if (document.isClosed) this.closed(document.uri);
      }),
      vscode.window.tabGroups.onDidChangeTabs(({ opened, closed }) => {
        // A tab of the window before that nobody has looked at has no document that could close.
        for (const uri of closed.flatMap(uriOf)) if (!isOpen(uri)) this.closed(uri);
        for (const uri of [...opened, ...closed].flatMap(uriOf)) {
          // VS Code may keep a document for minutes after its tab, and a tail would go on asking.
          if (!tabUris().some((tab) => sameUri(tab, uri))) this.release(uri.toString());
          else if (this.documents.has(uri.toString())) this.files.changed(uri);
          for (const source of decodedAddress(uri)?.sources ?? []) this.logChanges.fire(source);
        }
      }),
    );
  }

  /** What an open decoded document shows. */
  get(uri: vscode.Uri): DecodedView | undefined {
    return this.documents.get(uri.toString())?.view;
  }

  /**
   * The logs of the views in tabs, each once. Only those whose places are the same in the document at their address.
   */
  logs(): readonly { readonly uri: vscode.Uri; readonly log: AuditLog }[] {
    const logs = new Map<string, { uri: vscode.Uri; log: AuditLog }>();
    for (const { source, log, rawOffset, isExplored } of tabUris().flatMap((tab) =>
      this.logsOf(tab),
    )) {
      if (rawOffset === undefined && isExplored !== true)
        logs.set(source.toString(), { uri: source, log });
    }
    return [...logs.values()];
  }

  /** The logs of an open view. */
  logsOf(uri: vscode.Uri): readonly SourceLog[] {
    return this.documents.get(uri.toString())?.logs ?? [];
  }

  /** The addresses of the logs that a tab shows: its own, or those of a decoded view. */
  sourcesOf(tab: vscode.Uri): readonly vscode.Uri[] {
    return sourcesOf(tab);
  }

  /**
   * A view of its logs as they are now, once the open document shows it too, so that lines of one are
   * lines of the other.
   */
  async current(uri: vscode.Uri): Promise<DecodedView | undefined> {
    const before = this.documents.get(uri.toString());
    const now = await this.read(uri);
    if (now === undefined) return undefined;
    const document = vscode.workspace.textDocuments.find((open) => sameUri(open.uri, uri));
    if (document === undefined) return now.view;
    if (now !== before) this.files.changed(uri);
    await shownWith(document, now.view.lineCount);
    return now.view;
  }

  /** The open views of a log alone. Those of several keep their places by themselves when they grow. */
  ownViewsOf(source: vscode.Uri): readonly vscode.Uri[] {
    return this.viewsOf(source).filter((uri) => decodedAddress(uri)?.sources.length === 1);
  }

  /** The open views that a log is part of. */
  private viewsOf(source: vscode.Uri): readonly vscode.Uri[] {
    return [...this.documents.keys()]
      .map((key) => vscode.Uri.parse(key, true))
      .filter((uri) => decodedAddress(uri)?.sources.some((one) => sameUri(one, source)));
  }

  async read(uri: vscode.Uri): Promise<DecodedDocument | undefined> {
    const address = decodedAddress(uri);
    if (address === undefined) return undefined;
    const key = uri.toString();
    const since = this.clock();
    const logs = await this.named(uri, address);
    const columns = this.columns.value;
    const known = this.documents.get(key);
    if (known !== undefined && isOf(known, logs, columns)) return known;
    const making = this.making.get(key);
    if (making !== undefined && isOf(making, logs, columns)) return making.document;
    // What is being made of an older text is of no use; who waits for it gets the new one.
    making?.abort.abort();
    const made = this.make(uri, address, logs, columns, since);
    this.making.set(key, made);
    return made.document;
  }

  /** Logs whose HSMs are not known are told apart by the names of their files. */
  private async named(
    uri: vscode.Uri,
    { sources, search }: DecodedAddress,
  ): Promise<readonly SourceLog[]> {
    const opened = await Promise.all(sources.map((source) => this.open(uri, source, search)));
    if (opened.length < 2) return opened.flat();
    const names = distinctNames(sources);
    return opened.flatMap((logs, index) =>
      logs.map((log) =>
        log.source.path === sources[index]?.path ? { ...log, fileName: names[index] } : log,
      ),
    );
  }

  private async open(
    view: vscode.Uri,
    source: vscode.Uri,
    search: string,
  ): Promise<readonly SourceLog[]> {
    const isHeld =
      source.scheme === explorerScheme ||
      this.held.get(view.toString())?.has(source.toString()) === true;
    const log = isHeld ? undefined : await this.sources.open(source);
    if (log !== undefined) return [log];
    const ofView = this.held.get(view.toString()) ?? new Map<string, Promise<HeldLogs>>();
    const changed = (): void => this.refreshGrown(source);
    const held =
      ofView.get(source.toString()) ??
      this.explored.hold({ source, search, isTail: view.scheme === tailScheme, changed });
    this.held.set(view.toString(), ofView.set(source.toString(), held));
    try {
      return await (await held).logs();
    } catch (error) {
      this.release(view.toString()); // so that the next try reads again
      throw error;
    }
  }

  private release(view: string): void {
    for (const held of this.held.get(view)?.values() ?? []) {
      held.then((logs) => logs.dispose()).catch(this.report);
    }
    this.held.delete(view);
  }

  private make(
    uri: vscode.Uri,
    address: DecodedAddress,
    logs: readonly SourceLog[],
    columns: readonly EventColumn[],
    since: number,
  ): Making {
    const key = uri.toString();
    const abort = new AbortController();
    const known = this.documents.get(key);
    const newest = uri.scheme === tailScheme ? this.explored.tailLimit() : Infinity;
    const steps = decodedSteps(
      { ...wantedEvents(address, logs, since), newest, columns, mostCharacters },
      known?.view,
    );
    const make = async (): Promise<DecodedDocument> => {
      try {
        const view = await inSlices(steps, hostSlicing, abort.signal);
        const making = { since, until: this.clock() };
        const changed = Math.max(making.until, (known?.changed ?? 0) + 1);
        const document = { view, logs, columns, text: view.text, changed, making };
        this.documents.set(key, document);
        if (known !== undefined) this.places.replace(uri, known.view, view);
        this.watchSources();
        for (const [index, { source, log }] of logs.entries()) {
          if (known?.logs[index]?.log !== log) this.logChanges.fire(source);
        }
        return document;
      } catch (error) {
        const newer = abort.signal.aborted ? this.making.get(key)?.document : undefined;
        if (newer === undefined) throw error;
        return await newer;
      } finally {
        if (this.making.get(key)?.abort === abort) this.making.delete(key);
      }
    };
    return { logs, columns, abort, document: make() };
  }

  dispose(): void {
    for (const timer of this.rests.values()) clearTimeout(timer);
    this.rests.clear();
    for (const view of this.held.keys()) this.release(view);
    for (const { abort } of this.making.values()) abort.abort();
    vscode.Disposable.from(
      ...this.subscriptions,
      this.watch,
      this.places,
      this.files,
      this.logChanges,
    ).dispose();
  }

  /** Decodes a log anew when nobody has typed in it for a moment. */
  private refreshAtRest(source: vscode.Uri): void {
    if (source.scheme === decodedScheme || this.viewsOf(source).length === 0) return;
    clearTimeout(this.rests.get(source.toString()));
    this.refreshIn(source, restMs);
  }

  /** Decodes a file anew that was written to, the later the longer that takes. It may never rest. */
  private refreshGrown(source: vscode.Uri): void {
    const key = source.toString();
    const views = this.viewsOf(source);
    if (views.length === 0 || this.rests.has(key)) return;
    const making = views.flatMap((uri) => this.documents.get(uri.toString())?.making ?? []);
    this.refreshIn(source, restBeforeReading(making, this.refreshed.get(key), this.clock()));
  }

  private refreshIn(source: vscode.Uri, ms: number): void {
    const key = source.toString();
    const atRest = (): void => {
      this.rests.delete(key);
      this.refreshed.set(key, this.clock());
      this.refresh(source);
    };
    this.rests.set(key, setTimeout(atRest, ms));
  }

  private watchSources(): void {
    this.watch.watch(
      [...this.documents.keys()].flatMap((key) => sourcesOf(vscode.Uri.parse(key, true))),
    );
  }

  private refresh(source: vscode.Uri): void {
    for (const uri of this.viewsOf(source)) this.files.changed(uri);
  }

  /** Lets go of what no tab shows any more. A fetched stream serves its raw and its decoded tabs. */
  private closed(uri: vscode.Uri): void {
    this.places.forget(uri);
    this.release(uri.toString());
    if (this.documents.delete(uri.toString())) this.watchSources();
    const documents = vscode.workspace.textDocuments.filter(({ isClosed }) => !isClosed);
    const open = [...documents.map((document) => document.uri), ...tabUris()];
    const shown = new Set(open.flatMap((one) => sourcesOf(one).map(String)));
    for (const source of sourcesOf(uri)) {
      if (shown.has(source.toString())) continue;
      this.sources.forget(source);
      this.refreshed.delete(source.toString());
      if (streamAddress(source) !== undefined) this.streams.forget(source);
    }
  }
}

/** The logs that a document shows: itself, or those of a decoded view. */
function sourcesOf(uri: vscode.Uri): readonly vscode.Uri[] {
  return decodedAddress(uri)?.sources ?? [uri];
}

/** The address of what a tab shows as text; none for another one. */
function uriOf({ input }: vscode.Tab): readonly vscode.Uri[] {
  return input instanceof vscode.TabInputText ? [input.uri] : [];
}

function tabUris(): readonly vscode.Uri[] {
  return vscode.window.tabGroups.all.flatMap((group) => group.tabs.flatMap(uriOf));
}

function isOpen(uri: vscode.Uri): boolean {
  return vscode.workspace.textDocuments.some((open) => !open.isClosed && sameUri(open.uri, uri));
}

function sameUri(one: vscode.Uri, other: vscode.Uri): boolean {
  return one.toString() === other.toString();
}

/** Whether a view is one of these logs, in these columns. */
function isOf(
  shown: Pick<Making, 'logs' | 'columns'>,
  logs: readonly SourceLog[],
  columns: readonly EventColumn[],
): boolean {
  return (
    shown.logs.length === logs.length &&
    shown.logs.every(
      ({ log, missing }, index) => log === logs[index]?.log && missing === logs[index].missing,
    ) &&
    shown.columns.join() === columns.join()
  );
}
