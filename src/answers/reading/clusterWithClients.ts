import * as l10n from '@vscode/l10n';
import type { Search } from '../../log/search/search';
import { printable } from '../../log/text/printable';
import type { ListedHsm } from '../../log/client/links/hsmAddress';
import { withListings } from '../namedLog';
import type { Note } from '../explorerModel/shown';
import { asHumanError } from '../../sources/humanError';
import {
  warning,
  type ReadListener,
  type ReadableLogs,
  type ReadLogs,
  ReadAction,
  type Audience,
} from './readableLogs';

/** A cluster in CloudWatch together with client logs from files or documents. */
export class ClusterWithClients implements ReadableLogs {
  readonly canFetch = true;
  private ofCluster: ReadLogs = { logs: [], edition: 0, readTo: '' };
  private ofFiles = this.ofCluster;
  private hsms: readonly ListedHsm[] | undefined;
  private whyNoHsms: string | undefined;

  /** @param listHsms calls `DescribeClusters` */
  constructor(
    private readonly cluster: Required<ReadableLogs>,
    private readonly files: ReadableLogs,
    private readonly listHsms: (signal: AbortSignal) => Promise<readonly ListedHsm[] | undefined>,
    /** Aborts the reading of the files, which does not depend on the search. */
    private readonly lifetime: AbortSignal,
  ) {}

  needs(search: Search): boolean {
    return this.files.needs(search) || this.cluster.needs(search) || this.needsHsms;
  }

  private get needsHsms(): boolean {
    return this.hsms === undefined && this.whyNoHsms === undefined;
  }

  want(action: string, search: Search): void {
    if (action === ReadAction.reload) this.whyNoHsms = undefined;
    this.files.want(action, search);
    this.cluster.want(action, search);
  }

  notes(search: Search, isComplete?: boolean): readonly Note[] {
    const notes = [...this.cluster.notes(search), ...this.files.notes(search, isComplete)];
    if (this.ofFiles.logs.some(({ log }) => log.length > 0))
      notes.push(
        warning(
          l10n.t('Only client logs are shown beside a cluster. The added audit logs are left out.'),
        ),
      );
    if (this.whyNoHsms !== undefined)
      notes.push(
        warning(l10n.t('Addresses are not linked to HSMs. {0}', printable(this.whyNoHsms, 1024))),
      );
    return notes;
  }

  /** If one side fails, the other is still read. */
  async read(search: Search, onRead: ReadListener, signal: AbortSignal): Promise<void> {
    try {
      if (this.files.needs(search))
        await this.files.read(search, this.listenerFor('ofFiles', onRead), this.lifetime);
    } finally {
      if (this.cluster.needs(search))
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
    onRead(this.soFar);
  }

  follow(audience: Audience, onRead: ReadListener, signal: AbortSignal): Promise<void> {
    return this.cluster.follow(audience, this.listenerFor('ofCluster', onRead), signal);
  }

  private listenerFor(side: 'ofCluster' | 'ofFiles', onRead: ReadListener): ReadListener {
    return (read) => {
      this[side] = read;
      onRead(this.soFar);
    };
  }

  private get soFar(): ReadLogs {
    const clients = [this.ofFiles, this.ofCluster].flatMap((read) => read.clients ?? []);
    const logs = this.ofCluster.logs.map((log) => withListings(log, this.ofFiles.listings ?? []));
    return { ...this.ofCluster, logs, clients, hsms: this.hsms, hold: this.ofFiles.hold };
  }
}
