import * as vscode from 'vscode';

const date = { month: 'short', day: 'numeric', timeZone: 'UTC' } as const;
const time = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const;

/** Formats times for the tree, in UTC like the HSMs. */
export class TreeTimeFormat {
  // Created lazily: constructing one takes as long as loading the whole bundle.
  private dayFormat: Intl.DateTimeFormat | undefined;
  private minuteFormat: Intl.DateTimeFormat | undefined;

  /** @param locale a BCP 47 tag */
  constructor(
    readonly nowMs: () => number,
    private readonly locale: string,
  ) {}

  /** Unix ms as `Apr 17, 18:12`, or `Apr 17, 2024` for other years. */
  short(timeMs: number): string {
    const year = new Date(timeMs).getUTCFullYear();
    const format = year === new Date(this.nowMs()).getUTCFullYear() ? this.minute : this.day;
    return format.format(timeMs);
  }

  /** Unix ms as `2026-04-17 18:12:07 UTC`. */
  long(timeMs: number): string {
    return `${new Date(timeMs).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
  }

  private get day(): Intl.DateTimeFormat {
    return (this.dayFormat ??= new Intl.DateTimeFormat(this.locale, { ...date, year: 'numeric' }));
  }

  private get minute(): Intl.DateTimeFormat {
    return (this.minuteFormat ??= new Intl.DateTimeFormat(this.locale, { ...date, ...time }));
  }
}

/** Makes screen readers read the label, description and `more` instead of the tooltip. */
export function setAccessibleLabel(item: vscode.TreeItem, ...more: readonly string[]): void {
  const parts = [item.label, item.description, ...more].filter((one) => typeof one === 'string');
  item.accessibilityInformation = { label: parts.join(', ') };
}

export function themeIcon(id: string, colour?: string): vscode.ThemeIcon {
  return new vscode.ThemeIcon(id, colour === undefined ? undefined : new vscode.ThemeColor(colour));
}
