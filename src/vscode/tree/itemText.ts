import * as vscode from 'vscode';
import { dayOf } from '../../cluster/series';
import { dayMs, msToUsecs } from '../../log/time/units';

const date = { month: 'short', day: 'numeric', timeZone: 'UTC' } as const;
const time = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const;

/** Up to this age, a date without its year cannot be taken for a recent one. */
const maxAgeWithoutYearMs = 300 * dayMs;

/** Formats times for the tree, in UTC like the HSMs. */
export class TreeTimeFormat {
  // Created lazily: constructing one takes as long as loading the whole bundle.
  private dayFormat: Intl.DateTimeFormat | undefined;
  private minuteFormat: Intl.DateTimeFormat | undefined;
  private dateFormat: Intl.DateTimeFormat | undefined;

  /** @param locale a BCP 47 tag */
  constructor(
    readonly nowMs: () => number,
    private readonly locale: string,
  ) {}

  /** The same formats for a source that has a clock of its own. */
  withClock(nowMs: () => number): TreeTimeFormat {
    return new TreeTimeFormat(nowMs, this.locale);
  }

  /** Unix ms as `18:12 UTC, Apr 17` on that day, then as `Apr 17, 18:12 UTC`, and at last as `Apr 17, 2024 UTC`. */
  short(timeMs: number): string {
    const nowMs = this.nowMs();
    // A sidebar of default width cuts off the end. Today's time can seem to lie in the future without its zone, and
    // yesterday's without its day.
    if (dayOf(msToUsecs(timeMs)) === dayOf(msToUsecs(nowMs))) {
      const clockTime = new Date(timeMs).toISOString().slice(11, 16);
      return vscode.l10n.t('{0} UTC, {1}', clockTime, this.date.format(timeMs));
    }
    const ageMs = nowMs - timeMs;
    // Around midnight, a clock that is a little behind makes the newest event tomorrow's.
    const needsYear = ageMs < -dayMs || ageMs > maxAgeWithoutYearMs;
    return vscode.l10n.t('{0} UTC', (needsYear ? this.day : this.minute).format(timeMs));
  }

  /** Unix ms as `2026-04-17 18:12:07 UTC`. */
  long(timeMs: number): string {
    return `${new Date(timeMs).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
  }

  private get date(): Intl.DateTimeFormat {
    return (this.dateFormat ??= new Intl.DateTimeFormat(this.locale, date));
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

/** The `viewItem` by which package.json chooses the menu of a cluster or stream. */
export function logContextValue(
  kind: 'cluster' | 'stream',
  arn: string | undefined,
  isEnded: boolean,
): string {
  return `${kind}${arn === undefined ? '' : '.arn'}${isEnded ? '.ended' : ''}`;
}

export function themeIcon(id: string, colour?: string): vscode.ThemeIcon {
  return new vscode.ThemeIcon(id, colour === undefined ? undefined : new vscode.ThemeColor(colour));
}
