import * as vscode from 'vscode';
import type { LoadedLogs } from '../../answers/loaders/logLoader';
import { isSameList, type NamedListing } from '../../log/listings/listing';
import { isEmptyListing } from '../../log/listings/readListing';
import type { AddedListings } from './addedListings';
import { explorerIncludes } from '../addresses/explorerAddress';

interface Explored {
  readonly uri: vscode.Uri;
  listings: readonly NamedListing[];
}

/** The listings that were added to logs, and those that an explorer of them has read. See `LogListings`. */
export class KnownListings implements vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<void>();
  readonly onDidChange = this.changes.event;
  private readonly explorers = new Set<Explored>();
  private readonly subscription: vscode.Disposable;

  constructor(private readonly added: Pick<AddedListings, 'of' | 'onDidChange'>) {
    this.subscription = added.onDidChange(() => this.changes.fire());
  }

  of(...logs: readonly vscode.Uri[]): readonly NamedListing[] {
    const explored = [...this.explorers].filter(({ uri }) =>
      logs.some((log) => explorerIncludes(uri, log)),
    );
    const all = [...explored.flatMap(({ listings }) => listings), ...this.added.of(...logs)];
    const byFile = new Map(all.map((listing) => [listing.file, listing]));
    return [...byFile.values()].filter((listing) => !isEmptyListing(listing));
  }

  /** Tracks the listings that an explorer has loaded, until the result is disposed. */
  follow(
    uri: vscode.Uri,
    reading: { readonly loaded: LoadedLogs; readonly onDidChange: vscode.Event<unknown> },
  ): vscode.Disposable {
    const own: Explored = { uri, listings: [] };
    const set = (listings: readonly NamedListing[] = []): void => {
      if (isSameList(listings, own.listings)) return;
      own.listings = [...listings];
      this.changes.fire();
    };
    const update = (): void => set(reading.loaded.logs.at(-1)?.listings);
    const subscription = reading.onDidChange(update);
    this.explorers.add(own);
    update();
    return new vscode.Disposable(() => {
      subscription.dispose();
      this.explorers.delete(own);
      set();
    });
  }

  dispose(): void {
    vscode.Disposable.from(this.subscription, this.changes).dispose();
  }
}
