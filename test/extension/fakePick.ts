import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { waitMs } from '../host/timeouts';

type Row = vscode.QuickPickItem;

/**
 * A fake quick pick, with methods for what a user does in it. As in VS Code, changes reach the window
 * asynchronously, new rows clear all ticks, and the window reports ticked rows by their index.
 */
export class FakePick {
  activeItems: readonly Row[] = [];
  value = '';
  title = '';
  private rows: readonly Row[] = [];
  private selected: readonly Row[] = [];
  private readonly pendingUpdates = new Set<'rows' | 'selected'>();
  private shownRows: readonly Row[] = [];
  private ticks: readonly number[] = [];
  private readonly values = new vscode.EventEmitter<string>();
  private readonly selections = new vscode.EventEmitter<readonly Row[]>();
  private readonly accepts = new vscode.EventEmitter<void>();
  private readonly hides = new vscode.EventEmitter<void>();
  readonly onDidChangeValue = this.values.event;
  readonly onDidChangeSelection = this.selections.event;
  readonly onDidAccept = this.accepts.event;
  readonly onDidHide = this.hides.event;

  get items(): readonly Row[] {
    return this.rows;
  }

  set items(rows: readonly Row[]) {
    this.rows = [...rows];
    this.scheduleUpdate('rows');
  }

  get selectedItems(): readonly Row[] {
    return this.selected;
  }

  set selectedItems(rows: readonly Row[]) {
    this.selected = [...rows];
    this.scheduleUpdate('selected');
  }

  show(): void {
    // There is no window to show.
  }

  dispose(): void {
    // There is nothing to release.
  }

  hide(): void {
    this.hides.fire();
  }

  /** Replaces the text in the box, and waits for the rows to update. */
  async type(value: string): Promise<void> {
    this.typeFast(value);
    await this.settle();
  }

  typeFast(value: string): void {
    this.value = value;
    this.values.fire(value);
  }

  accept(): void {
    this.accepts.fire();
  }

  /** Toggles the tick of the row with this label. */
  tick(label: string): void {
    const place = this.shownRows.findIndex((row) => row.label === label);
    assert.notEqual(place, -1, `${label} is none of ${this.labels().join()}`);
    this.changeTicks(
      this.ticks.includes(place)
        ? this.ticks.filter((other) => other !== place)
        : [...this.ticks, place],
    );
  }

  labels(): readonly string[] {
    return this.shownRows.map(({ label }) => label);
  }

  tickedLabels(): readonly string[] {
    return this.ticks.map((place) => this.shownRows[place]!.label);
  }

  /** The event count in a row's description, or undefined if there is no such row. */
  count(label: string): string | undefined {
    return this.shownRows.find((row) => row.label === label)?.description?.split(' · ')[0];
  }

  /** Waits until all pending updates are applied and have caused no further ones. */
  async settle(): Promise<void> {
    const deadline = Date.now() + waitMs;
    for (let quiet = 0; quiet < 3; quiet++) {
      if (Date.now() > deadline) throw new Error('The quick pick keeps changing.');
      if (this.pendingUpdates.size > 0) quiet = 0;
      await new Promise((resolve) => setTimeout(resolve));
      await vscode.commands.executeCommand('setContext', 'cloudhsm.isAnswered', true);
    }
  }

  private scheduleUpdate(what: 'rows' | 'selected'): void {
    if (this.pendingUpdates.size === 0) setTimeout(() => this.applyUpdates());
    this.pendingUpdates.add(what);
  }

  private applyUpdates(): void {
    const { rows, selected } = this;
    const pendingUpdates = new Set(this.pendingUpdates);
    this.pendingUpdates.clear();
    if (pendingUpdates.has('rows')) {
      this.shownRows = rows;
      if (this.ticks.length > 0) this.changeTicks([]);
    }
    if (pendingUpdates.has('selected')) {
      const places = selected.map((row) => rows.indexOf(row));
      if (places.join() !== this.ticks.join()) this.changeTicks(places);
    }
  }

  private changeTicks(places: readonly number[]): void {
    this.ticks = places;
    this.selected = places.flatMap((place) => this.rows[place] ?? []);
    this.selections.fire(this.selected);
  }
}
