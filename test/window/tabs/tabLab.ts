import { writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { type Endpoint, startEndpoint } from '../../endpoint/server';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { until } from '../../host/until';
import { askCompanion } from '../companionRequest';
import { ExplorerPage } from '../explorerPage';
import { changeSettings } from '../userSettings';
import { useWindow } from '../useWindow';
import type { VSCodeWindow } from '../vscodeWindow';

export const labCluster = 'cluster-abcdefghij2';
export const labFile = 'lab.hsmaudit';
const logGroup = `/aws/cloudhsm/${labCluster}`;

/**
 * A window with the connection `prod`, and the means to interrupt its tabs. Create it in a `describe`.
 * `labHsm(1)` and `labFile` begin with 6 events, and `labHsm(2)` with 10. Every second one is a logout.
 */
export class TabLab {
  endpoint!: Endpoint;
  /** Has a cluster of the same name, with 2 events in each of its two streams. */
  otherAccount!: Endpoint;
  readonly window: () => VSCodeWindow;
  readonly explorer: ExplorerPage;
  private startMs = 0;
  private readonly lengths = new Map<number, number>();

  constructor() {
    beforeEach('start the endpoints', async () => {
      [this.endpoint, this.otherAccount] = await Promise.all([startEndpoint(), startEndpoint()]);
      this.startMs = Date.now() - 60_000;
      this.lengths.clear();
      this.deliver(1, 6);
      this.deliver(2, 10);
      for (const hsm of [1, 2])
        this.otherAccount.store.seed(logGroup, labHsm(hsm), labEntries(this.startMs - hsm, 2));
    });
    afterEach(() => Promise.all([this.endpoint.stop(), this.otherAccount.stop()]));
    this.window = useWindow(() => ({
      files: { 'notes.txt': 'Notes\n', [labFile]: fileText(6) },
      settings: settingsFor(this.endpoint),
    }));
    this.explorer = new ExplorerPage(this.window);
  }

  get filePath(): string {
    return path.join(this.window().folder!, labFile);
  }

  /** Adds events to the stream of `labHsm(hsm)`. */
  deliver(hsm: number, count: number): void {
    const before = this.lengths.get(hsm) ?? 0;
    this.lengths.set(hsm, before + count);
    const entries = labEntries(this.startMs + hsm, before + count).slice(before);
    this.endpoint.store.seed(logGroup, labHsm(hsm), entries);
  }

  writeFile(events: number): Promise<void> {
    return writeFile(this.filePath, fileText(events));
  }

  /** Expands the sidebar down to the streams. */
  async showStreams(): Promise<void> {
    await this.window().showSideBar('CloudHSM');
    await this.window().expandTreeRow('prod');
    await this.window().expandTreeRow(labCluster);
  }

  /** Covers the active tab with another. */
  async hide(): Promise<void> {
    await this.window().showSideBar('Explorer');
    await (await this.window().treeRow('notes.txt')).dblclick();
    await this.window().waitForEditor('notes.txt');
  }

  async clickTab(title: string): Promise<void> {
    await this.window().page.locator('.tab', { hasText: title }).last().click();
  }

  /** Points the connection at an endpoint, or removes it. */
  connect(endpoint: Endpoint | undefined): Promise<void> {
    return changeSettings(this.window(), settingsFor(endpoint));
  }

  /** A served VS Code restarts its host only twice in five minutes, unless the window reloads in between. */
  restartHost(): Promise<void> {
    return askCompanion(this.window().settingsFile, { restartHost: true });
  }

  waitForBilledSessions(count: number): Promise<void> {
    return until(`${count} live tails are open`, () => this.endpoint.live.count === count);
  }
}

function settingsFor(endpoint: Endpoint | undefined) {
  const connection = { name: 'prod', region: 'us-east-1', endpoint: endpoint?.url };
  return { 'cloudhsm.showSample': false, 'cloudhsm.connections': endpoint ? [connection] : [] };
}

function fileText(events: number): string {
  return labEntries(Date.UTC(2026, 0, 1), events)
    .map(({ message }) => `${message}\n\n`)
    .join('');
}
