import * as l10n from '@vscode/l10n';
import type { Search } from '../../log/search/search';
import { printable } from '../../log/text/printable';
import type { ListedHsm } from '../../log/client/links/hsmAddress';
import { warningNote } from '../explorerModel/pageNotes';
import { withListings } from '../input/namedLog';
import type { PageNote } from '../explorerModel/viewModel';
import { asHumanError } from '../../sources/humanError';
import type { LoadAction, LoadedLogs, LoadListener, LogLoader, TailViewer } from './logLoader';

/** A cluster in CloudWatch together with client logs from files or documents. */
export class LoaderWithClients implements LogLoader {
  readonly canFetch = true;
  private ofCluster: LoadedLogs = { logs: [], edition: 0, progressText: '' };
  private ofFiles = this.ofCluster;
  private hsms: readonly ListedHsm[] | undefined;
  private whyNoHsms: string | undefined;

  /** @param listHsms calls `DescribeClusters` */
  constructor(
    private readonly cluster: Required<LogLoader>,
    private readonly files: LogLoader,
    private readonly listHsms: (signal: AbortSignal) => Promise<readonly ListedHsm[] | undefined>,
    /** Aborts the reading of the files, which does not depend on the search. */
    private readonly lifetime: AbortSignal,
  ) {}

  needsRead(search: Search): boolean {
    return this.files.needsRead(search) || this.cluster.needsRead(search) || this.needsHsms;
  }

  private get needsHsms(): boolean {
    return this.hsms === undefined && this.whyNoHsms === undefined;
  }

  request(action: LoadAction, search: Search, outdated?: AbortSignal): void {
    if (action.kind === 'reload') this.whyNoHsms = undefined;
    this.files.request(action, search);
    this.cluster.request(action, search, outdated);
  }

  notes(search: Search, isComplete?: boolean): readonly PageNote[] {
    const notes = [...this.cluster.notes(search), ...this.files.notes(search, isComplete)];
    if (this.ofFiles.logs.some(({ log }) => log.length > 0))
      notes.push(
        warningNote(
          l10n.t('Only client logs are shown beside a cluster. The added audit logs are left out.'),
        ),
      );
    if (this.whyNoHsms !== undefined)
      notes.push(
        warningNote(
          l10n.t('Addresses are not linked to HSMs. {0}', printable(this.whyNoHsms, 1024)),
        ),
      );
    return notes;
  }

  /** If one side fails, the other is still read. */
  async read(search: Search, onRead: LoadListener, signal: AbortSignal): Promise<void> {
    try {
      if (this.files.needsRead(search))
        await this.files.read(search, this.listenerFor('ofFiles', onRead), this.lifetime);
    } finally {
      if (this.cluster.needsRead(search))
        await this.cluster.read(search, this.listenerFor('ofCluster', onRead), signal);
    }
    if (!this.needsHsms) return;
    try {
      this.hsms = await this.listHsms(signal);
      if (this.hsms === undefined) this.whyNoHsms = l10n.t('CloudHSM does not list this cluster.');
    } catch (error) {
      signal.throwIfAborted();
      this.whyNoHsms = asHumanError(error).message;
    }
    onRead(this.snapshot);
  }

  follow(viewer: TailViewer, onRead: LoadListener, signal: AbortSignal): Promise<void> {
    return this.cluster.follow(viewer, this.listenerFor('ofCluster', onRead), signal);
  }

  private listenerFor(side: 'ofCluster' | 'ofFiles', onRead: LoadListener): LoadListener {
    return (read) => {
      this[side] = read;
      onRead(this.snapshot);
    };
  }

  private get snapshot(): LoadedLogs {
    const clients = [this.ofFiles, this.ofCluster].flatMap((read) => read.clients ?? []);
    const logs = this.ofCluster.logs.map((log) => withListings(log, this.ofFiles.listings ?? []));
    return { ...this.ofCluster, logs, clients, hsms: this.hsms, hold: this.ofFiles.hold };
  }
}
